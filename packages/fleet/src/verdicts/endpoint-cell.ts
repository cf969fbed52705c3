import {
  type EndpointMemory,
  isDrainAfterFall,
  isOfPlatform,
  isUpState,
  type Override,
  returnedAt,
  TargetState,
} from '@windrose/health'
import {
  ABSENT,
  BY_TEAM,
  DISPUTED,
  DRAINED,
  FLAPPING,
  FORCED,
  FULL_RAMP,
  HELD,
  healthCell,
  PASSIVE,
  partlyDrained,
  RAMP_SHIFT,
  type RampStep,
  REJOINED,
  SHARING,
  STABILITY_MAX,
  STALE,
  STEPPING_DOWN,
  Verdict,
  WARMING,
} from '@windrose/steering'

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
  /** `state` is down only because it is passive. */
  readonly isPassive?: boolean
  /** If it has turned from up to passive: until when its successor may be unseen, in milliseconds of LivedClock. */
  readonly awaitsSuccessorUntil?: number | undefined
  /** When its pool is over its last failure, in milliseconds of LivedClock. */
  readonly poolSettlesAt: () => number
  /** Until when it or its pool is avoided as unreliable, in milliseconds of LivedClock. That ranks and ends as flapping does. */
  readonly avoidedUntil?: number
  /** Its pool shares the clients of others, so it has no ramp, and the pool's falls keep no client away (C11). */
  readonly isSharing?: boolean
  /** Seconds before checks can change the result. */
  readonly stability: number
  readonly override: Override | undefined
  readonly rampMs: number
  /** It has a ramp from its first "up", too. */
  readonly isNewcomer: boolean
  /** Milliseconds of LivedClock. */
  readonly now: number
}

export interface EndpointCell {
  readonly cell: number
  /** Milliseconds until it changes without a new check result; Infinity if it does not. */
  readonly changesInMs: number
  /** When to compute it again even if no check result changes, in milliseconds of LivedClock; Infinity if never. */
  readonly dueAt: number
}

/** Computes the verdict that steering uses, with its flags. */
export function endpointCell(source: CellSource): EndpointCell {
  const { state, memory, isCut, isSeenUp, isUnconfirmed, stability, override, rampMs, isNewcomer, now } = source
  const { avoidedUntil = LONG_AGO, isSharing = false } = source
  const isByState = isCut && state !== TargetState.none
  if (isByState ? source.isPassive : memory.passive === 'now') return passiveCell(source)
  const known = verdictOfState(isByState ? state : memory.verdict)
  const isStale = known === Verdict.up && isUnconfirmed
  const result = isStale ? Verdict.unknown : known
  const isUp = result === Verdict.up
  const flapsUntil = Math.max(isCut || source.isUnready ? LONG_AGO : memory.flapsUntil, isUp ? avoidedUntil : LONG_AGO)
  const flaps = now < flapsUntil
  const returnsAt = Math.max(returnedAt(memory), avoidedUntil)
  const isFirstUp = isNewcomer && memory.verdict === TargetState.up && returnsAt === LONG_AGO
  const ramp = isUp && !flaps && !isSharing ? rampAt(now - (isFirstUp ? memory.turnedAt : returnsAt), rampMs) : NO_RAMP
  const isAvoided = isUp && (flaps || (ramp !== NO_RAMP && !isFirstUp))
  const rejoinsInMs = isAvoided
    ? Math.max(isSharing ? LONG_AGO : source.poolSettlesAt(), avoidedUntil + rampLengthMs(rampMs)) - now
    : Number.POSITIVE_INFINITY
  const flags =
    (flaps ? FLAPPING : 0) |
    (rejoinsInMs <= 0 ? REJOINED : 0) |
    (isStale ? STALE : 0) |
    (result === Verdict.down && isSeenUp ? DISPUTED : 0) |
    (!isUp && source.isAbsent ? ABSENT : 0) |
    (isFirstUp && ramp !== NO_RAMP ? WARMING : 0) |
    (isUp && isSharing ? SHARING : 0) |
    (ramp.step << RAMP_SHIFT)
  const endsInMs = flaps ? flapsUntil - now : ramp.endsInMs
  const changesInMs = rejoinsInMs > 0 ? Math.min(endsInMs, rejoinsInMs) : endsInMs
  const plannedAt = now + (Number.isFinite(changesInMs) ? Math.min(changesInMs, PLANNED_MS) : changesInMs)
  return {
    cell: underOverride(healthCell(result, flags, stability), override),
    changesInMs,
    dueAt: Math.min(plannedAt, unconfirmedAt(memory, now)),
  }
}

/** A passive endpoint is as it should be, so its earlier falls and the disputes of a switchover do not show. */
function passiveCell({ memory, stability, override, awaitsSuccessorUntil = LONG_AGO, now }: CellSource): EndpointCell {
  const isAwaiting = now < awaitsSuccessorUntil
  return {
    cell: underOverride(healthCell(Verdict.down, isAwaiting ? STEPPING_DOWN : PASSIVE, stability), override),
    // The end of the wait changes no answer.
    changesInMs: Number.POSITIVE_INFINITY,
    dueAt: Math.min(isAwaiting ? awaitsSuccessorUntil : Number.POSITIVE_INFINITY, unconfirmedAt(memory, now)),
  }
}

const LONG_AGO = Number.NEGATIVE_INFINITY
/** The table has the time of day of a planned change, and somebody may set that clock. So it is renewed this often. */
const PLANNED_MS = 1000

/** The earliest time at which a verdict without a vote can become unconfirmed. */
function unconfirmedAt({ staleAt, isRecalled, verdict }: EndpointMemory, now: number): number {
  if (!Number.isFinite(staleAt) || now >= staleAt) return Number.POSITIVE_INFINITY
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
  if (isDrainAfterFall(override)) return (cell | HELD) >>> 0
  const owned = isOfPlatform(override) ? cell : cell | BY_TEAM
  return percent === undefined ? (owned | DRAINED) >>> 0 : partlyDrained(owned, percent)
}

/** The share of its clients that a new or recovered endpoint gets, in four steps of equal length. */
function rampAt(wellForMs: number, rampMs: number): { readonly step: RampStep; readonly endsInMs: number } {
  if (rampMs === 0 || wellForMs >= rampLengthMs(rampMs)) return NO_RAMP
  const quarter = Math.max(0, Math.floor((wellForMs * 4) / rampMs))
  return { step: (quarter + 1) as RampStep, endsInMs: ((quarter + 1) * rampMs) / 4 - wellForMs }
}

/** The last step of a ramp has all clients. */
export function rampLengthMs(rampMs: number): number {
  return (rampMs * 3) / 4
}

const NO_RAMP = { step: FULL_RAMP, endsInMs: Number.POSITIVE_INFINITY } as const
