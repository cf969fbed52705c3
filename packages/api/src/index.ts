export { type Build, printBuild } from './build.ts'
export type { ChallengeBody, ChallengeSetBody, ChallengesBody, ChallengesClearedBody } from './challenges.ts'
export type { ClientsBody } from './clients.ts'
export type { ErrorBody, ProblemBody } from './errors.ts'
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
} from './explanation.ts'
export type { Value, Weight } from './fields.ts'
export { foreseeLoads } from './foresee-loads.ts'
export type { ActionBody, AuditBody, LoadHistoryBody } from './history.ts'
export { incidentText, largestMove } from './incident-text.ts'
export type { IncidentBody, IncidentsBody } from './incidents.ts'
export { isDown, type Judgement, judge } from './judge.ts'
export { NEEDED_ROLES } from './needed-roles.ts'
export { composeOpenApi } from './openapi.ts'
export type {
  EffectBody,
  OverrideBody,
  OverrideMadeBody,
  OverridesBody,
  OverridesClearedBody,
} from './overrides.ts'
export type { ChangedAspect, ReplayBody, ReplayedAnswerBody, ReplayedChangeBody, ReplayedNameBody } from './replay.ts'
export {
  type ChallengeRequest,
  type ClientsRequest,
  ExplainRequest,
  OverrideRequest,
  REQUESTS,
  type Read,
  ReplayRequest,
  readRequest,
  SimulationRequest,
  type StateChange,
  type WhatIf,
} from './requests.ts'
export { learntText, routeText } from './route-text.ts'
export type { Routes } from './routes.ts'
export type { FoundBody, ServiceBody, ServicesBody } from './services.ts'
export type { SessionBody } from './session.ts'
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
} from './simulation.ts'
export { titlesOf } from './site-titles.ts'
export { splitLinks } from './split-links.ts'
export type {
  CauseBody,
  EndpointBody,
  KnownAgentBody,
  KnownServerBody,
  ReadyBody,
  ReloadBody,
  SiteBody,
  StatusBody,
} from './status.ts'
export type { TrafficBody } from './traffic.ts'
export { queryCount, queryRate, trafficWords } from './traffic-words.ts'
export type { TransitionBody, TransitionsBody } from './transitions.ts'
export { WEIGHT_HEADINGS, WEIGHT_NOTES, WEIGHT_WORDS } from './weights.ts'
export { clock, countWords, duration, hourMinute, listLosses, listWords, partWords, percent } from './words.ts'
