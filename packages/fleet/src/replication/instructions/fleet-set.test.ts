import type { Override } from '@windrose/overrides'
import { SharedParts } from '../entries/part-sharing.ts'
import { tidyOverrides } from './alert-versions.ts'
import { FleetSet } from './fleet-set.ts'
import { isOverride } from './read-instruction.ts'

const drain: Override = {
  id: 'a',
  target: { kind: 'site', site: 'fra' },
  action: 'drain',
  reason: 'work',
  author: 'me',
  createdAt: 0,
  startsAt: 100,
}

/** A set, and what it has sent to others. */
function open(): { readonly set: FleetSet<Override>; readonly published: unknown[] } {
  const published: unknown[] = []
  const replicator = { received: new Map(), publishPart: (_: string, body: object) => void published.push(body) }
  const context = { parts: new SharedParts(replicator), timeMs: () => 0, onReceived: () => undefined }
  return { set: new FleetSet(context, 'overrides', isOverride), published }
}

test('a planned override is sent in a separate field until it begins', () => {
  const { set, published } = open()
  set.merge({ made: [drain] }, 10)
  expect(published).toEqual([{ made: [], planned: [drain], cleared: [] }])
  const other = open().set
  other.merge(JSON.parse(JSON.stringify(published[0])), 10)
  expect(other.planned).toEqual([drain])
  expect([99, 100, 101].map((at) => set.passTime(at))).toEqual([[], [['began', drain]], []])
  expect(published.slice(1)).toEqual([{ made: [drain], cleared: [] }])
  expect(set.inForce).toEqual([drain])
})

test('an override that expired or began while the clock was ahead is in force or planned again when the clock is right', () => {
  const { set } = open()
  const later = { ...drain, id: 'later', startsAt: 300 }
  set.merge({ made: [{ ...drain, expiresAt: 200 }, later] }, 150)
  set.passTime(1000)
  expect(set.inForce.map(({ id }) => id)).toEqual(['later'])
  expect(set.passTime(151).map(([event, { id }]) => [event, id])).toEqual([['began', 'a']])
  expect([set.inForce, set.planned].map((list) => list.map(({ id }) => id))).toEqual([['a'], ['later']])
})

test('malformed entries are ignored, and the others are used', () => {
  const { set } = open()
  set.merge({ made: [{ id: 'b' }, null, { ...drain, startsAt: 1 }], cleared: 'x' }, 10)
  expect(set.inForce.map(({ id }) => id)).toEqual(['a'])
})

test('100,000 cleared drains fit into the part that other servers read, together with a new drain', () => {
  const { set, published } = open()
  const ids = Array.from({ length: 100_000 }, (_, i) => i.toString(16).padStart(10, '0'))
  const { startsAt: _, ...made } = drain
  set.merge({ made: ids.map((id) => ({ ...made, id })), cleared: ids.map((id) => ({ id, by: 'me', at: 5 })) }, 10)
  set.merge({ made: [made] }, 20)
  expect(JSON.stringify(published.at(-1)).length).toBeLessThan(4 * 1024 * 1024)
  const other = open().set
  other.merge(published.at(-1), 20)
  expect(other.inForce).toEqual([made])
})

test('a drain that is long gone does not come back from a server that still has it', () => {
  const received = new Map()
  let published: { cleared: unknown[]; made: unknown[]; gone: string[] }
  const parts = new SharedParts({ received, publishPart: (_, body) => (published = body) })
  const set = new FleetSet(
    { parts, timeMs: () => 200, onReceived: () => undefined },
    'overrides',
    isOverride,
    tidyOverrides,
  )
  const hear = (body) => {
    received.set('server:ord/ns2', { kind: 'server', key: 'server:ord/ns2', parts: new Map([['overrides', { body }]]) })
    parts.step()
  }
  const old = { ...drain, id: '0000000007' }
  set.begin({ gone: ['0000000001-0000000009'] }, 200)
  hear({ made: [old], cleared: [] })
  expect(set.inForce).toEqual([])
  hear({ made: [old, drain], cleared: [] })
  expect(published).toEqual({ made: [drain], cleared: [], gone: ['0000000001-0000000009'] })
})
