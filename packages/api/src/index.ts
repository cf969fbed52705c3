/**
 * The control API as data: its routes, requests and bodies, and the kinds of problem. No server.
 *
 * Read `route.ts` first, then a family such as `routes/drills.ts`. The guard of the server, the OpenAPI document and the typed client
 * follow from the rows.
 */

export { type Build, formatBuild } from './build.ts'
export { chooseDrains } from './choose-drains.ts'
export {
  type ApiClient,
  type ApiRequest,
  type CallableKey,
  type CallOptions,
  createApiClient,
  FALLBACKS_MAX,
} from './client.ts'
export { EARLY_HEADERS, readLateOutcome } from './early-headers.ts'
export { fitsLimit } from './fits-limit.ts'
export { composeOpenApi } from './openapi.ts'
export {
  type AnyKind,
  isKind,
  KINDS,
  NOTE_KINDS,
  type NoteKind,
  PROBLEM_KINDS,
  PROBLEMS,
  type ProblemKind,
  problemRemedy,
  type Severity,
  seeRemedies,
} from './problems.ts'
export { parseRequest } from './read-request.ts'
export type { RouteSpec } from './route.ts'
export type { AlertsBody } from './routes/alerts.ts'
export type { AvailabilityBody, AvailabilityDaysBody, AvailabilityFiguresBody } from './routes/availability.ts'
export type { ChallengeBody, ChallengesBody } from './routes/challenges.ts'
export type { PlannedChainBody } from './routes/changes/chain-fields.ts'
export type { ConfigBody } from './routes/changes/config.ts'
export type { RolloutBody, RolloutsBody } from './routes/changes/rollouts.ts'
export type { ClientsBody, ClientsRequest } from './routes/clients.ts'
export type { DeployCheckBody, DrainBody, OtherServersBody } from './routes/deploys.ts'
export type { DrillBody, DrillMadeBody } from './routes/drills.ts'
export type { ErrorBody, ProblemBody } from './routes/errors.ts'
export type {
  AreaExplanationBody,
  DecisionBody,
  ExplainedAreaBody,
  ExplainedDecisionBody,
  ExplainedNameBody,
  ExplanationBody,
  PickBody,
  PlaceBody,
  UnitsBody,
} from './routes/explanation.ts'
export { ExplainRequest } from './routes/explanation.ts'
export type { Weight } from './routes/fields.ts'
export type { ActionBody, AuditBody, LoadHistoryBody, SourceChangeBody, TransitionBody } from './routes/history.ts'
export type { BoundsBody, DestinationsBody, IncidentReportBody } from './routes/incident-report.ts'
export type { IncidentBody } from './routes/incidents.ts'
export type {
  DetourBody,
  EffectBody,
  OverrideBody,
  OverrideMadeBody,
  OverridesBody,
  OverridesClearedBody,
  PreviewBody,
} from './routes/overrides.ts'
export type { FoundBody, ServiceBody, ServicesBody } from './routes/services.ts'
export type { SessionBody } from './routes/session.ts'
export type { SetupBody } from './routes/setup.ts'
export type { ListingBody, SourceListBody, SourcesBody } from './routes/sources.ts'
export type {
  EndpointBody,
  KnownAgentBody,
  KnownServerBody,
  ReadyBody,
  SiteBody,
  StatusBody,
} from './routes/status.ts'
export type { About, CauseBody } from './routes/status-problems.ts'
export type { TrafficBody } from './routes/traffic.ts'
export type {
  OrphanBody,
  PlanBody,
  PlannedCheckBody,
  PlannedLoadBody,
  PlannedLossBody,
  PlannedMoveBody,
  PlannedNameBody,
  PlannedRecordsBody,
  PlannedShiftBody,
  PlannedSourceBody,
  PlanRequest,
} from './routes/what-if/plan.ts'
export type {
  ChangedAspect,
  ReplayBody,
  ReplayedAnswerBody,
  ReplayedChangeBody,
  ReplayedNameBody,
  ReplayRequest,
} from './routes/what-if/replay.ts'
export type {
  CapacityBody,
  DemandBody,
  FamiliesBody,
  MoveBody,
  PopulationBody,
  RegionBody,
  SimulatedDatabaseBody,
  SimulatedServiceBody,
  SimulatedSideBody,
  SimulatedSiteBody,
  SimulationBody,
  SiteShareBody,
} from './routes/what-if/simulation.ts'
export { SimulationRequest, type StateChange, type WhatIf } from './routes/what-if/simulation.ts'
export type { ZoneBody, ZonesBody } from './routes/zones.ts'
export { type Input, type Output, type ParsedInput, ROUTES, type RouteKey } from './routes.ts'
