import { elapsedMs, isForgotten, type LivedTime, NO_END, PROCESS_START, remember, TargetState } from '@windrose/health'
import { type Endpoint, FORCED, isKeptOutCell } from '@windrose/steering'
import { episodeOf } from '../verdicts/records/endpoint-record.ts'
import { type Episode, endOfAvoidance, STEADY } from '../verdicts/records/pool-record.ts'
import type { Records } from '../verdicts/records/records.ts'
import { ClientMoves } from './client-moves.ts'
import type { GradeOf, Look } from './look.ts'
import { NewTargets } from './new-targets.ts'
import type { Members } from './pool-grades.ts'
import { RecentFailures } from './recent-failures.ts'
import { type Grade, meanPercent } from './score-votes.ts'

/** What this process has seen of an episode. It is not saved. */
interface Followed extends Episode {
  /** When the reaction became `followed`. After a restart, its time begins again. */
  followedAt?: LivedTime
  newTargets?: NewTargets | undefined
  /** Present while it is avoided. */
  whileIdle?: RecentFailures | undefined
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

/** Follows each pool from the time that it becomes unreliable, and decides whether its clients move. */
export class Episodes {
  readonly #records: Records
  readonly #isSharing: (endpoint: Endpoint) => boolean

  /** A pool that `isSharing` its clients with others is not avoided. */
  constructor(records: Records, isSharing: (endpoint: Endpoint) => boolean) {
    this.#records = records
    this.#isSharing = isSharing
  }

  /** Whether the pool of an endpoint is unreliable now. */
  isOpen(endpoint: Endpoint): boolean {
    return isOpen(this.#episodeOf(endpoint))
  }

  /** Whether the pool of an endpoint has recovered, or is seen to work since its clients have left. */
  worksIdle(endpoint: Endpoint): boolean {
    return !this.isOpen(endpoint) || this.#episodeOf(endpoint)!.whileIdle?.haveEnded === true
  }

  /** Whether it has turned out at this moment that the failures have followed the clients to the pool of an endpoint. */
  wasFollowedAt(endpoint: Endpoint, now: LivedTime): boolean {
    return this.isOpen(endpoint) && this.#episodeOf(endpoint)!.followedAt === now
  }

  #episodeOf(endpoint: Endpoint): Followed | undefined {
    return episodeOf(this.#records.of(endpoint))
  }

  #set([first]: Members, episode: Episode | undefined): void {
    const { pool, family } = this.#records.of(first!)
    pool[family] = { ...pool[family], episode }
  }

  /** Begins, updates or ends the episode of a pool, which hands out `answered`. Returns whether its clients now want to leave. */
  follow(members: Members, answered: Members, look: Look): boolean {
    const { index, grades, votes, now } = look
    const episode: Followed = this.#episodeOf(members[0]!) ?? { memory: STEADY, reaction: 'noted', percent: 0 }
    episode.newTargets = (isOpen(episode) && episode.newTargets) || new NewTargets()
    const unproven = episode.newTargets.step(index, members, now)
    const gradeOf: GradeOf = (endpoint, checks) => {
      const grade = look.early(endpoint, checks)
      return grade !== 'unreliable' && unproven.has(endpoint.index) ? 'open' : grade
    }
    const hasRecovered = isOpen(episode) && grades.hasRecovered(members, answered, gradeOf)
    if (endOfAvoidance(episode) === NO_END) this.#judgeMove(episode, hasRecovered, members, look)
    if (hasRecovered) episode.memory = remember(episode.memory, TargetState.up, now)
    else if (!isOpen(episode) && grades.hasBecomeUnreliable(answered, gradeOf)) {
      const isRelapse = now < endOfAvoidance(episode)
      if (episode.reaction !== 'followed' && !isRelapse) episode.reaction = 'noted'
      if (!isRelapse) episode.isEarly = true
      episode.memory = remember(episode.memory, TargetState.down, now)
      this.#set(members, episode)
    }
    if (isForgotten(episode.memory, now, index.configuration.health.rampMs)) this.#set(members, undefined)
    if (now >= endOfAvoidance(episode)) episode.whileIdle = undefined
    else episode.whileIdle ??= new RecentFailures(now, grades.ttlMs(members))
    episode.whileIdle?.step(answered, look)
    if (!isOpen(episode)) return false
    if (episode.isEarly && isConfirmed(episode, members, answered, look)) episode.isEarly = undefined
    episode.percent = meanPercent(answered.map((one) => votes.percentOf(one.index))) || episode.percent
    const byAvoiding = (one: Endpoint): Grade => gradeOf(one, 'avoiding')
    if (episode.reaction === 'followed' && elapsedMs(episode.followedAt ?? PROCESS_START, now) >= RETRY_MS)
      episode.reaction = 'waiting'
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
      const other = this.#episodeOf(taker[0]!)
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
    const episode = this.#episodeOf(first!)
    const wantsToLeave = episode?.reaction === 'waiting' || episode?.reaction === 'avoided'
    return isOpen(episode) && wantsToLeave && !this.#isSharing(first!)
  }
}

/** A pool that is left with one bad machine may only wait for the restart or the deploy of its neighbour. */
function isConfirmed({ memory }: Episode, members: Members, answered: Members, look: Look): boolean {
  const { grades, confirmed, now } = look
  if (!grades.hasBecomeUnreliable(answered, confirmed)) return false
  const waitMs = grades.hasKeptOut(members) ? DEPLOY_MS : RESTART_MS
  return elapsedMs(memory.fellAt, now) >= waitMs || !grades.hasOneBadMachine(members, confirmed)
}

function isOpen(episode: Episode | undefined): boolean {
  return episode?.memory.verdict === TargetState.down
}

/** Two separate faults can look like overload. So after this time, the clients may move again. */
const RETRY_MS = 3_600_000
const RESTART_MS = 30_000
const DEPLOY_MS = 600_000
