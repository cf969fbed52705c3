import { type EndpointMemory, NO_MEMORY, returnedAt, TargetState } from '@windrose/health'
import type { Family, PoolFailure } from '@windrose/steering'
import { type LivedTime, LONG_AGO, NO_END, PROCESS_START } from '@windrose/system'
import { type ClientMove, NO_MOVE } from './move.ts'

/**
 * All that a server remembers of the endpoints of one service at one site. `update-pool.ts` keeps it up to date.
 *
 * Clients leave a pool for one of these reasons, and only while another pool is better. Steering reads no record, but the cells of the
 * endpoints (`../endpoint-cell.ts`). `falls` and `move` go into these cells, and the other fields sum them up.
 *
 *   reason                 in this record                       in the cells                           it ends when
 *   it has failed          `state` is down or small             too few are up                         enough are up
 *   it is not ready        `state` is empty, starting or open   too few are known to be up             enough are up
 *   it has failed lately   `falls` flap, or their ramp runs     a `limit`, without `isRejoined`        `returnsAt` and the ramp are over
 *   it half works          `move` sheds some clients, or all    the same                               it recovers, or its substitute is worse
 *   it is kept out         `keptOutUntil` has no end            a `drain`, or forced down              the override ends
 *   it awaits failback     nothing: its fall made an override   the `drain` of a hold                  an operator clears that
 *   it is a replica        nothing                              the state `passive`                    a check finds it active
 *
 * A pool that is well loses clients only by a partial drain, by the service's policy, or because its site is full.
 */
export interface PoolRecord extends Record<Family, FamilyRecord> {
  /** `service/site` */
  readonly name: string
  readonly site: string
  /** The worst of its families. `undersized`: it has been small since the configuration began, so it has lost no clients by that. */
  failure: PoolFailure | 'undersized' | undefined
  /** Until when a family was neither up nor failed, so that this server may have missed a fall. */
  unknownUntil: LivedTime
  /** Until when an operator kept clients off each of its endpoints. */
  keptOutUntil: LivedTime
  /** Whether some endpoints are dead, and all of these are in maintenance. */
  isInMaintenance: boolean
}

/** A failover that waits. A pool with manual failback has failed, but keeps its clients. `../pending-failovers.ts` writes this. */
export interface PendingFailover {
  readonly at: LivedTime
  /** Probes put it off no further, because a tier that half works is still better than a dead one. */
  readonly latestAt: LivedTime
  /** The longest round of the failed pool's probes that these times allow for. */
  readonly roundMs: number
}

/** A pending failover that has no time yet, because no later tier is better. */
export const UNSCHEDULED: PendingFailover = { at: NO_END, latestAt: NO_END, roundMs: 0 }

/** The addresses of one family in a pool. The families fail separately. */
export interface FamilyRecord {
  /**
   * By the present verdicts and overrides. A drain fails no pool.
   *
   *   empty      it has no address
   *   starting   it was empty, and has not had enough up since. That is no failure, unless it loses all that worked
   *   open       endpoints without a verdict, or that an operator keeps out, decide whether it has enough
   *   ok         enough is up, or it is passive
   *   small      it is below its `min_healthy`
   *   down       too little of its weight is up
   */
  readonly state: 'empty' | 'starting' | 'open' | 'ok' | PoolFailure
  readonly since: LivedTime
  /** Until when its state was ok. */
  readonly okUntil: LivedTime
  readonly failover: PendingFailover | undefined
  /** Until when it had an address that was up. LONG_AGO if this process has never seen one. */
  readonly servedUntil: LivedTime
  /** Whether it stopped serving because an operator forced a working address down. */
  readonly wasForcedDown: boolean
  /** Whether the best of its addresses. `never up`: all have failed every probe. */
  readonly best: 'alive' | 'not up' | 'never up'
  /** The checks call some address up, whatever an operator has forced. */
  readonly passesChecks: boolean
  /**
   * Its recent falls by view, counted as those of an endpoint. A rolling restart makes every endpoint flap, but not their pool. A
   * server that is cut off counts none.
   */
  readonly falls: ReadonlyMap<string, EndpointMemory> | undefined
  readonly episode: UnreliableEpisode | undefined
  readonly move: ClientMove
}

