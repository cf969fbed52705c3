import { Reporter, type ReporterMemory } from '@windrose/agent'
import { BEAT_MS, LivedClock, makeProbeTarget, type ProbeTarget, type TargetIds, TargetState } from '@windrose/health'
import { decide, type Service, UNPLACED } from '@windrose/steering'
import { MemoryStore, SharedMemory } from '../../../../store/src/testing/memory-store.ts'
import { Fleet } from '../../fleet.ts'
import type { FleetProber, SavedFleet } from '../../fleet-options.ts'
import { createTable } from '../../table/table.ts'
import { type EndpointIndex, type IndexedConfiguration, indexEndpoints } from '../../verdicts/endpoint-index.ts'
import { EPOCH, steppedClock } from '../fleet.ts'
import type { Network, World } from './faults.ts'

/** One simulated name server: the real code, with probes and stores that follow the faults of the network. */
export class SimulatedServer {
  readonly site: number
  readonly #memories: readonly SharedMemory[]
  readonly #links: MemoryStore[] = []
  readonly #targets: readonly ProbeTarget[]
  #endpointIndex!: EndpointIndex
  #fleet!: Fleet
  #reporter!: Reporter
  #clock!: LivedClock
  #network: Network
  readonly #world: World
  #time = 0
  #isAnswering = false
  #ranAt = 0
  #saved: SavedFleet | undefined
  readonly #outcomes = new Map<string, string>()
  #later: (() => void)[] = []
  #answered: { readonly epoch: number | undefined; readonly sites: readonly number[] } | undefined

  constructor(site: number, world: World, memories: readonly SharedMemory[], network: Network) {
    this.site = site
    this.#world = world
    this.#memories = memories
    this.#network = network
    const check = {
      type: 'tcp',
      name: 'tcp',
      port: 80,
      intervalMs: BEAT_MS,
      timeoutMs: 500,
      rise: 4,
      fall: 2,
      jitter: 0,
    } as const
    this.#targets = Array.from({ length: world.sites }, (_, i) => makeProbeTarget(`192.0.2.${i}`, 'ipv4', check))
    this.restart(0)
  }

  get fleet(): Fleet {
    return this.#fleet
  }

