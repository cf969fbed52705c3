import type { MeasuredLoads } from '@windrose/guarantees'
import { type DetailLookup, positionsIn, TargetState, type Vote } from '@windrose/health'
import { healthOf, takesLoad, WHOLE_SHARE } from '@windrose/steering'
import * as z from 'zod'
import type { ServerBody, SiteFlow } from '../../replication/entries/server-body.ts'
import type { Peer } from '../../replication/peers.ts'
import type { EndpointIndex, IndexedConfiguration } from '../../table/endpoint-index.ts'
import { type CountedAnswers, countsBefore, smoothRates } from './counted-answers.ts'
import { FIGURE_STANDS_MS, NOTHING_REPORTED } from './reported-load.ts'
import { computeSiteLoad, type LoadReport, type LoadTarget } from './site-figure.ts'
import { CAPACITY_STEP_MS, type CapacityState, type MeasuredSite, NOBODY_MOVED, stepCapacity } from './step-capacity.ts'

/** The use of a site with a capacity. */
export interface SiteUse {
  readonly site: string
  readonly unit: string
  /** Undefined if unknown. */
  readonly load: number | undefined
  readonly capacity: number
  /** Load above this goes to other sites. */
  readonly limit: number
  readonly source: 'counted' | 'reported' | 'last' | 'unknown'
  readonly ageMs: number | undefined
  readonly problem: string | undefined
  /** The load above `limit`. */
  readonly excess: number
  /** The shares of clients that the site keeps and takes, 0 to 1. */
  readonly keeps: number
  readonly takes: number
}

/** The peers that vote now, with their details of targets. */
export interface LoadPeers {
  readonly endpointIndex: EndpointIndex
  voters(): readonly (Vote & { readonly key: string | undefined })[]
  details(key?: string): DetailLookup
}

/**
 * Distributes the clients of full sites. Every server publishes its answer rates. One server decides for all and publishes the
 * shares: the first by name among those that are alive and have run for COUNTED_MS. It continues from the last shares that it
 * followed. If the network is split, each side has its own deciding server.
 */
export class LoadSharing {
  readonly #counted: () => CountedAnswers
  #before: { readonly counts: CountedAnswers; readonly at: number } = { counts: { pools: [], moved: [] }, at: 0 }
  #own: ServerBody['load'] = {}
  /** The answers a second of this server by pool, smoothed. Measured only if some site has a capacity. */
  #rates: CountedAnswers['pools'] = []
  #state: CapacityState = NOBODY_MOVED
  #measured: readonly MeasuredSite[] = []
  #steppedAt = 0
  #isLeading = false

  /** `saved` are the shares that were in force before a restart. */
  constructor(counted: () => CountedAnswers, saved: unknown) {
    this.#counted = counted
    if (isCapacityState(saved)) this.#state = saved
  }

  /** The shares that are in force. */
  get state(): CapacityState {
    return this.#state
  }

