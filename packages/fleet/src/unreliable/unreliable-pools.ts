import { FAMILIES } from '@windrose/guarantees'
import { addMs, BEAT_MS, type LivedTime, LONG_AGO } from '@windrose/health'
import { cellResult, type Endpoint, isDeadCell, isSameState, Verdict } from '@windrose/steering'
import type { Situation } from '../table/write-table.ts'
import type { EndpointIndex } from '../verdicts/endpoint-index.ts'
import { avoidedUntil, type EndpointRecord, episodeOf } from '../verdicts/records/endpoint-record.ts'
import { avoidedFor, familyKey, isEarly, type PoolRecord } from '../verdicts/records/pool-record.ts'
import type { Records } from '../verdicts/records/records.ts'
import { leaveOutBad } from './bad-machines.ts'
import { DrainExcuses } from './drain-excuses.ts'
import { Episodes, type UnreliablePool } from './episodes.ts'
import { type Look, openLook } from './look.ts'
import { type Overload, Overloads, type PoolFacts, type SavedOverloads } from './overloads.ts'
import type { Members } from './pool-grades.ts'

/**
 * Finds what is up, but fails a steady share of its probes (C8, C11). See docs/decisions/a-steady-share-of-failures.md. Each look decides
 * three things, in this order.
 *
 *   leaveOutBad   which endpoints a pool leaves out
 *   Episodes      whether a pool is unreliable by what it still hands out, and whether its clients move
 *   Overloads     whether pools share their clients instead
 */
export class UnreliablePools {
  readonly #episodes: Episodes
  readonly #records: Records
  readonly #excuses = new DrainExcuses()
  readonly #overloads: Overloads
  /** The keys of the pools in which an endpoint has gone down since the last look. */
  readonly #fallen = new Set<string>()
  #pools: readonly UnreliablePool[] = []
  #endpoints: ReadonlyMap<string, number> = new Map()
  #confirmed: ReadonlySet<string> = new Set()
  #withBadMachines: ReadonlySet<PoolRecord> = new Set()
  /** No record has an episode or a bad machine, so a look need not read them. */
  #isQuiet = false
  #restsUntil = LONG_AGO
  #dueAt = LONG_AGO

  constructor(records: Records, saved: SavedOverloads, now: LivedTime) {
    this.#records = records
    this.#overloads = new Overloads(saved, now)
    this.#episodes = new Episodes(records, (endpoint) => this.isSharing(endpoint))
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
    return this.#records.find(id)?.unreliable?.isOut === true
  }

