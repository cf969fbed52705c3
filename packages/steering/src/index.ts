export { allSteps } from './all-steps.ts'
export { BUCKETS, bucketOf, bucketSeed } from './client-bucket.ts'
export { type ClientClass, DEFAULT_AREA, UNPLACED } from './client-class.ts'
export { type ClientMap, SPECIAL_CLASS } from './client-map.ts'
export { decide } from './decide.ts'
export type { Decision, Stage, Variant } from './decision.ts'
export { avoidedPools, failedPools, troubledPools } from './failed-pools.ts'
export { listFences } from './fences.ts'
export {
  cellStability,
  cellVerdict,
  DISPUTED,
  DRAINED,
  FORCED,
  type HealthTable,
  healthCell,
  LAPSED,
  RAMP_SHIFT,
  STABILITY_MAX,
  STALE,
  VERDICT_MASK,
  Verdict,
} from './health-table.ts'
export { mixHash } from './mix-hash.ts'
export { type Move, movesBetween, NOBODY, type Outcome, outcomeOf, outcomeOfVariant } from './outcome.ts'
export { FULL_RAMP, type RampStep } from './ramp.ts'
export type { DrawKind, Endpoint, Family, GeoArea, Pool, Service, Step } from './service.ts'
export { createSiteShares, type SiteShares, WHOLE } from './site-shares.ts'
