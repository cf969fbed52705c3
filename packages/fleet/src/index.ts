export { BEAT_LOG_MS, BeatLog } from './beat-log.ts'
export { blindProblem } from './blind-spots.ts'
export {
  type CapacityState,
  INTERVAL_MS,
  type MeasuredSite,
  NOBODY_MOVED,
  type SiteFlow,
  stepCapacity,
} from './capacity/step-capacity.ts'
export { underOverride } from './endpoint-cell.ts'
export { createReporter, type EndpointReport } from './endpoint-report.ts'
export { Fleet } from './fleet.ts'
export type { FleetOptions, FleetProber, SavedFleet } from './fleet-options.ts'
export type { FleetSet } from './fleet-set.ts'
export type { Incident } from './incidents/incident.ts'
export { SceneWatch } from './incidents/look-at-scene.ts'
export { findIsolatedPlaces, findSighting, RepairWatch } from './incidents/sighting.ts'
export { type Scene, stepIncidents } from './incidents/step-incidents.ts'
export { type CountedAnswers, countsBefore, type SiteUse } from './load-sharing.ts'
export { PARTS, partOf, type Told } from './parts.ts'
export { type Found, PROBLEM_KINDS, type Problem, type ProblemKind, Problems } from './problems.ts'
export { AGENT_PARTS, readPublished } from './published-checks.ts'
export { type RestoredFleet, readSavedFleet } from './read-saved-fleet.ts'
export { SelfReport } from './self-report.ts'
export type { QueryRates } from './server-body.ts'
export { foreseeLosses } from './survival.ts'
export { createTable, type Table, viewsOf } from './table.ts'
export type { Turn } from './verdicts.ts'
export { type Watched, watchChanged, watchEndpoints } from './watched.ts'
export type { Witness } from './witnesses.ts'
