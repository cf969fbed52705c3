import {
  BEAT_MS,
  type EndpointMemory,
  isForgotten,
  loadMemory,
  remember,
  type SavedMemory,
  saveMemory,
  TargetState,
} from '@windrose/health'
import { cellResult, type Endpoint, FORCED, isDeadCell, isKeptOutCell, isSameState, Verdict } from '@windrose/steering'
import type { Situation } from '../table/write-table.ts'
import type { EndpointIndex } from '../verdicts/endpoint-index.ts'
import { STEADY } from '../verdicts/pool-history.ts'
import { BadMachines, endOf, type SavedMachines } from './bad-machines.ts'
import { ClientMoves } from './client-moves.ts'
import { DrainExcuses, type SavedExcuses } from './drain-excuses.ts'
import { type GradeOf, type Look, openLook } from './look.ts'
import { NewTargets } from './new-targets.ts'
import { type Overload, Overloads, type PoolFacts, type SavedOverloads } from './overloads.ts'
import { keyOf, type Members } from './pool-grades.ts'
import { RecentFailures } from './recent-failures.ts'
import { type Grade, meanPercent } from './score-votes.ts'

/**
 * What is done about an unreliable pool:
 *
 *   noted      nothing, because its checks do not ask for more
 *   waiting    its clients stay until other pools are clean, or while it shares them
 *   avoided    it ranks as flapping
 *   followed   its clients stay, because the failures have followed them before
 */
export const REACTIONS = ['noted', 'waiting', 'avoided', 'followed'] as const
export type Reaction = (typeof REACTIONS)[number]

/** A pool that is unreliable, or was so lately. */
interface Episode<Memory = EndpointMemory> {
  /** It is "down" while the pool is unreliable. So a pool that relapses is damped as one that falls. */
  memory: Memory
  reaction: Reaction
  /** When the reaction became `followed`. After a restart, its time begins again. */
  followedAt?: number
  newTargets?: NewTargets | undefined
  /** Regular probes have not confirmed it yet. Its clients may move, but nobody is paged. */
  isEarly?: true | undefined
  /** Present while it is avoided. */
  whileIdle?: RecentFailures | undefined
  /** The percentage of its probes that fail. */
  percent: number
}

export interface SavedUnreliable {
  /** By `service/site family`. */
  readonly pools: Readonly<Record<string, Episode<SavedMemory>>>
  readonly excused: SavedExcuses
  readonly machines?: SavedMachines | undefined
  readonly overloads?: SavedOverloads | undefined
}

export interface UnreliablePool extends Readonly<Pick<Episode, 'reaction' | 'percent'>> {
  readonly members: Members
  /** Some of its clients have no other pool. */
  readonly isNeeded: boolean
  /** A pool that could get its clients, and is not clean. */
  readonly waitsFor: Members | undefined
  readonly isForcedUp: boolean
  /** Regular probes have not confirmed it yet. */
  readonly isEarly: boolean
  readonly isSharing: boolean
}

/**
 * Finds the pools that are up, but fail a steady share of their probes, and decides whether their clients move (C8). See
 * docs/decisions/a-steady-share-of-failures.md. Times are in milliseconds of LivedClock.
 */
export class UnreliablePools {
  readonly #episodes = new Map<string, Episode>()
  readonly #excuses: DrainExcuses
  readonly #machines: BadMachines
  readonly #overloads: Overloads
  /** The keys of the pools in which an endpoint has gone down since the last look. */
  readonly #fallen = new Set<string>()
  #pools: readonly UnreliablePool[] = []
  #endpoints: ReadonlyMap<string, number> = new Map()
  #confirmed: ReadonlySet<string> = new Set()
  #restsUntil = 0
  #dueAt = 0

  constructor(saved: SavedUnreliable | undefined, now: number) {
    this.#excuses = new DrainExcuses(saved?.excused ?? {}, now)
    this.#machines = new BadMachines(saved?.machines ?? {}, now)
    this.#overloads = new Overloads(saved?.overloads ?? {}, now)
    for (const [key, one] of Object.entries(saved?.pools ?? {}))
      this.#episodes.set(key, { ...one, memory: loadMemory(one.memory, now) })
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
    return this.#machines.out
  }

  get overloads(): readonly Overload[] {
    return this.#overloads.all
  }

