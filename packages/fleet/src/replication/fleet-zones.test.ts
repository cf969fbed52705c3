import { generateKeyPairSync } from 'node:crypto'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { readSavedFleet } from '../state/read-saved-fleet.ts'
import { EPOCH, passTogether, TestServer } from '../testing/fleet.ts'
import { FleetZones } from './fleet-zones.ts'

const PRODUCTION = ['gslb.example.']
const STAGING = ['staging.example.']
const RENAMED = ['new.example.']
const MANY = Array.from({ length: 5000 }, (_, i) => `zone${i}.example.`)

let store: SharedMemory
let starts = 0
beforeEach(() => {
  store = new SharedMemory()
})

const start = (name: string, zones: readonly string[], more = {}): TestServer =>
  new TestServer(name, [store], { zones, revision: zones[0] ?? 'none', startedAt: ++starts, ...more })
const drain = ({ fleet }: TestServer, id: string): Promise<void> =>
  fleet.override({ id, target: { kind: 'site', site: id }, action: 'drain', reason: '', author: '', createdAt: EPOCH })
const drainsOf = ({ fleet }: TestServer): string[] => fleet.overrides.inForce.map(({ id }) => id).sort()
const peersOf = ({ fleet }: TestServer): string[] => fleet.peers.map(({ name }) => name).sort()
const problemsOf = ({ fleet }: TestServer): string[] =>
  fleet.problems.all.map((problem) => `${problem.kind} ${problem.subject}`)

/** Its beats lack the field `zones` from now on. */
function hideZones(server: TestServer): TestServer {
  Object.defineProperty(server.fleet.replication.zones, 'marks', {
    value: Object.assign([], { toJSON: () => undefined }),
  })
  server.fleet.replication.zones.admit = () => true
  return server
}

test('servers without a common zone take no overrides and no votes from each other, and say so while both run', async () => {
  const ns1 = start('ns1', PRODUCTION)
  const test1 = start('test1', STAGING)
  const test2 = start('test2', STAGING)
  ns1.see('up', 'up')
  for (const server of [test1, test2]) server.see('down', 'up')
  await drain(test1, 'fra')
  await passTogether(20, ns1, test1, test2)
  expect([drainsOf(ns1), peersOf(ns1), ns1.answeredSite()]).toEqual([[], [], 'fra'])
  expect([drainsOf(test2), peersOf(test2)]).toEqual([['fra'], ['test1']])
  expect(problemsOf(ns1)).toEqual(['name_in_use test1/test1', 'name_in_use test2/test2'])
  expect(ns1.lines).toContainEqual(expect.stringMatching(/^warn: .*shares no zone.*its own health.namespace/))
  await ns1.pass(12)
  expect(problemsOf(ns1)).toEqual([])
})

test('a server does not copy the entries of another fleet to its other stores', async () => {
  const own = new SharedMemory()
  await passTogether(10, new TestServer('ns1', [store, own], { zones: PRODUCTION }), start('test', STAGING))
  expect([...own.values.keys()].filter((key) => key.includes('test'))).toEqual([])
})

test('a fleet that replaces its only zone stays one: through a reload, a crash, a lost disk and a new server', async () => {
  let ns1 = start('ns1', PRODUCTION)
  let ns2 = start('ns2', PRODUCTION)
  const ns3 = start('ns3', PRODUCTION)
  await passTogether(2, ns1, ns2, ns3)
  ns1.reload({ zones: RENAMED })
  ns2 = start('ns2', RENAMED, { saved: readSavedFleet(ns2.saved) })
  await passTogether(10, ns2, ns3)
  expect(peersOf(ns3)).toEqual(['ns1', 'ns2'])
  await ns1.pass(2)
  ns1 = start('ns1', RENAMED)
  const ns4 = start('ns4', RENAMED)
  await drain(ns3, 'fra')
  await passTogether(20, ns4, ns1, ns2, ns3)
  expect([ns1, ns2, ns3, ns4].map((member) => [drainsOf(member), peersOf(member).length])).toEqual(
    Array(4).fill([['fra'], 3]),
  )
})

