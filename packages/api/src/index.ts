/**
 * The control API as data: its routes, requests and bodies, and the texts that the command and the dashboard share. No server.
 *
 * Read `routes.ts` first. The OpenAPI document and the types of all clients are made from it.
 */

export type { AlertsBody } from './bodies/alerts.ts'
export type { ChallengeBody, ChallengeSetBody, ChallengesBody, ChallengesClearedBody } from './bodies/challenges.ts'
export type { ClientsBody } from './bodies/clients.ts'
export type { DrillBody, DrillMadeBody } from './bodies/drills.ts'
export type { ErrorBody, ProblemBody } from './bodies/errors.ts'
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
} from './bodies/explanation.ts'
export type { BodyOf, Weight } from './bodies/fields.ts'
export type { ActionBody, AuditBody, LoadHistoryBody, SourceChangeBody } from './bodies/history.ts'
export type { IncidentBody, IncidentsBody } from './bodies/incidents.ts'
export type {
  EffectBody,
  OverrideBody,
  OverrideMadeBody,
  OverridesBody,
  OverridesClearedBody,
  PreviewBody,
} from './bodies/overrides.ts'
export type {
  PlanBody,
  PlannedCheckBody,
  PlannedLoadBody,
  PlannedLossBody,
  PlannedMoveBody,
  PlannedNameBody,
  PlannedRecordsBody,
} from './bodies/plan.ts'
export type {
  ChangedAspect,
  ReplayBody,
  ReplayedAnswerBody,
  ReplayedChangeBody,
  ReplayedNameBody,
} from './bodies/replay.ts'
export type { RolloutBody, RolloutsBody } from './bodies/rollouts.ts'
export type { FoundBody, ServiceBody, ServicesBody } from './bodies/services.ts'
export type { SessionBody } from './bodies/session.ts'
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
} from './bodies/simulation.ts'
export type { ListingBody, SourceListBody, SourcesBody } from './bodies/sources.ts'
export type {
  CauseBody,
  EndpointBody,
  KnownAgentBody,
  KnownServerBody,
  ReadyBody,
  ReloadBody,
  SiteBody,
  StatusBody,
} from './bodies/status.ts'
export type { TrafficBody } from './bodies/traffic.ts'
export type { TransitionBody, TransitionsBody } from './bodies/transitions.ts'
export type { RetransferBody, ZoneBody, ZonesBody } from './bodies/zones.ts'
export { type Build, printBuild } from './build.ts'
export { NEEDED_ROLES } from './needed-roles.ts'
export { composeOpenApi } from './openapi.ts'
export { predictLoads } from './predict-loads.ts'
export {
  type ChallengeRequest,
  type ClientsRequest,
  ExplainRequest,
  OverrideRequest,
  type PlanRequest,
  REQUESTS,
  type Read,
  ReplayRequest,
  readRequest,
  SimulationRequest,
  type StateChange,
  type WhatIf,
} from './requests.ts'
export type { Routes } from './routes.ts'
export { type Headline, isDown, statusHeadline, strandedBy } from './texts/headline.ts'
export { incidentText, largestMove } from './texts/incident-text.ts'
export { actionWords, drainedWords } from './texts/override-words.ts'
export { rolloutOutcome } from './texts/rollout-text.ts'
export { learntText, routeText } from './texts/route-text.ts'
export { titlesOf } from './texts/site-titles.ts'
export { splitLinks } from './texts/split-links.ts'
export { queryCount, queryRate, trafficWords } from './texts/traffic-words.ts'
export { WEIGHT_HEADINGS, WEIGHT_NOTES, WEIGHT_WORDS } from './texts/weights.ts'
export { clock, hourMinute, listLosses } from './texts/words.ts'
