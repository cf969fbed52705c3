import { BEAT_MS } from '@windrose/health'
import { cellResult, type Endpoint, isDeadCell, isSameState, Verdict } from '@windrose/steering'
import type { Situation } from '../table/write-table.ts'
import type { EndpointIndex } from '../verdicts/endpoint-index.ts'
import { BadMachines, type SavedMachines } from './bad-machines.ts'
import { DrainExcuses, type SavedExcuses } from './drain-excuses.ts'
import { Episodes, type SavedEpisodes, type UnreliablePool } from './episodes.ts'
import { type Look, openLook } from './look.ts'
import { type Overload, Overloads, type PoolFacts, type SavedOverloads } from './overloads.ts'
import { keyOf, type Members } from './pool-grades.ts'

export interface SavedUnreliable {
  readonly pools: SavedEpisodes
  readonly excused: SavedExcuses
  readonly machines?: SavedMachines | undefined
  readonly overloads?: SavedOverloads | undefined
}

/**
 * Finds what is up, but fails a steady share of its probes (C8, C11). See docs/decisions/a-steady-share-of-failures.md. Each look decides
 * three things, in this order. Times are in milliseconds of LivedClock.
 *
 *   BadMachines   which endpoints a pool leaves out
 *   Episodes      whether a pool is unreliable by what it still hands out, and whether its clients move
 *   Overloads     whether pools share their clients instead
 */
export class UnreliablePools {
  readonly #episodes: Episodes
  readonly #excuses: DrainExcuses
  readonly #machines: BadMachines
  readonly #overloads: Overloads
  /** The keys of the pools in which an endpoint has gone down since the last look. */
  readonly #fallen = new Set<string>()
  #pools: readonly UnreliablePool[] = []
  #endpoints: ReadonlyMap<string, number> = new Map()
  #confirmed: ReadonlySet<string> = new Set()
  #leftOut: ReadonlySet<string> = new Set()
  #restsUntil = 0
  #dueAt = 0

  constructor(saved: SavedUnreliable | undefined, now: number) {
    this.#excuses = new DrainExcuses(saved?.excused ?? {}, now)
    this.#machines = new BadMachines(saved?.machines ?? {}, now)
    this.#overloads = new Overloads(saved?.overloads ?? {}, now)
    this.#episodes = new Episodes(saved?.pools ?? {}, now, (endpoint) => this.isSharing(endpoint))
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

  /** The ids of the endpoints that have left the answers, while the rest of their pools serve. */
  get leftOut(): ReadonlySet<string> {
    return this.#leftOut
  }

  get overloads(): readonly Overload[] {
    return this.#overloads.all
  }

  /** Infinity while an endpoint or its pool is unreliable and avoided; -Infinity if neither was avoided lately. */
  avoidedUntil(endpoint: Endpoint): number {
    return Math.max(this.#episodes.avoidedUntil(endpoint), this.#machines.outUntil(endpoint))
  }

  /** The percentage of failed probes for which the pool of an endpoint is avoided now. By default, only if that is confirmed. */
  avoidedFor(endpoint: Endpoint, verdicts: 'early' | 'confirmed' = 'confirmed'): number | undefined {
    return verdicts === 'confirmed' && this.isEarly(endpoint) ? undefined : this.#episodes.avoidedFor(endpoint)
  }

  /** Whether regular probes have not confirmed the last verdict on the pool of an endpoint. */
  isEarly(endpoint: Endpoint): boolean {
    return this.#episodes.isEarly(endpoint)
  }

  /** Whether the pool of an endpoint shares its clients with others. */
  isSharing(endpoint: Endpoint): boolean {
    return this.#overloads.isSharing(endpoint)
  }

  /** Whether the score of an endpoint may come from work under a drain. */
  isExcused(id: string): boolean {
    return this.#excuses.has(id)
  }

  /** Prepares for another configuration. */
  reset(): void {
    this.#restsUntil = 0
    this.#dueAt = 0
    this.#fallen.clear()
  }

  /** Call it with the old and the new cell of an endpoint. Overload can take a pool down before it has a score. */
  noteChange(endpoint: Endpoint, was: number, is: number): void {
    if (cellResult(was) === Verdict.up && isDeadCell(is)) this.#fallen.add(keyOf(endpoint))
    // A machine that is left out must return in the same step in which its neighbour leaves.
    if (!isSameState(was, is) && this.#machines.hasAny(endpoint)) this.#restsUntil = this.#dueAt = 0
  }

  /** Counts the scores, about once in a beat. Returns the endpoints whose cells may have changed by that. */
  look(index: EndpointIndex, situation: Situation, isOnTrial: (id: string) => boolean): Members {
    const { scores, states, now } = situation
    if (scores === undefined || now < this.#restsUntil || (now < this.#dueAt && !situation.hasEarlyVerdicts)) return []
    const look = openLook({ index, reports: scores(), global: states[0]!, excuses: this.#excuses, isOnTrial, now })
    const { cells } = index.table.health
    const bad = [...look.votes.listSuspects('most')]
      .map((one) => index.configuration.endpoints[one.index]!.endpoint)
      .filter((one) => cellResult(cells[one.index]!) === Verdict.up && look.early(one) === 'unreliable')
    this.#endpoints = new Map(bad.map(({ id, index: row }) => [id, look.votes.percentOf(row)]))
    this.#confirmed = new Set(bad.filter((one) => look.confirmed(one, 'avoiding') === 'unreliable').map(({ id }) => id))
    const keys = new Set([...this.#episodes.keys, ...this.#machines.keys, ...this.#overloads.keys, ...bad.map(keyOf)])
    const changed = keys.size + this.#fallen.size + this.#overloads.size === 0 ? [] : this.#step(keys, look)
    this.#leftOut = this.#machines.out
    this.#restsUntil = now + (look.votes.reads + index.endpoints.length / ENDPOINTS_IN_A_READ) * REST_MS
    this.#dueAt = now + BEAT_MS
    return changed
  }

  #step(keys: ReadonlySet<string>, look: Look): Members {
    const { grades } = look
    const pools = grades.find(keys)
    for (const key of keys) if (!pools.has(key)) this.#forget(key)
    const before = new Map([...pools].map(([key, members]) => [key, this.#effectOn(members)]))
    const facts: PoolFacts = {
      isAvoidable: (pool) => this.#episodes.isOpen(pool[0]!) || grades.flaps(pool),
      worksIdle: (pool) => this.#episodes.worksIdle(pool[0]!),
    }
    const answered = new Map([...pools].map(([key, members]) => [key, this.#machines.step(key, members, look)]))
    const failed = [...pools].filter(([key, members]) => this.#episodes.follow(key, members, answered.get(key)!, look))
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

  #forget(key: string): void {
    this.#episodes.forget(key)
    this.#machines.forget(key)
  }

  /** All that cells and incidents take from here about a pool, as a text to compare. */
  #effectOn(members: Members): string {
    return `${this.isSharing(members[0]!)} ${this.isEarly(members[0]!)} ${members.map((one) => this.avoidedUntil(one))}`
  }

  save(now: number): SavedUnreliable {
    const [machines, overloads] = [this.#machines.save(now), this.#overloads.save(now)]
    return { pools: this.#episodes.save(now), excused: this.#excuses.save(now), machines, overloads }
  }
}

/** Each score that was read delays the next look by this much. That keeps the main thread free when a large site is sick. */
const REST_MS = 0.2
/** A look also passes over all endpoints. So many take as long as one score. */
const ENDPOINTS_IN_A_READ = 20
