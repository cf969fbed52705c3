import { type RampStep, rampPercent } from './ramp.ts'

/**
 * All verdicts by endpoint index, in the form that steering reads: one 32-bit cell for each endpoint and view.
 *
 *   bits 0-1   the present result: 0 unknown, 1 up, 2 down, 3 up and rejoined
 *   bit  2     drained: served only when nothing else is up
 *   bit  3     forced: an operator's override made the verdict; forced down is never served
 *   bit  4     flapping: it has fallen repeatedly. People see this in place of the result
 *   bit  5     by result. Down: disputed, some place sees it up. Unknown: stale, it was up when somebody last saw it. Up: warming,
 *              its ramp is that of a new endpoint; or, without a ramp, sharing
 *   bits 6-7   by result. Up: the ramp of a new or recovered one; 0 all clients may be sent there, 1 a tenth, 2 a quarter, 3 half of
 *              them. Up and flapping: it sheds clients, and keeps so many quarters of them.
 *              Otherwise 1: absent. Down also 2: passive, 3: passive since a moment, while its successor is awaited.
 *              Unknown also 2: absent, but with a sign of life, 3: absent, but something else responds
 *   bits 8-23  stability: seconds before checks can change the verdict; all ones when they never can
 *   bit  24    the drain, full or partial, is a team's: it gives way before the platform's
 *   bits 25-31 percentage of the clients for which the endpoint is drained; 0 without a partial drain; all ones if manual
 *              failback has made the drain; one less if the endpoint is dead, and its failover is pending; two less if it is
 *              dead, and gives way to ready endpoints; three less if it is up, and most vantages have never reached it
 *
 * Verdict and stability share one word (an idea of gdnsd).
 */
export interface HealthTable {
  /** Row `view * endpoints + endpoint`; view 0 is the global one. May lie on shared memory. */
  readonly cells: Uint32Array
  readonly endpoints: number
  /**
   * By endpoint, over all views: epoch milliseconds at which time alone changes a cell, such as the end of an override or the
   * next step of a ramp. Infinity if nothing is due.
   */
  readonly changesAt: Float64Array
  /**
   * One number, epoch milliseconds: when the writer last checked how near these changes are. The writer moves the epochs of
   * services with a change that is nearer than their longest TTL. Left out if no TTL has to end before a change.
   */
  readonly seenAt?: Float64Array
  /** Round trip to an endpoint in each view, in microseconds, in the rows of `cells`; 0 if there is too little data. */
  readonly roundTrips: Uint32Array
  /** Names of the vantages, by view number minus 1: the global view has none. */
  readonly vantages: readonly string[]
  /** Only while deciding for a cohort: partial drains of at least this percentage read as full drains. */
  readonly drainedFrom?: number
  /** Only to find out where a pending failover would lead: no cell keeps its clients. */
  readonly failsOverAtOnce?: boolean
}

export const Verdict = { unknown: 0, up: 1, down: 2, flapping: 3 } as const
export type Verdict = (typeof Verdict)[keyof typeof Verdict]

export const RESULT_MASK = 0b11
/** Of an endpoint that is up: its pool has not failed lately. If it flaps or has a ramp, clients avoid it only within that pool. */
export const REJOINED: number = 1 << 1
export const DRAINED: number = 1 << 2
export const FORCED: number = 1 << 3
export const FLAPPING: number = 1 << 4
export const DISPUTED: number = 1 << 5
export const STALE: number = DISPUTED
export const WARMING: number = DISPUTED
/** Of an endpoint that is up and has no ramp: its pool shares the clients of others that have this flag. */
export const SHARING: number = DISPUTED
/** No machine seems to be there. Unknown: it has failed every probe. Down: it is silent, and others responded. */
export const ABSENT: number = 1 << 6

/** Of an endpoint that is down: it is alive, and leaves the work to another one, as a replica does. */
export const PASSIVE: number = 1 << 7
/** It has just become passive, so the checks may not have seen its successor yet. */
export const STEPPING_DOWN: number = PASSIVE | ABSENT
/** Of an unknown endpoint that is absent: its probes fail with a response, so the check may be wrong. */
export const RESPONDS: number = PASSIVE
/** Of an unknown endpoint, in place of ABSENT: that response is a sign of life, such as a redirect or a slow greeting. */
export const SHOWS_LIFE: number = RESPONDS

export const RAMP_SHIFT = 6
/** The drain is a team's. This is a bit of its own, because a partial drain has an owner too. */
export const BY_TEAM: number = 1 << 24
const PARTIAL_SHIFT = 25
/** Drained by manual failback. */
export const HELD: number = DRAINED | (0x7f << PARTIAL_SHIFT)
/** Of a dead endpoint without an override: its pool has manual failback, and loses no clients to a later tier yet. */
export const KEEPS_CLIENTS: number = 0x7e << PARTIAL_SHIFT
/** Of a dead endpoint: its source reports it as not ready, while a ready one fails its checks but responds. */
export const UNREADY: number = 0x7d << PARTIAL_SHIFT
/** Of an endpoint that is up: most vantages have never reached it, so it ranks as unknown. */
export const UNREACHED: number = 0x7c << PARTIAL_SHIFT

/** Largest stability that a cell can hold. It also means that checks can never change the verdict. */
export const STABILITY_MAX = 0xffff

/**
 * The word of a cell. `stability` is in seconds: larger values saturate, fractions are rounded down so that a TTL is never too
 * long. The verdict `flapping` gives an endpoint that is up now.
 */
export function healthCell(verdict: Verdict, flags: number, stability: number): number {
  const seconds = Math.max(0, Math.min(STABILITY_MAX, Math.floor(stability)))
  return ((seconds << 8) | flags | (verdict === Verdict.flapping ? FLAPPING | Verdict.up : verdict)) >>> 0
}