  /** Replaces the process with a new one that has the same disk. */
  restart(time: number): void {
    this.#time = time
    this.#ranAt = time
    this.#later = []
    this.#outcomes.clear()
    this.#answered = undefined
    this.#isAnswering = false
    this.#clock = new LivedClock(() => this.#time)
    for (const store of this.#links.splice(0)) void store.close()
    this.#links.push(...this.#memories.map((memory, i) => new MemoryStore(memory, `store ${i}`)))
    const configuration = configurationOf(this.#targets, this.#world)
    this.#endpointIndex = indexEndpoints(configuration, createTable(configuration))
    const name = `ns${this.site}`
    this.#fleet = new Fleet(
      {
        self: { vantage: `site${this.site}`, name },
        version: '1',
        startedAt: time + 1 + this.site / 10,
        namespace: 'test',
        stores: this.#links,
        startProber: (memory) => this.#startProber(memory as ReporterMemory | undefined),
        clock: steppedClock(
          () => this.#time,
          () => EPOCH + this.#time + this.#network.skewMs(this.site),
          (run) => void this.#later.push(run),
        ),
        saved: this.#saved,
        save: async (state) => {
          this.#saved = JSON.parse(JSON.stringify(state)) as SavedFleet
        },
        log: { info: () => undefined, warn: () => undefined, error: () => undefined },
      },
      this.#endpointIndex,
    )
  }

  /** Runs one beat. If the server did not run in between, its probes have timed out. */
  async beat(time: number, network: Network): Promise<void> {
    this.#network = network
    this.#time = time
    for (const [i, link] of this.#links.entries()) link.isCut = !network.reachesStore(this.site, i)
    const hasPaused = time - this.#ranAt > BEAT_MS
    this.#ranAt = time
    const now = this.#clock.now()
    for (const [site, target] of this.#targets.entries()) {
      const isUp = network.probes(this.site, site)
      const isBlind = (hasPaused && site !== this.site) || network.isBlind(this.site, site)
      const outcome = isBlind ? 'inconclusive' : isUp ? 'success' : 'failure'
      this.#outcomes.set(target.id, outcome)
      this.#reporter.take(target, { outcome, durationMs: isUp ? 1 : 500 }, now)
    }
    if (!hasPaused && this.#reporter.beginRound(now).length > 0) {
      this.#reporter.endRound(network.reachesWorld(this.site) ? 'control' : undefined, now)
    }
    await this.#fleet.beat()
    for (const run of this.#later.splice(0)) run()
    this.#fleet.step()
    this.#isAnswering ||= !this.#fleet.awaitsPeers
  }

  /** After a start, the first answers may wait for other servers. */
  get isAnswering(): boolean {
    return this.#isAnswering
  }

  save(): Promise<void> {
    return this.#fleet.save()
  }

  /** The sites that a client gets, in ascending order. As on a thread that answers, a decision holds for one epoch. */
  answer(): readonly number[] {
    const { table, configuration } = this.#endpointIndex
    const [epoch] = table.epochs
    if (this.#answered?.epoch !== epoch) {
      const { variants } = decide(configuration.services[0]!, 'ipv4', UNPLACED, table.health)
      const sites = [...new Set(variants.flatMap(({ endpoints }) => endpoints.map(({ index }) => index)))].sort()
      this.#answered = { epoch, sites }
    }
    return this.#answered!.sites
  }

  #startProber(memory: ReporterMemory | undefined): FleetProber {
    this.#reporter = new Reporter(memory)
    this.#reporter.setTargets(this.#targets, ['control'], this.#clock.now())
    const isCut = (): boolean => this.#reporter.isCut
    const revision = (): number => this.#time
    return {
      setTargets: () => undefined,
      get isCut() {
        return isCut()
      },
      get revision() {
        return revision()
      },
      states: ({ ids }: TargetIds) => Uint8Array.from(ids, (id) => this.#tellLies(id, this.#reporter.stateOf(id))),
      detail: (id) => {
        const outcome = this.#outcomes.get(id)
        if (outcome === undefined || outcome === 'success' || this.#reporter.stateOf(id) !== TargetState.none)
          return undefined
        return { isUp: false, reason: outcome, ...(outcome === 'failure' ? { hasFailed: true } : { isBlind: true }) }
      },
      memory: () => this.#reporter.memory(),
      stats: () => ({}) as ReturnType<FleetProber['stats']>,
      stop: async () => undefined,
    }
  }

  #tellLies(id: string, state: TargetState): TargetState {
    if (this.#network.has('flatterer', this.site)) return TargetState.up
    if (!this.#network.has('liar', this.site)) return state
    return id === this.#targets[this.site]!.id ? TargetState.up : TargetState.down
  }
}

function configurationOf(targets: readonly ProbeTarget[], { manualFailback }: World): IndexedConfiguration {
  const pools = targets.map(({ address }, site) => {
    const target = Uint8Array.of(192, 0, 2, site)
    const endpoint = {
      index: site,
      id: `web/site${site}/${address}`,
      kind: 'ipv4',
      target,
      label: address,
      weight: 1,
    } as const
    return { site, siteName: `site${site}`, endpoints: [endpoint] }
  })
  const service: Service = {
    name: 'web',
    index: 0,
    pools,
    steps: [{ kind: 'all' }],
    answers: Number.POSITIVE_INFINITY,
    minAnswers: 1,
    missingFamily: 'next_site',
    panic: 0.5,
    onAllDown: 'servfail',
    ttl: { max: 30, min: 15 },
    clientMap: -1,
  }
  const endpoints = pools.flatMap(({ site, endpoints: [endpoint] }) => {
    const { id, check } = targets[site]!
    const leaf = { kind: 'check', check: check.name, target: id, critical: false, observe: false } as const
    const rule = { kind: 'group', word: 'all', least: 1, of: [leaf] } as const
    return [{ endpoint: endpoint!, service: 0, servedBy: [0], site, targets: [id], rule, manualFailback }]
  })
  const sites = pools.map(({ siteName: name }) => ({ name, riskGroups: [] }))
  const health = { control: ['control'], rampMs: 0, vantages: [], views: 'off' }
  return {
    revision: 'r',
    services: [service],
    endpoints,
    sites,
    probeTargets: targets,
    health,
  } as unknown as IndexedConfiguration
}

/** Plays a history beat by beat, with all servers in the same order. */
export async function playHistory(
  world: World,
  beats: number,
  networkAt: (beat: number) => Network,
  restartsAt: (beat: number, site: number) => 'stop' | 'kill' | undefined,
  inspect: (beat: number, servers: readonly SimulatedServer[], network: Network) => void,
): Promise<void> {
  const memories = world.stores.map(() => new SharedMemory())
  const servers = Array.from(
    { length: world.sites },
    (_, site) => new SimulatedServer(site, world, memories, networkAt(0)),
  )
  for (let beat = 1; beat <= beats; beat++) {
    const network = networkAt(beat)
    for (const [i, memory] of memories.entries()) {
      memory.isFrozen = network.has('frozen', i)
      if (network.has('empty', i)) memory.empty()
    }
    for (const server of servers) {
      const how = restartsAt(beat, server.site)
      if (how === undefined || network.has('burn', server.site)) continue
      if (how === 'stop') await server.save()
      server.restart(beat * BEAT_MS)
    }
    for (const server of servers) {
      const isRunning = !network.has('burn', server.site) && (!network.has('starve', server.site) || beat % 6 === 0)
      if (isRunning) await server.beat(beat * BEAT_MS, network)
    }
    inspect(beat, servers, network)
  }
}