  get overloads(): readonly Overload[] {
    return this.#overloads.all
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
  noteChange(endpoint: Endpoint, was: number, is: number): void {
    const { pool, family } = this.#records.of(endpoint)
    if (cellResult(was) === Verdict.up && isDeadCell(is)) this.#fallen.add(familyKey(pool, family))
    // A machine that is left out must return in the same step in which its neighbour leaves.
    if (!isSameState(was, is) && this.#withBadMachines.has(pool)) this.#restsUntil = this.#dueAt = LONG_AGO
  }

  /** Counts the scores, about once in a beat. Returns the endpoints whose cells may have changed by that. */
  look(index: EndpointIndex, situation: Situation): Members {
    const { scores, states, now } = situation
    if (scores === undefined || now < this.#restsUntil || (now < this.#dueAt && !situation.hasEarlyVerdicts)) return []
    const records = this.#records
    const look = openLook({ index, records, reports: scores(), global: states[0]!, excuses: this.#excuses, now })
    const { cells } = index.table.health
    const bad = [...look.votes.listSuspects('most')]
      .map((one) => index.configuration.endpoints[one.index]!.endpoint)
      .filter((one) => cellResult(cells[one.index]!) === Verdict.up && look.early(one) === 'unreliable')
    this.#endpoints = new Map(bad.map(({ id, index: row }) => [id, look.votes.percentOf(row)]))
    this.#confirmed = new Set(bad.filter((one) => look.confirmed(one, 'avoiding') === 'unreliable').map(({ id }) => id))
    const keys = new Set([
      ...(this.#isQuiet ? [] : this.#findKnown()),
      ...this.#overloads.keys,
      ...bad.map((one) => keyOfRecord(records.of(one))),
    ])
    this.#isQuiet = keys.size === 0
    this.#pools = []
    const changed = keys.size + this.#fallen.size + this.#overloads.size === 0 ? [] : this.#step(keys, look)
    const machines = this.#isQuiet ? [] : records.rows.filter(({ unreliable }) => unreliable !== undefined)
    this.#withBadMachines = new Set(machines.map(({ pool }) => pool))
    this.#restsUntil = addMs(now, (look.votes.reads + index.endpoints.length / ENDPOINTS_IN_A_READ) * REST_MS)
    this.#dueAt = addMs(now, BEAT_MS)
    return changed
  }

  #step(keys: ReadonlySet<string>, look: Look): Members {
    const { grades } = look
    const pools = grades.find(keys)
    this.#endUnanswered(pools)
    const before = new Map([...pools].map(([key, members]) => [key, this.#effectOn(members)]))
    const facts: PoolFacts = {
      isAvoidable: (pool) => this.#episodes.isOpen(pool[0]!) || grades.flaps(pool),
      worksIdle: (pool) => this.#episodes.worksIdle(pool[0]!),
    }
    const answered = new Map([...pools].map(([key, members]) => [key, leaveOutBad(members, look)]))
    const failed = [...pools].filter(([key, members]) => this.#episodes.follow(members, answered.get(key)!, look))
    this.#overloads.step(pools, facts, look)
    // A stray failure may have hidden that the first pool works, until it has recovered.
    const followed = [...pools].filter(([, [first]]) => this.#episodes.wasFollowedAt(first!, look.now))
    for (const [, members] of [...failed, ...followed]) this.#overloads.seeFailure(members, 'unreliable', facts, look)
    for (const members of grades.find(this.#fallen).values())
      if (grades.isLost(members)) this.#overloads.seeFailure(members, 'down', facts, look)
    this.#fallen.clear()
    const all = new Map([...pools, ...grades.find(new Set(this.#overloads.keys.filter((key) => !keys.has(key))))])
    this.#pools = [...pools.values()].flatMap((members) => this.#episodes.react(members, look) ?? [])
    return [...all].flatMap(([key, members]) => (this.#effectOn(members) === before.get(key) ? [] : members))
  }

  /** The keys of the pools with an episode or a bad machine. */
  #findKnown(): readonly string[] {
    const { rows, pools } = this.#records
    const keys = rows.filter(({ unreliable }) => unreliable).map(keyOfRecord)
    for (const pool of pools.values())
      for (const family of FAMILIES) if (pool[family].episode) keys.push(familyKey(pool, family))
    return keys
  }

  /** Only addresses that can be answered are unreliable. `found` has them for all known pools. */
  #endUnanswered(found: ReadonlyMap<string, Members>): void {
    const { rows, pools } = this.#records
    const members = new Set([...found.values()].flat().map((one) => this.#records.of(one)))
    for (const record of rows) if (record.unreliable && !members.has(record)) record.unreliable = undefined
    for (const pool of pools.values())
      for (const family of FAMILIES)
        if (pool[family].episode && !found.has(familyKey(pool, family)))
          pool[family] = { ...pool[family], episode: undefined }
  }

  /** All that cells and incidents take from here about a pool, as a text to compare. */
  #effectOn(members: Members): string {
    const records = members.map((one) => this.#records.of(one))
    return `${this.isSharing(members[0]!)} ${isEarly(episodeOf(records[0]!))} ${records.map(avoidedUntil)}`
  }

  saveOverloads(now: LivedTime): SavedOverloads {
    return this.#overloads.save(now)
  }
}

function keyOfRecord({ pool, family }: EndpointRecord): string {
  return familyKey(pool, family)
}

/** Each score that was read delays the next look by this much. That keeps the main thread free when a large site is sick. */
const REST_MS = 0.2
/** A look also passes over all endpoints. So many take as long as one score. */
const ENDPOINTS_IN_A_READ = 20
