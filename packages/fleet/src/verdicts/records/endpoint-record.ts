import { type EndpointMemory, isAlive, NO_MEMORY } from '@windrose/health'
import type { Endpoint, Family } from '@windrose/steering'
import { addMs, type LivedTime, LONG_AGO, laterOf, NO_END } from '@windrose/system'
import { endpointFamily } from '../../table/endpoint-index.ts'
import { type ClientMove, ejectedUntil, NO_MOVE } from './move.ts'
import { GLOBAL, type PoolRecord, type UnreliableEpisode } from './pool-record.ts'

/** The verdicts of an endpoint. They are kept for a while when it leaves the configuration. */
export interface RememberedVerdicts {
  /** Its global verdict, since when, and its falls. It has served if it is up or has ever fallen. */
  memory: EndpointMemory
  /** The same for each vantage with a view. */
  views: ReadonlyMap<string, EndpointMemory> | undefined
}

/** All that a server remembers of one endpoint. With the present votes and overrides, it gives the cell (`../endpoint-cell.ts`). */
export interface EndpointRecord extends RememberedVerdicts {
  /** `service/site/target` */
  readonly id: string
  readonly pool: PoolRecord
  readonly family: Family
  /** Since when it has a verdict on which nobody votes. */
  unvotedSince: LivedTime | undefined
  /** No machine seems to be there. `provisional`: the others may have fallen silent with it, and only be slower to show that. */
  absence: 'provisional' | 'sure' | undefined
  /** It has failed every probe, but it responds: with a sign of `life`, such as a redirect, or with another `error`, such as 5xx. */
  response: 'life' | 'error' | undefined
  /** If it ranks lower because most outside vantages have never reached it: these vantages. */
  unreachedFrom: readonly string[] | undefined
  /** Whether it is not ready, and a ready endpoint that is not up either responds. */
  isOutranked: boolean
  /** A source has added it, and it is not warm yet: the number of warm endpoints that its pool had then. With 0 it has no ramp. */
  warmBefore: number | undefined
  /** Whether a revision on trial has changed its checks, so that it keeps its verdict. */
  isOnTrial: boolean
  /** Whether it is ejected as a bad machine. That has an effect only while it `isLeftOut`, because its pool can spare it. */
  move: ClientMove
  isLeftOut: boolean
  /**
   * Until when an operator kept all clients off it, by a drain or by forcing it down. A hold of manual failback does not count. A fall
   * before then brings it no nearer to flapping. `maintenanceUntil` and `scoreExcusedUntil` follow from it.
   */
  keptOutUntil: LivedTime
  /**
   * It has not worked since it was kept out. Until this time that is no failure, so it makes no hold (C4) and no incident (T7). A deploy
   * may end its drain before the checks have seen that the endpoint works again, so they get the time to see it.
   */
  maintenanceUntil: LivedTime | undefined
  /** Its failure score may come from that work, and does not count until this time. */
  scoreExcusedUntil: LivedTime | undefined
}

/** The record of an endpoint that joins the configuration. `known` are its verdicts from before. */
export function createEndpointRecord(endpoint: Endpoint, pool: PoolRecord, known?: RememberedVerdicts): EndpointRecord {
  return {
    id: endpoint.id,
    pool,
    family: endpointFamily(endpoint),
    memory: known?.memory ?? NO_MEMORY,
    views: known?.views,
    unvotedSince: undefined,
    absence: undefined,
    response: undefined,
    unreachedFrom: undefined,
    isOutranked: false,
    warmBefore: undefined,
    isOnTrial: false,
    move: NO_MOVE,
    isLeftOut: false,
    keptOutUntil: LONG_AGO,
    maintenanceUntil: undefined,
    scoreExcusedUntil: undefined,
  }
}

/** The memory of an endpoint's verdict in one view. */
export function memoryIn({ memory, views }: RememberedVerdicts, view: string): EndpointMemory {
  return view === GLOBAL ? memory : (views?.get(view) ?? NO_MEMORY)
}

/** Stores the memory of an endpoint's verdict in one view. */
export function setMemory(record: RememberedVerdicts, view: string, memory: EndpointMemory): void {
  if (view === GLOBAL) record.memory = memory
  else record.views = new Map(record.views).set(view, memory)
}

/** Whether an operator keeps all clients off the endpoint now. */
export function isKeptOut({ keptOutUntil }: EndpointRecord): boolean {
  return keptOutUntil === NO_END
}

/** Whether the endpoint has not worked since it was kept out, and still has time to return. */
export function isInMaintenance({ maintenanceUntil }: EndpointRecord): boolean {
  return maintenanceUntil !== undefined
}

/**
 * Returns until when an endpoint that was drained may stay down without counting as failed. `riseMs` is the time that its checks need to
 * see a repair.
 */
export function nextMaintenance(record: EndpointRecord, riseMs: () => number, now: LivedTime): LivedTime | undefined {
  const { memory, keptOutUntil, maintenanceUntil = LONG_AGO } = record
  if (isAlive(memory)) return undefined
  if (isKeptOut(record)) return NO_END
  if (maintenanceUntil === NO_END) return addMs(keptOutUntil, riseMs())
  return now < maintenanceUntil ? maintenanceUntil : undefined
}

/** Returns the present or latest time in which an endpoint's pool was unreliable. */
export function episodeOf({ pool, family }: EndpointRecord): UnreliableEpisode | undefined {
  return pool[family].episode
}

/** Returns until when clients avoid an endpoint because it, or its pool, is unreliable. */
export function avoidedUntil({ pool, family, move, isLeftOut }: EndpointRecord): LivedTime {
  return laterOf(ejectedUntil(pool[family].move), isLeftOut ? ejectedUntil(move) : LONG_AGO)
}
