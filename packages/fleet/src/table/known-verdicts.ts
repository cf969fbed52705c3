import type { EndpointMemory } from '@windrose/health'

/** The verdicts of the last step. This is all that replication and votes may know of the layer above them. */
export interface KnownVerdicts {
  /** Whether a new configuration is on trial, so that changed checks move no client yet. */
  readonly hasTrial: boolean
  /** Whether an endpoint keeps its verdict because its checks are on trial. */
  isOnTrial(id: string): boolean
  /** The memory of the global verdict. */
  memoryOf(id: string): EndpointMemory
  /** By id: the endpoints that rank lower, with the vantages that have never reached them. */
  listUnreached(): ReadonlyMap<string, readonly string[]>
}
