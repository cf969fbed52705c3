/**
 * What all servers and agents know together: verdicts, overrides, load and problems. It writes the health table.
 *
 * Read `fleet.ts` first, and there `step()`. `verdicts/` counts the votes, and `table/` hands the result to the answering threads.
 */

export { type CountedAnswers, countsBefore } from './capacity/counted-answers.ts'
export type { SiteUse } from './capacity/load-sharing.ts'
export {
  type CapacityState,
  INTERVAL_MS,
  type MeasuredSite,
  NOBODY_MOVED,
  type SiteFlow,
  stepCapacity,
} from './capacity/step-capacity.ts'
export { areMostWitnesses, type Contact, isInMinority, lacksContact, SELF, votingMs } from './contact.ts'
export { DoubtExchange, type DoubtingProber } from './entries/doubt-exchange.ts'
export { type ForeignFields, fieldsOf } from './entries/fields-of.ts'
export { goodFields, guardOf, TIME, type TypeGuard } from './entries/foreign-data.ts'
export { Levels } from './entries/levels.ts'
export type { SharedPart } from './entries/part-sharing.ts'
export { packMarks } from './entries/passive-marks.ts'
export { targetsToProbe } from './entries/placed-targets.ts'
export { readPublished } from './entries/published-checks.ts'
export { SelfReport } from './entries/self-report.ts'
export { EXPIRING_MAX, type QueryRates, type ServerBody } from './entries/server-body.ts'
export { Fleet } from './fleet.ts'
export type { FleetOptions, FleetProber, SavedFleet } from './fleet-options.ts'
export {
  ALERT_ENDS,
  ALERT_ENDS_MAX,
  alertEndOf,
  alertOctets,
  groupAlertDrains,
  isAlertDrain,
  isProtected,
} from './instructions/alert-versions.ts'
export type { FleetSet } from './instructions/fleet-set.ts'
export { VotesWriter } from './keyed/keyed-votes.ts'
export { sourcesDiffer } from './keyed/source-digest.ts'
export { TargetSubscriber } from './keyed/wanted-targets.ts'
export { blindProblem } from './problems/blind-spots.ts'
export { CLOCK_TOLERANCE_MS } from './problems/find-problems.ts'
export { behindProblem } from './problems/late-probers.ts'
export { type FleetProblem, type FoundNote, type FoundProblem, Problems, THIS_SERVER } from './problems/problems.ts'
export type { UnservedSubject } from './problems/service-problems.ts'
export {
  describeLosses,
  findGaps,
  inputsOfLosses,
  predictLosses,
  predictLossOfStores,
  stateBeforeLoss,
} from './problems/survival.ts'
export { findUnreachedAddresses } from './problems/unreached-addresses.ts'
export { followOverrides } from './renames/followed-overrides.ts'
export { ProbeTally } from './samples/probe-tally.ts'
export { ScoreVotes } from './samples/score-votes.ts'
export { type RestoredFleet, readSavedFleet } from './state/read-saved-fleet.ts'
export { copyTable, createTable, type Table, viewsOf } from './table/table.ts'
export type { UnreliablePool } from './unreliable/episodes.ts'
export { describeOverload, type Overload } from './unreliable/overloads.ts'
export { underOverride } from './verdicts/endpoint-cell.ts'
export type { IndexedEndpoint } from './verdicts/endpoint-index.ts'
export { type EndpointIndex, indexEndpoints, reindexChanged, stateOn } from './verdicts/endpoint-index.ts'
export { createReporter, describeFailures, type EndpointReport } from './verdicts/endpoint-report.ts'
export { findKeptOut } from './verdicts/kept-out.ts'
export { tallyNamed } from './verdicts/named-tally.ts'
export { aliveStateOn, isPassiveOn } from './verdicts/passive-votes.ts'
export type { Peer } from './verdicts/peers.ts'
export { isVoting } from './verdicts/peers.ts'
export {
  avoidedUntil,
  type EndpointRecord,
  episodeOf,
  isInMaintenance,
  isKeptOut,
} from './verdicts/records/endpoint-record.ts'
export { backoffAt, type Move, Shed } from './verdicts/records/move.ts'
export { type FamilyRecord, isEarly, type PoolRecord } from './verdicts/records/pool-record.ts'
export { poolOf } from './verdicts/records/records.ts'
export { isNeverUp } from './verdicts/records/update-pool.ts'
export type { VerdictChange } from './verdicts/verdict-change.ts'
