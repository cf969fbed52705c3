import {
  BEAT_MS,
  type EndpointMemory,
  isForgotten,
  loadMemory,
  remember,
  returnedAt,
  type SavedMemory,
  saveMemory,
  TargetState,
} from '@windrose/health'
import { cellResult, type Endpoint, FORCED, isKeptOutCell, Verdict } from '@windrose/steering'
import type { Situation } from '../table/write-table.ts'
import type { EndpointIndex } from '../verdicts/endpoint-index.ts'
import { STEADY } from '../verdicts/pool-history.ts'
import { DrainExcuses, type SavedExcuses } from './drain-excuses.ts'
import { NewTargets } from './new-targets.ts'
import { keyOf, type Members, PoolGrades } from './pool-grades.ts'
import { type Grade, meanPercent, ScoreVotes } from './score-votes.ts'

/**
 * What is done about an unreliable pool:
 *
 *   noted      nothing, because its checks do not ask for more
 *   waiting    its clients stay until other pools are clean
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
  /** The percentage of its probes that fail. */
  percent: number
}

export interface SavedUnreliable {
  /** By `service/site family`. */
  readonly pools: Readonly<Record<string, Episode<SavedMemory>>>
  readonly excused: SavedExcuses
}

export interface UnreliablePool extends Readonly<Pick<Episode, 'reaction' | 'percent'>> {
  readonly members: Members
  /** Some of its clients have no other pool. */
  readonly isNeeded: boolean
  /** A pool that could get its clients, and is not clean. */
  readonly waitsFor: Members | undefined
  readonly isForcedUp: boolean
}

/**
 * Finds the pools that are up, but fail a steady share of their probes, and decides whether their clients move (C8). See
 * docs/decisions/a-steady-share-of-failures.md. Times are in milliseconds of LivedClock.
 */
export class UnreliablePools {
  readonly #episodes = new Map<string, Episode>()
  readonly #excuses: DrainExcuses
  #pools: readonly UnreliablePool[] = []
  #endpoints: ReadonlyMap<string, number> = new Map()
  #restsUntil = 0

