import * as z from 'zod'
import { type BodyOf, named, type RouteTable } from '../route.ts'
import { allowBrokenChain } from './changes/chain-fields.ts'
import { teamName } from './changes/rollouts.ts'
import { ProblemBody } from './errors.ts'
import { allowSlips, count, time } from './fields.ts'
import { VerdictBody } from './history.ts'
import { drainObstacles, IncidentBody } from './incidents.ts'
import { OverrideBody, spread } from './overrides.ts'
import { SetupBody } from './setup.ts'
import { CauseBody, note, problem } from './status-problems.ts'

/** The response of `GET /readyz`. */
export type ReadyBody = BodyOf<typeof ReadyBody>
export const ReadyBody = named('ReadyBody', () =>
  z.object({
    ready: z.boolean(),
    waitingFor: z.array(z.string()).describe('what the server is waiting for; empty when ready'),
  }),
)

const loss = () =>
  z.object({
    of: z.string().describe('a site, "all stores" or "this server"'),
    missing: z.array(z.string()).describe('the impact on users; empty if there is none'),
    unknown: z.string().optional().describe('why the impact is unknown, and what to configure'),
  })

const views = () =>
  z.object({
    moved: z
      .array(
        z.object({
          service: z.string(),
          vantage: z.string(),
          from: z.array(z.string()).describe('the sites that these clients no longer get, although others see them up'),
          to: z.array(z.string()).describe('the sites that they get instead'),
        }),
      )
      .describe('the clients that the verdicts of their own vantage send to other sites'),
    servicesLeftOut: count.describe('services that were not compared within a second; the next request continues'),
  })

/** A server or agent that takes part in health checks. */
const witness = () =>
  z.object({
    vantage: z.string(),
    name: z.string(),
    state: z
      .enum(['voting', 'cut off', 'silent'])
      .describe('"cut off": fails the connectivity test, so not voting; "silent": no heartbeat'),
    version: z.string(),
    commit: z.string().optional().describe('absent if its entry in the stores has none'),
    heardSecondsAgo: z
      .number()
      .nullable()
      .describe('age of its last heartbeat; null for this server, or if none has arrived since startup'),
    disagreesOn: z.array(z.string()).describe('endpoints on which it disagrees with the majority, at most 5'),
    disagreesOnMore: count.describe('number of further disagreements'),
  })

/** A server of the fleet, as the status shows it. */
export type KnownServerBody = BodyOf<typeof KnownServerBody>
export const KnownServerBody = named('KnownServerBody', () =>
  witness().extend({
    revision: z.string(),
    sameConfig: z
      .boolean()
      .nullable()
      .describe('same fleet settings and zone files as this server, apart from comments; null while unreachable'),
    reload: z
      .enum(['running', 'refused'])
      .optional()
      .describe('running while it reloads its files, refused if it has refused them; otherwise absent'),
    heartbeat: z
      .number()
      .nullable()
      .describe('changes with each heartbeat that arrives; null for this server, or while unreachable'),
    answersAlike: z
      .boolean()
      .nullable()
      .describe('in sync: same configuration and endpoint health as this server; null while unreachable'),
    queriesPerSecond: z
      .object({
        answered: z.number(),
        lost: z
          .number()
          .nullable()
          .describe('queries dropped because a buffer was full or sending failed; null if unknown'),
      })
      .nullable()
      .describe('one-minute average; null while the server is unreachable, or has not reported it'),
    dashboard: z.string().nullable().describe('its URL; null if other machines cannot open it'),
  }),
)

/** An agent of the fleet, as the status shows it. */
export type KnownAgentBody = BodyOf<typeof KnownAgentBody>
export const KnownAgentBody = named('KnownAgentBody', () =>
  witness().extend({
    targets: z.number().describe('number of targets of this server that the agent has a result for'),
    skipped: count.nullable().describe('due probes that it skipped in the last hour; null if it has not reported them'),
  }),
)

const store = () =>
  z.object({
    store: z.string().describe('its URL without the password'),
    up: z.boolean(),
    since: time,
    reason: z.string().describe('the last error; empty if the store is healthy'),
  })

const failure = () => z.object({ at: time, message: z.string() })

const config = () =>
  z.object({
    file: z.string(),
    revision: z.string(),
    loadedAt: time,
    lastError: failure()
      .extend({ problems: z.array(ProblemBody()) })
      .exactOptional()
      .describe('present if the last reload failed: the previous revision is still active'),
    restartNeeded: z.array(z.string()).describe('keys whose new values need a restart'),
  })

/** The response of `POST /api/v1/reload`. */
export const ReloadBody = named('ReloadBody', () =>
  z.object({
    revision: z.string(),
    changed: z.boolean().describe('whether the revision changed'),
    machineSettings: z
      .array(z.string())
      .describe('the keys of the machine settings that changed, and the names of changed files of secrets'),
    loadedAt: time,
    restartNeeded: z.array(z.string()),
    warnings: z.array(ProblemBody()),
  }),
)

