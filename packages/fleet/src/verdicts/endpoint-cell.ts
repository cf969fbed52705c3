import {
  changesWithTime,
  type EndpointMemory,
  isFlapping,
  isLapsed,
  isUpState,
  type Override,
  returnedAt,
  TargetState,
} from '@windrose/health'
import {
  DISPUTED,
  DRAINED,
  FORCED,
  FULL_RAMP,
  healthCell,
  LAPSED,
  partlyDrained,
  RAMP_SHIFT,
  type RampStep,
  STABILITY_MAX,
  STALE,
  Verdict,
  WARMING,
} from '@windrose/steering'

/** Everything that determines the cell of one endpoint in one view. */
export interface CellSource {
  readonly state: TargetState
  readonly memory: EndpointMemory
  /** This server's own checks are cut off: the present result counts alone, and nothing is flapping. */
  readonly isCut: boolean
  /** Its source reports that it cannot serve. That is certain, so it does not rank with flapping endpoints. */
  readonly isUnready: boolean
  /** Some place sees the endpoint up. */
  readonly isSeenUp: boolean
  /** Nobody has confirmed the remembered verdict lately, so an "up" ranks as unknown. */
  readonly isUnconfirmed: boolean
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
  /** Whether to compute it again even if no check result changes. */
  readonly changesWithTime: boolean
}

/** Computes the verdict that steering uses, with its flags. */
export function endpointCell(source: CellSource): EndpointCell {
  const { state, memory, isCut, isSeenUp, isUnconfirmed, stability, override, rampMs, isNewcomer, now } = source
  const flaps = !isCut && !source.isUnready && isFlapping(memory, now)
  const known = verdictOfState(isCut && state !== TargetState.none ? state : memory.verdict)
  const isStale = !flaps && known === Verdict.up && isUnconfirmed
  const verdict = flaps ? Verdict.flapping : isStale ? Verdict.unknown : known
  const isFirstUp = isNewcomer && memory.verdict === TargetState.up && !Number.isFinite(returnedAt(memory))
  const ramp =
    verdict === Verdict.up ? rampAt(now - (isFirstUp ? memory.turnedAt : returnedAt(memory)), rampMs) : NO_RAMP
  const flags =
    (flaps && isLapsed(memory, now) ? LAPSED : 0) |
    (isStale ? STALE : 0) |
    (verdict === Verdict.down && isSeenUp ? DISPUTED : 0) |
    (isFirstUp && ramp !== NO_RAMP ? WARMING : 0) |
    (ramp.step << RAMP_SHIFT)
  return {
    cell: underOverride(healthCell(verdict, flags, stability), override),
    changesInMs: flaps ? memory.flapsUntil - now : ramp.endsInMs,
    changesWithTime: changesWithTime(memory, now) || ramp !== NO_RAMP,
  }
}

export function verdictOfState(state: TargetState): Verdict {
  if (state === TargetState.none) return Verdict.unknown
  return isUpState(state) ? Verdict.up : Verdict.down
}

/** Applies an override to a cell. */
export function underOverride(cell: number, override: Override | undefined): number {
  if (override === undefined) return cell
  if (override.action === 'drain')
    return override.percent === undefined ? (cell | DRAINED) >>> 0 : partlyDrained(cell, override.percent)
  return healthCell(override.action === 'up' ? Verdict.up : Verdict.down, FORCED, STABILITY_MAX)
}

/** The share of its clients that a new or recovered endpoint gets, in four steps of equal length. */
function rampAt(wellForMs: number, rampMs: number): { readonly step: RampStep; readonly endsInMs: number } {
  if (rampMs === 0 || wellForMs >= (rampMs * 3) / 4) return NO_RAMP
  const quarter = Math.max(0, Math.floor((wellForMs * 4) / rampMs))
  return { step: (quarter + 1) as RampStep, endsInMs: ((quarter + 1) * rampMs) / 4 - wellForMs }
}

const NO_RAMP = { step: FULL_RAMP, endsInMs: Number.POSITIVE_INFINITY } as const
