import type { Override } from '@windrose/health'

/** The data that the table is computed from. */
export interface Situation {
  /** The results by position of the target: first the common ones, then those of each vantage with a view. */
  readonly states: readonly Uint8Array[]
  /** By position: "up" if any place sees the target up. */
  readonly seenUp: Uint8Array
  /** Whether this server's latest probe of a target has failed, although it has no vote on it yet. */
  readonly hasFailed: (position: number) => boolean
  readonly overrides: readonly Override[]
  /** Overrides that begin later. When they change, `overrides` is a new list, too. */
  readonly planned: readonly Override[]
  /** This server's own checks are cut off, so present results are not remembered. */
  readonly isCut: boolean
  /** Nobody has a vote on any target. */
  readonly isBlind: boolean
  /** This server started too recently to have heard everybody, so it keeps the verdicts from before its start, unless nobody sees the endpoint up. */
  readonly isStarting: boolean
  /** Milliseconds of LivedClock. */
  readonly now: number
  /** Epoch milliseconds. */
  readonly timeMs: number
}
