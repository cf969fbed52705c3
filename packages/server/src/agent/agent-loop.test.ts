import type { ProberStats } from '@windrose/agent'
import {
  CHECK_DEFAULTS,
  type Check,
  createTargetList,
  makeProbeTarget,
  type ProbeTarget,
  type TargetList,
  TargetState,
} from '@windrose/health'
import { PARTS, type PeerEntry, Replicator } from '@windrose/store'
import { NO_DOUBTS, steppedClock } from '../../../fleet/src/testing/fleet.ts'
import { MemoryStore, SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { AgentLoop } from './agent-loop.ts'
import { joinCheckLists } from './check-lists.ts'

function target(address: string, change: Partial<Check> = {}): ProbeTarget {
  return makeProbeTarget(address, 'ipv4', {
    ...{ ...CHECK_DEFAULTS, name: 'c', type: 'tcp', port: 80, timeoutMs: 1000 },
    ...change,
  } as Check)
}

const [a, b, c] = ['192.0.2.1', '192.0.2.2', '192.0.2.3'].map((address) => target(address)) as [
  ProbeTarget,
  ProbeTarget,
  ProbeTarget,
]

/** An agent and some servers with a common store. Each step runs one beat of all of them. */
class Fleet {
  now = 0
  readonly probed: (readonly string[])[] = []
  isCut = false
  revision = 0
  state: TargetState = TargetState.up
  /** Since the start. */
  skipped = 0
  readonly memory = new SharedMemory()
  readonly servers = new Map<string, Replicator>()
  readonly silent = new Set<string>()
  readonly loop: AgentLoop
  readonly #replicator: Replicator

  constructor() {
    this.#replicator = this.#join('agent', 'probe')
    this.loop = new AgentLoop({
      vantage: 'eu',
      replicator: this.#replicator,
      stores: [],
      control: [],
      clock: { monotonicMs: () => this.now, wallMs: Date.now },
      build: { version: '0', commit: 'unknown' },
      ends: { due: [] },
      onLists: () => undefined,
      prober: {
        ...NO_DOUBTS,
        setTargets: (targets) => this.probed.push(targets.map(({ address }) => address).sort()),
        states: ({ ids }) => new Uint8Array(ids.length).fill(this.state),
        detail: () => ({ isUp: this.state === 1, reason: `word ${this.state}` }),
        counted: () => undefined,
        passive: () => new Set(),
        early: () => undefined,
        sampled: () => undefined,
        isCut: this.isCut,
        revision: this.revision,
        stats: () => ({ skipped: { still_running: this.skipped } }) as unknown as ProberStats,
      },
    })
  }

  wants(server: string, targets: readonly unknown[]): void {
    const replicator = this.servers.get(server) ?? this.#join('server', server)
    this.servers.set(server, replicator)
    const { hash } = createTargetList(targets.map((wanted) => (wanted as ProbeTarget).id))
    const placed = targets.map((wanted, check) => ({ ...wanted, check }))
    replicator.publish({})
    replicator.publishPart('checks', { list: hash, targets: placed, checks: targets.map((wanted) => wanted?.check) })
  }

  async beat(times = 1): Promise<void> {
    for (let i = 0; i < times; i++) {
      this.now += 2000
      for (const [name, server] of this.servers) if (!this.silent.has(name)) await server.beat()
      await this.loop.beat()
    }
  }

  /** The check results that a server gets from the agent. */
  heardBy(server: string): { readonly body: unknown; readonly detail: unknown } {
    const received = this.servers.get(server)!.received.get('agent:here/probe')
    return { body: received?.body, detail: received?.parts.get('detail')?.body }
  }

  #join(kind: 'agent' | 'server', name: string): Replicator {
    return new Replicator({
      parts: PARTS,
      self: { kind, vantage: 'here', name },
      namespace: 'test',
      stores: [new MemoryStore(this.memory)],
      clock: steppedClock(() => this.now),
      startedAt: 1,
      onReceived: () => (kind === 'agent' ? this.loop.receive() : undefined),
      onProblem: () => undefined,
    })
  }
}