test('a new server and one without its disk take the overrides of dead servers of their own fleet only', async () => {
  const dead = [start('ns1', PRODUCTION), start('test', STAGING)]
  await Promise.all([drain(dead[0]!, 'fra'), drain(dead[1]!, 'iad')])
  await passTogether(4, ...dead)
  for (const name of ['ns2', 'ns1']) {
    const server = start(name, PRODUCTION)
    await server.pass(2)
    expect([drainsOf(server), server.fleet.replication.hasCaughtUp]).toEqual([['fra'], true])
  }
})

test('a server without zones carries nothing between two fleets, and joins one when it gets its zone', async () => {
  const all = [start('ns1', PRODUCTION), start('test', STAGING), start('empty', [])] as const
  await Promise.all(all.map((server, i) => drain(server, `site${i}`)))
  await passTogether(10, ...all)
  expect(all.map(drainsOf)).toEqual([['site0'], ['site1'], ['site2']])
  all[2].reload({ zones: PRODUCTION })
  await passTogether(6, ...all)
  expect(all.map(drainsOf)).toEqual([['site0', 'site2'], ['site1'], ['site0', 'site2']])
})

test('servers of two fleets with one name leak nothing, whichever of them has the name', async () => {
  const ns1 = start('ns1', PRODUCTION)
  const ns2 = start('ns2', PRODUCTION)
  await drain(ns1, 'fra')
  await passTogether(4, ns1, ns2)
  const twin = start('ns1', STAGING)
  await drain(twin, 'iad')
  await passTogether(12, ns1, ns2, twin)
  expect(problemsOf(twin)).toContain('name_in_use ')
  await passTogether(20, ns2, twin)
  expect([twin.fleet.replication.replicator.isDisplaced, peersOf(ns2)]).toEqual([false, []])
  const wiped = start('ns1', PRODUCTION)
  await passTogether(20, wiped, ns2)
  expect([ns2, wiped, twin].map(drainsOf)).toEqual([['fra'], ['fra'], ['iad']])
  expect(peersOf(ns2)).toEqual(['ns1'])
})

test('a stored beat without zones is of the fleet, so that its overrides are not lost', async () => {
  const stopped = hideZones(start('ns2', PRODUCTION))
  await drain(stopped, 'fra')
  await stopped.pass(2)
  await stopped.fleet.stop()
  const ns1 = start('ns1', PRODUCTION)
  await ns1.pass(2)
  expect(drainsOf(ns1)).toEqual(['fra'])
})

test('5,000 zones add under 400 octets to a beat, and a server that has any one of them is of the fleet', async () => {
  const large = start('large', MANY)
  const small = start('small', [MANY[4321]!])
  const other = start(
    'other',
    MANY.map((zone) => `staging.${zone}`),
  )
  await Promise.all([drain(large, 'fra'), drain(other, 'iad')])
  await passTogether(8, large, small, other)
  expect([large, small, other].map(drainsOf)).toEqual([['fra'], ['fra'], ['iad']])
  large.reload({ zones: MANY.map((zone) => `new.${zone}`) })
  expect(JSON.stringify(large.fleet.replication.zones.marks).length).toBeLessThan(400)
})

test('a zone counts in any case of letters, and before its first transfer', () => {
  const served = new FleetZones(undefined, undefined, { zones: [{ apex: 'GSLB.example.' }] })
  const awaited = new FleetZones(undefined, undefined, {
    zones: [],
    transfers: [{ apex: Buffer.from('\x04gslb\x07example\0') }],
  })
  expect(awaited.marks).toHaveLength(1)
  expect(awaited.marks).toEqual(served.marks)
})

test('with keys, a listed server is of the fleet whatever its zones; malformed marks match nothing', () => {
  const keys = new Map([['server:fra/ns2', [generateKeyPairSync('ed25519').publicKey]]])
  const open = (trust) => new FleetZones(trust, 7, { zones: [{ apex: 'gslb.example.' }] })
  const body = { zones: ['12345678', null, {}, 'x'.repeat(1000)] }
  expect([open(() => keys).admit(body), open(undefined).admit(body)]).toEqual([true, false])
})
