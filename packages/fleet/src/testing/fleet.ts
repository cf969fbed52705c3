import {
  allChecksRule,
  type Check,
  makeProbeTarget,
  type ProbeTarget,
  type TargetDetail,
  type TargetIds,
  TargetState,
} from '@windrose/health'
import {
  cellVerdict,
  decide,
  type Endpoint,
  healthOf,
  isDrained,
  type Service,
  UNPLACED,
  WHOLE_SHARE,
} from '@windrose/steering'
import { type Clock, realClock } from '@windrose/system'
import { MemoryStore, type SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { Fleet } from '../fleet.ts'
import type { FleetOptions } from '../fleet-options.ts'
import type { FleetProber } from '../replication/fleet-prober.ts'
import type { SavedFleet } from '../state/make-saved-fleet.ts'
import { type IndexedConfiguration, indexEndpoints } from '../table/endpoint-index.ts'
import { createTable } from '../table/table.ts'
import type { CountedAnswers } from '../verdicts/capacity/counted-answers.ts'
import type { VerdictChange } from '../verdicts/verdict-change.ts'

export const TCP: Check = {
  type: 'tcp',
  name: 'tcp',
  port: 80,
  intervalMs: 1000,
  timeoutMs: 500,
  rise: 2,
  fall: 3,
  jitter: 0,
}

export interface FixtureSettings {
  /** Names of sites. Each has one endpoint, `web/SITE/192.0.2.N`. */
  readonly sites?: readonly string[]
  readonly check?: Check
  /** The check is only observed. */
  readonly observe?: true
  readonly rampMs?: number
  readonly manualFailback?: true
  /** By default, each site is a tier. */
  readonly tiers?: readonly (readonly number[])[]
  readonly revision?: string
  readonly views?: readonly string[]
  /** The names of the zones. */
  readonly zones?: readonly string[]
  /** The capacity of each site in answers a second, with a `max_utilization` of 1. */
  readonly capacity?: number
  /** Sites report their load, in sessions. */
  readonly isReported?: boolean
}

/** One service with an endpoint at each site. All clients prefer the sites in this order. */
export function configurationFor({
  sites = ['fra', 'iad'],
  check = TCP,
  observe,
  rampMs = 0,
  manualFailback,
  tiers = sites.map((_, site) => [site]),
  revision = 'r1',
  views = [],
  zones = [],
  capacity,
  isReported = false,
}: FixtureSettings = {}): IndexedConfiguration {
  const targets = sites.map((_, i) => makeProbeTarget(`192.0.2.${i + 1}`, 'ipv4', check))
  const pools = sites.map((siteName, site) => {
    const { address } = targets[site]!
    const id = `web/${siteName}/${address}`
    const endpoint: Endpoint = {
      index: site,
      id,
      kind: 'ipv4',
      target: Uint8Array.of(192, 0, 2, site + 1),
      label: address,
      weight: 1,
    }
    return { site, siteName, endpoints: [endpoint] }
  })
  const service: Service = {
    name: 'web',
    index: 0,
    pools,
    steps: [{ kind: 'failover', tiers, trickle: 0 }],
    answers: 1,
    minAnswers: 1,
    missingFamily: 'next_site',
    panic: 0.5,
    onAllDown: 'serve_all',
    ttl: { max: 30, min: 15 },
    clientMap: -1,
    ...(capacity === undefined ? {} : { capacity: true }),
  }
  const endpoints = pools.map(({ site, endpoints: [endpoint] }) => {
    const { id } = targets[site]!
    const leaf = { kind: 'check', check: check.name, target: id, critical: false, observe: true } as const
    const rule = observe ? leaf : allChecksRule([leaf])
    return {
      endpoint: endpoint!,
      service: 0,
      servedBy: [0],
      site,
      targets: [id],
      rule,
      ...(manualFailback && { manualFailback }),
    }
  })
  const limitOf = (site: number): Pick<IndexedConfiguration['sites'][number], 'capacity'> => {
    if (capacity === undefined) return {}
    const limit = { value: capacity, maxUtilization: 1, unit: isReported ? 'sessions' : 'queries' }
    if (!isReported) return { capacity: limit }
    const { id, family } = targets[site]!
    const field = { in: 'header', name: 'X-Load' } as const
    const reported = { check: 'tcp', field, combine: 'sum', intervalMs: 1000, targets: [{ id, family }] } as const
    return { capacity: { ...limit, reported } }
  }
  const vantages = views.map((name) => ({ name, areas: [] }))
  const health = {
    stores: [],
    namespace: 'test',
    vantage: undefined,
    name: undefined,
    control: [],
    rampMs,
    vantages,
    views: views.length > 0 ? 'areas' : 'off',
  } as const
  return {
    revision,
    zones: zones.map((apex) => ({ apex, records: 0, steered: 0 })),
    services: [service],
    sites: sites.map((name, site) => ({ name, riskGroups: [], ...limitOf(site) })),
    endpoints,
    checks: [check],
    probeTargets: targets,
    health,
  }
}

/** A clock for a test that sets the time itself, beat by beat. `later` gets the timers; by default they run at once. */
export function steppedClock(
  monotonicMs: () => number,
  wallMs: () => number = () => EPOCH + monotonicMs(),
  later = (run: () => void): void => run(),
): Clock {
  return {
    ...realClock,
    monotonicMs,
    wallMs,
    after: (_, run) => {
      later(run)
      return () => undefined
    },
  }
}

/** A server with fake check results and a simulated clock. */
export class TestServer {
  readonly fleet: Fleet
  readonly lines: string[] = []
  readonly changes: VerdictChange[] = []
  saved: SavedFleet | undefined
  isCut = false
  /** Each "down" is from before the start: no probe has failed since. */
  isRecalling = false
  /** How far the time of day is ahead of the other clock. */
  skewMs = 0
  /** The load that sites report. */
  loads: Readonly<Record<string, number>> = {}
  /** The sites whose failing probes get no packet back. The others refuse the connection. */
  silent: readonly string[] = []
  /** Notifies the fleet that a result of its own checks has changed. */
  onStateChange: () => void = () => undefined
  /** Check results by address; an address that is missing here was never probed. */
  readonly sees = new Map<string, TargetState>()
  #configuration: IndexedConfiguration
  readonly #answers = [0, 0]
  #percents: readonly (number | undefined)[] = []
  /** The percentage of the samples that fail at each site now. Undefined: the prober sends no counts, as if its beat had no room for them. */
  failing: readonly (number | undefined)[] | undefined = []
  readonly #sampled = new Map<string, readonly [number, number]>()
  #time = 0
  #revision = 0

  constructor(
    name: string,
    memories: readonly SharedMemory[],
    {
      saved,
      vantage = name,
      startedAt = 1 + name.charCodeAt(0) / 1000,
      later,
      keys,
      ...settings
    }: FixtureSettings &
      Pick<Partial<FleetOptions>, 'saved' | 'startedAt'> & {
        vantage?: string
        later?: (run: () => void) => void
        keys?: Pick<FleetOptions, 'sign' | 'trust'>
      } = {},
  ) {
    this.#configuration = configurationFor(settings)
    const log = (level: string) => (_: object, message: string) => void this.lines.push(`${level}: ${message}`)
    this.fleet = new Fleet(
      {
        self: { vantage, name },
        version: '1',
        startedAt,
        namespace: 'test',
        ...keys,
        stores: memories.map((memory) => new MemoryStore(memory)),
        startProber: (_, onStateChange) => {
          this.onStateChange = onStateChange
          return this.#prober()
        },
        clock: steppedClock(
          () => this.#time,
          () => EPOCH + this.#time + this.skewMs,
          later,
        ),
        saved,
        save: async (state) => {
          this.saved = JSON.parse(JSON.stringify(state)) as SavedFleet
        },
        log: { info: log('info'), warn: log('warn'), error: log('error') },
        counted: () => this.#counted,
        onVerdictChanges: (changes) => this.changes.push(...changes),
      },
      indexEndpoints(this.#configuration, createTable(this.#configuration)),
    )
  }

  /**
   * Answers clients for a while according to the shares. All of them prefer the first site; a client that it does not keep gets
   * the next site that takes it.
   */
  async answer(perSecond: number, seconds: number): Promise<void> {
    for (let i = 0; i < seconds; i += 2) {
      const { keeps, takes } = this.fleet.endpointIndex.table.shares
      const away = ((1 - keeps[0]! / WHOLE_SHARE) * takes[1]!) / WHOLE_SHARE
      this.#answers[0]! += perSecond * 2 * (1 - away)
      this.#answers[1]! += perSecond * 2 * away
      await this.pass(2)
    }
  }

  /** The share of clients that the first site keeps. */
  get kept(): number {
    return this.fleet.endpointIndex.table.shares.keeps[0]! / WHOLE_SHARE
  }

  get #counted(): CountedAnswers {
    const [home = 0, away = 0] = this.#answers
    const { sites } = this.#configuration
    const from = sites[0]!.name
    const to = sites[1]!.name
    const pools = [
      { service: 'web', site: from, answers: home },
      { service: 'web', site: to, answers: away },
    ]
    return { pools, moved: [{ from, to, answers: away }] }
  }

  /** Sets what this server sees from now on, for each site in order: `up`, `down`, or no result. */
  see(...states: readonly (keyof typeof TargetState)[]): void {
    for (const [i, state] of states.entries()) this.sees.set(`192.0.2.${i + 1}`, TargetState[state])
    this.#revision++
    this.fleet.step()
  }

  /** Sets the `failedPercent` of each site in order. So many of its samples fail from now on, one each second. */
  score(...percents: readonly (number | undefined)[]): void {
    this.#percents = percents
    this.failing &&= percents
    this.#revision++
  }

  reload(settings: FixtureSettings): void {
    this.#configuration = configurationFor(settings)
    this.fleet.adopt(indexEndpoints(this.#configuration, createTable(this.#configuration)))
  }

  /** Advances the time by less than a beat, and makes a step. */
  stepAfter(ms: number): void {
    this.#time += ms
    this.fleet.step()
  }

  /** Advances the time beat by beat. */
  async pass(seconds: number): Promise<void> {
    for (let i = 0; i < seconds; i += 2) {
      this.#time += 2000
      this.#takeSamples(2)
      await this.fleet.beat()
    }
  }

  #takeSamples(count: number): void {
    for (const [i, { id }] of this.#configuration.probeTargets.entries()) {
      const percent = this.failing?.[i]
      const [samples, failures] = this.#sampled.get(id) ?? [0, 0]
      if (percent === undefined) this.#sampled.delete(id)
      else this.#sampled.set(id, [samples + count, failures + (count * percent) / 100])
    }
  }

  /** The site that clients get first. */
  answeredSite(): string {
    const { configuration, table } = this.fleet.endpointIndex
    return decide(configuration.services[0]!, 'ipv4', UNPLACED, table.health).variants[0]!.endpoints[0]!.id.split(
      '/',
    )[1]!
  }

  /** The verdicts of all endpoints in a view, such as `up down`. */
  verdicts(view = 0): string {
    const { health } = this.fleet.endpointIndex.table
    return Array.from({ length: health.endpoints }, (_, i) => {
      const cell = healthOf(health, i, view)
      return `${['unknown', 'up', 'down', 'flapping'][cellVerdict(cell)]}${isDrained(cell) ? '/drained' : ''}`
    }).join(' ')
  }

  #prober(): FleetProber {
    const isCut = (): boolean => this.isCut
    const revision = (): number => this.#revision
    let known: { readonly targets: readonly ProbeTarget[]; readonly positions: ReadonlyMap<string, number> } | undefined
    const positionOf = (id: string): number => {
      const targets = this.#configuration.probeTargets
      if (known?.targets !== targets)
        known = { targets, positions: new Map(targets.map((target, i) => [target.id, i])) }
      return known.positions.get(id)!
    }
    const stateOf = (id: string): TargetState | undefined =>
      this.sees.get(this.#configuration.probeTargets[positionOf(id)]!.address)
    const detailOf = (id: string): TargetDetail | undefined => {
      const state = stateOf(id)
      if (state === undefined) return undefined
      const site = this.#configuration.sites[positionOf(id)]!
      const failedPercent = this.#percents[positionOf(id)]
      const figure = this.loads[site.name]
      const load = figure === undefined ? { problem: 'no header X-Load' } : { figure }
      return {
        isUp: state === TargetState.up,
        reason: state === TargetState.up ? 'connected' : 'connection refused',
        ...(state !== TargetState.up &&
          this.silent.includes(site.name) && { reason: 'host unreachable', isSilent: true }),
        ...(state === TargetState.none ? { hasFailed: true } : {}),
        ...(state === TargetState.down && !this.isRecalling ? { failedAt: EPOCH } : {}),
        latencyMs: 5,
        ...(failedPercent !== undefined && { failedPercent }),
        ...(site.capacity?.reported === undefined ? {} : { load }),
      }
    }
    return {
      ...NO_DOUBTS,
      setTargets: () => undefined,
      get isCut() {
        return isCut()
      },
      get revision() {
        return revision()
      },
      states: ({ ids }: TargetIds) => Uint8Array.from(ids, (id) => stateOf(id) ?? TargetState.none),
      detail: detailOf,
      sampled: () => (this.#sampled.size === 0 ? undefined : Object.fromEntries(this.#sampled)),
      unreliable: () => this.#configuration.probeTargets.flatMap(({ id }) => (detailOf(id)?.failedPercent ? id : [])),
      memory: () => ({ seenUp: [], control: [], list: '', words: '' }),
      stats: () => ({}) as ReturnType<FleetProber['stats']>,
      stop: async () => undefined,
    }
  }
}

/** Several servers with one clock. At each beat they run one after the other. */
export async function passTogether(seconds: number, ...servers: readonly TestServer[]): Promise<void> {
  for (let i = 0; i < seconds; i += 2) for (const server of servers) await server.pass(2)
}

export const EPOCH = 1_700_000_000_000

/** The part of a prober that only checks with `down_after` use. */
export const NO_DOUBTS = { takeTurn: () => undefined, takeDoubts: () => [], hearDoubts: () => undefined }
