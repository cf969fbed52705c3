import { BEAT_MS } from '@windrose/system'
import { LivedClock } from '@windrose/system/time/beat'
import fc from 'fast-check'
import {
  type EndpointMemory,
  isStale,
  loadEndpointMemory,
  NO_MEMORY,
  returnedAt,
  saveEndpointMemory,
  updateMemory,
  withoutOwnDoubts,
} from './endpoint-memory.ts'
import { TargetState } from './target-state.ts'

const MINUTE = 60_000
/** A time long after the start. */
const START = 10 * MINUTE

/** Turns at these seconds after START: `U0 D10 U20`. */
function history(text: string): EndpointMemory {
  return text.split(' ').reduce((memory, turn) => {
    const state = turn.startsWith('U') ? TargetState.up : TargetState.down
    return updateMemory(memory, state, START + Number(turn.slice(1)) * 1000)
  }, NO_MEMORY)
}
const flapsFor = (memory: EndpointMemory, seconds: number): number => {
  const at = START + seconds * 1000
  return Math.max(0, memory.flapsUntil - at) / 1000
}

test('one failure is not flapping', () => {
  expect(flapsFor(history('U0 D10'), 10)).toBe(0)
})

test('an endpoint flaps from its second failure within 20 minutes, each time twice as long, at most 10 minutes', () => {
  expect(flapsFor(history('U0 D10 U20 D30'), 30)).toBe(15)
  expect(flapsFor(history('U0 D10 U20 D30 U40 D50'), 50)).toBe(30)
  const many = Array.from({ length: 12 }, (_, i) => `U${i * 10} D${i * 10 + 5}`).join(' ')
  expect(flapsFor(history(many), 115)).toBe(600)
})

test('after 20 minutes without a failure, the next one counts as the first', () => {
  expect(flapsFor(history('U0 D10 U20 D30 U40 D1300'), 1300)).toBe(0)
})

test('an endpoint has recovered when it is up and no longer flapping; one that never failed has no recovery', () => {
  expect(returnedAt(history('U0'))).toBe(Number.NEGATIVE_INFINITY)
  expect(returnedAt(history('U0 D10 U20'))).toBe(START + 20_000)
  expect(returnedAt(history('U0 D10 U20 D30 U31'))).toBe(START + 45_000)
})

test('the memory of an endpoint is the same object while nothing changes', () => {
  const memory = history('U0')
  expect(updateMemory(memory, TargetState.none, START + 1)).toBe(memory)
  expect(updateMemory(memory, TargetState.failing, START + 1)).toBe(memory)
})

test('a saved memory behaves the same after a restart', async () => {
  const turns = fc.array(fc.tuple(fc.boolean(), fc.integer({ min: 1, max: 900_000 })), { maxLength: 12 })
  await fc.assert(
    fc.property(turns, fc.nat(3_000_000), (steps, later) => {
      let now = START
      let memory = NO_MEMORY
      for (const [isUp, elapsed] of steps) {
        now += elapsed
        memory = updateMemory(memory, isUp ? TargetState.up : TargetState.down, now)
      }
      const loaded = loadEndpointMemory(JSON.parse(JSON.stringify(saveEndpointMemory(memory, now))), START)
      const look = (kept: EndpointMemory, from: number) => [kept.verdict, from < kept.flapsUntil]
      expect(look(loaded, START + later)).toEqual(look(memory, now + later))
    }),
  )
})

test('a pause of the process adds at most one beat to its clock', () => {
  let time = 0
  const clock = new LivedClock(() => time)
  time = 500
  expect(clock.now()).toBe(500)
  time = 60_000
  expect(clock.now()).toBe(500 + BEAT_MS)
})

test('a verdict without a vote becomes stale at the time that was first given, also across a restart, until a vote comes', () => {
  const unvoted = [1000, 9000].reduce(
    (memory, ms) => updateMemory(memory, TargetState.none, START, () => START + ms),
    history('U0'),
  )
  expect([999, 1000].map((ms) => isStale(unvoted, START + ms))).toEqual([false, true])
  expect([999, 1000].map((ms) => isStale(loadEndpointMemory(saveEndpointMemory(unvoted, START + ms), 0), 0))).toEqual([
    false,
    true,
  ])
  expect(updateMemory(unvoted, TargetState.up, START + 2000)).toEqual(history('U0'))
})

test('a server that finds itself cut off forgets that votes were missing, unless the verdict is stale already', () => {
  const voted = history('U0')
  const unvoted = { ...voted, staleAt: START + 1000 }
  expect([withoutOwnDoubts(unvoted, START), withoutOwnDoubts({ ...voted, isRecalled: true }, START)]).toEqual([
    voted,
    voted,
  ])
  expect(withoutOwnDoubts(unvoted, START + 1000)).toBe(unvoted)
})

test('a saved memory keeps its times, and is recalled until the first vote', () => {
  for (const memory of [history('U0'), history('U0 D10 U20 D30')]) {
    const loaded = loadEndpointMemory(saveEndpointMemory(memory, START + 31_000), START + 31_000)
    expect([loaded, updateMemory(loaded, memory.verdict, START + 32_000)]).toEqual([
      { ...memory, isRecalled: true },
      memory,
    ])
  }
})

test('a change of role is no fall, the death of a passive endpoint is one, and a restart keeps the role', () => {
  const turn = (memory, role) =>
    updateMemory(memory, role === 'active' ? TargetState.up : TargetState.down, START, undefined, role === 'passive')
  const passive = ['passive', 'active', 'passive', 'active', 'passive'].reduce(turn, NO_MEMORY)
  expect(passive).toMatchObject({ passive: 'now', falls: 0, steppedDownAt: START })
  const dead = turn(passive, 'dead')
  expect(dead).toMatchObject({ passive: 'before', falls: 1, steppedDownAt: undefined })
  expect([passive, dead].map((kept) => loadEndpointMemory(saveEndpointMemory(kept, START), 0).passive)).toEqual([
    'now',
    'before',
  ])
  expect(turn(dead, 'active').passive).toBeUndefined()
})
