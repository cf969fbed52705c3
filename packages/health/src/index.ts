/**
 * The rules of health as plain functions and values: checks, rise and fall, votes, flapping, overrides. No I/O.
 *
 * Read `rise-fall.ts` first: what one process makes of its probe results. `vote.ts` then counts the states of all processes.
 */

export { BEAT_MS, LivedClock, NOT_BEFORE_MS, SILENCE_MS } from './beat.ts'
export type { Challenge } from './challenge.ts'
export {
  CHECK_DEFAULTS,
  type Check,
  DEFAULT_PORTS,
  defaultTimeoutMs,
  detectionMs,
  type ProbedCheck,
} from './checks/check.ts'
export { allOf, type CheckLeaf, type CheckRule, evaluateRule, leavesOf } from './checks/check-rule.ts'
export type { CommandCheck } from './checks/command-check.ts'
export type { GrpcCheck, IcmpCheck, Octets, TcpCheck } from './checks/connection-checks.ts'
export type { MysqlCheck, PostgresCheck, RedisCheck } from './checks/database-checks.ts'
export { DNS_CHECK_QTYPES, DNS_CHECK_RCODES, type DnsCheck } from './checks/dns-check.ts'
export type { CheckCommon, PortCheck } from './checks/every-check.ts'
export {
  type HeaderExpectation,
  HTTP_DEFAULTS,
  type HttpAuth,
  type HttpCheck,
  type HttpRequestCheck,
  type HttpsCheck,
  type StatusRange,
} from './checks/http-check.ts'
export type { LoadField, LoadFigure } from './checks/load-figure.ts'
export { PUSH_TIMING } from './checks/push-check.ts'
export { EXPIRY_CONCERN_DAYS, type TlsOptions } from './checks/tls-options.ts'
export {
  changesWithTime,
  type EndpointMemory,
  isFlapping,
  isLapsed,
  isStale,
  loadMemory,
  NO_MEMORY,
  remember,
  returnedAt,
  type SavedMemory,
  saveMemory,
} from './endpoint-memory.ts'
export {
  type Clearing,
  EMPTY_SET,
  type GrowingSet,
  type Instruction,
  isExpired,
  listInForce,
  listPlanned,
  mergeSets,
  tidySet,
} from './growing-set.ts'
export { drainAfterFall } from './overrides/drain-after-fall.ts'
export { matchGlob } from './overrides/glob.ts'
export {
  differInShare,
  matchesOverride,
  matchOverrides,
  printOverrideTarget,
  rankOverrides,
  splitEndpointId,
  warnUnmatched,
} from './overrides/match.ts'
export type { FiringAlert, Override, OverrideTarget } from './overrides/override.ts'
export { type OverridableNames, readOverrideTarget } from './overrides/target.ts'
export { explainPush, PUSH_STATUSES, type Push, type PushStatus, stateOfPush } from './push.ts'
export type { Revocation } from './revocation.ts'
export { applyResult, isInTransition, type RiseFall, UNSEEN } from './rise-fall.ts'
export { isUpState, packStates, TargetState, unpackStates } from './target-state.ts'
export type { ProbeResult } from './targets/probe-result.ts'
export { makeProbeTarget, type ProbeTarget } from './targets/probe-target.ts'
export { fromPublishedTarget, toPublishedTarget } from './targets/published-check.ts'
export { StateRow } from './targets/state-row.ts'
export { type DetailLookup, packDetails, readDetails, type TargetDetail } from './targets/target-detail.ts'
export {
  changedPositions,
  goneFrom,
  listTargets,
  positionsIn,
  renewList,
  type TargetIds,
  type TargetList,
} from './targets/target-list.ts'
export { countVotes, seenUpAnywhere, type Vote, type Votes, vantageView } from './vote.ts'
