import { healthOf } from '@windrose/steering'
import { SharedMemory } from '../../../../store/src/testing/memory-store.ts'
import { readSavedFleet } from '../../state/read-saved-fleet.ts'
import { EPOCH, passTogether, TCP, TestServer } from '../../testing/fleet.ts'

const SETTINGS = { sites: ['fra', 'iad', 'sin'], check: { ...TCP, whenUnreliable: 'avoid' } }
const CLEAN = undefined
const SUSPECT = 0
const BAD = 30
const DRAIN = {
  id: 'deploy',
  target: { kind: 'site', site: 'fra' },
  action: 'drain',
  reason: '',
  author: 'ci',
  createdAt: EPOCH,
}

async function open(settings = {}) {
  const memory = new SharedMemory()
  const servers = ['a', 'b', 'c'].map((name) => new TestServer(name, [memory], { ...SETTINGS, ...settings }))
  for (const server of servers) server.see('up', 'up', 'up')
  const pass = async (seconds = 16) => {
    await passTogether(seconds, ...servers)
    return [...new Set(servers.map((server) => server.answeredSite()))].join()
  }
  /** All vantages see these scores. Returns the sites that clients get when the scores have travelled. */
  const score = (...percents) => {
    for (const server of servers) server.score(...percents)
    return pass()
  }
  await pass()
  const { fleet } = servers[0]
  const reactions = () => fleet.verdicts.unreliable.pools.map(({ reaction }) => reaction)
  return { memory, servers, fleet, pass, score, reactions }
}

test('one vantage moves no client, and two of three do', async () => {
  const { servers, pass, reactions } = await open()
  servers[0].score(BAD)
  expect([await pass(), reactions()]).toEqual(['fra', []])
  servers[1].score(BAD)
  expect([await pass(), reactions()]).toEqual(['iad', ['avoided']])
})

test('clients stay away until their pool is reliable, despite stray failures at the others', async () => {
  const { score } = await open()
  expect([
    await score(BAD, SUSPECT, SUSPECT),
    await score(BAD, SUSPECT, SUSPECT),
    await score(CLEAN, SUSPECT, SUSPECT),
  ]).toEqual(['iad', 'iad', 'fra'])
})

test('if all pools are unreliable, clients stay until one is repaired', async () => {
  const { score, pass } = await open()
  expect(await score(BAD, BAD, BAD)).toBe('fra')
  await score(BAD, BAD, CLEAN)
  expect(await pass()).toBe('sin')
})

test.each([
  ['counts', []],
  ['no counts', undefined],
])('after a shared fault, the score that decays last moves nobody, if the beats have %s', async (_, failing) => {
  const { servers, score, pass } = await open({ sites: ['fra', 'iad'] })
  await score(BAD, BAD)
  for (const server of servers) Object.assign(server, { failing }).score(BAD, CLEAN)
  for (const server of servers) server.failing = failing
  expect(await pass(200)).toBe('fra')
})

test('clients leave if no prober sends counts', async () => {
  const { servers, score } = await open()
  for (const server of servers) server.failing = undefined
  expect(await score(BAD)).toBe('iad')
})

test('an unreliable pool is preferred to dead ones', async () => {
  const { servers, score, pass, fleet } = await open()
  await score(BAD)
  for (const server of servers) server.see('up', 'down', 'down')
  expect([await pass(), fleet.verdicts.unreliable.pools[0].isNeeded]).toEqual(['fra', true])
})

test('clients return if the pool that took them fails far more, and after the second time stay for five minutes', async () => {
  const { score, pass, reactions } = await open({ sites: ['fra', 'iad'] })
  expect([await score(15), await score(15, 60), await score(15), await pass(60)]).toEqual(['iad', 'fra', 'fra', 'iad'])
  expect([await score(15, 60), await score(15)]).toEqual(['fra', 'fra'])
  expect([await pass(260), reactions(), await pass(80)]).toEqual(['fra', ['followed'], 'iad'])
})

test.each([
  ['at a substitute that fails less', [BAD, 20], 'iad'],
  ['at home during a backoff', [15, 60], 'fra'],
])('a new server leaves the clients %s, as the others do', async (_, percents, site) => {
  const sites = ['fra', 'iad']
  const { memory, servers, score, pass } = await open({ sites })
  for (let i = 0; i < 2; i++) {
    await score(percents[0])
    await pass(60)
    await score(...percents)
  }
  servers.push(new TestServer('d', [memory], { ...SETTINGS, sites }))
  servers[3].see('up', 'up')
  expect(await pass(4)).toBe(site)
  expect([await score(percents[0]), await pass(100)]).toEqual([site, site])
})