  constructor(saved: SavedUnreliable | undefined, now: number) {
    this.#excuses = new DrainExcuses(saved?.excused ?? {}, now)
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

  /** Infinity while the pool of an endpoint is unreliable and avoided; -Infinity if it was not avoided lately. */
  avoidedUntil(endpoint: Endpoint): number {
    return endOfAvoidance(this.#episodes.size === 0 ? undefined : this.#episodes.get(keyOf(endpoint)))
  }

  /** The percentage of failed probes for which the pool of an endpoint is avoided now. */
  avoidedFor(endpoint: Endpoint): number | undefined {
    return this.avoidedUntil(endpoint) === NEVER ? this.#episodes.get(keyOf(endpoint))!.percent : undefined
  }

  /** Prepares for another configuration. */
  reset(): void {
    this.#restsUntil = 0
  }

  /** Counts the scores, about once in a beat. Returns the endpoints whose `avoidedUntil` has changed. */
  look(index: EndpointIndex, { scores, states, now }: Situation, isOnTrial: (id: string) => boolean): Members {
    if (scores === undefined || now < this.#restsUntil) return []
    const votes = new ScoreVotes(index, scores(), states[0]!)
    this.#excuses.step(index, votes.listSuspects('any'), now)
    const gradeOf: Look['gradeOf'] = ({ id, index: row }, counts) => {
      const grade = isOnTrial(id) ? 'open' : votes.gradeOf(row, counts)
      return grade === 'unreliable' && this.#excuses.has(id) ? 'open' : grade
    }
    const bad = [...votes.listSuspects('most')]
      .map((one) => index.configuration.endpoints[one.index]!.endpoint)
      .filter((one) => cellResult(index.table.health.cells[one.index]!) === Verdict.up && gradeOf(one) === 'unreliable')
    this.#endpoints = new Map(bad.map(({ id, index: row }) => [id, votes.percentOf(row)]))
    const keys = new Set([...this.#episodes.keys(), ...bad.map(keyOf)])
    const changed =
      keys.size === 0 ? [] : this.#step(keys, { index, votes, grades: new PoolGrades(index, votes), gradeOf, now })
    this.#restsUntil = now + Math.max(BEAT_MS, votes.reads * REST_MS)
    return changed
  }

  #step(keys: ReadonlySet<string>, look: Look): Members {
    const pools = look.grades.find(keys)
    for (const key of keys) if (!pools.has(key)) this.#episodes.delete(key)
    const before = new Map([...keys].map((key) => [key, endOfAvoidance(this.#episodes.get(key))]))
    const { checks = [] } = look.index.configuration
    const avoiding = new Set(checks.flatMap(({ name, whenUnreliable }) => (whenUnreliable ? name : [])))
    for (const [key, members] of pools) this.#follow(key, members, (check) => avoiding.has(check), look)
    this.#pools = [...pools].flatMap(([key, members]) => this.#react(this.#episodes.get(key), members, look) ?? [])
    return [...pools].flatMap(([key, members]) =>
      endOfAvoidance(this.#episodes.get(key)) === before.get(key) ? [] : members,
    )
  }

  /** Begins, updates or ends the episode of a pool. `avoids` tells whether a check has `when_unreliable: avoid`. */
  #follow(key: string, members: Members, avoids: (check: string) => boolean, look: Look): void {
    const { index, grades, votes, now } = look
    const episode: Episode = this.#episodes.get(key) ?? { memory: STEADY, reaction: 'noted', percent: 0 }
    episode.newTargets = (isOpen(episode) && episode.newTargets) || new NewTargets()
    const unproven = episode.newTargets.step(index, members, now)
    const gradeOf: Look['gradeOf'] = (endpoint, counts) => {
      const grade = look.gradeOf(endpoint, counts)
      return grade !== 'unreliable' && unproven.has(endpoint.index) ? 'open' : grade
    }
    const hasRecovered = isOpen(episode) && grades.hasRecovered(members, gradeOf)
    if (endOfAvoidance(episode) === NEVER) this.#judgeMove(episode, hasRecovered, members, look)
    if (hasRecovered) episode.memory = remember(episode.memory, TargetState.up, now)
    else if (!isOpen(episode) && grades.hasBecomeUnreliable(members, gradeOf)) {
      if (episode.reaction !== 'followed' && now >= endOfAvoidance(episode)) episode.reaction = 'noted'
      episode.memory = remember(episode.memory, TargetState.down, now)
      this.#episodes.set(key, episode)
    }
    if (isForgotten(episode.memory, now - index.configuration.health.rampMs)) this.#episodes.delete(key)
    if (!isOpen(episode)) return
    episode.percent = meanPercent(grades.serving(members).map((one) => votes.percentOf(one.index))) || episode.percent
    const byAvoiding = (one: Endpoint): Grade => gradeOf(one, avoids)
    if (episode.reaction === 'followed' && now - (episode.followedAt ?? 0) >= RETRY_MS) episode.reaction = 'waiting'
    if (grades.hasRecovered(members, byAvoiding)) episode.reaction = 'noted'
    else if (episode.reaction === 'noted' && grades.hasBecomeUnreliable(members, byAvoiding))
      episode.reaction = 'waiting'
  }

  /** A move was no help if a pool that took the clients has become unreliable, while this one has recovered or is much better. */
  #judgeMove(episode: Episode, hasRecovered: boolean, members: Members, { grades, now }: Look): void {
    for (const taker of grades.alternatives(members).flat()) {
      const other = this.#episodes.get(keyOf(taker[0]!))
      if (other?.reaction !== 'waiting' || !isOpen(other) || other.memory.fellAt < episode.memory.fellAt) continue
      if (!hasRecovered && other.percent < 2 * episode.percent) continue
      if (!grades.hasTakenClients(taker, members)) continue
      for (const one of [episode, other]) Object.assign(one, { reaction: 'followed', followedAt: now })
    }
  }

  /** Steering knows no scores. So every pool to which it might send the clients must be clean, or be left too. */
  #react(episode: Episode | undefined, members: Members, { grades, index }: Look): UnreliablePool | undefined {
    const cells = grades.serving(members).map((one) => index.table.health.cells[one.index]!)
    if (episode === undefined || !isOpen(episode) || cells.every(isKeptOutCell)) return undefined
    const isForcedUp = cells.every((cell) => (cell & FORCED) !== 0)
    const groups = grades.alternatives(members).map((pools) => pools.filter((one) => !this.#isLeaving(one)))
    const targets = groups.flat()
    const waitsFor = episode.reaction === 'waiting' ? targets.find((one) => !grades.isClean(one)) : undefined
    if (episode.reaction === 'waiting' && targets.length > 0 && waitsFor === undefined) episode.reaction = 'avoided'
    const { reaction, percent } = episode
    return { members, reaction, percent, waitsFor, isForcedUp, isNeeded: groups.some(({ length }) => length === 0) }
  }

  #isLeaving([first]: Members): boolean {
    const episode = this.#episodes.get(keyOf(first!))
    return isOpen(episode) && (episode?.reaction === 'waiting' || episode?.reaction === 'avoided')
  }

  save(now: number): SavedUnreliable {
    const pools = [...this.#episodes].map(([key, { memory, reaction, percent }]) => [
      key,
      { memory: saveMemory(memory, now), reaction, percent },
    ])
    return { pools: Object.fromEntries(pools), excused: this.#excuses.save(now) }
  }
}

interface Look {
  readonly index: EndpointIndex
  readonly votes: ScoreVotes
  readonly grades: PoolGrades
  /** The grade by the votes, without what a drain excuses and what checks on trial find. */
  readonly gradeOf: (endpoint: Endpoint, counts?: (check: string) => boolean) => Grade
  readonly now: number
}

function isOpen(episode: Episode | undefined): boolean {
  return episode?.memory.verdict === TargetState.down
}

function endOfAvoidance(episode: Episode | undefined): number {
  if (episode?.reaction !== 'avoided') return Number.NEGATIVE_INFINITY
  return isOpen(episode) ? NEVER : returnedAt(episode.memory)
}

/** Two separate faults can look like overload. So after this time, the clients may move again. */
const RETRY_MS = 3_600_000
const NEVER = Number.POSITIVE_INFINITY
/** Each score that was read delays the next look by this much. That keeps the main thread free when a large site is sick. */
const REST_MS = 0.2