  /** The load of the fleet. Only this server knows its answers by pool, so they stand for those of all servers. */
  measured(endpointIndex: EndpointIndex): MeasuredLoads {
    const own = new Map<string, number>()
    const rates = isLimited(endpointIndex) ? this.#rates.filter(({ answers }) => answers > RATE_MIN) : []
    for (const { site, answers } of rates) own.set(site, (own.get(site) ?? 0) + answers)
    const all = new Map(this.#measured.map(({ name, flow }) => [name, flow.fixed + flow.own + flow.taken]))
    const answers = rates.map(({ service, site, answers: rate }) => {
      return { service, site, answers: (rate / own.get(site)!) * (all.get(site) || own.get(site)!) }
    })
    return { sites: this.sites(endpointIndex), answers }
  }

  /** Sites with a capacity, in the order of the configuration. */
  sites({ configuration }: EndpointIndex): readonly SiteUse[] {
    return configuration.sites.flatMap(({ name, capacity }, site): SiteUse[] => {
      if (capacity === undefined) return []
      const limit = capacity.value * capacity.maxUtilization
      const { keeps, takes, reported } = this.#state.sites[name] ?? { keeps: 1, takes: 1, reported: undefined }
      const shared = { site: name, unit: capacity.unit, capacity: capacity.value, limit, keeps, takes }
      const excessOf = (load: number | undefined): number => Math.max(0, (load ?? 0) - limit)
      if (capacity.reported !== undefined) {
        const { figure: load, ageMs, problem } = reported ?? NOTHING_REPORTED
        const source = load === undefined ? 'unknown' : problem === undefined ? 'reported' : 'last'
        // The last figure of a site that is down, or an old one, is not its load.
        const isOver = problem !== undefined && (ageMs > FIGURE_STANDS_MS || this.#measured[site]?.isUp === false)
        return [{ ...shared, load, source, ageMs, problem, excess: isOver ? 0 : excessOf(load) }]
      }
      const { fixed, own, taken } = this.#measured[site]?.flow ?? NO_FLOW
      const load = fixed + own + taken
      return [{ ...shared, load, source: 'counted', ageMs: undefined, problem: undefined, excess: excessOf(load) }]
    })
  }

  /** What this server sends to the others. */
  get published(): Pick<ServerBody, 'load' | 'shares'> {
    return { load: this.#own, ...(this.#isLeading ? { shares: this.#state } : {}) }
  }

  /** Measures this server's answer rates. Call it at every beat. `now` is in milliseconds of LivedClock. */
  measure(endpointIndex: EndpointIndex, now: number): void {
    if (!isLimited(endpointIndex)) return
    const counts = this.#counted()
    const seconds = (now - this.#before.at) / 1000
    this.#own = flowsBetween(this.#before.counts, counts, seconds, endpointIndex)
    this.#rates = smoothRates(this.#rates, this.#before.counts, counts, seconds)
    this.#before = { counts, at: now }
  }

  /**
   * Computes the shares if this server decides; otherwise takes them from the server that does. Then writes them into the table.
   * The deciding server computes them every CAPACITY_STEP_MS, and at once when a site goes down or comes back. Returns the services
   * whose answers may have changed.
   */
  step(peers: LoadPeers, self: ServerName, servers: readonly Peer[], now: number): readonly number[] {
    const { endpointIndex } = peers
    if (!isLimited(endpointIndex)) return []
    // A server that has just started publishes no shares: its own may be old, and the others would follow them.
    const [leader] = servers
      .flatMap(({ vantage, name, body: { shares } }) => (isCapacityState(shares) ? [{ vantage, name, shares }] : []))
      .sort((a, b) => (isBefore(a, b) ? -1 : 1))
    this.#isLeading = now >= COUNTED_MS && (leader === undefined || isBefore(self, leader))
    const upSites = findUpSites(endpointIndex)
    const flows = [this.#own, ...servers.map(({ body }) => body.load)]
    this.#measured = endpointIndex.configuration.sites.map(({ name, capacity }, site) => ({
      name,
      flow: flows.reduce<SiteFlow>((sum, load) => addFlow(sum, load[name]), NO_FLOW),
      isUp: upSites.has(name),
      most: capacity === undefined ? Number.POSITIVE_INFINITY : capacity.value * capacity.maxUtilization,
      ...(capacity?.reported === undefined
        ? {}
        : {
            reported: computeSiteLoad(capacity.reported.combine, loadTargetsOf(endpointIndex, site), (target) =>
              loadReports(target, peers),
            ),
          }),
    }))
    // A server that takes over may have seen the site go down earlier, so compare with the shares that it continues.
    const hasFlipped = this.#measured.some(({ name, isUp }) => (this.#state.sites[name]?.isUp ?? isUp) !== isUp)
    if (!this.#isLeading) {
      if (leader !== undefined) this.#state = leader.shares
      this.#steppedAt = now
    } else if (hasFlipped || now - this.#steppedAt >= CAPACITY_STEP_MS) {
      this.#state = stepCapacity(this.#state, this.#measured, now - this.#steppedAt)
      this.#steppedAt = now
    }
    return this.#writeShares(endpointIndex)
  }

  #writeShares({ configuration, table }: EndpointIndex): readonly number[] {
    let isNew = false
    for (const [site, { name }] of configuration.sites.entries()) {
      const { keeps, takes } = this.#state.sites[name] ?? { keeps: 1, takes: 1 }
      for (const [shares, share] of [[table.shares.keeps, keeps] as const, [table.shares.takes, takes] as const]) {
        const part = Math.round(share * WHOLE_SHARE)
        isNew ||= shares[site] !== part
        shares[site] = part
      }
    }
    return isNew ? configuration.services.flatMap(({ index, capacity }) => (capacity === true ? [index] : [])) : []
  }
}

/** A server as the election of the deciding one knows it. */
type ServerName = Pick<Peer, 'vantage' | 'name'>

/** Whether a server sorts before another. Names are unique only within a vantage, so the vantage decides between equal names. */
function isBefore(a: ServerName, b: ServerName): boolean {
  return a.name === b.name ? a.vantage < b.vantage : a.name < b.name
}

function isLimited({ configuration }: EndpointIndex): boolean {
  return configuration.sites.some(({ capacity }) => capacity !== undefined)
}

/** Below this a pool has had no answer for minutes. */
const RATE_MIN = 1e-5

/** Answers a second of one server, by site. */
function flowsBetween(
  before: CountedAnswers,
  after: CountedAnswers,
  seconds: number,
  { configuration }: EndpointIndex,
): ServerBody['load'] {
  const flows = new Map(configuration.sites.map(({ name }) => [name, { ...NO_FLOW }]))
  const taking = new Set(configuration.services.flatMap(({ name, capacity }) => (capacity === true ? [name] : [])))
  const add = (site: string, kind: keyof SiteFlow, answers: number): void => {
    const flow = flows.get(site)
    if (flow !== undefined) flow[kind] += answers / Math.max(1, seconds)
  }
  const known = countsBefore(before.pools)
  for (const [i, { service, site, answers }] of after.pools.entries()) {
    const more = Math.max(0, answers - known(service, site, i))
    add(site, taking.has(service) ? 'own' : 'fixed', more)
  }
  const knownMoves = new Map(before.moved.map(({ from, to, answers }) => [`${from} ${to}`, answers]))
  for (const { from, to, answers } of after.moved) {
    const more = Math.max(0, answers - (knownMoves.get(`${from} ${to}`) ?? 0))
    if (from === to) continue
    add(to, 'own', -more)
    add(to, 'taken', more)
    add(from, 'gone', more)
  }
  return Object.fromEntries(flows)
}

const NO_FLOW: { -readonly [Kind in keyof SiteFlow]: number } = { fixed: 0, own: 0, taken: 0, gone: 0 }

function addFlow(sum: SiteFlow, flow: SiteFlow | undefined): SiteFlow {
  if (flow === undefined) return sum
  return {
    fixed: sum.fixed + flow.fixed,
    own: sum.own + flow.own,
    taken: sum.taken + flow.taken,
    gone: sum.gone + flow.gone,
  }
}

/** Sites with an endpoint that is up and not drained. */
function findUpSites({ configuration, table }: EndpointIndex): ReadonlySet<string> {
  const up = new Set<string>()
  for (const { endpoint, site } of configuration.endpoints) {
    const cell = healthOf(table.health, endpoint.index)
    if (takesLoad(cell)) up.add(configuration.sites[site]!.name)
  }
  return up
}

/** Do not decide before answers were counted for this long: until then every site seems to have room. */
const COUNTED_MS = 10_000

/** The load of a target as reported by peers. */
function loadReports(target: string, peers: LoadPeers): readonly LoadReport[] {
  const position = positionsIn(peers.endpointIndex.list).get(target) ?? -1
  return peers.voters().flatMap(({ key, states }): LoadReport[] => {
    const state = states[position] ?? TargetState.none
    return state === TargetState.none
      ? []
      : [{ isDown: state === TargetState.down, load: peers.details(key)(position)?.load }]
  })
}

/** The targets that report the load of a site: those of the configuration, and those that sources have added. */
export function loadTargetsOf({ configuration }: EndpointIndex, site: number): readonly LoadTarget[] {
  const bySite = TARGETS.getOrInsertComputed(configuration, () => findLoadTargets(configuration))
  return bySite[site]!
}

function findLoadTargets({ sites, endpoints }: IndexedConfiguration): readonly (readonly LoadTarget[])[] {
  const found = sites.map(
    ({ capacity }) => new Map<string, LoadTarget>(capacity?.reported?.targets.map((target) => [target.id, target])),
  )
  for (const { site, probes = [] } of endpoints) {
    for (const probe of probes) {
      if (probe.check.name === sites[site]?.capacity?.reported?.check) found[site]!.set(probe.id, probe)
    }
  }
  return found.map((targets) => [...targets.values()])
}

const TARGETS = new WeakMap<IndexedConfiguration, readonly (readonly LoadTarget[])[]>()

const FIGURE = z.number()
const SHARE = z.number().min(0).max(1)

const SITE = z.object({
  keeps: SHARE,
  takes: SHARE,
  mean: z.object({ fixed: FIGURE, own: FIGURE, taken: FIGURE, gone: FIGURE, keeps: FIGURE, takes: FIGURE }),
  reported: z.object({
    ageMs: FIGURE,
    sent: FIGURE,
    sentLong: FIGURE,
    countedMs: FIGURE,
    perAnswer: FIGURE.optional(),
  }),
})

const STATE = z.object({
  sought: FIGURE,
  sites: z.record(z.string(), SITE),
})

/** Checks the shares, because another server wrote them. Most servers send none. */
function isCapacityState(shares: unknown): shares is CapacityState {
  return shares !== undefined && STATE.safeParse(shares).success
}
