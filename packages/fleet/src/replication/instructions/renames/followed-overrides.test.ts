import { SharedMemory } from '../../../../../store/src/testing/memory-store.ts'
import { readSavedFleet } from '../../../state/read-saved-fleet.ts'
import { EPOCH, passTogether, TestServer } from '../../../testing/fleet.ts'

const OLD = { sites: ['fra', 'iad'], manualFailback: true } as const
const NEW = { sites: ['muc', 'iad'], manualFailback: true, revision: 'r2' } as const

/** A server whose primary has failed, and is up again. */
async function openHeld(memories: readonly SharedMemory[] = []): Promise<TestServer> {
  const server = new TestServer('ns1', memories, OLD)
  for (const primary of ['up', 'down', 'up'] as const) {
    server.see(primary, 'up')
    await server.pass(30)
  }
  expect(server.answeredSite()).toBe('iad')
  return server
}

const shownAt = ({ fleet }: TestServer): readonly string[] => fleet.overrides.inForce.map(({ target }) => target.site)

test('a hold follows a reload at once, and has the command for the new name', async () => {
  const server = await openHeld()
  server.reload(NEW)
  expect(server.answeredSite()).toBe('iad')
  expect(server.fleet.overrides.inForce).toMatchObject([{ reason: expect.stringMatching(/failback web\/muc$/) }])
  for (const primary of ['down', 'up'] as const) {
    server.see(primary, 'up')
    await server.pass(30)
  }
  expect(shownAt(server)).toEqual(['muc'])
})

test.each([
  ['its own state file', (saved) => saved],
  ['a state file without notes', (saved) => ({ ...saved, overrides: { ...saved.overrides, notes: undefined } })],
])('a hold follows a start with other names and %s', async (_, edit) => {
  const { fleet } = await openHeld()
  await fleet.save()
  const saved = readSavedFleet(JSON.parse(JSON.stringify(edit(fleet.state))))
  const server = new TestServer('ns1', [], { ...NEW, saved })
  expect(shownAt(server)).toEqual(['muc'])
  server.see('up', 'up')
  await server.pass(60)
  expect(server.answeredSite()).toBe('iad')
})

test('a server that has never had the old names applies the hold, and its drain applies at one that has them', async () => {
  const memories = [new SharedMemory()]
  const old = await openHeld(memories)
  const fresh = new TestServer('ns2', memories, NEW)
  fresh.see('up', 'up')
  await passTogether(4, fresh, old)
  expect([shownAt(old), shownAt(fresh)]).toEqual([['fra'], ['muc']])
  await fresh.fleet.clear({ id: fresh.fleet.overrides.inForce[0].id, by: 'al', at: EPOCH })
  const target = { kind: 'site', site: 'muc' } as const
  await fresh.fleet.override({ id: 'work', target, action: 'drain', reason: '', author: 'al', createdAt: EPOCH })
  await passTogether(4, fresh, old)
  expect(old.fleet.overrides.inForce).toMatchObject([{ id: 'work', target: { site: 'fra' } }])
  const notes = (): string => JSON.stringify([old, fresh].map(({ fleet }) => fleet.overrides.saved.notes))
  const settled = notes()
  await passTogether(20, fresh, old)
  expect(notes()).toBe(settled)
})

test.each([
  ['of the same site', () => ({ kind: 'site', site: 'fra' }), 'muc'],
  ['that all differ', (i) => ({ kind: 'pool', service: `${'w'.repeat(200)}${i}`, site: 'iad' }), 'iad'],
])('after a start with other names, a drain in force follows despite 4,000 bookings %s', async (_, targetAt, site) => {
  const { fleet } = new TestServer('ns1', [], OLD)
  const drain = { action: 'drain', reason: '', author: 'al', createdAt: EPOCH }
  const made = Array.from({ length: 4000 }, (_, i) => ({
    ...{ ...drain, id: `booking-${i}`, target: targetAt(i) },
    startsAt: EPOCH + (i + 1) * 86_400_000,
  }))
  await fleet.change(fleet.overrides, { made })
  await fleet.override({ ...drain, id: 'work', target: { kind: 'site', site: 'fra' }, createdAt: EPOCH + 1 })
  await fleet.save()
  const { trails } = fleet.overrides.saved.notes
  expect(['work' in trails, 'booking-0' in trails, 'booking-3999' in trails]).toEqual([true, true, false])
  // Without the saved endpoints, only the trails know the old name.
  const saved = readSavedFleet(JSON.parse(JSON.stringify({ ...fleet.state, verdicts: {} })))
  const server = new TestServer('ns1', [], { ...NEW, saved })
  expect(shownAt(server)).toEqual(['muc'])
  expect(new Set(server.fleet.overrides.planned.map(({ target }) => target.site))).toEqual(new Set([site]))
})

test('a pool that has taken the name of a held one gets a hold of its own when it fails', async () => {
  const server = await openHeld()
  server.reload({ ...OLD, sites: ['old', 'fra', 'iad'] })
  for (const state of ['up', 'down'] as const) {
    server.see('up', state, 'up')
    await server.pass(30)
  }
  expect(shownAt(server)).toEqual(['old', 'fra'])
})