const thread = () =>
  z.object({ name: z.string(), queries: count, restarts: count, kernelDrops: count, sendFailures: count })

/** A geo database, as the status shows it. */
export const DatabaseBody = named('DatabaseBody', () =>
  z.object({
    file: z.string(),
    type: z.string(),
    precision: z.enum(['city', 'country', 'asn']),
    built: time,
    ageDays: z.number(),
    attribution: z.string().exactOptional().describe('the attribution that its licence requires'),
  }),
)

const load = () =>
  z.object({
    value: z.number().nullable().describe('null when unknown'),
    unit: z.string(),
    source: z.enum(['counted', 'reported', 'last', 'unknown']).describe('where the value comes from'),
    limit: z
      .number()
      .describe('the load above which clients spill over to other sites: capacity times max_utilization'),
    ageSeconds: z.number().nullable().describe('time since endpoints reported the load; null if they have not'),
    problem: z.string().nullable().describe('why no endpoint reports it'),
    excess: z.number().describe('the amount of load above the limit'),
    keeps: z.number().describe('share of its own clients that the site keeps, 0 to 1'),
    takes: z.number().describe('share of the available spillover from other sites that it accepts, 0 to 1'),
  })

const endpointCounts = () =>
  z
    .object({
      total: count,
      up: count,
      flapping: count,
      flappingDown: count.optional().describe('the flapping endpoints that are down now; absent if there are none'),
      unknown: count,
      down: count,
      passive: count
        .optional()
        .describe('those that are alive, but passive. They do not count as down; absent if there are none'),
      drained: count,
      failing: count.describe('those that are down, that flap and are down now, or that have failed every probe'),
    })
    .describe('endpoints by health; a drained endpoint also counts under its health')

/** A site, as the status shows it. */
export type SiteBody = BodyOf<typeof SiteBody>
export const SiteBody = named('SiteBody', () =>
  z.object({
    name: z.string(),
    title: z.string().describe('the display name, such as Frankfurt; the name if the configuration has no title'),
    country: z.string().nullable(),
    latitude: z.number().nullable(),
    longitude: z.number().nullable(),
    capacity: z.number().nullable().describe('in the unit of the load'),
    load: load().nullable().describe('null for a site without capacity'),
    endpoints: endpointCounts(),
    respondsWithErrors: z
      .literal(true)
      .exactOptional()
      .describe('present if a pool is out of the answers but responds with errors, so connected clients may stay'),
  }),
)

const service = () =>
  z.object({
    name: z.string(),
    team: z.string().optional().describe('the team that owns it; absent for the platform'),
    ttl: z.object({ max: z.number(), min: z.number() }).describe('seconds'),
    policy: z.array(z.string()).describe('the kinds of steps in its policy'),
    endpoints: endpointCounts(),
  })

/** An endpoint, as the status shows it. */
export type EndpointBody = BodyOf<typeof EndpointBody>
export const EndpointBody = named('EndpointBody', () =>
  z.object({
    id: z.string().describe('service/site/target'),
    service: z.string(),
    site: z.string(),
    target: z.string(),
    checkAddress: z.string().optional().describe('the check_address of the endpoint, if it has one'),
    source: z.string().optional().describe('the source that lists the endpoint; absent if it is in the configuration'),
    weight: z.number(),
    verdict: VerdictBody().describe('the health that steering uses, including overrides'),
    checks: VerdictBody().describe('the health according to the checks alone'),
    isPassive: z.literal(true).exactOptional().describe('present if its verdict is down only because it is passive'),
    flags: z.array(z.enum(['drained', 'forced', 'degraded'])),
    since: time.nullable(),
    reason: z.string(),
    latencyMs: z.number().nullable().describe('latency of successful probes'),
    disagreeing: z
      .array(z.object({ vantage: z.string(), name: z.string(), verdict: VerdictBody(), reason: z.string() }))
      .describe('servers and agents that disagree'),
    stabilitySeconds: z
      .number()
      .nullable()
      .describe('minimum time before checks can change the verdict; null if they cannot'),
    override: z.string().nullable().describe('id of the active override'),
  }),
)

const probeCounts = () => ({
  targets: count,
  running: count,
  results: z.object({ success: count, failure: count, inconclusive: count }),
  skipped: z
    .object({ still_running: count, too_many_running: count, max_concurrent: count, max_rate: count })
    .describe('skipped probes'),
})

const prober = () =>
  z.object({
    ...probeCounts(),
    checks: z.array(z.object({ ...probeCounts(), name: z.string(), type: z.string() })),
  })

