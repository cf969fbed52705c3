import { type EndpointMemory, isUpState, returnedAt, TargetState } from '@windrose/health'
import { type Override, overrideOwner } from '@windrose/overrides'
import type { Down, EndpointHealth, Limit, Unknown, Up } from '@windrose/steering'
import { DOWN, FORCED_DOWN, FORCED_UP, PASSIVE, RAMP_PERCENTS, UNKNOWN, UP, Verdict } from '@windrose/steering'
import { addMs, earlierOf, elapsedMs, type LivedTime, LONG_AGO, laterOf, NO_END } from '@windrose/system'
import type { EndpointRecord } from './records/endpoint-record.ts'
import { Shed } from './records/move.ts'

/** Everything that determines the health of one endpoint in one view. */
export interface CellSource {
  readonly state: TargetState
  readonly memory: EndpointMemory
  /** Whether this server is cut off and hears nobody. The present result then counts alone, and nothing is flapping. */
  readonly isCut: boolean
  /** Whether its source reports that it cannot serve. That is certain, so it is not shown as flapping. */
  readonly isUnready: boolean
  /** Whether some place sees the endpoint up. */
  readonly isSeenUp: boolean
  /** Whether nobody has confirmed the remembered verdict lately, so that an "up" ranks as unknown. */
  readonly isUnconfirmed: boolean
  /** Whether no machine seems to be at its address. */
  readonly isAbsent: boolean
  /** It has failed every probe, but it responds like this. */
  readonly response?: EndpointRecord['response']
  /** Whether most outside vantages have never reached it. */
  readonly isUnreached?: boolean
  /** Whether it is not ready, and a ready endpoint that is not up either responds. */
  readonly isOutranked?: boolean
  /** Its pool has failed, but keeps its clients until then. */
  readonly failsOverAt?: LivedTime | undefined
  /** Whether `state` is down only because it is passive. */
  readonly isPassive?: boolean
  /** If it has turned from up to passive: until when its successor may be unseen. */
  readonly awaitsSuccessorUntil?: LivedTime | undefined
  /** When its pool is over its last failure. */
  readonly poolSettlesAt: () => LivedTime
  /** Until when it or its pool is avoided as unreliable. That ranks and ends as flapping does. */
  readonly avoidedUntil?: LivedTime
  /** The share of its clients that its pool gives up, in whole quarters (C13). */
  readonly shed?: Shed
  /** Whether its pool shares the clients of others. It then has no ramp, and the pool's falls keep no client away (C11). */
  readonly isSharing?: boolean
  /** Seconds before checks can change the result. */
  readonly stability: number
  readonly override: Override | undefined
  readonly rampMs: number
  /** Whether it has a ramp from its first "up", too. */
  readonly isNewcomer: boolean
  readonly now: LivedTime
}

/** An endpoint's cell of the health table, and when it must be computed again. */
export interface EndpointCell {
  readonly cell: EndpointHealth
  /** Milliseconds until it changes without a new check result; Infinity if it does not. */
  readonly changesInMs: number
  /** When to compute it again even if no check result changes. */
  readonly dueAt: LivedTime
}

/** Computes the health that steering reads. */
export function endpointCell(source: CellSource): EndpointCell {
  const { state, memory, stability, override, now } = source
  const isByState = source.isCut && state !== TargetState.none
  if (isByState ? source.isPassive : memory.passive === 'now') return passiveCell(source)

  const known = verdictOfState(isByState ? state : memory.verdict)
  const { cell, changesInMs } =
    known === Verdict.down
      ? whileDown(source)
      : known === Verdict.up && !source.isUnconfirmed
        ? withShedding(whileUp(source), source)
        : whileUnknown(source, known === Verdict.up)
  const plannedAt = Number.isFinite(changesInMs) ? addMs(now, Math.min(changesInMs, PLANNED_MS)) : NO_END
  return {
    cell: underOverride({ ...cell, stability }, override),
    changesInMs,
    dueAt: earlierOf(plannedAt, unconfirmedAt(memory, now)),
  }
}

/** A cell, and the milliseconds until time alone changes it. */
interface Timed<Cell> {
  readonly cell: Cell
  readonly changesInMs: number
}

/**
 * The cell of an endpoint that is up. An endpoint that has recovered first waits while it flaps or is avoided, then has a ramp, and then
 * gets all its clients.
 */
function whileUp(source: CellSource): Timed<Up> {
  const { memory, avoidedUntil = LONG_AGO, isSharing = false, isUnreached = false, isNewcomer, rampMs, now } = source
  const cell = isSharing || isUnreached ? { ...UP, isSharing, isUnreached } : UP
  const waitMs = elapsedMs(now, laterOf(flapsUntil(source), avoidedUntil))
  if (waitMs > 0) return withPool({ ...cell, limit: FLAPPING }, waitMs, source)

  const returnsAt = laterOf(returnedAt(memory), avoidedUntil)
  const isFirstUp = isNewcomer && memory.verdict === TargetState.up && returnsAt === LONG_AGO
  const wellForMs = elapsedMs(isFirstUp ? memory.turnedAt : returnsAt, now)
  if (isSharing || rampMs === 0 || wellForMs >= rampLengthMs(rampMs)) return { cell, changesInMs: NEVER }
  // A ramp has four steps of equal length.
  const step = Math.max(0, Math.floor((wellForMs * 4) / rampMs))
  const percent = RAMP_PERCENTS[step]!
  const changesInMs = ((step + 1) * rampMs) / 4 - wellForMs
  if (isFirstUp) return { cell: { ...cell, limit: { reason: 'warming', percent } }, changesInMs }
  return withPool({ ...cell, limit: { reason: 'recovering', percent } }, changesInMs, source)
}

