import { FAMILIES } from '@windrose/guarantees'
import type { EndpointHealth } from '@windrose/steering'
import { type Endpoint, healthOf, isSameState } from '@windrose/steering'
import { addMs, BEAT_MS, type LivedTime, LONG_AGO } from '@windrose/system'
import type { EndpointIndex } from '../../table/endpoint-index.ts'
import { RecentSamples } from '../../votes/samples/recent-samples.ts'
import { avoidedUntil, type EndpointRecord, episodeOf } from '../records/endpoint-record.ts'
import { type ClientMove, isLaterMove, Shed } from '../records/move.ts'
import { avoidedFor, familyKey, isEpisodeEarly, isEpisodeOpen } from '../records/pool-record.ts'
import type { HealthRecords } from '../records/records.ts'
import type { VerdictInputs } from '../write-table.ts'
import { isRecentMove } from './comparison.ts'
import { DrainExcuses } from './drain-excuses.ts'
import { followEpisode, reportEpisode, type UnreliablePool } from './episodes.ts'
import { Outliers } from './outliers.ts'
import { type Overload, Overloads, type SavedOverloads, sheddingOf } from './overloads.ts'
import type { PoolEndpoints } from './pool-grades.ts'
import { createScoringContext, type ScoringContext } from './scoring-context.ts'

/**
 * Finds the pools and machines that are up, but fail a steady share of their probes (C8, C11, C13). Read `comparison.ts` first. Each update
 * decides three things, in this order.
 *
 *   machines   which endpoints a pool leaves out, by a `Comparison` with their neighbours
 *   episodes   whether a pool is unreliable by the scores of what it still hands out
 *   pools      whether its clients move, by the same `Comparison` with other pools
 */
export class UnreliablePools {
  readonly #samples = new RecentSamples()
  readonly #records: HealthRecords
  readonly #excuses = new DrainExcuses()
  readonly #overloads: Overloads
  /** The keys of the pools in which an endpoint has gone down since the last look. */
  readonly #fallen = new Set<string>()
  /** The overloads of other servers since the last update. */
  #heardOverloads: (readonly [string, Overload])[] = []
  /** The moves of other servers since the last look. */
  #heard: (readonly [string, ClientMove])[] = []
  #outliers: Outliers | undefined
  #compared: readonly string[] = []
  #shedding: readonly Overload[] = []
  #pools: readonly UnreliablePool[] = []
  #endpoints: ReadonlyMap<string, number> = new Map()
  #confirmed: ReadonlySet<string> = new Set()
  /** The names of the pools with an ejected machine, and of those that take shed clients. */
  #neighbours: ReadonlySet<string> = new Set()
  /** Whether no record has an episode or a bad machine, so that none need be read. */
  #isQuiet = false
  #restsUntil = LONG_AGO
  #dueAt = LONG_AGO

  constructor(records: HealthRecords, saved: SavedOverloads, now: LivedTime) {
    this.#records = records
    this.#overloads = new Overloads(saved, now)
  }

  /** The unreliable pools that are neither down nor drained. */
  get pools(): readonly UnreliablePool[] {
    return this.#pools
  }

  /** The unreliable endpoints that are up and not drained, by id: the percentage of their probes that fail. */
  get endpoints(): ReadonlyMap<string, number> {
    return this.#endpoints
  }

  /** The ids of the `endpoints` that regular probes of a check with `when_unreliable: avoid` find unreliable. */
  get confirmed(): ReadonlySet<string> {
    return this.#confirmed
  }

  /** Whether an endpoint has left the answers, while the rest of its pool serves. The endpoint may be gone. */
  isLeftOut(id: string): boolean {
    return this.#records.find(id)?.isLeftOut === true
  }