/**
 * The cell of one endpoint in one view. A view that the table does not have reads the global one (a client map may be older or
 * newer than the table by one swap). An endpoint that it does not have is unknown and may change at once.
 */
export function cellAt(health: HealthTable, view: number, endpoint: number): number {
  if (endpoint >= health.endpoints) return Verdict.unknown
  const cell = health.cells[view * health.endpoints + endpoint] ?? health.cells[endpoint] ?? Verdict.unknown
  const { drainedFrom } = health
  return drainedFrom !== undefined && cellDrainedPercent(cell) >= drainedFrom ? (cell | DRAINED) >>> 0 : cell
}

/** Microseconds; 0 if there is too little data. A view that the table does not have reads the global one. */
export function roundTripAt(health: HealthTable, view: number, endpoint: number): number {
  return health.roundTrips[view * health.endpoints + endpoint] ?? health.roundTrips[endpoint] ?? 0
}

/** The verdict as people see it. */
export function cellVerdict(cell: number): Verdict {
  return (cell & FLAPPING) === 0 ? cellResult(cell) : Verdict.flapping
}

/** What the votes say now, also of an endpoint that is flapping: up, down or unknown. */
export function cellResult(cell: number): Verdict {
  return (cell & Verdict.up || cell & Verdict.down) as Verdict
}

export function isAbsentCell(cell: number): boolean {
  return ((cell & (Verdict.up | ABSENT)) === ABSENT && !isPassiveCell(cell)) || isLivingCell(cell)
}

/** Whether an endpoint has failed every probe, but responds. */
export function isRespondingCell(cell: number): boolean {
  return (cell & (RESULT_MASK | RESPONDS)) === RESPONDS
}

/** Whether an endpoint has failed every probe, but responds with a sign of life. */
export function isLivingCell(cell: number): boolean {
  return (cell & (RESULT_MASK | ABSENT | SHOWS_LIFE)) === SHOWS_LIFE
}

export function isUnreachedCell(cell: number): boolean {
  return cell >>> PARTIAL_SHIFT === UNREACHED >>> PARTIAL_SHIFT
}

export function isPassiveCell(cell: number): boolean {
  return (cell & (RESULT_MASK | PASSIVE)) === (Verdict.down | PASSIVE)
}

export function isSteppingDownCell(cell: number): boolean {
  return isPassiveCell(cell) && (cell & ABSENT) !== 0
}

/** Whether an endpoint works: it is up or passive. */
export function isAliveCell(cell: number): boolean {
  return cellResult(cell) === Verdict.up || isPassiveCell(cell)
}

/** Whether an endpoint is down, and not passive. */
export function isDeadCell(cell: number): boolean {
  return cellResult(cell) === Verdict.down && !isPassiveCell(cell)
}

/** Whether an endpoint is up, and ranks as flapping for only a part of its clients. */
export function isSheddingCell(cell: number): boolean {
  return (cell & FLAPPING) !== 0 && cellRamp(cell) > 0
}

export function isSharingCell(cell: number): boolean {
  return (cell & (Verdict.up | SHARING)) === (Verdict.up | SHARING) && cellRamp(cell) === 0
}

export function isHeldCell(cell: number): boolean {
  return (cell & HELD) === HELD
}

export function keepsClients(cell: number): boolean {
  return (cell & HELD) === KEEPS_CLIENTS
}

export function isUnreadyCell(cell: number): boolean {
  return cell >>> PARTIAL_SHIFT === UNREADY >>> PARTIAL_SHIFT
}

/** Whether a cell can have the flag KEEPS_CLIENTS. */
export function mayKeepClients(cell: number): boolean {
  return isDeadCell(cell) && (cell & (DRAINED | FORCED)) === 0 && cellDrainedPercent(cell) === 0
}

/** Whether an operator keeps all clients off the endpoint, by a drain or by forcing it down. */
export function isKeptOutCell(cell: number): boolean {
  return (cell & DRAINED) !== 0 ? !isHeldCell(cell) : (cell & FORCED) !== 0 && cellResult(cell) === Verdict.down
}

/** The percentage of clients for which the endpoint is drained; 0 without a partial drain. */
export function cellDrainedPercent(cell: number): number {
  const percent = cell >>> PARTIAL_SHIFT
  return percent < 100 ? percent : 0
}

/** Drains a cell that has no partial drain for 1 to 99 percent of the clients. */
export function partlyDrained(cell: number, percent: number): number {
  // The clients that stay must not come to prefer it.
  if (isUnreachedCell(cell)) return cell
  const isFlagged = keepsClients(cell) || isUnreadyCell(cell)
  return ((isFlagged ? cell & ~(0x7f << PARTIAL_SHIFT) : cell) | (percent << PARTIAL_SHIFT)) >>> 0
}

export function cellRamp(cell: number): RampStep {
  return (cell & Verdict.up && (cell >>> RAMP_SHIFT) & 0b11) as RampStep
}

/** The percentage of clients for which an endpoint that is up also ranks so. */
export function cellOpenPercent(cell: number): number {
  return (cell & FLAPPING) === 0 ? rampPercent(cellRamp(cell)) : 25 * cellRamp(cell)
}

/** Seconds before checks can change the verdict; Infinity when they never can. */
export function cellStability(cell: number): number {
  const seconds = (cell >>> 8) & STABILITY_MAX
  return seconds === STABILITY_MAX ? Number.POSITIVE_INFINITY : seconds
}

/** Whether two cells differ at most in their stability, which changes only the TTL. */
export function isSameState(a: number, b: number): boolean {
  return ((a ^ b) & ~(STABILITY_MAX << 8)) === 0
}
