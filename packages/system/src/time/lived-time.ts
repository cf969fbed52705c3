/*
 * The types of the two clocks that health is timed by. Neither can be stored or passed as the other, or be made from a duration or a
 * reading of the monotonic clock. TypeScript does not check `-` and `<`, so compute with the functions below.
 */

declare const CLOCK: unique symbol

/** Milliseconds of a LivedClock. It starts at 0 in each process, so such a time is saved and sent as an age. */
export type LivedTime = number & { readonly [CLOCK]: 'lived' }
/** Epoch milliseconds. The machine's time may be wrong, and may step in both directions. */
export type WallTime = number & { readonly [CLOCK]: 'wall' }

/** One moment on both clocks. */
export interface Moment {
  readonly now: LivedTime
  readonly timeMs: WallTime
}

/** A time before all others. */
export const LONG_AGO = Number.NEGATIVE_INFINITY as LivedTime
/** The time at which this process started. */
export const PROCESS_START = 0 as LivedTime
/** The end of something that still lasts. */
export const NO_END = Number.POSITIVE_INFINITY as LivedTime

/** A time plus some milliseconds, on the same clock. */
export function addMs<Time extends LivedTime | WallTime>(time: Time, ms: number): Time {
  return (time + ms) as Time
}

/** The milliseconds between two times of the same clock. */
export function elapsedMs<Time extends LivedTime | WallTime>(from: Time, to: NoInfer<Time>): number {
  return to - from
}

/** The earlier of two times. */
export function earlierOf<Time extends LivedTime | WallTime>(a: Time, b: NoInfer<Time>): Time {
  return a < b ? a : b
}

/** The later of two times. */
export function laterOf<Time extends LivedTime | WallTime>(a: Time, b: NoInfer<Time>): Time {
  return a > b ? a : b
}

/** Converts epoch milliseconds, such as the time of an override, by their distance from a moment. */
export function livedTimeOf(epochMs: number, { now, timeMs }: Moment): LivedTime {
  return addMs(now, epochMs - timeMs)
}

/** The next value of a time that tells until when something was true. */
export function trueUntil(isTrue: boolean, before: LivedTime, now: LivedTime): LivedTime {
  return isTrue ? NO_END : earlierOf(before, now)
}
