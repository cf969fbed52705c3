import type { Endpoint } from '../service.ts'

/** An endpoint with a ramp, and the percentage of clients that may be sent there. */
export interface Ramping {
  readonly endpoint: Endpoint
  readonly percent: number
  /** Whether its pool is giving up clients, and not taking them back. */
  readonly isShedding: boolean
}