/**
 * Limits a cell to the clients that its pool does not shed. All endpoints that serve in a pool shed the same clients, or these would crowd
 * on the one that has just restarted.
 */
function withShedding(timed: Timed<Up>, { shed = Shed.none }: CellSource): Timed<Up> {
  const { limit, isRejoined, isUnreached } = timed.cell
  if (shed === Shed.none || (limit === FLAPPING && !isRejoined)) return timed
  const kept: Limit = shed === Shed.all ? FLAPPING : { reason: 'shedding', percent: shed === Shed.half ? 50 : 75 }
  return { cell: { ...UP, limit: kept, isUnreached }, changesInMs: NEVER }
}

/**
 * Adds to a cell whether its pool has settled. Clients that avoid an endpoint leave its site only until its pool has settled. From then on
 * they stay in the pool.
 */
function withPool(cell: Up, changesInMs: number, source: CellSource): Timed<Up> {
  const { avoidedUntil = LONG_AGO, isSharing, rampMs, now } = source
  const settlesAt = laterOf(isSharing ? LONG_AGO : source.poolSettlesAt(), addMs(avoidedUntil, rampLengthMs(rampMs)))
  const leftMs = elapsedMs(now, settlesAt)
  if (leftMs > 0) return { cell, changesInMs: Math.min(changesInMs, leftMs) }
  return { cell: { ...cell, isRejoined: true }, changesInMs }
}

function whileUnknown(source: CellSource, isStale: boolean): Timed<Unknown> {
  const flapsMs = elapsedMs(source.now, flapsUntil(source))
  const failsWith = source.isAbsent ? (source.response ?? 'silence') : undefined
  return {
    cell: { ...UNKNOWN, isFlapping: flapsMs > 0, isStale, failsWith },
    changesInMs: flapsMs > 0 ? flapsMs : NEVER,
  }
}

function whileDown(source: CellSource): Timed<Down> {
  const { isSeenUp, isAbsent, failsOverAt, isOutranked = false, override, now } = source
  const flapsMs = elapsedMs(now, flapsUntil(source))
  const cell = { ...DOWN, isFlapping: flapsMs > 0, isDisputed: isSeenUp, isSilent: isAbsent }
  const changesInMs = flapsMs > 0 ? flapsMs : NEVER
  if (failsOverAt === undefined || (override !== undefined && override.percent === undefined))
    return { cell: { ...cell, isOutranked }, changesInMs }
  // The TTL ends with the wait, so that caches do not add their time to it.
  const leftMs = Math.max(PLANNED_MS, elapsedMs(now, failsOverAt))
  return { cell: { ...cell, isFailoverPending: true }, changesInMs: Math.min(changesInMs, leftMs) }
}

function flapsUntil({ memory, isCut, isUnready }: CellSource): LivedTime {
  return isCut || isUnready ? LONG_AGO : memory.flapsUntil
}

/**
 * The cell of a passive endpoint. A passive endpoint is as it should be, so its earlier falls and the disputes of a switchover do not show.
 */
function passiveCell({ memory, stability, override, awaitsSuccessorUntil = LONG_AGO, now }: CellSource): EndpointCell {
  const isAwaiting = now < awaitsSuccessorUntil
  return {
    cell: underOverride({ ...PASSIVE, isSteppingDown: isAwaiting, stability }, override),
    // The end of the wait changes no answer.
    changesInMs: NEVER,
    dueAt: earlierOf(isAwaiting ? awaitsSuccessorUntil : NO_END, unconfirmedAt(memory, now)),
  }
}

const NEVER = Number.POSITIVE_INFINITY
const FLAPPING: Limit = { reason: 'flapping', percent: 0 }
/** The table has the time of day of a planned change, and somebody may set that clock. So it is renewed this often. */
const PLANNED_MS = 1000

/** The earliest time at which a verdict without a vote can become unconfirmed. */
function unconfirmedAt({ staleAt, isRecalled, verdict }: EndpointMemory, now: LivedTime): LivedTime {
  if (!Number.isFinite(staleAt) || now >= staleAt) return NO_END
  // One failed probe contradicts an "up" from the disk, and changes no vote.
  return isRecalled && verdict === TargetState.up ? now : staleAt
}

/** The verdict for a target's state. */
export function verdictOfState(state: TargetState): Verdict {
  if (state === TargetState.none) return Verdict.unknown
  return isUpState(state) ? Verdict.up : Verdict.down
}

/** Applies an override to the health of an endpoint. */
export function underOverride(cell: EndpointHealth, override: Override | undefined): EndpointHealth {
  if (override === undefined) return cell
  const { action, percent = 100 } = override
  if (action !== 'drain') return action === 'up' ? FORCED_UP : FORCED_DOWN
  return { ...cell, drain: { owner: overrideOwner(override), percent } }
}

/** The time until a ramp has all clients, which is when its last step begins. */
export function rampLengthMs(rampMs: number): number {
  return (rampMs * 3) / 4
}
