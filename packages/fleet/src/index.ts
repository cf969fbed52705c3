/**
 * What all servers and agents know together: verdicts, overrides, load and problems. It writes the health table.
 *
 * Read `fleet.ts` first, and there `step()`. The folders are layers, and each imports only earlier ones: `table/` lays out the endpoints,
 * `replication/` exchanges entries, `votes/` counts check results, `verdicts/` writes the table, `problems/` finds what is wrong, and
 * `state/` saves it all.
 */

export { Fleet } from './fleet.ts'
export type { FleetOptions } from './fleet-options.ts'
export { blindProblem } from './problems/blind-spots.ts'
export { CLOCK_TOLERANCE_MS } from './problems/find-problems.ts'
export { INHIBITIONS, Inhibitor, RETURN_MS, SOON_MS } from './problems/inhibitions.ts'
export { behindProblem } from './problems/late-probers.ts'
export { problemKey, unreliableKey } from './problems/problem-keys.ts'
export {
  type FleetProblem,
  type FoundNote,
  type FoundProblem,
  type Impact,
  type Problem,
  Problems,
  THIS_SERVER,
} from './problems/problems.ts'
export type { UnservedSubject } from './problems/service-problems.ts'
export {
  describeLosses,
  findGaps,
  lossPredictionInputs,
  predictLosses,
  predictLossOfStores,
  stateBeforeLoss,
} from './problems/survival.ts'
export { findUnreachedAddresses } from './problems/unreached-addresses.ts'
export { DoubtExchange, type DoubtingProber } from './replication/doubt-exchange.ts'
export { type ForeignFields, fieldsOf } from './replication/entries/fields-of.ts'
export { goodFields, guardOf, TIME, type TypeGuard } from './replication/entries/foreign-data.ts'
export { LeveledMap } from './replication/entries/leveled-map.ts'
export type { SharedPart } from './replication/entries/part-sharing.ts'
export { packMarks } from './replication/entries/passive-marks.ts'
export { targetsToProbe } from './replication/entries/placed-targets.ts'
export { readPublishedChecks } from './replication/entries/published-checks.ts'
export { SelfReport } from './replication/entries/self-report.ts'
export type { SiteFlow } from './replication/entries/server-body.ts'
export { EXPIRING_MAX, type QueryRates, type ServerBody } from './replication/entries/server-body.ts'
export type { FleetProber } from './replication/fleet-prober.ts'
export {
  ALERT_ENDS,
  ALERT_ENDS_MAX,
  alertEndOf,
  alertOctets,
  groupAlertDrains,
  isAlertDrain,
  isProtected,
} from './replication/instructions/alert-versions.ts'
export type { FleetSet } from './replication/instructions/fleet-set.ts'
export { followOverrides } from './replication/instructions/renames/followed-overrides.ts'
export { VotesWriter } from './replication/keyed/keyed-votes.ts'
export { sourcesDiffer } from './replication/keyed/source-digest.ts'
export { TargetSubscriber } from './replication/keyed/wanted-targets.ts'
export type { Peer } from './replication/peers.ts'
export type { SavedFleet } from './state/make-saved-fleet.ts'
export { type RestoredFleet, readSavedFleet } from './state/read-saved-fleet.ts'
export type { IndexedEndpoint } from './table/endpoint-index.ts'
export { type EndpointIndex, indexEndpoints, reindexChanged, stateOn } from './table/endpoint-index.ts'
export { copyTable, createTable, type Table, viewVantages } from './table/table.ts'
export { type CountedAnswers, countsBefore } from './verdicts/capacity/counted-answers.ts'
export type { SiteUse } from './verdicts/capacity/load-sharing.ts'
export { type CapacityState, type MeasuredSite, NOBODY_MOVED, stepCapacity } from './verdicts/capacity/step-capacity.ts'
export { underOverride } from './verdicts/endpoint-cell.ts'
export { createReporter, describeFailures, type EndpointReport } from './verdicts/endpoint-report.ts'
export { findKeptOut } from './verdicts/kept-out.ts'
export {
  avoidedUntil,
  type EndpointRecord,
  episodeOf,
  isInMaintenance,
  isKeptOut,
} from './verdicts/records/endpoint-record.ts'
export { backoffAt, type ClientMove, Shed } from './verdicts/records/move.ts'
export { type FamilyRecord, isEpisodeEarly, type PoolRecord } from './verdicts/records/pool-record.ts'
export type { UnreliablePool } from './verdicts/unreliable/episodes.ts'
export { describeOverload, type Overload } from './verdicts/unreliable/overloads.ts'
export type { VerdictChange } from './verdicts/verdict-change.ts'
export { areMostWitnesses, type Contact, isInMinority, lacksContact, SELF, votingMs } from './votes/contact.ts'
export { tallyNamed } from './votes/named-tally.ts'
export { aliveStateOn, isPassiveOn } from './votes/passive-votes.ts'
export { ProbeTally } from './votes/samples/probe-tally.ts'
export { ScoreVotes } from './votes/samples/score-votes.ts'
