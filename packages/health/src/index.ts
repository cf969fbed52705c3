export { BEAT_MS, LivedClock, NOT_BEFORE_MS, SILENCE_MS } from './beat.ts'
export type { Challenge } from './challenge.ts'
export { CHECK_DEFAULTS, type Check, DEFAULT_PORTS, defaultTimeoutMs, detectionMs, type ProbedCheck } from './check.ts'
export { allOf, type CheckLeaf, type CheckRule, judgeRule, leavesOf } from './check-rule.ts'
export type { CommandCheck } from './command-check.ts'
export type { GrpcCheck, IcmpCheck, Octets, TcpCheck } from './connection-checks.ts'
export type { MysqlCheck, PostgresCheck, RedisCheck } from './database-checks.ts'
export { DNS_CHECK_QTYPES, DNS_CHECK_RCODES, type DnsCheck } from './dns-check.ts'
export { drainAfterFall } from './drain-after-fall.ts'
export {
  type EndpointMemory,
  isFlapping,
  isLapsed,
  isRestless,
  isStale,
  loadMemory,
  NO_MEMORY,
  remember,
  returnedAt,
  type SavedMemory,
  saveMemory,
} from './endpoint-memory.ts'
export type { CheckCommon, PortCheck } from './every-check.ts'
export { matchGlob } from './glob.ts'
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
export {
  type HeaderExpectation,
  HTTP_DEFAULTS,
  type HttpAuth,
  type HttpCheck,
  type HttpRequestCheck,
  type HttpsCheck,
  type StatusRange,
} from './http-check.ts'
export type { LoadField, LoadFigure } from './load-figure.ts'
export type { Override, OverrideTarget } from './override.ts'
export {
  matchesOverride,
  matchOverrides,
  printOverrideTarget,
  rankOverrides,
  splitEndpointId,
  warnUnmatched,
} from './override-match.ts'
export { type KnownNames, readOverrideTarget } from './override-target.ts'
export { printableText } from './printable-text.ts'
export type { ProbeResult } from './probe-result.ts'
export { makeProbeTarget, type ProbeTarget } from './probe-target.ts'
export { fromPublishedTarget, toPublishedTarget } from './published-check.ts'
export { explainPush, PUSH_STATUSES, type Push, type PushStatus, wordOfPush } from './push.ts'
export { PUSH_TIMING } from './push-check.ts'
export type { Revocation } from './revocation.ts'
export { type Eye, isInTransition, see, UNSEEN } from './rise-fall.ts'
export { type DetailLookup, packDetails, readDetails, type TargetDetail } from './target-detail.ts'
export { listTargets, type TargetList } from './target-list.ts'
export { EXPIRY_CONCERN_DAYS, type TlsOptions } from './tls-options.ts'
export { countVotes, seenUpAnywhere, type Voice, type Votes, vantageView } from './vote.ts'
export { isUpWord, packWords, unpackWords, Word } from './word.ts'
