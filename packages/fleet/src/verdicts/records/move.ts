import { addMs, type LivedTime, LONG_AGO, NO_END } from '@windrose/system'
import * as z from 'zod'

/** The share of its clients that a pool or a machine gives up. `../../unreliable/comparison.ts` explains these states. */
export const Shed = { none: 0, quarter: 0.25, half: 0.5, all: 1 } as const
/** One of the values of `Shed`. */
export type Shed = (typeof Shed)[keyof typeof Shed]

/** The last move of the clients of a pool or a machine that half works. It is saved, and travels between the servers. */
export interface ClientMove {
  /** Counts the moves of this place, on all servers together. */
  readonly serial: number
  readonly from: Shed
  readonly to: Shed
  readonly at: LivedTime
  /** The clients have returned because their place has recovered, and not because its substitute fails. */
  readonly isRecovery: boolean
  readonly backoffs: readonly Backoff[]
  /** The pools of the service that were out, or the number of a machine's neighbours that were. The backoffs hold only while that stays so. */
  readonly lost: string
}

/** A time for which a share of moved clients is not tried again, because that move had to be taken back. */
export interface Backoff {
  readonly shed: Shed
  /** The requests that failed in it, as a share of those of the place's own clients. */
  readonly cost: number
  /** How often that has happened in a row. */
  readonly strikes: number
  readonly until: LivedTime
}

/** The `ClientMove` of a pool or machine whose clients have never been moved. */
export const NO_MOVE: ClientMove = {
  serial: 0,
  from: Shed.none,
  to: Shed.none,
  at: LONG_AGO,
  isRecovery: false,
  backoffs: [],
  lost: '',
}

/**
 * Returns until when a pool or machine is out of the answers as an outlier. Its ramp begins then, so clients that flee from a substitute
 * need not wait for one.
 */
export function ejectedUntil({ from, to, at, isRecovery }: ClientMove): LivedTime {
  return to === Shed.all ? NO_END : isRecovery && from === Shed.all ? at : LONG_AGO
}

/** The backoff that bars a state now, if there is one. */
export function backoffAt({ backoffs }: ClientMove, shed: Shed, now: LivedTime): Backoff | undefined {
  return backoffs.find((backoff) => backoff.shed === shed && now < backoff.until)
}

/** Whether a move has taken some of the clients away, but not all. */
export function isPartialMove({ to }: ClientMove): boolean {
  return to !== Shed.none && to !== Shed.all
}

/** Whether a move is later than another. All servers take the same one, also if two of them have decided at once. */
export function isLaterMove(a: ClientMove, b: ClientMove): boolean {
  return (a.serial - b.serial || a.to - b.to) > 0
}

/** Converts a move to a clock that is `aheadMs` ahead. The clock of the state file shows 0. */
export function shiftMove(move: ClientMove, aheadMs: number): ClientMove {
  const shift = (time: LivedTime): LivedTime => Math.round(addMs(time, aheadMs)) as LivedTime
  return {
    ...move,
    at: shift(move.at),
    backoffs: move.backoffs.map((backoff) => ({ ...backoff, until: shift(backoff.until) })),
  }
}

const SHED = z.literal(Object.values(Shed))
const TIME = z.custom<LivedTime>(Number.isFinite)

/** The schema of a move in the state file, or from another server. */
export const MOVE: z.ZodType<ClientMove> = z.object({
  serial: z.int().positive(),
  from: SHED,
  to: SHED,
  at: TIME,
  isRecovery: z.boolean(),
  backoffs: z
    .array(z.object({ shed: SHED, cost: z.number().min(0), strikes: z.int().positive(), until: TIME }))
    .max(Object.keys(Shed).length),
  lost: z.string(),
})
