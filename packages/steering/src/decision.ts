import type { Endpoint } from './service.ts'

/** One complete answer: its endpoints in the order in which they are written, and its share of all answers. */
export interface Variant {
  /** Its endpoints; empty if these clients are sent to a site without addresses of the family. With `turn`, only the first ANSWERS_MAX. */
  readonly endpoints: readonly Endpoint[]
  /** Only if the answer is a whole circle: the position at which it begins. */
  readonly turn?: { readonly circle: Circle; readonly first: number }
  /** Its share of the answers, 0 to 1. The shares of a decision sum to 1. */
  readonly share: number
  /** Index of the site that these clients prefer, if they are sent elsewhere because it is full or down. Only with `capacity`. */
  readonly from?: number
}

/**
 * More than ANSWERS_MAX addresses that are all in one answer. Each of them is first in a variant of its own, and these variants
 * share the list, because a copy for each would take quadratic memory.
 */
export interface Circle {
  readonly endpoints: readonly Endpoint[]
  /** A hash of the endpoints and their order. */
  readonly hash: number
}

/** The variant of each bucket of clients. It has BUCKETS or FINE_BUCKETS entries. */
export type BucketTable = Uint8Array | Uint16Array | Uint32Array

/** The stages of an evaluation, in the order in which they always run. */
export type Stage = 'client' | 'candidates' | 'eligible' | 'panic' | 'tier' | 'spill' | 'order' | 'answers' | 'ttl'

/** One line of the explanation. */
export interface TraceLine {
  readonly stage: Stage
  readonly text: string
}

/** An endpoint that is in no answer of a decision: the stage that left it out, and why. */
export interface LeftOut {
  readonly endpoint: Endpoint
  readonly stage: Stage
  readonly reason: string
  /** Present if the reason is one of these states. */
  readonly state?: 'down' | 'forced-down' | 'drained'
}

/**
 * The basis on which the chosen endpoints are served, best first: see `chooseEndpoints`. `forced-down`: every candidate is.
 * `none`: there is no candidate.
 */
export type Basis =
  | 'up'
  | 'panic'
  | 'standby'
  | 'flapping'
  | 'unknown'
  | 'drained'
  | 'disputed'
  | 'all-down'
  | 'unreachable'
  | 'never-up'
  | 'forced-down'
  | 'none'

/** Whether `on_all_down` applies. It does not while no check has ever passed: the probes may not get through at all. */
export function isAllDown(basis: Basis): boolean {
  return basis === 'all-down' || basis === 'unreachable'
}

/** What to answer, for how long, for which clients, and why: a distribution over whole answers, not a draw. */
export interface Decision {
  /**
   * The possible answers. Their number grows linearly with the endpoints. The list is empty when there is nothing to serve: then `empty`
   * names that answer.
   */
  readonly variants: readonly Variant[]
  readonly empty: 'nodata' | 'servfail'
  /** How a variant is picked for one query: by a random draw, or by the client's place in a table of buckets. */
  readonly pick: 'random' | 'client'
  /**
   * If the pick is by client: the position in `variants` for each bucket; a variant's share is its share of the
   * buckets. Undefined with fewer than two variants.
   */
  readonly buckets: BucketTable | undefined
  /**
   * Only under a partial drain: the decisions that clients get, by their bucket under COHORT_SEED. `variants` is then the sum of
   * all cohorts, and the trace is that of the last one.
   */
  readonly cohorts?: readonly Cohort[] | undefined
  readonly basis: Basis
  /** The level of its `Choice`, which is finer than the basis. A service that nests this one compares drains by it. */
  readonly level: number
  /** On the basis `panic`: the share of these clients that the serving endpoints can carry. A service that nests this one reads it. */
  readonly carries?: number
  /** The TTL in seconds, within the service's bounds. */
  readonly ttl: number
  /** Whether another client class could get another decision. If not, the ECS scope is 0. */
  readonly dependsOnClient: boolean
  /** Epoch milliseconds at which time alone would change this decision; Infinity if it would not. */
  readonly validUntil: number
  /** The explanation. It is written when it is read, from the same values as the answer. */
  readonly trace: readonly TraceLine[]
  /**
   * The endpoints that are in no answer. With those of the variants, they are all endpoints of the family in the service and its nested
   * services, each once.
   */
  readonly leftOut: readonly LeftOut[]
}

/** The largest number that `answers` may be. Only an answer with all addresses is longer. */
export const ANSWERS_MAX = 64

/** The most answers of a small pool. Such a pool lists every order of its addresses, and BUCKETS are fine enough for it. */
export const FEW = 64

/** Clients to which the same partial drains apply. */
export interface Cohort {
  /** Its buckets; `end` is exclusive. The cohorts of a decision are in order, and cover all buckets. */
  readonly start: number
  readonly end: number
  readonly decision: Decision
}
