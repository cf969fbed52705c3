/**
 * The targets whose state does not show how their counted probe has ended. A prober counts one probe of each target in each interval, for
 * the failed share (A9). Usually the state tells how that probe has ended, but another probe may have changed the state since.
 */
export interface CountedProbes {
  /** The targets whose counted probe has failed, although their state is "up". */
  readonly failed: readonly string[]
  /** The targets whose counted probe has passed, although their state is "failing" or "down". */
  readonly passed: readonly string[]
}

/** The most entries of each list of counted probes, which must fit into a heartbeat. Further targets count by their states. */
export const COUNTED_MAX: Readonly<Record<keyof CountedProbes, number>> = { failed: 4000, passed: 500 }
