import * as z from 'zod'
import { AlertsBody } from './bodies/alerts.ts'
import { ChallengeSetBody, ChallengesBody, ChallengesClearedBody } from './bodies/challenges.ts'
import { ClientsBody } from './bodies/clients.ts'
import { DrillBody, DrillMadeBody } from './bodies/drills.ts'
import { ProblemBody } from './bodies/errors.ts'
import { AreaExplanationBody, ExplanationBody } from './bodies/explanation.ts'
import { AuditBody, LoadHistoryBody } from './bodies/history.ts'
import { IncidentsBody } from './bodies/incidents.ts'
import { OverrideMadeBody, OverridesBody, OverridesClearedBody, PreviewBody } from './bodies/overrides.ts'
import { PlanBody } from './bodies/plan.ts'
import { ReplayBody } from './bodies/replay.ts'
import { RolloutBody, RolloutsBody } from './bodies/rollouts.ts'
import { FoundBody, ServiceBody, ServicesBody } from './bodies/services.ts'
import { SessionBody } from './bodies/session.ts'
import { SimulationBody } from './bodies/simulation.ts'
import { ListingBody, SourcesBody } from './bodies/sources.ts'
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
  'GET /livez': { summary: 'Liveness probe', answer: z.object({ alive: z.literal(true) }) },
  'GET /readyz': { summary: 'Readiness probe', answer: ReadyBody, statuses: [200, 503] },
  'GET /metrics': { summary: 'Get Prometheus metrics', answer: z.string(), type: 'text/plain' },
  'GET /api/v1/openapi.json': { summary: 'Get this OpenAPI document', answer: z.record(z.string(), z.unknown()) },
  'GET /api/v1/session': { summary: 'Get the current user and role', answer: SessionBody },
  'POST /api/v1/session': { summary: 'Sign in and get a session cookie, valid for 12 hours', answer: SessionBody },
  'DELETE /api/v1/session': { summary: 'Sign out', answer: z.void(), statuses: [204] },
  'GET /api/v1/status': { summary: 'Get the status of the server', answer: StatusBody, errors: [404] },
  'GET /api/v1/events': {
    summary: 'Stream the status, without endpoints, as server-sent events: on every change, and every 2 s',
    answer: z.string(),
    type: 'text/event-stream',
  },
  'GET /api/v1/find': {
    summary: 'Search sites, services, steered names and endpoints',
    answer: FoundBody,
  },
  'GET /api/v1/services': { summary: 'List services with their names and sites', answer: ServicesBody },
  'GET /api/v1/services/{service}': {
    summary: 'Get a service with the check results from each vantage',
    answer: ServiceBody,
    errors: [404],
  },
  'GET /api/v1/clients': {
    summary: 'Get the sites that serve each country',
    answer: ClientsBody,
    errors: [404, 422, 503],
  },
  'GET /api/v1/incidents': {
    summary: 'List site outages and where their clients were rerouted',
    answer: IncidentsBody,
  },
  'GET /api/v1/explain': {
    summary: 'Explain the answer for a client or an area',
    answer: z.union([ExplanationBody, AreaExplanationBody]),
    errors: [503],
  },
  'POST /api/v1/simulate': {
    summary: 'Simulate where clients go after a change',
    answer: SimulationBody,
    errors: [422, 503],
  },
  'POST /api/v1/plan': {
    summary: 'Show what a candidate configuration changes; with the role administer, run its new checks once',
    answer: PlanBody,
    errors: [422, 503],
  },
  'POST /api/v1/replay': {
    summary: 'Replay recorded queries against a candidate configuration',
    answer: ReplayBody,
    errors: [422, 503],
  },
  'GET /api/v1/transitions': { summary: 'List changes in endpoint health, newest first', answer: TransitionsBody },
  'GET /api/v1/audit': {
    summary: 'Get the audit log of overrides, configurations and problems',
    answer: AuditBody,
  },
  'GET /api/v1/history': { summary: 'Get the load of each site over the last week', answer: LoadHistoryBody },
  'GET /api/v1/traffic': { summary: 'Get query rates and top lists of all servers', answer: TrafficBody },
  'GET /api/v1/overrides': { summary: 'List active and scheduled overrides', answer: OverridesBody },
  'GET /api/v1/overrides/preview': { summary: 'Preview the effect of an override', answer: PreviewBody },
  'POST /api/v1/overrides': {
    summary: 'Create an override; status 200 when dryRun is true',
    answer: OverrideMadeBody,
    statuses: [201, 200],
  },
  'DELETE /api/v1/overrides/{target}': {
    summary: 'Clear an override, or all overrides of a target',
    answer: OverridesClearedBody,
    errors: [404],
  },
  'POST /api/v1/drills': {
    summary: 'Start a drill of a site; status 200 when it is refused or dryRun is true',
    answer: DrillMadeBody,
    statuses: [201, 200],
  },
  'GET /api/v1/drills/{id}': {
    summary: 'Get the state of a drill, and the present loads',
    answer: DrillBody,
    errors: [404],
  },
  'GET /api/v1/acme': { summary: 'List _acme-challenge records', answer: ChallengesBody },
  'POST /api/v1/acme': {
    summary: 'Set an _acme-challenge record; one name may have several',
    answer: ChallengeSetBody,
    statuses: [201],
    errors: [404, 429],
  },
  'DELETE /api/v1/acme/{name}': {
    summary: 'Remove all _acme-challenge records of a name, or one by its value',
    answer: ChallengesClearedBody,
  },
  'PUT /api/v1/push/{check}/{endpoint}': {
    summary: 'Report the health of an endpoint to a push check',
    answer: z.void(),
    statuses: [204],
    errors: [404],
  },
  'POST /api/v1/alerts': {
    summary: 'Drain the targets of firing alerts, as a webhook of Alertmanager',
    answer: AlertsBody,
    errors: [429, 503],
  },
  'GET /api/v1/sources': { summary: 'List the endpoints of all sources', answer: SourcesBody },
  'PUT /api/v1/services/{service}/pools/{site}/sources/{source}': {
    summary: 'Replace the endpoints that a source has in a pool',
    answer: ListingBody,
    errors: [404, 429],
  },
  'DELETE /api/v1/services/{service}/pools/{site}/sources/{source}': {
    summary: 'Remove the endpoints that a source has in a pool, without a grace period',
    answer: ListingBody,
    errors: [404],
  },
  'PUT /api/v1/services/{service}/pools/{site}/endpoints/{address}': {
    summary: 'Add or renew one endpoint, as a source of its own',
    answer: ListingBody,
    errors: [404, 429],
  },
  'DELETE /api/v1/services/{service}/pools/{site}/endpoints/{address}': {
    summary: 'Remove an endpoint that was added on its own',
    answer: ListingBody,
    errors: [404],
  },
  'PUT /api/v1/sites/{site}/sources/{source}': {
    summary: 'Replace all lists that a source has at a site',
    answer: ListingBody,
    errors: [404, 429, 503],
  },
  'DELETE /api/v1/sites/{site}/sources/{source}': {
    summary: 'Retire a source: remove all its endpoints at a site, without a grace period',
    answer: ListingBody,
    errors: [404, 503],
  },
  'GET /api/v1/zones': { summary: 'List zones with their serials, transfers and DNSSEC keys', answer: ZonesBody },
  'POST /api/v1/zones/{zone}/retransfer': {
    summary: 'Force a transfer of a zone from its primaries',
    answer: RetransferBody,
    errors: [404, 422, 503],
  },
  'GET /api/v1/rollouts': {
    summary: 'List the rollouts of revisions, and the state of each server',
    answer: RolloutsBody,
  },
  'POST /api/v1/rollouts': {
    summary: 'Start to roll a revision out to all servers',
    answer: RolloutBody.extend({ warnings: z.array(ProblemBody).optional().describe('such as of a possible secret') }),
    statuses: [201],
    errors: [409, 422, 503],
  },
  'POST /api/v1/rollbacks': {
    summary: 'Start to roll an earlier revision out again',
    answer: RolloutBody,
    statuses: [201],
    errors: [404, 409, 422, 503],
  },
  'POST /api/v1/reload': { summary: 'Reload the configuration', answer: ReloadBody, errors: [422] },
} as const satisfies Readonly<Record<string, Route>>

export type Routes = typeof ROUTES
