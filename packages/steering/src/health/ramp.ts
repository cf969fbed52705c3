import type { Endpoint } from '../service.ts'

/**
 * Share of the clients that may be sent to a new or recovered endpoint: two bits of its cell. 0 means all of them, also if no ramp
 * is configured; 1 to 3 are the steps before that.
 */
export type RampStep = 0 | 1 | 2 | 3

/** No ramp is under way. */
export const FULL_RAMP = 0

/** Percent of the clients, by step. */
const PERCENT = [100, 10, 25, 50] as const

export function rampPercent(step: RampStep): number {
  return PERCENT[step]
}

/** An endpoint with a ramp, and the percentage of clients that may be sent there. */
export interface Ramping {
  readonly endpoint: Endpoint
  readonly percent: number
  /** Its pool is giving up clients, not taking them back. */
  readonly isShedding: boolean
}