test('an agent probes the targets of all servers, and sends results for each distinct list', async () => {
  const fleet = new Fleet()
  fleet.wants('one', [a, b])
  fleet.wants('two', [a, b])
  fleet.wants('three', [b, c])
  await fleet.beat(15)
  expect(fleet.probed.at(-1)).toEqual(['192.0.2.1', '192.0.2.2', '192.0.2.3'])
  const lists = [createTargetList([a.id, b.id]).hash, createTargetList([b.id, c.id]).hash]
  expect(fleet.heardBy('one').body).toEqual({
    cut: false,
    time: expect.any(Number),
    words: Object.fromEntries(lists.map((hash) => [hash, 'BQ=='])),
    version: '0',
    commit: 'unknown',
    skipped: 0,
  })
  expect(fleet.heardBy('one').detail).toHaveProperty(lists[0]!, {
    reasons: [['word 1', 1, [0, 1], false]],
    latency: [0, 0],
    loads: [],
  })
})

test('an agent reports how many probes it skipped in the last hour', async () => {
  const fleet = new Fleet()
  fleet.wants('one', [a])
  const told = async (skipped: number, minutes: number): Promise<unknown> => {
    fleet.skipped += skipped
    await fleet.beat(minutes * 30)
    return (fleet.heardBy('one').body as { skipped: number }).skipped
  }
  expect([await told(4, 30), await told(3, 20), await told(0, 20), await told(0, 40)]).toEqual([4, 7, 3, 0])
})

test('a changed list is used, even if only the limits of a check differ', async () => {
  const fleet = new Fleet()
  fleet.wants('one', [a])
  await fleet.beat(15)
  fleet.wants('one', [target('192.0.2.1', { maxRate: 5 })])
  await fleet.beat(10)
  expect(fleet.probed).toEqual([['192.0.2.1'], ['192.0.2.1']])
})

test('invalid targets are left out, and the rest of the list is probed', async () => {
  const fleet = new Fleet()
  const broken = [
    { id: 'x' },
    { ...b, check: { ...b.check, intervalMs: 0 } },
    { ...b, id: 'y', check: { ...b.check, rise: 'many' } },
  ]
  fleet.wants('one', [a, ...broken])
  await fleet.beat(15)
  expect(fleet.probed).toEqual([['192.0.2.1']])
})

test('a server that publishes garbage under the hash of another list does not change that list', () => {
  const received = (targets: unknown, { hash }: TargetList): PeerEntry =>
    ({ parts: new Map([['checks', { part: 1, body: { list: hash, targets } }]]) }) as unknown as PeerEntry
  const list = createTargetList([a.id, b.id])
  const { lists } = joinCheckLists([received([c, { id: { toString: 1 } }, null], list), received([a, b], list)])
  expect(lists).toEqual([createTargetList([c.id]), list])
})

test('of two targets with one id, the one with names to ask for is probed, in any order of the servers', () => {
  const named = { ...a, check: { ...a.check, impliedHosts: ['www.example.org'] } }
  const received = (...all: ProbeTarget[]): PeerEntry => {
    const body = { targets: all.map((wanted, check) => ({ ...wanted, check })), checks: all.map(({ check }) => check) }
    return { parts: new Map([['checks', { part: 1, body }]]) } as unknown as PeerEntry
  }
  for (const plain of [received(a), received(a, b)]) {
    expect(joinCheckLists([plain, received(named)]).targets[0]).toEqual(named)
    expect(joinCheckLists([received(named), plain]).targets[0]).toEqual(named)
  }
})

test('the checks of a server that was silent for ten minutes are dropped, unless all servers are silent', async () => {
  const fleet = new Fleet()
  fleet.wants('one', [a])
  fleet.wants('two', [b])
  await fleet.beat(15)
  fleet.silent.add('two')
  await fleet.beat(280)
  expect(fleet.probed.at(-1)).toEqual(['192.0.2.1', '192.0.2.2'])
  await fleet.beat(30)
  expect(fleet.probed.at(-1)).toEqual(['192.0.2.1'])
  fleet.silent.add('one')
  await fleet.beat(400)
  expect(fleet.probed.at(-1)).toContain('192.0.2.1')
})
