/**
 * Load balancing as one pure function: a service, a class of clients and the health table give a decision. It knows no DNS.
 *
 * Read `decide.ts` first. `policies/` orders the pools, `pools/` decides which can serve, `answers/` makes the answers and their
 * shares, and `explain/` says why.
 */

export { answerLength, wholeAnswer } from './answers/circle.ts'
export { BUCKETS, bucketOf, bucketSeed, FINE_BUCKETS } from './answers/client-bucket.ts'
export {
  type ClientMove,
  type DecisionOutcome,
  movesBetween,
  NOBODY,
  outcomeOfDecision,
  outcomeOfVariant,
} from './answers/outcome.ts'
export { losesWeights, shuffledShares } from './answers/shuffled-shares.ts'
export { type ClientClass, type ClientMap, DEFAULT_AREA, SPECIAL_CLASS, UNPLACED } from './client-map.ts'
export { decide } from './decide.ts'
export {
  ANSWERS_MAX,
  type BucketTable,
  type Circle,
  type Cohort,
  type Decision,
  FEW,
  isAllDown,
  type Variant,
} from './decision.ts'
export { canSpare } from './health/can-spare.ts'
export type { Down, EndpointHealth, Limit, Unknown, Up } from './health/endpoint-health.ts'
export {
  cellVerdict,
  DOWN,
  FORCED_DOWN,
  FORCED_UP,
  FULL_DRAIN,
  isDisputed,
  isDrained,
  isForcedDown,
  isHealthy,
  isNeverUp,
  isOnHold,
  isSharing,
  isShedding,
  isShownFlapping,
  isTakenOut,
  isUnreachedEndpoint,
  isWorking,
  PASSIVE,
  partialDrainPercent,
  plainHealth,
  presentResult,
  RAMP_PERCENTS,
  takesLoad,
  UNKNOWN,
  UP,
  Verdict,
  withFullDrain,
  withoutFullDrain,
} from './health/endpoint-health.ts'
export {
  changeRow,
  clearRow,
  copyGlobalView,
  copyHealth,
  copyRows,
  countViews,
  createHealthTable,
  fillHealth,
  type HealthTable,
  healthInViews,
  healthOf,
  isSameState,
  mapHealth,
  packedRows,
  packHealth,
  roundTripAt,
  setHealth,
  someHealth,
  stateKey,
} from './health/health-table.ts'
export { isCandidate, sumWeights } from './health/pool-state.ts'
export { mixHash } from './mix-hash.ts'
export { poolsAfter, reachPools } from './policies/fences.ts'
export { type PoolFailure, type PoolHealth, poolFailure, poolHealth, presentPoolState } from './pool-health.ts'
export { bucketsOfPercent, COHORT_SEED } from './pools/partial-drain.ts'
export { createSiteShares, type SiteShares, WHOLE_SHARE } from './pools/site-shares.ts'
export {
  allSteps,
  type DrawKind,
  type Endpoint,
  type Family,
  type GeoArea,
  type Pool,
  type Service,
  type Step,
} from './service.ts'