  get overloads(): readonly Overload[] {
    return [...this.#shedding, ...this.#overloads.all]
  }

  /** The ids of the targets that need quick samples. */
  get compared(): readonly string[] {
    return this.#compared
  }

  /** Takes the moves of another server, by their places. Those that are later than this server's count from the next look. */
  hear(moves: readonly (readonly [string, ClientMove])[]): void {
    this.#heard = this.#heard.concat(moves.filter(([key, move]) => this.#isNews(key, move)))
    if (this.#heard.length > 0) this.#dueAt = LONG_AGO
  }

  /** Takes the overloads of another server, by their services. Those that are later than this server's count from the next update. */
  hearOverloads(overloads: readonly (readonly [string, Overload])[]): void {
    this.#heardOverloads = this.#heardOverloads.concat(overloads)
    if (this.#heardOverloads.length > 0) this.#dueAt = LONG_AGO
  }

  /** Grows whenever the overloads have changed. */
  get overloadsRevision(): number {
    return this.#overloads.revision
  }

  /** The percentage of failed probes for which the pool of an endpoint is avoided now. The endpoint may be gone. */
  avoidedFor({ id }: Endpoint, verdicts?: 'early'): number | undefined {
    const record = this.#records.find(id)
    return record && avoidedFor(episodeOf(record), verdicts)
  }

  /** Whether the pool of an endpoint shares its clients with others. */
  isSharing(endpoint: Endpoint): boolean {
    return this.#overloads.isSharing(endpoint)
  }

  /** Prepares for another configuration. */
  reset(): void {
    this.#restsUntil = this.#dueAt = LONG_AGO
    this.#fallen.clear()
  }

  /** Call it with the old and the new cell of an endpoint. Overload can take a pool down before it has a score. */
  noteChange(endpoint: Endpoint, was: EndpointHealth, is: EndpointHealth): void {
    const { pool, family } = this.#records.of(endpoint)
    if (was.state === 'up' && is.state === 'down') this.#fallen.add(familyKey(pool, family))
    // A machine that is left out must return in the same step in which its neighbour leaves, and so may clients that are shed.
    if (!isSameState(was, is) && this.#neighbours.has(pool.name)) this.#restsUntil = this.#dueAt = LONG_AGO
  }

  /** Counts the scores, about once in a beat. Returns the endpoints whose cells may have changed by that. */
  update(index: EndpointIndex, situation: VerdictInputs): PoolEndpoints {
    const { scores, states, now } = situation
    if (scores === undefined || now < this.#restsUntil || (now < this.#dueAt && !situation.hasEarlyVerdicts)) return []
    const records = this.#records
    const excuses = this.#excuses
    const samples = this.#samples
    const context = createScoringContext({
      index,
      records,
      reports: scores(),
      global: states[0]!,
      excuses,
      samples,
      now,
    })
    const { health } = index.table
    const bad = [...context.votes.listSuspects('most')]
      .map((endpoint) => index.configuration.endpoints[endpoint.index]!.endpoint)
      .filter((endpoint) => healthOf(health, endpoint.index).state === 'up' && context.early(endpoint) === 'unreliable')
    this.#endpoints = new Map(bad.map(({ id, index: row }) => [id, context.votes.percentOf(row)]))
    this.#confirmed = new Set(
      bad.filter((endpoint) => context.confirmed(endpoint, 'avoiding') === 'unreliable').map(({ id }) => id),
    )
    const keys = new Set([
      ...(this.#isQuiet ? [] : this.#findKnown(now)),
      ...this.#heard.map(([key]) => this.#poolKeyOf(key)),
      ...this.#overloads.keys,
      ...bad.map((endpoint) => keyOfRecord(records.of(endpoint))),
    ])
    const isIdle =
      this.#isQuiet && keys.size + this.#fallen.size + this.#overloads.size + this.#heardOverloads.length === 0
    const changed = isIdle ? [] : this.#step(keys, context)
    this.#isQuiet = keys.size === 0
    this.#heard = []
    this.#fallen.clear()
    const machines = this.#isQuiet ? [] : records.rows.filter(({ move, isLeftOut }) => isLeftOut || move.to > 0)
    this.#neighbours = new Set([
      ...machines.map(({ pool }) => pool.name),
      ...this.#shedding.flatMap(({ pools }) => pools),
    ])
    const reads = context.votes.reads + keys.size * READS_IN_A_POOL + index.endpoints.length / ENDPOINTS_IN_A_READ
    this.#restsUntil = addMs(now, reads * REST_MS)
    this.#dueAt = addMs(now, BEAT_MS)
    return changed
  }

  #step(keys: ReadonlySet<string>, context: ScoringContext): PoolEndpoints {
    const { index, records, grades, now } = context
    const pools = grades.find(keys)
    this.#endUnanswered(pools)
    const before = new Map(pools.entries().map(([key, members]) => [key, this.#effectOn(members)]))
    for (const [key, move] of this.#heard)
      if (pools.get(this.#poolKeyOf(key))?.some(context.avoids) && this.#isNews(key, move)) records.setMove(key, move)
    const outliers = new Outliers(context, this.#outliers)
    const judged = new Map(pools.values().map((members) => [members, outliers.compareMachines(members)]))
    for (const [members, some] of judged) followEpisode(members, some, context)
    this.#overloads.step(pools, context)
    for (const [service, heard] of this.#heardOverloads.splice(0))
      if (this.#overloads.isNews(service, heard, now)) this.#overloads.set(service, heard, heard.serial ?? 0)
    for (const members of grades.find(this.#fallen).values())
      if (grades.isLost(members)) this.#overloads.seeFall(members, context)
    const reports = [...pools].map(([key, members]) => {
      const isSharing = this.isSharing(members[0]!)
      const isCompared = isEpisodeOpen(episodeOf(records.of(members[0]!))) || isActive(records.moveOf(key)!, now)
      const takers = isCompared ? outliers.comparePool(members, judged.get(members)!, isSharing) : []
      return {
        pool: reportEpisode(members, takers, isSharing, context),
        shedding: sheddingOf(members, takers, context),
      }
    })
    this.#pools = reports.flatMap(({ pool }) => pool ?? [])
    this.#shedding = reports.flatMap(({ shedding }) => shedding ?? [])
    const positions = [...outliers.sampled].flat().flatMap((endpoint) => index.endpoints[endpoint.index]!.counting)
    this.#compared = [...new Set(positions)].map((position) => index.list.ids[position]!)
    this.#outliers = outliers
    const all = new Map([...pools, ...grades.find(new Set(this.#overloads.keys.filter((key) => !keys.has(key))))])
    return [...all].flatMap(([key, members]) => (this.#effectOn(members) === before.get(key) ? [] : members))
  }

  /** The keys of the pools with an episode, or with a recent move of their own or of a machine. */
  #findKnown(now: LivedTime): readonly string[] {
    const { rows, pools } = this.#records
    const keys = rows.filter(({ move, isLeftOut }) => isLeftOut || isActive(move, now)).map(keyOfRecord)
    for (const pool of pools.values())
      for (const family of FAMILIES)
        if (pool[family].episode || isActive(pool[family].move, now)) keys.push(familyKey(pool, family))
    return keys
  }

  /** Only addresses that can be answered are unreliable. `found` has them for all known pools. */
  #endUnanswered(found: ReadonlyMap<string, PoolEndpoints>): void {
    for (const pool of this.#records.pools.values())
      for (const family of FAMILIES)
        if (pool[family].episode && !found.has(familyKey(pool, family)))
          pool[family] = { ...pool[family], episode: undefined }
  }

  /** All that cells and incidents take from here about a pool, as a text to compare. */
  #effectOn(members: PoolEndpoints): string {
    const records = members.map((endpoint) => this.#records.of(endpoint))
    const { episode, move } = records[0]!.pool[records[0]!.family]
    return `${this.isSharing(members[0]!)} ${isEpisodeEarly(episode)} ${isEpisodeOpen(episode)} ${move.to} ${records.map(avoidedUntil)}`
  }

  #isNews(key: string, move: ClientMove): boolean {
    return isLaterMove(move, this.#records.moveOf(key) ?? move)
  }

  #poolKeyOf(place: string): string {
    const machine = this.#records.find(place)
    return machine === undefined ? place : keyOfRecord(machine)
  }

  saveOverloads(now: LivedTime): SavedOverloads {
    return this.#overloads.save(now)
  }
}

function isActive(move: ClientMove, now: LivedTime): boolean {
  return move.to !== Shed.none || isRecentMove(move, now)
}

function keyOfRecord({ pool, family }: EndpointRecord): string {
  return familyKey(pool, family)
}

/** The delay of the next evaluation for each score that was read. It keeps the main thread free when a large site is sick. */
const REST_MS = 0.2
/** The number of endpoints that take as long to pass over as one score to read. */
const ENDPOINTS_IN_A_READ = 20
/** The comparison of a pool takes as long as so many scores. */
const READS_IN_A_POOL = 20
