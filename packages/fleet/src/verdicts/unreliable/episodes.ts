import { isForgotten, TargetState, updateMemory } from '@windrose/health'
import type { Endpoint } from '@windrose/steering'
import { elapsedMs } from '@windrose/system'
import { type Grade, meanPercent } from '../../votes/samples/score-votes.ts'
import { Shed } from '../records/move.ts'
import { isEpisodeOpen, STEADY_MEMORY, type UnreliableEpisode } from '../records/pool-record.ts'
import { Suspicion } from './comparison.ts'
import { NewTargets } from './new-targets.ts'
import type { PoolEndpoints } from './pool-grades.ts'
import type { GradeOf, ScoringContext } from './scoring-context.ts'
import { isSpared } from './spared-pools.ts'

/** An unreliable pool, as the status and the notices describe it. */
export interface UnreliablePool extends Readonly<Pick<UnreliableEpisode, 'reaction' | 'percent'>> {
  readonly members: PoolEndpoints
  readonly shed: Shed
  /** Whether some of its clients have no other pool. */
  readonly isNeeded: boolean
  /** A pool that would get its clients, and is not clean. */
  readonly waitsFor: PoolEndpoints | undefined
  readonly isForcedUp: boolean
  /** Whether it keeps its clients because they could not return by themselves. Only a person moves them. */
  readonly isSpared: boolean
  /** Whether no client gets it, although it is not avoided. */
  readonly isIdle: boolean
  /** Whether regular probes have not confirmed it yet. */
  readonly isEarly: boolean
  readonly isSharing: boolean
  /** Whether its probes still fail. The score outlasts that by minutes. */
  readonly isFailing: boolean
}

/** Begins, updates or ends the time in which a pool is unreliable by the scores of its `judged` endpoints. It moves no client. */
export function followEpisode(members: PoolEndpoints, judged: PoolEndpoints, context: ScoringContext): void {
  const { index, records, grades, votes, now } = context
  const { pool, family } = records.of(members[0]!)
  const episode: UnreliableEpisode & { newTargets?: NewTargets } = pool[family].episode ?? { ...UNBEGUN }
  episode.newTargets = (isEpisodeOpen(episode) && episode.newTargets) || new NewTargets()
  const unproven = episode.newTargets.step(index, members, now)
  const gradeOf: GradeOf = (endpoint, checks) => {
    const grade = context.early(endpoint, checks)
    return grade !== 'unreliable' && unproven.has(endpoint.index) ? 'open' : grade
  }
  const isEjected = pool[family].move.to === Shed.all
  if (isEpisodeOpen(episode) && grades.hasRecovered(members, judged, gradeOf))
    episode.memory = updateMemory(episode.memory, TargetState.up, now)
  else if (!isEpisodeOpen(episode) && grades.hasBecomeUnreliable(judged, gradeOf)) {
    if (!isEjected) Object.assign(episode, { reaction: 'noted', isEarly: true })
    episode.memory = updateMemory(episode.memory, TargetState.down, now)
    pool[family] = { ...pool[family], episode }
  }
  if (!isEjected && isForgotten(episode.memory, now)) pool[family] = { ...pool[family], episode: undefined }
  if (!isEpisodeOpen(episode)) return
  if (episode.isEarly && isConfirmed(episode, members, judged, context)) episode.isEarly = undefined
  episode.percent = meanPercent(judged.map((endpoint) => votes.percentOf(endpoint.index))) || episode.percent
  const byAvoiding = (endpoint: Endpoint): Grade => gradeOf(endpoint, 'avoiding')
  if (grades.hasRecovered(members, judged, byAvoiding)) episode.reaction = 'noted'
  else if (episode.reaction === 'noted' && grades.hasBecomeUnreliable(judged, byAvoiding)) episode.reaction = 'waiting'
}

/** How sure the scores are that a pool is unreliable. */
export function suspicionOf(episode: UnreliableEpisode | undefined): Suspicion {
  if (!isEpisodeOpen(episode) || episode!.reaction === 'noted') return Suspicion.none
  return episode!.isEarly ? Suspicion.early : Suspicion.confirmed
}

/** Writes what the comparison has decided into the episode. Undefined unless the pool is unreliable, up and not drained. */
export function reportEpisode(
  members: PoolEndpoints,
  takers: readonly PoolEndpoints[],
  isSharing: boolean,
  context: ScoringContext,
): UnreliablePool | undefined {
  const { records, grades, moves, read, now } = context
  const { pool, family } = records.of(members[0]!)
  const { episode, move } = pool[family]
  if (episode === undefined) return undefined
  const backsOff = move.backoffs.some(({ shed, until }) => shed > move.to && now < until)
  if (episode.reaction !== 'noted')
    episode.reaction = move.to === Shed.all ? 'avoided' : backsOff ? 'followed' : 'waiting'
  const serving = grades.serving(members)
  if (!isEpisodeOpen(episode) || grades.isKeptOut(serving)) return undefined
  const isSuspect = ([first]: PoolEndpoints): boolean =>
    suspicionOf(records.of(first!).pool[family].episode) > Suspicion.none
  return {
    members,
    reaction: episode.reaction,
    percent: episode.percent,
    shed: move.to,
    isNeeded: grades.alternatives(members).some((pools) => (move.to > 0 ? pools.length === 0 : pools.every(isSuspect))),
    waitsFor: move.to > 0 ? undefined : takers.find((taker) => !grades.isClean(grades.serving(taker))),
    isForcedUp: grades.isPinned(serving),
    isSpared: move.to === Shed.none && isSpared(members, takers, context),
    isIdle: move.to === Shed.none && moves.isIdle(members),
    isEarly: episode.isEarly === true,
    isSharing,
    isFailing: read(serving).isFailing,
  }
}

/**
 * Whether regular probes have confirmed an episode. A pool that is left with one bad machine may only wait for the restart or the deploy of
 * its neighbour.
 */
function isConfirmed(
  { memory }: UnreliableEpisode,
  members: PoolEndpoints,
  judged: PoolEndpoints,
  context: ScoringContext,
): boolean {
  const { grades, confirmed, now } = context
  if (!grades.hasBecomeUnreliable(judged, confirmed)) return false
  const waitMs = grades.hasKeptOut(members) ? DEPLOY_MS : RESTART_MS
  return elapsedMs(memory.fellAt, now) >= waitMs || !grades.hasOneBadMachine(members, confirmed)
}

const UNBEGUN: UnreliableEpisode = { memory: STEADY_MEMORY, reaction: 'noted', percent: 0, isEarly: true }
const RESTART_MS = 30_000
const DEPLOY_MS = 600_000
