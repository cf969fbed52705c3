/**
 * What all servers and agents know together: verdicts, overrides, load, incidents and problems. It writes the health table.
 *
 * Read `fleet.ts` first, and there `step()`. `verdicts/` counts the votes, and `table/` hands the result to the answering threads.
 */

export { type CountedAnswers, countsBefore, type SiteUse } from './capacity/load-sharing.ts'
export {
  type CapacityState,
  INTERVAL_MS,
  type MeasuredSite,
  NOBODY_MOVED,
  type SiteFlow,
  stepCapacity,
} from './capacity/step-capacity.ts'
export { BEAT_LOG_MS, BeatLog } from './entries/beat-log.ts'
export { fieldsOf } from './entries/fields-of.ts'
export { guardOf, TIME, type TypeGuard } from './entries/foreign-data.ts'
export { Levels, levelNames } from './entries/levels.ts'
export { PARTS, partOf, type SentNotices, WRITTEN_BY_AGENTS } from './entries/parts.ts'
export { AGENT_PARTS, readPublished } from './entries/published-checks.ts'
export { SelfReport } from './entries/self-report.ts'
export type { QueryRates, ServerBody } from './entries/server-body.ts'
export type { SharedPart, Sharing } from './entries/shared-parts.ts'
export { Fleet } from './fleet.ts'
export type { FleetOptions, FleetProber, SavedFleet } from './fleet-options.ts'
export { findEvidence, findIsolatedPlaces, RepairWatch } from './incidents/evidence.ts'
export type { Incident } from './incidents/incident.ts'
export { IncidentInputsReader } from './incidents/incident-inputs.ts'
export { type IncidentInputs, stepIncidents } from './incidents/step-incidents.ts'
export {
  ALERT_ENDS,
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
export { type FleetProblem, type FoundProblem, PROBLEM_KINDS, type ProblemKind, Problems } from './problems/problems.ts'
export { listDependants, predictLosses } from './problems/survival.ts'
export {
  doneRollouts,
  headOf,
  LEDGER_LIMITS,
  mergeLedgers,
  phaseOf,
  type Rollout,
  type RolloutLedger,
  readLedger,
  runningOf,
  wantedBy,
} from './rollouts/ledger.ts'
export { RevisionTrial } from './rollouts/revision-trial.ts'
export type { RolloutsPart } from './rollouts/rollouts-part.ts'
export { nextRollout, printLoss, type RevisionFinding, stepRollouts } from './rollouts/step-rollouts.ts'
export { type RestoredFleet, readSavedFleet } from './state/read-saved-fleet.ts'
export { createTable, type Table, viewsOf } from './table/table.ts'
export { underOverride } from './verdicts/endpoint-cell.ts'
export { type EndpointIndex, indexEndpoints, watchChanged } from './verdicts/endpoint-index.ts'
export { createReporter, type EndpointReport } from './verdicts/endpoint-report.ts'
export type { Peer } from './verdicts/peers.ts'
export type { VerdictChange } from './verdicts/verdicts.ts'
