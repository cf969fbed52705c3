/**
 * Runs checks against endpoints, in a server or in an agent of its own, and reports the state of each target.
 *
 * Read `prober.ts` first. `probes/` has one file for each type of check, and `reporter.ts` decides which results are reported.
 */

export { type Observation, Observations } from './observations.ts'
export { LIMITED_CHECKS_MAX, type LimitedCheck, SLOWDOWN_MAX } from './origin-limits.ts'
export { probeOnce } from './probe-once.ts'
export { startProber } from './prober.ts'
export type {
  Prober,
  ProberHost,
  ProberMemory,
  ProberStats,
  SampleListener,
} from './prober-types.ts'
export type { ProbeHooks } from './probes/probing.ts'
export { type Authority, readPemAuthorities } from './probes/tls/authorities.ts'
export { buildChain, commonNameOf, readSentCertificates } from './probes/tls/certificate-chain.ts'
export { DURATION_BOUNDS_MS, type DurationCounts } from './schedule/duration-histogram.ts'
export type { LateCheck } from './schedule/real-intervals.ts'
export { ALONE, type Turn } from './schedule/turns.ts'
