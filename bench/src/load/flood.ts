import type { Target } from './connected-sockets.ts'
import type { QuerySet } from './query-set.ts'

/** Queries for names that do not exist, with honest queries among them. */
export interface Flood {
  readonly target: Target
  /** The interface on which the responses arrive. */
  readonly device: string
  readonly honest: QuerySet
  /** The number of records in the right answer to an honest query. */
  readonly records: number
  /** Of all queries together. Default: as many as the generator can send. */
  readonly queriesPerSecond?: number
  /** Time without honest queries at the start, in which the server's queue fills. */
  readonly leadMs: number
  /** Time with honest queries. */
  readonly durationMs: number
  readonly seed: number
}

/** The results of a flood. */
export interface FloodResult {
  /** Until the last query was sent, with the lead. */
  readonly seconds: number
  /** All queries, with the honest ones. */
  readonly sent: number
  /** The packets that arrived at the interface in that time. */
  readonly responses: number
  readonly honestSent: number
  readonly honestAnswered: number
  /** Responses that are neither NXDOMAIN nor the right answer to an honest query. */
  readonly wrong: number
}
