import type { Target } from './connected-sockets.ts'
import type { QuerySet } from './query-set.ts'

/** One run of the generator against one server. */
export interface Load {
  readonly target: Target
  readonly queries: QuerySet
  /** Number of sockets; each has its own source port. */
  readonly sockets: number
  readonly durationMs: number
  /** First 32 bits of IPv6 clients. Default: random ones in the allocated space. */
  readonly ipv6Blocks?: readonly number[]
  /** The same seed gives the same questions. */
  readonly seed: number
  readonly pace: Pace
  /** Time in ms after which a query without an answer is lost; default 500. */
  readonly lostAfterMs?: number
}

/**
 * `closed` keeps a fixed number of queries pending and sends a new one for each answer: this measures the maximum rate of a
 * server. `open` sends at a fixed rate regardless of the answers: this measures latency. With `rests` the generator sleeps half a
 * millisecond between its calls, so that its core is also there for the server. What it then waits for its core does not count.
 * In a closed loop with `rests` it sleeps briefly whenever it has nothing to send.
 */
export type Pace =
  | { readonly kind: 'closed'; readonly window: number; readonly rests?: boolean }
  | { readonly kind: 'open'; readonly queriesPerSecond: number; readonly rests?: boolean }

/** The results of a run. */
export interface LoadResult {
  readonly seconds: number
  readonly sent: number
  readonly answered: number
  /** Number of queries without an answer in time. */
  readonly lost: number
  /** Number of unexpected or repeated answers. */
  readonly unexpected: number
  /** By rcode, 0 to 15. */
  readonly rcodes: readonly number[]
  /** Records in the answer sections. */
  readonly records: number
  /** Time from when a query was due, or sent with `rests`, until its answer arrived, in nanoseconds. */
  readonly latency: { readonly p50: number; readonly p99: number; readonly p999: number; readonly max: number }
  /**
   * The longest delay of the generator itself, in nanoseconds: at an open pace it shows whether the other results are reliable.
   */
  readonly behind: number
  /** Queries of an open pace that were never sent, because the generator was too late. */
  readonly skipped: number
}