/**
 * The reactions to an unreliable pool. All but the first follow from its `move`. The state file has these words:
 *
 *   noted      nothing, because its checks do not ask for more
 *   waiting    it is suspect, or sheds some of its clients
 *   avoided    it is ejected, and ranks as flapping
 *   followed   as `waiting`, during the backoff of a move that the failures have followed
 */
export const REACTIONS = ['noted', 'waiting', 'avoided', 'followed'] as const

/**
 * The time in which a pool is unreliable. A pool is up but fails a steady share of its probes, or did so lately. `unreliable/episodes.ts`
 * writes this.
 */
export interface UnreliableEpisode<Memory = EndpointMemory> {
  /** It is "down" while the pool is unreliable. */
  memory: Memory
  reaction: (typeof REACTIONS)[number]
  /** Regular probes have not confirmed it yet. Its clients may move, but nobody is paged. */
  isEarly?: true | undefined
  /** The percentage of its probes that fail. */
  percent: number
}

/** The name of the view of all vantages together. */
export const GLOBAL = ''
/** The memory of an endpoint or pool that is up, and has not been down lately. */
export const STEADY_MEMORY: EndpointMemory = { ...NO_MEMORY, verdict: TargetState.up }

/** The record of a pool's address family before its first step. */
export const UNSEEN_FAMILY: FamilyRecord = {
  state: 'open',
  since: PROCESS_START,
  okUntil: LONG_AGO,
  failover: undefined,
  servedUntil: LONG_AGO,
  wasForcedDown: false,
  best: 'not up',
  passesChecks: false,
  falls: undefined,
  episode: undefined,
  move: NO_MOVE,
}

/** The record of a pool that joins the configuration. */
export function createPoolRecord(name: string, site: string): PoolRecord {
  return {
    name,
    site,
    failure: undefined,
    unknownUntil: LONG_AGO,
    keptOutUntil: LONG_AGO,
    isInMaintenance: false,
    ipv4: UNSEEN_FAMILY,
    ipv6: UNSEEN_FAMILY,
  }
}

/** Returns `service/site family`, the key of a pool's addresses of one family in the state file and in overloads. */
export function familyKey(pool: PoolRecord, family: Family): string {
  return `${pool.name} ${family}`
}

/** How the addresses of one family have failed; undefined if they have not. */
export function familyFailure({ state }: FamilyRecord): PoolFailure | undefined {
  return state === 'down' || state === 'small' ? state : undefined
}

/** Whether an operator's work explains why a pool does not serve. */
export function isPoolExcused({ keptOutUntil, isInMaintenance }: PoolRecord): boolean {
  return keptOutUntil === NO_END || isInMaintenance
}

/** Returns when an endpoint or pool that was down begins to get its clients back. */
export function returnsAt(memory: EndpointMemory = STEADY_MEMORY): LivedTime {
  return memory.verdict === TargetState.down ? NO_END : returnedAt(memory)
}

/** Copies an episode with another memory. It leaves out what `followEpisode` keeps on the object for this process alone. */
export function copyEpisode<Memory>(
  { reaction, percent, isEarly }: UnreliableEpisode,
  memory: Memory,
): UnreliableEpisode<Memory> {
  return { memory, reaction, percent, isEarly }
}

/** Whether the scores find the pool unreliable now. */
export function isEpisodeOpen(episode: UnreliableEpisode | undefined): boolean {
  return episode?.memory.verdict === TargetState.down
}

/** Whether only quick samples have found a pool unreliable, which may be a mere burst. */
export function isEpisodeEarly(episode: UnreliableEpisode | undefined): boolean {
  return episode?.isEarly === true
}

/** The percentage of failed probes for which a pool is avoided now. By default, only if that is confirmed. */
export function avoidedFor(
  episode: UnreliableEpisode | undefined,
  verdicts: 'early' | 'confirmed' = 'confirmed',
): number | undefined {
  if (verdicts === 'confirmed' && isEpisodeEarly(episode)) return undefined
  return isEpisodeOpen(episode) && episode?.reaction === 'avoided' ? episode.percent : undefined
}
