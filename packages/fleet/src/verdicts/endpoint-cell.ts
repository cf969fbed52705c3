import { type EndpointMemory, isUpState, returnedAt, TargetState } from '@windrose/health'
import { type Override, ownerOf } from '@windrose/overrides'
import {
  ABSENT,
  BY_TEAM,
  DISPUTED,
  DRAINED,
  FLAPPING,
  FORCED,
  HELD,
  healthCell,
  KEEPS_CLIENTS,
  PASSIVE,
  partlyDrained,
  RAMP_SHIFT,
  REJOINED,
  RESPONDS,
  SHARING,
  SHOWS_LIFE,
  STABILITY_MAX,
  STALE,
  STEPPING_DOWN,
  UNREACHED,
  UNREADY,
  Verdict,
  WARMING,
} from '@windrose/steering'
import { addMs, earlierOf, elapsedMs, type LivedTime, LONG_AGO, laterOf, NO_END } from '@windrose/system'
import type { EndpointRecord } from './records/endpoint-record.ts'

/** Everything that determines the cell of one endpoint in one view. */
export interface CellSource {
  readonly state: TargetState
  readonly memory: EndpointMemory
  /** This server is cut off, and hears nobody: the present result counts alone, and nothing is flapping. */
  readonly isCut: boolean
  /** Its source reports that it cannot serve. That is certain, so it is not shown as flapping. */
  readonly isUnready: boolean
  /** Some place sees the endpoint up. */
  readonly isSeenUp: boolean
  /** Nobody has confirmed the remembered verdict lately, so an "up" ranks as unknown. */
  readonly isUnconfirmed: boolean
  /** No machine seems to be at its address. */
  readonly isAbsent: boolean
  /** It has failed every probe, but it responds like this. */
  readonly response?: EndpointRecord['response']
  /** Most vantages have never reached it. */
  readonly isUnreached?: boolean
  /** It is not ready, and a ready endpoint that is not up either responds. */
  readonly isOutranked?: boolean
  /** Its pool has failed, but keeps its clients until then. */
  readonly failsOverAt?: LivedTime | undefined
  /** `state` is down only because it is passive. */
  readonly isPassive?: boolean
  /** If it has turned from up to passive: until when its successor may be unseen. */
  readonly awaitsSuccessorUntil?: LivedTime | undefined
  /** When its pool is over its last failure. */
  readonly poolSettlesAt: () => LivedTime
  /** Until when it or its pool is avoided as unreliable. That ranks and ends as flapping does. */
  readonly avoidedUntil?: LivedTime
  /** The share of its clients that its pool gives up, in whole quarters (C13). */
  readonly shed?: number
  /** Its pool shares the clients of others, so it has no ramp, and the pool's falls keep no client away (C11). */
  readonly isSharing?: boolean
  /** Seconds before checks can change the result. */
  readonly stability: number
  readonly override: Override | undefined
  readonly rampMs: number
  /** It has a ramp from its first "up", too. */
  readonly isNewcomer: boolean
  readonly now: LivedTime
}

export interface EndpointCell {
  readonly cell: number
  /** Milliseconds until it changes without a new check result; Infinity if it does not. */
  readonly changesInMs: number
  /** When to compute it again even if no check result changes. */
  readonly dueAt: LivedTime
}

/** Computes the verdict that steering uses, with its flags. */
export function endpointCell(source: CellSource): EndpointCell {
  const { state, memory, stability, override, now } = source
  const isByState = source.isCut && state !== TargetState.none
  if (isByState ? source.isPassive : memory.passive === 'now') return passiveCell(source)

  const known = verdictOfState(isByState ? state : memory.verdict)
  const isStale = known === Verdict.up && source.isUnconfirmed
  const result = isStale ? Verdict.unknown : known
  const { flags, changesInMs } =
    result === Verdict.up ? withShedding(whileUp(source), source) : whileNotUp(source, result)
  const plannedAt = Number.isFinite(changesInMs) ? addMs(now, Math.min(changesInMs, PLANNED_MS)) : NO_END
  const doubt = isStale ? STALE : result === Verdict.up && source.isUnreached ? UNREACHED : 0
  return {
    cell: underOverride(healthCell(result, flags | doubt, stability), override),
    changesInMs,
    dueAt: earlierOf(plannedAt, unconfirmedAt(memory, now)),
  }
}

/** The flags of a cell, and the milliseconds until time alone changes them. */
interface Standing {
  readonly flags: number
  readonly changesInMs: number
}

/** An endpoint that has recovered first waits while it flaps or is avoided, then has a ramp, and then gets all its clients. */
function whileUp(source: CellSource): Standing {
  const { memory, avoidedUntil = LONG_AGO, isSharing, isNewcomer, rampMs, now } = source
  const waitMs = elapsedMs(now, laterOf(flapsUntil(source), avoidedUntil))
  if (waitMs > 0) return withPool({ flags: isSharing ? FLAPPING | SHARING : FLAPPING, changesInMs: waitMs }, source)
  if (isSharing) return { ...SETTLED, flags: SHARING }

  const returnsAt = laterOf(returnedAt(memory), avoidedUntil)
  const isFirstUp = isNewcomer && memory.verdict === TargetState.up && returnsAt === LONG_AGO
  const ramp = rampAt(elapsedMs(isFirstUp ? memory.turnedAt : returnsAt, now), rampMs)
  if (ramp === undefined) return SETTLED
  return isFirstUp ? { ...ramp, flags: ramp.flags | WARMING } : withPool(ramp, source)
}

