import * as z from 'zod'
import { type BodyOf, named, type RouteTable } from '../route.ts'
import { teamName } from './changes/rollouts.ts'
import { limit, moment, time } from './fields.ts'
import { DestinationsBody, endedAs, IncidentReportBody, keptAt, moved, weighted } from './incident-report.ts'

const periods = () =>
  z.array(z.object({ from: time, to: time.nullable().describe('null while no end is known') })).exactOptional()

/** An outage of a site. */
export type IncidentBody = BodyOf<typeof IncidentBody>
export const IncidentBody = named('IncidentBody', () =>
  z
    .object({
      id: z.string(),
      site: z.string(),
      recordedBy: z.string().exactOptional().describe('present if this server has the incident from another one'),
      services: z.array(
        z.object({
          service: z.string(),
          moved: moved()
            .nullable()
            .describe("rerouted clients, as shares of the service's IPv4 networks; null until computed"),
          weighted: weighted().optional().describe('rerouted clients, as weighted shares; absent until computed'),
          movedAt: time.exactOptional().describe('present if those clients went elsewhere before: when that changed'),
          joinedAt: time.exactOptional().describe('present if the service failed over a minute after the first'),
          partialUntil: time
            .nullable()
            .exactOptional()
            .describe(
              'present if its pool still had endpoints up, but too few: when the last one failed, or null if it has not',
            ),
          now: z
            .enum(['partial', 'over'])
            .exactOptional()
            .describe(
              'present while the incident is ongoing, if the service is better: its pool has some endpoints up again, or has recovered or is gone',
            ),
          leftAt: time
            .nullable()
            .exactOptional()
            .describe('when the site first left the answers of this service; null if no client has a better one'),
          keptAt: keptAt(),
          isUnreliable: z
            .literal(true)
            .exactOptional()
            .describe('present if its pool was last avoided as unreliable, with enough endpoints up'),
          isFlapping: z
            .literal(true)
            .exactOptional()
            .describe(
              'present while the incident is ongoing, if its pool passes its checks now, but is still flapping',
            ),
          isIdle: z.literal(true).exactOptional().describe('present if its pool had no clients when it failed'),
          unserved: z
            .array(z.string())
            .exactOptional()
            .describe('present if some of its clients had no healthy address at some time: who they were'),
          endedAs: endedAs()
            .exactOptional()
            .describe(
              'present if the incident ended although the service was not seen up: its pool was removed, had no endpoints for an hour or since the deletion of its application, or was forced up',
            ),
        }),
      ),
      reason: z.string().describe('the error of the endpoint that failed first'),
      firstFailureAt: time,
      downAt: time.describe('when this server stopped answering with the site for the first service'),
      servers: z.array(
        z.object({
          server: z.string(),
          answersChangedAt: time.nullable().describe('null while it answers differently from this server'),
        }),
      ),
      cachesExpireAt: time.describe('when the cached answers expire from before the site last left the answers'),
      outages: periods().describe(
        'the last 50 periods in which the site failed for some service, by the verdicts; absent in a notification, and if the record does not say',
      ),
      errors: periods().describe(
        'the same for the periods in which new connections could fail; the last one may end in the future',
      ),
      rerouted: z
        .object({ service: z.string(), periods: z.array(DestinationsBody()) })
        .exactOptional()
        .describe(
          'the destinations of the most affected service, oldest first; absent if none are known to have moved',
        ),
      full: z
        .array(z.object({ site: z.string(), since: time, until: time.nullable() }))
        .describe('sites that were over capacity during the incident'),
      upAt: time
        .nullable()
        .describe('when the site recovered, or the incident ended otherwise; null while the incident is ongoing'),
      isEndUnknown: z
        .literal(true)
        .exactOptional()
        .describe('present if the record breaks off; `upAt` is then its last time'),
      isContradicted: z
        .literal(true)
        .exactOptional()
        .describe('present if only an isolated server saw it, while the others saw no failure'),
      isRemoved: z.boolean().describe('true if the incident ended because the site was removed from its services'),
    })
    .describe('A site outage: new connections were rerouted because too few endpoints were up.'),
)

/** The part of the status that tells the dashboard which drains it must not offer. */
export const drainObstacles = () =>
  z
    .array(
      z.object({
        site: z.string(),
        service: z.string(),
        kind: z.string().describe('serving: clients get the pool; stranded: some clients have no healthy address'),
        message: z.string(),
      }),
    )
    .describe('reasons against a drain of the pools in ongoing incidents; absent if there are none')

/** The response of `GET /api/v1/incidents`. */
export const IncidentsBody = named('IncidentsBody', () =>
  z.object({
    incidents: z.array(IncidentBody()).describe('newest first'),
    notes: z.array(z.string()).describe('sentences on why incidents may be missing'),
  }),
)

/** The routes for site outages. */
export const INCIDENT_ROUTES = {
  'GET /api/v1/incidents': {
    summary: 'List site outages and where their clients were rerouted',
    role: 'read',
    input: z.strictObject({
      limit,
      from: moment,
      service: z.string().max(255).optional().describe('the name of a service; * stands for any characters'),
      team: teamName.optional().describe('the name of a team: only incidents of the services that it has now'),
    }),
    output: IncidentsBody,
    errors: [404],
  },
  'GET /api/v1/incidents/{id}': {
    summary: 'Report what an incident did to each service',
    role: 'read',
    input: z.strictObject({ id: z.string().max(512).describe('the id that any server has given the incident') }),
    output: IncidentReportBody,
    errors: [404],
    quota: 'listings',
  },
} as const satisfies RouteTable
