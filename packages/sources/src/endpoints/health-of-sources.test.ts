import type { Configuration } from '@windrose/config'
import { createTable, Fleet, indexEndpoints, reindexChanged, sourcesDiffer } from '@windrose/fleet'
import { TargetState } from '@windrose/health'
import { AgentLoop } from '@windrose/server/agent/agent-loop'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { cellVerdict, decide, healthOf, isDisputed, UNPLACED, Verdict } from '@windrose/steering'
import { PARTS, Replicator } from '@windrose/store'
import { BEAT_MS } from '@windrose/system'
import fc from 'fast-check'
import { steppedClock } from '../../../fleet/src/testing/fleet.ts'
import { loadTargetsOf } from '../../../fleet/src/verdicts/capacity/load-sharing.ts'
import { mergeEndpoints } from '../../../snapshot/src/merge-endpoints.ts'
import { MemoryStore, SharedMemory } from '../../../store/src/testing/memory-store.ts'

const NO_PASSIVE = new Set()
const LOADED = CONFIG.replace('capacity: 4000', 'capacity: { value: 9, source: { check: load, header: X } }')
  .replace('checks:\n', 'checks:\n  load: { type: http }\n  kept: { type: http, port: 81, keep_connection: 1m }\n')
  .replace(
    'geo:',
    `  large: { policy: all, checks: [kept], pools: { fra: [192.0.2.9] } }
  small: { policy: all, checks: [kept], pools: { fra: [] } }\ngeo:`,
  )
  .replace(
    'services:\n',
    'services:\n  new: { policy: [{ failover: [fra, iad] }], checks: [tcp, { check: load, observe: on }], pools: { fra: [], iad: [] } }\n',
  )

let configuration: Configuration
beforeAll(async () => {
  const server = await openFixture(LOADED)
  configuration = server.served.current.compiled.configuration
  await server.close()
})

let memory: SharedMemory
let time: number
beforeEach(() => {
  memory = new SharedMemory()
  time = 0
})

/** A prober whose results the test sets by address. */
class Prober {
  readonly sees = new Map()
  readonly pools = new Map()
  targets = new Map()
  wholeLists = 0
  revision = 0
  isCut = false
  counted(): undefined {}
  early(): undefined {}
  sampled(): undefined {}
  passive = () => NO_PASSIVE
  takeTurn(): void {}
  takeDoubts(): readonly string[] {
    return []
  }
  hearDoubts(): void {}
  setTargets(targets) {
    this.wholeLists++
    this.targets = new Map()
    this.changeTargets(targets, [])
  }
  changeTargets(added, gone) {
    for (const id of gone) this.targets.delete(id)
    for (const { id, address } of added) this.targets.set(id, address)
    for (const { address, pool } of added) this.pools.set(address, pool)
  }
  states = ({ ids }) => Uint8Array.from(ids, (id) => this.sees.get(this.targets.get(id)) ?? 0)
  detail(id) {
    const state = this.sees.get(this.targets.get(id))
    return state && { isUp: state === TargetState.up, reason: `state ${state}`, latencyMs: 3, load: { figure: 2 } }
  }
  unreliable = () => []
  memory = () => undefined
  stats = () => ({ skipped: {} })
  stop = async () => undefined
}

function openServer(name, added = [], saved = undefined) {
  const prober = new Prober()
  let merged = mergeEndpoints(configuration, added, new Map())
  const quiet = () => undefined
  const fleet = new Fleet(
    {
      ...{ self: { vantage: name, name }, version: '1', startedAt: 1 + time, namespace: 'test', saved },
      stores: [new MemoryStore(memory)],
      startProber: () => prober,
      clock: steppedClock(
        () => time,
        () => 1_800_000_000_000 + time,
      ),
      save: async () => undefined,
      log: { info: quiet, warn: quiet, error: quiet },
    },
    indexEndpoints(merged.configuration, createTable(merged.configuration)),
  )
  const rowOf = (address) => fleet.endpointIndex.endpoints.find(({ id }) => id.endsWith(`/${address}`))
  return {
    fleet,
    prober,
    rowOf,
    beat: () => fleet.beat(),
    list: (endpoints) => {
      merged = mergeEndpoints(configuration, endpoints, new Map(), merged)
      fleet.adopt(reindexChanged(fleet.endpointIndex, merged.configuration, merged.changed), merged.changed)
    },
    verdict: (address) => cellVerdict(healthOf(fleet.endpointIndex.table.health, rowOf(address).index)),
  }
}

function openAgent() {
  const prober = new Prober()
  const replicator = new Replicator({
    ...{ parts: PARTS, self: { kind: 'agent', vantage: 'sin', name: 'probe' }, namespace: 'test', startedAt: 1 },
    stores: [new MemoryStore(memory)],
    clock: steppedClock(() => time),
    onReceived: () => loop.receive(),
    onProblem: () => undefined,
  })
  const loop = new AgentLoop({
    replicator,
    stores: [],
    prober,
    control: [],
    clock: { monotonicMs: () => time, wallMs: Date.now },
    build: { version: '1', commit: 'unknown' },
    ends: { due: [] },
    onLists: () => 0,
  })
  return { prober, beat: () => loop.beat() }
}