  /** Infinity while an endpoint or its pool is unreliable and avoided; -Infinity if neither was avoided lately. */
  avoidedUntil(endpoint: Endpoint): number {
    return Math.max(endOfAvoidance(this.#episodeOf(endpoint)), this.#machines.outUntil(endpoint))
  }

  /** The percentage of failed probes for which the pool of an endpoint is avoided now. By default, only if that is confirmed. */
  avoidedFor(endpoint: Endpoint, verdicts: 'early' | 'confirmed' = 'confirmed'): number | undefined {
    const episode = this.#episodeOf(endpoint)
    const counts = endOfAvoidance(episode) === NEVER && (verdicts === 'early' || !episode!.isEarly)
    return counts ? episode!.percent : undefined
  }

  /** Whether the pool of an endpoint shares its clients with others. */
  isSharing(endpoint: Endpoint): boolean {
    return this.#overloads.isSharing(endpoint)
  }

  #episodeOf(endpoint: Endpoint): Episode | undefined {
    return this.#episodes.size === 0 ? undefined : this.#episodes.get(keyOf(endpoint))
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
    const keys = new Set([...this.#episodes.keys(), ...this.#machines.keys, ...this.#overloads.keys, ...bad.map(keyOf)])
    const changed = keys.size + this.#fallen.size + this.#overloads.size === 0 ? [] : this.#step(keys, look)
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
      isAvoidable: (pool) => isOpen(this.#episodeOf(pool[0]!)) || grades.flaps(pool),
      worksIdle: ([one]) => !isOpen(this.#episodeOf(one!)) || this.#episodeOf(one!)!.whileIdle?.haveEnded === true,
    }
    const answered = new Map([...pools].map(([key, members]) => [key, this.#machines.step(key, members, look)]))
    const failed = [...pools].filter(([key, members]) => this.#follow(key, members, answered.get(key)!, look))
    this.#overloads.step(pools, facts, look)
    // A stray failure may have hidden that the first pool works, until it has recovered.
    const followed = [...pools].filter(
      ([key]) => isOpen(this.#episodes.get(key)) && this.#episodes.get(key)!.followedAt === look.now,
    )
    for (const [, members] of [...failed, ...followed]) this.#overloads.seeFailure(members, 'unreliable', facts, look)
    for (const members of grades.find(this.#fallen).values())
      if (grades.isLost(members)) this.#overloads.seeFailure(members, 'down', facts, look)
    this.#fallen.clear()
    const all = new Map([...pools, ...grades.find(new Set(this.#overloads.keys.filter((key) => !keys.has(key))))])
    this.#pools = [...pools].flatMap(([key, members]) => this.#react(this.#episodes.get(key), members, look) ?? [])
    return [...all].flatMap(([key, members]) => (this.#effectOn(members) === before.get(key) ? [] : members))
  }

  #forget(key: string): void {
    this.#episodes.delete(key)
    this.#machines.forget(key)
  }

  /** All that cells and incidents take from here about a pool, as a text to compare. */
  #effectOn(members: Members): string {
    return `${this.isSharing(members[0]!)} ${this.#episodeOf(members[0]!)?.isEarly} ${members.map((one) => this.avoidedUntil(one))}`
  }

  /** Begins, updates or ends the episode of a pool, which hands out `answered`. Returns whether its clients now want to leave. */
  #follow(key: string, members: Members, answered: Members, look: Look): boolean {
    const { index, grades, votes, now } = look
    const episode: Episode = this.#episodes.get(key) ?? { memory: STEADY, reaction: 'noted', percent: 0 }
    episode.newTargets = (isOpen(episode) && episode.newTargets) || new NewTargets()
    const unproven = episode.newTargets.step(index, members, now)
    const gradeOf: GradeOf = (endpoint, checks) => {
      const grade = look.early(endpoint, checks)
      return grade !== 'unreliable' && unproven.has(endpoint.index) ? 'open' : grade
    }
    const hasRecovered = isOpen(episode) && grades.hasRecovered(members, answered, gradeOf)
    if (endOfAvoidance(episode) === NEVER) this.#judgeMove(episode, hasRecovered, members, look)
    if (hasRecovered) episode.memory = remember(episode.memory, TargetState.up, now)
    else if (!isOpen(episode) && grades.hasBecomeUnreliable(answered, gradeOf)) {
      if (episode.reaction !== 'followed' && now >= endOfAvoidance(episode)) episode.reaction = 'noted'
      episode.memory = remember(episode.memory, TargetState.down, now)
      episode.isEarly = true
      this.#episodes.set(key, episode)
    }
    if (isForgotten(episode.memory, now - index.configuration.health.rampMs)) this.#episodes.delete(key)
    if (now >= endOfAvoidance(episode)) episode.whileIdle = undefined
    else episode.whileIdle ??= new RecentFailures(now, grades.ttlMs(members))
    episode.whileIdle?.step(answered, look)
    if (!isOpen(episode)) return false
    if (episode.isEarly && isConfirmed(episode, members, answered, look)) episode.isEarly = undefined
    episode.percent = meanPercent(answered.map((one) => votes.percentOf(one.index))) || episode.percent
    const byAvoiding = (one: Endpoint): Grade => gradeOf(one, 'avoiding')
    if (episode.reaction === 'followed' && now - (episode.followedAt ?? 0) >= RETRY_MS) episode.reaction = 'waiting'
    if (grades.hasRecovered(members, answered, byAvoiding)) episode.reaction = 'noted'
    else if (episode.reaction === 'noted' && grades.hasBecomeUnreliable(answered, byAvoiding)) {
      episode.reaction = 'waiting'
      return true
    }
    return false
  }

  /** A move was no help if a pool that took the clients has become unreliable, while this one has recovered or is much better. */
  #judgeMove(episode: Episode, hasRecovered: boolean, members: Members, { grades, index, now }: Look): void {
    for (const taker of grades.alternatives(members).flat()) {
      const other = this.#episodes.get(keyOf(taker[0]!))
      if (other?.reaction !== 'waiting' || !isOpen(other) || other.memory.fellAt < episode.memory.fellAt) continue
      if (this.isSharing(taker[0]!) || (!hasRecovered && other.percent < 2 * episode.percent)) continue
      if (!new ClientMoves(index).hasTakenClients(taker, members)) continue
      for (const one of [episode, other]) Object.assign(one, { reaction: 'followed', followedAt: now })
    }
  }

  /** Steering knows no scores. So every pool to which it might send the clients must be clean, or be left too. */
  #react(episode: Episode | undefined, members: Members, { grades, index }: Look): UnreliablePool | undefined {
    if (episode === undefined) return undefined
    const isSharing = this.isSharing(members[0]!)
    if (isSharing && episode.reaction !== 'noted') episode.reaction = 'waiting'
    const cells = grades.serving(members).map((one) => index.table.health.cells[one.index]!)
    if (!isOpen(episode) || cells.every(isKeptOutCell)) return undefined
    const isForcedUp = cells.every((cell) => (cell & FORCED) !== 0)
    const groups = grades.alternatives(members).map((pools) => pools.filter((one) => !this.#isLeaving(one)))
    const targets = groups.flat()
    const isWaiting = episode.reaction === 'waiting' && !isSharing
    const waitsFor = isWaiting ? targets.find((one) => !grades.isClean(grades.serving(one))) : undefined
    const isEarly = episode.isEarly === true
    // Nothing takes a manual failover back, so a burst must not cause one.
    const mayLeave = isWaiting && !(isEarly && index.configuration.endpoints[members[0]!.index]!.manualFailback)
    if (mayLeave && targets.length > 0 && waitsFor === undefined) episode.reaction = 'avoided'
    const { reaction, percent } = episode
    const isNeeded = groups.some(({ length }) => length === 0)
    return { members, reaction, percent, waitsFor, isForcedUp, isNeeded, isEarly, isSharing }
  }

  #isLeaving([first]: Members): boolean {
    const episode = this.#episodes.get(keyOf(first!))
    const wantsToLeave = episode?.reaction === 'waiting' || episode?.reaction === 'avoided'
    return isOpen(episode) && wantsToLeave && !this.isSharing(first!)
  }

  save(now: number): SavedUnreliable {
    const pools = [...this.#episodes].map(([key, { memory, reaction, percent, isEarly }]) => [
      key,
      { memory: saveMemory(memory, now), reaction, percent, isEarly },
    ])
    const [machines, overloads] = [this.#machines.save(now), this.#overloads.save(now)]
    return { pools: Object.fromEntries(pools), excused: this.#excuses.save(now), machines, overloads }
  }
}

/** A pool that is left with one bad machine may only wait for the restart or the deploy of its neighbour. */
function isConfirmed({ memory }: Episode, members: Members, answered: Members, look: Look): boolean {
  const { grades, confirmed, now } = look
  if (!grades.hasBecomeUnreliable(answered, confirmed)) return false
  const waitMs = grades.hasKeptOut(members) ? DEPLOY_MS : RESTART_MS
  return now - memory.fellAt >= waitMs || !grades.hasOneBadMachine(members, confirmed)
}

function isOpen(episode: Episode | undefined): boolean {
  return episode?.memory.verdict === TargetState.down
}

function endOfAvoidance(episode: Episode | undefined): number {
  return episode?.reaction === 'avoided' ? endOf(episode.memory) : Number.NEGATIVE_INFINITY
}

/** Two separate faults can look like overload. So after this time, the clients may move again. */
const RETRY_MS = 3_600_000
const NEVER = Number.POSITIVE_INFINITY
/** Each score that was read delays the next look by this much. That keeps the main thread free when a large site is sick. */
const REST_MS = 0.2
/** A look also passes over all endpoints. So many take as long as one score. */
const ENDPOINTS_IN_A_READ = 20
const RESTART_MS = 30_000
const DEPLOY_MS = 600_000
