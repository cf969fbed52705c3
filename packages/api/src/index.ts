/**
 * The control API as data: its routes, requests and bodies, and the texts that the command and the dashboard share. No server.
 *
 * Read `route.ts` first, then a family such as `routes/drills.ts`. The guard of the server, the OpenAPI document and the typed client
 * follow from the rows.
 */

export { type Build, printBuild } from './build.ts'
export { chooseDrains, isHold } from './choose-drains.ts'
export {
  type ApiClient,
  type ApiRequest,
  type CallableKey,
  type CallOptions,
  createClient,
  FALLBACKS_MAX,
  type Transport,
} from './client.ts'
export { EARLY_HEADERS, readLateOutcome } from './early-headers.ts'
export { fitsLimit } from './fits-limit.ts'
export { composeOpenApi } from './openapi.ts'
export {
  isKind,
  KINDS,
  type Kind,
  NOTE_KINDS,
  type NoteKind,
  PROBLEM_KINDS,
  PROBLEMS,
  type ProblemKind,
  remedyOf,
  type Severity,
  seeRemedies,
} from './problems.ts'
export { readRequest } from './read-request.ts'
export { ROLES, type Role } from './roles.ts'
export type { Route } from './route.ts'
export type { AlertsBody } from './routes/alerts.ts'
export type {
  AvailabilityBody,
  AvailabilityDaysBody,
  AvailabilityFiguresBody,
  AvailabilityMinutesBody,
} from './routes/availability.ts'
export type { ChallengeBody, ChallengesBody } from './routes/challenges.ts'
export type { PlannedChainBody } from './routes/changes/chain-fields.ts'
export type { ConfigBody } from './routes/changes/config.ts'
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
} from './routes/changes/plan.ts'
export type { RolloutBody, RolloutsBody } from './routes/changes/rollouts.ts'
export type { TeamBody } from './routes/changes/teams.ts'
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
export type {
  ChangedAspect,
  ReplayBody,
  ReplayedAnswerBody,
  ReplayedChangeBody,
  ReplayedNameBody,
  ReplayRequest,
} from './routes/replay.ts'
export type { FoundBody, ServiceBody, ServicesBody } from './routes/services.ts'
export type { SessionBody } from './routes/session.ts'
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
} from './routes/simulation.ts'
export { SimulationRequest, type StateChange, type WhatIf } from './routes/simulation.ts'
export type { ListingBody, SourceListBody, SourcesBody } from './routes/sources.ts'
export type {
  EndpointBody,
  KnownAgentBody,
  KnownServerBody,
  ReadyBody,
  SetupBody,
  SiteBody,
  StatusBody,
} from './routes/status.ts'
export type { About, CauseBody } from './routes/status-problems.ts'
export type { TrafficBody } from './routes/traffic.ts'
export type { ZoneBody, ZonesBody } from './routes/zones.ts'
export { type Input, type Output, type ParsedInput, ROUTES, type RouteKey } from './routes.ts'
export { availabilityWords, estimateWords, figuresWords, secondsWords } from './texts/availability-words.ts'
export { clock, hourMinute, rangeWords } from './texts/clock.ts'
export { connectedClientsIn, connectedClientsWords } from './texts/connected-clients.ts'
export { nameCountry } from './texts/countries.ts'
export { departuresOf } from './texts/departures.ts'
export { type DrainOutlook, drainedName, drainHeadline, findOverfilled } from './texts/drain-headline.ts'
export { answersOf, explainHeadline, lastDecided, sitesOf, stateOf } from './texts/explain-headline.ts'
export { type Headline, statusHeadline, strandedBy } from './texts/headline.ts'
export { errorsOf, outagesOf, reroutedWords } from './texts/incident-course.ts'
export {
  extentWords,
  isDown,
  isLost,
  presentExtent,
  type SiteFacts,
  stagesOf,
  stageWords,
  worstIncidentsFirst,
} from './texts/incident-extent.ts'
export { incidentEnd, incidentText, largestMove, ongoingServices } from './texts/incident-text.ts'
export { learntText, routeText, splitLinks } from './texts/map-words.ts'
export { isClientCode, withCountry } from './texts/read-client.ts'
export { reportSummary } from './texts/report-summary.ts'
export { type ReportTable, reportTables } from './texts/report-tables.ts'
export {
  actionWords,
  countAlive,
  drainedWords,
  failingNotes,
  listLosses,
  nextLosses,
  passiveWords,
  repeatsIncident,
  resolvedWords,
  rolloutOutcome,
  shownCounts,
  shownNotes,
  shownVerdict,
  targetName,
  titlesOf,
  UNCONFIRMED,
} from './texts/status-words.ts'
export {
  queryRate,
  trafficGaps,
  trafficWords,
  WEIGHT_HEADINGS,
  WEIGHT_NOTES,
  WEIGHT_WORDS,
} from './texts/traffic-words.ts'
export { describeUnconfirmed } from './texts/unconfirmed.ts'
