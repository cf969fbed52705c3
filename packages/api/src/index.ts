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
export type { ActionBody, AuditBody, LoadHistoryBody } from './history.ts'
export type { IncidentBody, IncidentsBody } from './incidents.ts'
export { NEEDED_ROLES } from './needed-roles.ts'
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
export type { TransitionBody, TransitionsBody } from './transitions.ts'
