import { printableText } from '@windrose/text'
import type { LoadFigure } from '../checks/load.ts'

/** What a reporter knows about a target besides its state: for people, for the `latency` policy and for capacity. */
export interface TargetDetail {
  /** Whether the detail belongs to the state "up": details arrive later than states. */
  readonly isUp: boolean
  /** The reason of the latest result that agrees with the state: `status 200`. */
  readonly reason: string
  /** The probe with that reason got no packet from the target. */
  readonly isSilent?: true
  /** Whether the state is unknown, and the latest probe failed; it was not just inconclusive. */
  readonly hasFailed?: true
  /** With `hasFailed`: that probe got a response or a sign of life. */
  readonly hasResponded?: true
  /** Whether the state is unknown, and the latest probe got a sign of life. Without `hasFailed`, that was the status 429 of a limit. */
  readonly showsLife?: true
  /** Whether the latest probe passed, although the state is still "down" or "failing". */
  readonly isRecovering?: true
  /** Whether the state is unknown, because the check cannot run. This is not sent to other processes. */
  readonly isBlind?: true
  /** Whether the latest probe failed with an error response, although the state is still "up". This is not sent to other processes. */
  readonly hasErrorResponse?: true
  /**
   * Once a probe has failed: when the last probe of each outcome began, in epoch milliseconds. The later one is not kept up to date.
   * These are not sent to other processes.
   */
  readonly passedAt?: number
  readonly failedAt?: number
  /** Whether the target is up but needs attention, for example because its certificate expires soon. */
  readonly degraded?: boolean
  /** Whether it is degraded because a certificate of its chain expires soon. */
  readonly isExpiring?: true
  /** Present while the target has a `FailureScore`: its percentage if it is unreliable, and otherwise 0. */
  readonly failedPercent?: number
  /** Whether the state is "down", because the target responds as a passive one. */
  readonly isPassive?: true
  /** Smoothed duration of successful probes. */
  readonly latencyMs?: number
  /** The target's load, if the check reads it. */
  readonly load?: LoadFigure
}

/**
 * The details of one target list as JSON. Most targets have the same reason, so each reason is stored once, with the positions of
 * its targets.
 */
export interface PackedDetails {
  /** The reason, the state it belongs to, the positions of its targets in the list, and flags of `TargetDetail`. */
  readonly reasons: readonly (readonly [
    reason: string,
    state: UpState,
    positions: readonly number[],
    ...flags: Flags,
  ])[]
  /** Milliseconds by position; 0 if unknown. */
  readonly latency: readonly number[]
  readonly loads: readonly (readonly [position: number, load: LoadFigure])[]
}

type Flags = [
  isSilent: boolean,
  isRecovering?: boolean,
  isExpiring?: boolean,
  failedPercent?: number | null,
  isPassive?: boolean,
  hasResponded?: boolean,
  showsLife?: true,
]

/** 0: not up, 1: up, 2: degraded, 3: `hasFailed`. */
type UpState = 0 | 1 | 2 | 3

/** Packs the details of a target list for other processes. */
export function packDetails(details: readonly (TargetDetail | undefined)[]): PackedDetails {
  const reasons = new Map<string, [string, UpState, number[], ...Flags]>()
  const loads: [number, LoadFigure][] = []
  const latency = details.map((detail, position) => {
    if (detail === undefined) return 0
    const { isUp, reason, hasFailed, degraded = false, latencyMs = 0, load } = detail
    const state = isUp ? (degraded ? 2 : 1) : hasFailed ? 3 : 0
    const key = `${state} ${detail.isSilent} ${detail.isRecovering} ${detail.isExpiring} ${detail.failedPercent} ${detail.isPassive} ${detail.hasResponded} ${detail.showsLife} ${reason}`
    const known = reasons.get(key)
    if (known === undefined) reasons.set(key, [reason, state, [position], ...flagsOf(detail)])
    else known[2].push(position)
    if (load !== undefined) loads.push([position, load])
    return latencyMs < 10 ? Math.round(latencyMs * 10) / 10 : Math.round(latencyMs)
  })
  return { reasons: [...reasons.values()], latency, loads }
}

