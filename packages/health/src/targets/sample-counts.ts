/** The running totals of one target's samples, regular and quick. A sample that has stalled is a part of a failure. */
export type SampleCount = readonly [samples: number, failures: number]

/**
 * The sample counts by the id of the target, while it has a score or is being compared. A score tells that a target has failed, and takes
 * minutes to decay. From these counts, servers see whether it fails now (C13).
 */
export type SampleCounts = Readonly<Record<string, SampleCount>>

/** The most sample counts that a heartbeat carries. Further targets count by their counted probes. */
export const SAMPLED_MAX = 500

/** The prefix of a target's id by which a server asks probers for the samples that compare it with a substitute. */
export const COMPARISON = '!'

/** The prefix of a target's id by which a server tells probers that a manual failover waits for its results. */
export const AWAITED = '>'

/** The most awaited targets that a heartbeat carries. Further failovers wait for the regular probes. */
export const AWAITED_MAX = 500

/** The failures of all targets together. A process sends its beat at once if this changes. Samples that pass wait for the next one. */
export function sumFailures(counts: SampleCounts = {}): number {
  return Object.values(counts).reduce((sum, [, failures]) => sum + failures, 0)
}