async function pass(beats, ...processes) {
  for (let i = 0; i < beats; i++) {
    time += BEAT_MS
    for (const member of processes) await member.beat()
  }
}

const at = (host, service = 'web', site = 'fra') => ({
  service,
  site,
  address: `10.0.0.${host}`,
  weight: 1,
  source: 'asg',
})
const A = at(1)
const B = at(2)
const C = at(3)
const stored = (part) => Buffer.from(memory.values.get(`server:one/one:${part}`) ?? '').toString()

test('a checked endpoint leaves the parts and the votes of configured targets as they are, and its check travels once', async () => {
  const first = openServer('one')
  const two = openServer('two')
  await pass(8, first, two)
  const old = () => [stored('checks'), stored('detail'), two.fleet.peers[0].body.words, two.fleet.peers[0].body.digest]
  const before = old()
  first.list([A, B, C])
  first.prober.sees.set(A.address, TargetState.up)
  await pass(8, first, two)
  expect(old()).toEqual(before)
  expect(first.prober.wholeLists).toBe(1)
  expect(
    [...'abcdef']
      .map((level) => stored(`wants${level}`))
      .join()
      .match(/"intervalMs"/g),
  ).toHaveLength(1)
})

test('an agent probes endpoints of sources; its vote and its reason count while it lives, and it drops those that go', async () => {
  const first = openServer('one')
  const agent = openAgent()
  await pass(5, first, agent)
  first.list([A, B])
  agent.prober.sees.set(A.address, TargetState.up).set(B.address, TargetState.down)
  await pass(2, first, agent)
  expect([first.verdict(A.address), first.verdict(B.address)]).toEqual([Verdict.up, Verdict.down])
  const detail = first.fleet.details('agent:sin/probe')(first.rowOf(B.address).counting[0])
  expect(detail).toEqual({ isUp: false, reason: 'state 2', latencyMs: 3, load: { figure: 2 } })
  first.list([A])
  await pass(2, first, agent)
  expect([...agent.prober.targets.values()].filter((address) => address.startsWith('10.'))).toEqual([A.address])
  expect(agent.prober.wholeLists).toBe(1)
  await pass(5, first)
  expect(first.fleet.votes.global[first.rowOf(A.address).counting[0]]).toBe(TargetState.none)
})

test('the vote of a peer does not flicker while both change their lists, each in its own order', async () => {
  const first = openServer('one', [B, A])
  const two = openServer('two', [A])
  two.prober.sees.set(A.address, TargetState.down)
  await pass(6, first, two)
  for (let i = 10; i < 40; i++) {
    for (const [server, others] of [
      [first, [at(i), at(i + 1)].slice(i % 3)],
      [two, [at(i + 2)].slice(i % 2)],
    ]) {
      server.list([...others, A])
      for (const { address } of others) server.prober.sees.set(address, TargetState.up)
      await server.beat()
      expect(first.fleet.votes.global[first.rowOf(A.address).counting[0]]).toBe(TargetState.down)
    }
  }
})

test('a new endpoint is answered from its first good result, and one that comes back starts without a verdict', async () => {
  const first = openServer('one')
  const answered = () => {
    const { configuration, table } = first.fleet.endpointIndex
    const web = configuration.services.find(({ name }) => name === 'web')
    return decide(web, 'ipv4', UNPLACED, table.health).variants.flatMap(({ endpoints }) =>
      endpoints.map(({ label }) => label),
    )
  }
  first.prober.sees.set('192.0.2.1', TargetState.up)
  await pass(5, first)
  first.list([A])
  expect(answered()).not.toContain(A.address)
  first.prober.sees.set(A.address, TargetState.up)
  first.fleet.step()
  expect(answered()).toContain(A.address)
  first.list([])
  first.prober.sees.delete(A.address)
  first.list([A])
  expect(first.verdict(A.address)).toBe(Verdict.unknown)
})

test('verdicts outlive a restart, except those of endpoints that went meanwhile', async () => {
  const first = openServer('one', [A, B, C])
  first.prober.sees.set(A.address, TargetState.up).set(B.address, TargetState.down).set(C.address, TargetState.up)
  await pass(5, first)
  const next = openServer('one', [B, A], JSON.parse(JSON.stringify(first.fleet.state)))
  next.list([B, A, C])
  expect([A, B, C].map(({ address }) => next.verdict(address))).toEqual([Verdict.up, Verdict.down, Verdict.unknown])
})

test('endpoints of sources report the load of a site whose pool is empty in the file', async () => {
  const first = openServer('one')
  const added = [at(1, 'new'), at(2, 'new'), at(3, 'new', 'iad'), at(4)]
  first.list(added)
  for (const { address } of added) first.prober.sees.set(address, TargetState.up)
  await pass(15, first)
  expect(loadTargetsOf(first.fleet.endpointIndex, 0)).toHaveLength(2)
  expect(first.fleet.capacity.sites(first.fleet.endpointIndex)[0]).toMatchObject({
    site: 'fra',
    load: 4,
    source: 'reported',
  })
})