/** All endpoints that serve in a pool shed the same clients, or these would crowd on the one that has just restarted. */
function withShedding(standing: Standing, { shed = 0 }: CellSource): Standing {
  if (shed === 0 || (standing.flags & (FLAPPING | REJOINED)) === FLAPPING) return standing
  return { ...SETTLED, flags: FLAPPING | ((4 * (1 - shed)) << RAMP_SHIFT) }
}

/** Clients that avoid an endpoint leave its site only until its pool has settled. From then on they stay in the pool. */
function withPool({ flags, changesInMs }: Standing, source: CellSource): Standing {
  const { avoidedUntil = LONG_AGO, isSharing, rampMs, now } = source
  const settlesAt = laterOf(isSharing ? LONG_AGO : source.poolSettlesAt(), addMs(avoidedUntil, rampLengthMs(rampMs)))
  const leftMs = elapsedMs(now, settlesAt)
  return leftMs > 0 ? { flags, changesInMs: Math.min(changesInMs, leftMs) } : { flags: flags | REJOINED, changesInMs }
}

const RESPONSE_FLAGS = { life: SHOWS_LIFE, error: ABSENT | RESPONDS }

function whileNotUp(source: CellSource, result: Verdict): Standing {
  const absence = result === Verdict.unknown && source.response ? RESPONSE_FLAGS[source.response] : ABSENT
  const flags = (result === Verdict.down && source.isSeenUp ? DISPUTED : 0) | (source.isAbsent ? absence : 0)
  const flapsMs = elapsedMs(source.now, flapsUntil(source))
  const standing = flapsMs > 0 ? { flags: flags | FLAPPING, changesInMs: flapsMs } : { ...SETTLED, flags }
  return result === Verdict.down ? untilFailover(standing, source) : standing
}

/** The TTL ends with the wait, so that caches do not add their time to it. */
function untilFailover(standing: Standing, { failsOverAt, isOutranked, override, now }: CellSource): Standing {
  if (failsOverAt === undefined || override !== undefined)
    return isOutranked ? { ...standing, flags: standing.flags | UNREADY } : standing
  const leftMs = Math.max(PLANNED_MS, elapsedMs(now, failsOverAt))
  return { flags: standing.flags | KEEPS_CLIENTS, changesInMs: Math.min(standing.changesInMs, leftMs) }
}

function flapsUntil({ memory, isCut, isUnready }: CellSource): LivedTime {
  return isCut || isUnready ? LONG_AGO : memory.flapsUntil
}

/** A passive endpoint is as it should be, so its earlier falls and the disputes of a switchover do not show. */
function passiveCell({ memory, stability, override, awaitsSuccessorUntil = LONG_AGO, now }: CellSource): EndpointCell {
  const isAwaiting = now < awaitsSuccessorUntil
  return {
    cell: underOverride(healthCell(Verdict.down, isAwaiting ? STEPPING_DOWN : PASSIVE, stability), override),
    // The end of the wait changes no answer.
    changesInMs: Number.POSITIVE_INFINITY,
    dueAt: earlierOf(isAwaiting ? awaitsSuccessorUntil : NO_END, unconfirmedAt(memory, now)),
  }
}

const SETTLED: Standing = { flags: 0, changesInMs: Number.POSITIVE_INFINITY }
/** The table has the time of day of a planned change, and somebody may set that clock. So it is renewed this often. */
const PLANNED_MS = 1000

/** The earliest time at which a verdict without a vote can become unconfirmed. */
function unconfirmedAt({ staleAt, isRecalled, verdict }: EndpointMemory, now: LivedTime): LivedTime {
  if (!Number.isFinite(staleAt) || now >= staleAt) return NO_END
  // One failed probe contradicts an "up" from the disk, and changes no vote.
  return isRecalled && verdict === TargetState.up ? now : staleAt
}

export function verdictOfState(state: TargetState): Verdict {
  if (state === TargetState.none) return Verdict.unknown
  return isUpState(state) ? Verdict.up : Verdict.down
}

/** Applies an override to a cell. */
export function underOverride(cell: number, override: Override | undefined): number {
  if (override === undefined) return cell
  const { action, percent } = override
  if (action !== 'drain') return healthCell(action === 'up' ? Verdict.up : Verdict.down, FORCED, STABILITY_MAX)
  const owner = ownerOf(override)
  if (owner === 'hold') return (cell | HELD) >>> 0
  const owned = owner === 'platform' ? cell : cell | BY_TEAM
  return percent === undefined ? (owned | DRAINED) >>> 0 : partlyDrained(owned, percent)
}

/** The share of its clients that a new or recovered endpoint gets, in four steps of equal length. */
function rampAt(wellForMs: number, rampMs: number): Standing | undefined {
  if (rampMs === 0 || wellForMs >= rampLengthMs(rampMs)) return undefined
  const step = 1 + Math.max(0, Math.floor((wellForMs * 4) / rampMs))
  return { flags: step << RAMP_SHIFT, changesInMs: (step * rampMs) / 4 - wellForMs }
}

/** The last step of a ramp has all clients. */
export function rampLengthMs(rampMs: number): number {
  return (rampMs * 3) / 4
}
