/**
 * A prober counts one probe of each target in each interval, for the failed share (A9). The state of a target tells how that probe
 * has ended, unless another probe has changed the state since. These are the ids of such targets.
 */
export interface CountedProbes {
  /** Their state is "up". */
  readonly failed: readonly string[]
  /** Their state is "failing" or "down". */
  readonly passed: readonly string[]
}

/** The lists must fit into a beat. Further targets count by their states. */
export const COUNTED_MAX: Readonly<Record<keyof CountedProbes, number>> = { failed: 4000, passed: 500 }