test('servers differ if they keep other endpoints for long, but not because a list keeps changing', async () => {
  const first = openServer('one', [A, B])
  const two = openServer('two', [B, A])
  const differ = () => sourcesDiffer(first.fleet.sourceDigest, first.fleet.peers[0].body.sources)
  const problems = () => first.fleet.problems.all.filter(({ kind }) => kind === 'servers_differ')
  await pass(6, first, two)
  for (let i = 10; i < 20; i++) {
    first.list([A, B, at(i, 'plain')])
    await pass(1, first, two)
    expect(differ()).toBe(false)
    two.list([B, A, at(i, 'plain')])
  }
  two.list([B, { ...A, weight: 2 }, at(19, 'plain')])
  await pass(40, first, two)
  expect([differ(), problems().length, first.fleet.digest === two.fleet.digest]).toEqual([true, 1, true])
  two.list([B, A, at(19, 'plain')])
  await pass(6, first, two)
  expect([differ(), problems().length]).toEqual([false, 0])
})

test('after any changes, a server watches and serves the same as one that starts with the last lists', async () => {
  const pools = [
    ['web', 'fra'],
    ['web', 'iad'],
    ['new', 'fra'],
    ['plain', 'fra'],
  ]
  const all = pools.flatMap(([service, site]) => [1, 2, 3].map((host) => at(host, service, site)))
  all.push({ ...A, source: 'a', weight: 2 }, { ...at(0, 'new'), address: '192.0.2.1' })
  const describe = ({ fleet: { endpointIndex }, prober }) => {
    const { list, targets, endpoints, endpointsOf, configuration } = endpointIndex
    expect(targets.map(({ id }) => id)).toEqual(list.ids)
    return {
      probed: [...prober.targets.keys()].sort(),
      users: new Map(list.ids.map((id, i) => [id, endpointsOf[i].map(({ index }) => endpoints[index].id).sort()])),
      counting: new Map(endpoints.map(({ id, counting }) => [id, counting.map((i) => list.ids[i])])),
      pools: configuration.services.flatMap(({ pools }) =>
        pools.map((pool) => pool.endpoints.map(({ id, index, weight }) => [id, weight, endpoints[index].id])),
      ),
    }
  }
  await fc.assert(
    fc.property(fc.array(fc.shuffledSubarray(all), { minLength: 1, maxLength: 6 }), (lists) => {
      const first = openServer('one')
      for (const list of lists) first.list(list)
      expect(describe(first)).toEqual(describe(openServer('two', lists.at(-1))))
    }),
    { numRuns: 60 },
  )
})

test('an endpoint that is not ready is down at once, is still probed, and needs no new probe to return', async () => {
  const first = openServer('one', [A])
  first.prober.sees.set(A.address, TargetState.up)
  await pass(20, first)
  first.list([{ ...A, ready: false }])
  expect(first.verdict(A.address)).toBe(Verdict.down)
  await pass(8, first)
  expect([first.verdict(A.address), [...first.prober.targets.values()].includes(A.address)]).toEqual([
    Verdict.down,
    true,
  ])
  first.list([A])
  expect(first.verdict(A.address)).toBe(Verdict.up)
})

test('an endpoint that is not ready for the second time is down, and flaps only when it returns', async () => {
  const first = openServer('one', [A])
  first.prober.sees.set(A.address, TargetState.up)
  await pass(20, first)
  const verdicts = [false, undefined, false, undefined].map((ready) => {
    first.list([{ ...A, ready }])
    return first.verdict(A.address)
  })
  expect(verdicts).toEqual([Verdict.down, Verdict.up, Verdict.down, Verdict.flapping])
})

test('an endpoint that is not ready ranks above dead ones only while its checks pass', async () => {
  const first = openServer(
    'one',
    [A, B].map((endpoint) => ({ ...endpoint, ready: false })),
  )
  first.prober.sees.set(A.address, TargetState.up).set(B.address, TargetState.down)
  await pass(20, first)
  const { health } = first.fleet.endpointIndex.table
  expect([A, B].map(({ address }) => isDisputed(healthOf(health, first.rowOf(address).index)))).toEqual([true, false])
})

test.each([
  ['a source', '10.0.0.1', 3],
  ['the configuration', '192.0.2.9', 2],
])(
  'servers and agents agree on the pools when an address of %s joins a second one, without a whole new list',
  async (_, address, pools) => {
    const listed = [at(1, 'large'), at(2, 'large'), at(3, 'small')]
    const first = openServer('one', listed)
    const agent = openAgent()
    const countPools = async (endpoints) => {
      first.list(endpoints)
      await pass(5, first, agent)
      expect(agent.prober.pools).toEqual(first.prober.pools)
      return new Set([address, B.address, C.address].map((key) => first.prober.pools.get(key))).size
    }
    expect(await countPools(listed)).toBe(2)
    expect(await countPools([...listed, { ...at(0, 'small'), address }])).toBe(pools)
    expect(await countPools(listed)).toBe(2)
    expect(first.prober.wholeLists).toBe(1)
  },
)