/** The flags of a detail. The later ones are left out if they are not set. */
function flagsOf(detail: TargetDetail): Flags {
  const { isSilent = false, isRecovering = false, isExpiring = false, failedPercent, hasResponded = false } = detail
  if (detail.showsLife) return [isSilent, isRecovering, isExpiring, failedPercent ?? null, false, hasResponded, true]
  if (hasResponded) return [isSilent, isRecovering, isExpiring, failedPercent ?? null, false, true]
  if (detail.isPassive) return [isSilent, isRecovering, isExpiring, failedPercent ?? null, true]
  if (failedPercent !== undefined) return [isSilent, isRecovering, isExpiring, failedPercent]
  if (isExpiring) return [isSilent, isRecovering, true]
  return isRecovering ? [isSilent, true] : [isSilent]
}

/**
 * Reads packed details from another process, and returns a function that finds the detail of a target by its position. Ignores
 * malformed parts.
 */
export function readDetails(packed: unknown, count: number): DetailLookup {
  const { reasons, latency, loads } = (packed ?? {}) as Readonly<Record<string, unknown>>
  const published: TargetDetail[] = []
  const reasonOf = new Uint32Array(count)
  for (const [reason, state, positions, ...more] of listOf(reasons).map(listOf)) {
    const [isSilent, isRecovering, isExpiring, failedPercent, isPassive, hasResponded, showsLife] = more
    if (typeof reason !== 'string') continue
    const isUp = state === 1 || state === 2
    const flags = state === 2 ? { degraded: true } : state === 3 ? ({ hasFailed: true } as const) : {}
    published.push({
      isUp,
      reason: printableText(reason, REASON_MAX),
      ...flags,
      ...(isSilent === true && { isSilent }),
      ...(isRecovering === true && { isRecovering }),
      ...(isExpiring === true && { isExpiring }),
      ...(isPassive === true && { isPassive }),
      ...(hasResponded === true && { hasResponded }),
      ...(showsLife === true && { showsLife }),
      ...(isFigure(failedPercent) && { failedPercent: Math.min(100, failedPercent) }),
    })
    for (const position of listOf(positions)) if (typeof position === 'number') reasonOf[position] = published.length
  }
  const latencies = listOf(latency)
  const loadOf = new Map(listOf(loads).map((entry) => [listOf(entry)[0], readLoad(listOf(entry)[1])]))
  return (position) => {
    const known = published[(reasonOf[position] ?? 0) - 1]
    if (known === undefined) return undefined
    const latencyMs = latencies[position]
    const load = loadOf.get(position)
    return {
      ...known,
      ...(isFigure(latencyMs) && latencyMs > 0 ? { latencyMs } : {}),
      ...(load === undefined ? {} : { load }),
    }
  }
}

/** The positions of the unreliable targets in packed details from another process. They are few among thousands. */
export function findUnreliable(packed: unknown): readonly number[] {
  const { reasons } = (packed ?? {}) as Readonly<Record<string, unknown>>
  return listOf(reasons)
    .map(listOf)
    .flatMap(([, , positions, , , , failedPercent]) => (failedPercent ? listOf(positions).filter(isFigure) : []))
}

function readLoad(value: unknown): LoadFigure | undefined {
  const { figure, problem } = (value ?? {}) as Readonly<Record<string, unknown>>
  if (isFigure(figure)) return { figure }
  return typeof problem === 'string' ? { problem: printableText(problem, REASON_MAX) } : undefined
}

/** Whether a value is a finite number of 0 or more. JSON may contain numbers so large that they are read as Infinity. */
function isFigure(value: unknown): value is number {
  return Number.isFinite(value) && (value as number) >= 0
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : []
}

const REASON_MAX = 400

/** Whether the reason of a failed probe is a response of HTTP, gRPC or a database. Only texts depend on this, so it reads the reason. */
export function isErrorResponse(reason: string): boolean {
  return /^(status \d+|gRPC status|serving status|NOT_SERVING|(SERVICE_)?UNKNOWN|the server says)\b/.test(reason)
}

/** Finds the detail of a target by its position in a list. */
export type DetailLookup = (position: number) => TargetDetail | undefined