/** The response of `GET /api/v1/status`. */
export type StatusBody = BodyOf<typeof StatusBody>
export const StatusBody = named('StatusBody', () =>
  ReadyBody().extend({
    teams: z.array(z.string()).optional().describe('the names of all teams; absent in a fleet without teams'),
    team: z.string().optional().describe('present if this status is limited to a team'),
    causes: z.array(CauseBody()),
    problems: z.array(problem()).describe('the worst first'),
    notes: z.array(note()).describe('remarks that are not problems'),
    incidents: z.array(IncidentBody()).describe('ongoing incidents, newest first'),
    drainObstacles: drainObstacles().exactOptional(),
    losses: z.array(loss()).describe('the impact of losing each site, and of losing all stores'),
    views: views().optional().describe('absent without health.views, and in events'),
    servers: z.array(KnownServerBody()).describe('all known servers, this one first'),
    unheardServers: z
      .array(z.string())
      .optional()
      .describe('servers that health.keys lists, but that were never heard, as VANTAGE/NAME; absent if none'),
    agents: z.array(KnownAgentBody()),
    stores: z.array(store()),
    basis: z
      .enum(['witnesses', 'own', 'nobody'])
      .describe(
        'the source of endpoint health: all servers and agents, this server alone, or none (the last known health applies)',
      ),
    version: z.string(),
    commit: z.string().describe('git commit of the build: 12 hex digits, perhaps with "-dirty"; or "unknown"'),
    pid: z.number(),
    startedAt: time,
    now: time,
    config: config(),
    stateDir: z.string(),
    tokenFile: z.string().describe("path of the server's own token"),
    listen: z.array(z.string()),
    control: z.string(),
    transport: z.object({ name: z.enum(['mmsg', 'dgram', 'xdp', 'none']), reason: z.string() }),
    threads: z.array(thread()),
    geo: z.object({
      databases: z.array(DatabaseBody()),
      networks: z
        .array(z.object({ prefix: z.string(), sites: z.array(z.string()), until: time, comment: z.string() }))
        .describe('the next 20 entries of geo.networks to expire'),
      networksLeftOut: count.describe('further entries that will expire'),
      lastError: failure().exactOptional(),
    }),
    sites: z.array(SiteBody()),
    zones: z.array(
      z.object({
        apex: z.string(),
        records: z.number(),
        steered: z.number(),
        hasDnssec: z.boolean().optional(),
        hasAcme: z.boolean().optional(),
      }),
    ),
    services: z.array(service()),
    endpoints: z.array(EndpointBody()),
    endpointsLeftOut: count.describe('matching endpoints that are not listed: endpoints=all lists them'),
    overrides: z.array(OverrideBody()).describe('active overrides'),
    planned: z.array(OverrideBody()).describe('scheduled overrides'),
    ...spread(),
    prober: prober().describe('probe statistics of this server'),
  }),
)

const team = teamName.exactOptional().describe('the name of a team: only its services, and what concerns them')

const StatusRequest = z.strictObject({
  team,
  service: z.string().exactOptional().describe('the name of a service: only its endpoints are listed'),
  verdict: z
    .enum(['up', 'flapping', 'unknown', 'down'])
    .exactOptional()
    .describe('up, flapping, unknown or down: only endpoints with this health are listed'),
  endpoints: z
    .enum(['some', 'all', 'off'])
    .default('some')
    .describe('some, all or off; some lists at most 1000 endpoints, unhealthy ones first'),
})

/** Routes for the state of one server, and to reload it. */
export const STATUS_ROUTES = {
  'GET /api/v1/status': {
    summary: 'Get the status of the server',
    role: 'read',
    input: StatusRequest,
    output: StatusBody,
    errors: [404],
  },
  'GET /api/v1/setup': {
    summary: 'Get the settings of this server that matter for production',
    role: 'read',
    output: SetupBody,
  },
  'GET /api/v1/events': {
    summary: 'Stream the status, without endpoints, as server-sent events: after changes, and at least every 2 s',
    role: 'read',
    input: z.strictObject({
      team,
      poll: z
        .enum(['on', 'off'])
        .default('off')
        .describe('on or off; on sends the newest event unless Last-Event-ID names it, and ends the response'),
    }),
    output: () => z.string(),
    errors: [404],
    type: 'text/event-stream',
    quota: 'streams',
  },
  'POST /api/v1/reload': {
    summary: 'Reload the configuration',
    role: 'administer',
    input: z.strictObject({
      allowBrokenChain,
      allowFailingChecks: z
        .boolean()
        .optional()
        .describe('go on even if a changed check fails on all endpoints of a service that pass now'),
      allowSlips,
    }),
    output: ReloadBody,
    errors: [422],
  },
} as const satisfies RouteTable
