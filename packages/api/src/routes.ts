import * as z from 'zod'
import { ChallengeSetBody, ChallengesBody, ChallengesClearedBody } from './bodies/challenges.ts'
import { ClientsBody } from './bodies/clients.ts'
import { AreaExplanationBody, ExplanationBody } from './bodies/explanation.ts'
import { AuditBody, LoadHistoryBody } from './bodies/history.ts'
import { IncidentsBody } from './bodies/incidents.ts'
import { OverrideMadeBody, OverridesBody, OverridesClearedBody, PreviewBody } from './bodies/overrides.ts'
import { ReplayBody } from './bodies/replay.ts'
import { FoundBody, ServiceBody, ServicesBody } from './bodies/services.ts'
import { SessionBody } from './bodies/session.ts'
import { SimulationBody } from './bodies/simulation.ts'
import { ReadyBody, ReloadBody, StatusBody } from './bodies/status.ts'
import { TrafficBody } from './bodies/traffic.ts'
import { TransitionsBody } from './bodies/transitions.ts'
import { RetransferBody, ZonesBody } from './bodies/zones.ts'

/** What a request does, and its response. */
export interface Route {
  readonly summary: string
  readonly answer: z.ZodType
  /** The media type of the response; default: JSON. */
  readonly type?: string
  /** The possible statuses of a success; default: 200. */
  readonly statuses?: readonly number[]
  /** Possible error statuses, besides those of every request. */
  readonly errors?: readonly number[]
}

/** All routes of the control API. REQUESTS has their parameters and bodies. */
export const ROUTES = {
  'GET /livez': { summary: 'Is the process alive?', answer: z.object({ alive: z.literal(true) }) },
  'GET /readyz': { summary: 'May clients be sent here?', answer: ReadyBody, statuses: [200, 503] },
  'GET /metrics': { summary: 'Metrics for Prometheus', answer: z.string(), type: 'text/plain' },
  'GET /api/v1/openapi.json': { summary: 'This document', answer: z.record(z.string(), z.unknown()) },
  'GET /api/v1/session': { summary: 'Who is signed in, and what they may do', answer: SessionBody },
  'POST /api/v1/session': { summary: 'Sign in: the answer sets a cookie for 12 hours', answer: SessionBody },
  'DELETE /api/v1/session': { summary: 'Sign out', answer: z.void(), statuses: [204] },
  'GET /api/v1/status': { summary: 'Everything about the running server', answer: StatusBody, errors: [404] },
  'GET /api/v1/events': {
    summary: 'The status without endpoints, at once when something changes and every 2 s, as server-sent events',
    answer: z.string(),
    type: 'text/event-stream',
  },
  'GET /api/v1/find': {
    summary: 'Sites, services, steered names and endpoints that contain a text',
    answer: FoundBody,
  },
  'GET /api/v1/services': { summary: 'The names of each service, and the sites that serve it', answer: ServicesBody },
  'GET /api/v1/services/{service}': {
    summary: 'A service, and its endpoints as each vantage sees them',
    answer: ServiceBody,
    errors: [404],
  },
  'GET /api/v1/clients': {
    summary: 'Which sites the clients of each country are sent to',
    answer: ClientsBody,
    errors: [404, 422, 503],
  },
  'GET /api/v1/incidents': { summary: 'Sites that were down, and where their clients went', answer: IncidentsBody },
  'GET /api/v1/explain': {
    summary: 'What a client, or all clients of an area, are answered, and why',
    answer: z.union([ExplanationBody, AreaExplanationBody]),
    errors: [503],
  },
  'POST /api/v1/simulate': { summary: 'Where clients go after a change', answer: SimulationBody, errors: [422, 503] },
  'POST /api/v1/replay': {
    summary: 'Which recorded queries another configuration answers differently',
    answer: ReplayBody,
    errors: [422, 503],
  },
  'GET /api/v1/transitions': { summary: 'Changes of verdicts, newest first', answer: TransitionsBody },
  'GET /api/v1/audit': {
    summary: 'Who changed overrides and configurations, and problems that began or ended',
    answer: AuditBody,
  },
  'GET /api/v1/history': { summary: 'Load of each site in the last week', answer: LoadHistoryBody },
  'GET /api/v1/traffic': { summary: 'Queries of all servers: over time, and the most frequent', answer: TrafficBody },
  'GET /api/v1/overrides': { summary: 'Overrides in force', answer: OverridesBody },
  'GET /api/v1/overrides/preview': { summary: 'Preview the effect of an override', answer: PreviewBody },
  'POST /api/v1/overrides': {
    summary: 'Make an override; status 200 when dryRun is true',
    answer: OverrideMadeBody,
    statuses: [201, 200],
  },
  'DELETE /api/v1/overrides/{target}': {
    summary: 'Clear an override, or all overrides of a target',
    answer: OverridesClearedBody,
    errors: [404],
  },
  'GET /api/v1/acme': { summary: 'The _acme-challenge records that are set', answer: ChallengesBody },
  'POST /api/v1/acme': {
    summary: 'Set an _acme-challenge record; one name may have several',
    answer: ChallengeSetBody,
    statuses: [201],
    errors: [404, 429],
  },
  'DELETE /api/v1/acme/{name}': {
    summary: 'Remove the _acme-challenge records of a name, or the one with a value',
    answer: ChallengesClearedBody,
  },
  'PUT /api/v1/push/{check}/{endpoint}': {
    summary: 'Send the state of an endpoint to a push check',
    answer: z.void(),
    statuses: [204],
    errors: [404],
  },
  'GET /api/v1/zones': { summary: 'List zones with their serials, transfers and DNSSEC keys', answer: ZonesBody },
  'POST /api/v1/zones/{zone}/retransfer': {
    summary: 'Transfer a zone from its primaries to this server, whatever its serial',
    answer: RetransferBody,
    errors: [404, 422, 503],
  },
  'POST /api/v1/reload': { summary: 'Read the configuration again', answer: ReloadBody, errors: [422] },
} as const satisfies Readonly<Record<string, Route>>

export type Routes = typeof ROUTES