test('a server whose check only notes unreliable pools neither follows a move nor takes it back', async () => {
  const { servers, score } = await open()
  servers[0].reload({ ...SETTINGS, check: TCP })
  expect(await score(BAD)).toBe('fra,iad')
})

test('a manual failover waits until the standby is clean', async () => {
  const { score } = await open({ sites: ['fra', 'iad'], manualFailback: true })
  expect([await score(BAD, SUSPECT), await score(BAD, CLEAN), await score(BAD, 90)]).toEqual(['fra', 'iad', 'iad'])
})

test.each([
  ['before', [CLEAN, CLEAN, 10], [60, SUSPECT, 10]],
  ['after', [10, CLEAN, CLEAN], [10, SUSPECT, 60]],
])('an idle pool that becomes unreliable %s the primary is not taken for overload', async (_, first, second) => {
  const { score, reactions } = await open()
  await score(...first)
  await score(...second)
  expect([await score(second[0], CLEAN, second[2]), reactions()]).toEqual(['iad', ['avoided', 'avoided']])
})

test('a server that hears a minority neither begins nor ends the avoidance of a pool', async () => {
  const { servers, score } = await open()
  await score(BAD)
  await servers[0].pass(16)
  servers[0].score(CLEAN, BAD)
  await servers[0].pass(60)
  expect(servers[0].answeredSite()).toBe('iad')
})

test('clients stay away from an unreliable pool when a vantage that sees the failures is lost', async () => {
  const { servers, pass } = await open()
  for (const server of servers.slice(1)) server.score(BAD)
  await pass()
  servers.pop()
  expect(await pass(60)).toBe('iad')
})

test('an avoided pool stays avoided through a reload and a restart', async () => {
  const { memory, servers, score, fleet } = await open()
  await score(BAD)
  await score(BAD, SUSPECT)
  servers[0].reload({ ...SETTINGS, revision: 'r2' })
  expect(servers[0].answeredSite()).toBe('iad')
  const saved = readSavedFleet(JSON.parse(JSON.stringify(fleet.state)))
  expect(new TestServer('a', [memory], { ...SETTINGS, saved }).answeredSite()).toBe('iad')
})

test('a new target in an avoided pool must stay clean for a while before clients return', async () => {
  const { servers, score, pass } = await open()
  await score(BAD)
  for (const server of servers) server.reload({ ...SETTINGS, check: { ...SETTINGS.check, port: 81 } })
  expect([await score(), await pass(24), await pass(8)]).toEqual(['iad', 'iad', 'fra'])
})

test('clients return at once when the key is removed', async () => {
  const { servers, score, reactions } = await open()
  await score(BAD)
  servers[0].reload({ ...SETTINGS, check: TCP })
  expect([servers[0].answeredSite(), reactions()]).toEqual(['fra', ['noted']])
})

test('failures under a drain are excused until their score could have decayed', async () => {
  const { fleet, score, pass, reactions } = await open()
  await fleet.override(DRAIN)
  await score(BAD)
  await fleet.clear({ id: DRAIN.id, by: 'ci', at: EPOCH })
  expect([await pass(50), reactions()]).toEqual(['fra', []])
  expect(await pass(44)).toBe('iad')
})

test('a pool that an operator drains is no longer reported, and its repair is still seen', async () => {
  const { fleet, score, pass, reactions, servers } = await open()
  await score(BAD)
  await fleet.override(DRAIN)
  await pass()
  expect([reactions(), fleet.verdicts.unreliable.endpoints.size]).toEqual([[], 0])
  await score()
  expect(servers[0].verdicts()).toBe('up/drained up up')
})

test('a repaired pool returns with a ramp', async () => {
  const { fleet, score } = await open({ rampMs: 120_000 })
  await score(BAD)
  await score()
  expect(healthOf(fleet.endpointIndex.table.health, 0).limit).toEqual({ reason: 'recovering', percent: 10 })
})

test('with manual failback, clients do not return to a repaired pool by themselves', async () => {
  const { score } = await open({ manualFailback: true })
  expect([await score(BAD), await score()]).toEqual(['iad', 'iad'])
})
