import {
  type EndpointMemory,
  isForgotten,
  loadMemory,
  remember,
  type SavedMemory,
  saveMemory,
  TargetState,
} from '@windrose/health'
import { type Endpoint, FORCED, isKeptOutCell } from '@windrose/steering'
import { STEADY } from '../verdicts/pool-history.ts'
import { endOf } from './bad-machines.ts'
import { ClientMoves } from './client-moves.ts'
import type { GradeOf, Look } from './look.ts'
import { NewTargets } from './new-targets.ts'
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

/** By `service/site family`. */
export type SavedEpisodes = Readonly<Record<string, Episode<SavedMemory>>>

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

/** Follows each pool from the time that it becomes unreliable, and decides whether its clients move. Times are those of LivedClock. */
export class Episodes {
  readonly #episodes = new Map<string, Episode>()
  readonly #isSharing: (endpoint: Endpoint) => boolean

  /** A pool that `isSharing` its clients with others is not avoided. */
  constructor(saved: SavedEpisodes, now: number, isSharing: (endpoint: Endpoint) => boolean) {
    this.#isSharing = isSharing
    for (const [key, one] of Object.entries(saved))
      this.#episodes.set(key, { ...one, memory: loadMemory(one.memory, now) })
  }

  get keys(): readonly string[] {
    return [...this.#episodes.keys()]
  }

  /** Whether the pool of an endpoint is unreliable now. */
  isOpen(endpoint: Endpoint): boolean {
    return isOpen(this.#episodeOf(endpoint))
  }

  /** Infinity while the pool of an endpoint is unreliable and avoided; -Infinity if it was not avoided lately. */
  avoidedUntil(endpoint: Endpoint): number {
    return endOfAvoidance(this.#episodeOf(endpoint))
  }

  /** The percentage of failed probes for which the pool of an endpoint is avoided now. */
  avoidedFor(endpoint: Endpoint): number | undefined {
    return this.avoidedUntil(endpoint) === NEVER ? this.#episodeOf(endpoint)!.percent : undefined
  }

  isEarly(endpoint: Endpoint): boolean {
    return this.#episodeOf(endpoint)?.isEarly === true
  }

  /** Whether the pool of an endpoint has recovered, or is seen to work since its clients have left. */
  worksIdle(endpoint: Endpoint): boolean {
    return !this.isOpen(endpoint) || this.#episodeOf(endpoint)!.whileIdle?.haveEnded === true
  }

  /** Whether it has turned out at this moment that the failures have followed the clients to the pool of an endpoint. */
  wasFollowedAt(endpoint: Endpoint, now: number): boolean {
    return this.isOpen(endpoint) && this.#episodeOf(endpoint)!.followedAt === now
  }

  forget(key: string): void {
    this.#episodes.delete(key)
  }

  #episodeOf(endpoint: Endpoint): Episode | undefined {
    return this.#episodes.size === 0 ? undefined : this.#episodes.get(keyOf(endpoint))
  }

  /** Begins, updates or ends the episode of a pool, which hands out `answered`. Returns whether its clients now want to leave. */
  follow(key: string, members: Members, answered: Members, look: Look): boolean {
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
      const isRelapse = now < endOfAvoidance(episode)
      if (episode.reaction !== 'followed' && !isRelapse) episode.reaction = 'noted'
      if (!isRelapse) episode.isEarly = true
      episode.memory = remember(episode.memory, TargetState.down, now)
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
      if (this.#isSharing(taker[0]!) || (!hasRecovered && other.percent < 2 * episode.percent)) continue
      if (!new ClientMoves(index).hasTakenClients(taker, members)) continue
      for (const one of [episode, other]) Object.assign(one, { reaction: 'followed', followedAt: now })
    }
  }

  /** Steering knows no scores. So every pool to which it might send the clients must be clean, or be left too. */
  react(members: Members, { grades, index }: Look): UnreliablePool | undefined {
    const episode = this.#episodeOf(members[0]!)
    if (episode === undefined) return undefined
    const isSharing = this.#isSharing(members[0]!)
    if (isSharing && episode.reaction !== 'noted') episode.reaction = 'waiting'
    const serving = grades.serving(members)
    const cells = serving.map((one) => index.table.health.cells[one.index]!)
    if (!isOpen(episode) || cells.every(isKeptOutCell)) return undefined
    const forced = serving.filter((_, i) => (cells[i]! & FORCED) !== 0)
    // A bad machine that is forced up keeps the clients. Avoiding its neighbours would give it all of them.
    const isPinned = forced.length < serving.length && !grades.isClean(forced)
    if (isPinned && episode.reaction === 'avoided') episode.reaction = 'waiting'
    const isForcedUp = isPinned || forced.length === serving.length
    const groups = grades.alternatives(members).map((pools) => pools.filter((one) => !this.#isLeaving(one)))
    const targets = groups.flat()
    const isWaiting = episode.reaction === 'waiting' && !isSharing && !isPinned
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
    return isOpen(episode) && wantsToLeave && !this.#isSharing(first!)
  }

  save(now: number): SavedEpisodes {
    const saved = [...this.#episodes].map(([key, { memory, reaction, percent, isEarly }]) => [
      key,
      { memory: saveMemory(memory, now), reaction, percent, isEarly },
    ])
    return Object.fromEntries(saved)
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
const RESTART_MS = 30_000
const DEPLOY_MS = 600_000
