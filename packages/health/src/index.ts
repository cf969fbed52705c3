/**
 * The rules of health as plain functions and values: checks, rise and fall, votes and flapping. No I/O.
 *
 * Read `rise-fall.ts` first: what one process makes of its probe results. `vote.ts` then counts the states of all processes.
 */

export {
  CHECK_DEFAULTS,
  type Check,
  type CheckCommon,
  type CommandCheck,
  DEFAULT_DATABASE_USER,
  DEFAULT_PORTS,
  DNS_CHECK_QTYPES,
  DNS_CHECK_RCODES,
  DNS_DEFAULTS,
  type DnsCheck,
  defaultTimeoutMs,
  FOLLOW_UP_MS,
  findLenientChecks,
  type GrpcCheck,
  type HeaderExpectation,
  HTTP_DEFAULTS,
  type HttpAuth,
  type HttpCheck,
  type HttpRequestCheck,
  type HttpsCheck,
  type IcmpCheck,
  type MysqlCheck,
  mayUseTls,
  type Octets,
  OVERDUE_MIN_MS,
  OWN_HOST,
  type PassiveBody,
  type PortCheck,
  type PostgresCheck,
  type ProbedCheck,
  PUSH_TIMING,
  RENEWALS_PER_SECOND,
  type RedisCheck,
  type StatusRange,
  type TcpCheck,
  usesTls,
} from './checks/check.ts'
export {
  allChecksRule,
  type CheckLeaf,
  type CheckRule,
  evaluateRule,
  isUnready,
  leavesOf,
  mapLeaves,
  markUnready,
  unmarked,
} from './checks/check-rule.ts'
export {
  awaitedRiseMs,
  burstMs,
  checkTimeMs,
  detectionMs,
  hasRoles,
  probeRoundMs,
  renewalWaitMs,
  riseAfterCutMs,
  riseTimeMs,
  secondResultMs,
  switchoverMs,
  turnMs,
  upForMs,
  voteLagMs,
  whileAwaited,
} from './checks/check-time.ts'
export type { LoadField, LoadFigure } from './checks/load.ts'
export { EXPIRY_CONCERN_DAYS, type TlsOptions } from './checks/tls-options.ts'
export {
  type EndpointMemory,
  isAlive,
  isForgotten,
  isStale,
  loadEndpointMemory,
  NO_MEMORY,
  returnedAt,
  type SavedMemory,
  saveEndpointMemory,
  updateMemory,
  withoutFall,
  withoutOwnDoubts,
} from './endpoint-memory.ts'
export {
  addToScore,
  type FailureScore,
  failureIn,
  hasVerdict,
  isSuspect,
  PASSES_FOR_A_FAILURE,
  PROBES_TO_CLEAN,
  type SampleOutcome,
  type SamplePace,
} from './failure-score.ts'
export { explainPush, PUSH_STATUSES, type Push, type PushStatus, stateOfPush } from './push.ts'
export { applyResult, isInTransition, type RiseFall, UNSEEN } from './rise-fall.ts'
export { isUpState, packStates, TargetState, unpackStates } from './target-state.ts'
export { COUNTED_MAX, type CountedProbes } from './targets/counted-probes.ts'
export { EARLY_MAX, type EarlyScores, earlyScoreOf, PATTERN, SUSPICION } from './targets/early-scores.ts'
export { asksApplication, findFront, listProbedTargets } from './targets/front.ts'
export { findPredecessors, isAsPatient } from './targets/patience.ts'
export { type FailureKind, isGatewayError, type ProbeResult } from './targets/probe-result.ts'
export { definitionText, makeProbeTarget, type ProbeTarget, SEVERAL_TEAMS } from './targets/probe-target.ts'
export {
  AWAITED,
  AWAITED_MAX,
  COMPARISON,
  SAMPLED_MAX,
  type SampleCount,
  type SampleCounts,
  sumFailures,
} from './targets/sample-counts.ts'
export { StateRow } from './targets/state-row.ts'
export {
  type DetailLookup,
  findUnreliable,
  isErrorResponse,
  packDetails,
  readDetails,
  type TargetDetail,
} from './targets/target-detail.ts'
export {
  changedPositions,
  createTargetList,
  goneFrom,
  positionsIn,
  renewList,
  type TargetIds,
  type TargetList,
} from './targets/target-list.ts'
export { findTwins, probeText, timingText } from './targets/twins.ts'
export { mayVote, reachesFamily } from './targets/vantages.ts'
export { countVotes, seenUpAnywhere, type Vote, type VoteTally, vantageView } from './vote.ts'
