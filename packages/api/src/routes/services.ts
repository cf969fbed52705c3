import * as z from 'zod'
import { type BodyOf, named, type RouteTable } from '../route.ts'
import { teamName } from './changes/rollouts.ts'
import { count } from './fields.ts'
import { VerdictBody } from './history.ts'
import { EndpointBody } from './status.ts'

const check = () =>
  z.object({
    name: z.string(),
    type: z.string(),
    intervalSeconds: z.number(),
    fall: z.number().describe('consecutive failures before an endpoint is down'),
    rise: z.number().describe('consecutive successes before an endpoint is up again'),
  })

const isPassive = () =>
  z.literal(true).exactOptional().describe('present if the verdict is down only because it is passive')

const vantageResult = () =>
  z.object({
    vantage: z.string(),
    name: z.string(),
    verdict: VerdictBody(),
    isPassive: isPassive(),
    reason: z.string(),
    latencyMs: z.number().nullable(),
    beats: z.string().describe('the last ten minutes in steps of 15 s, oldest first: + success, - failure, . no data'),
    probes: z.string().describe('as "beats", but ! for a success after a failed probe in the same step'),
  })

const names = () => ({
  names: z.array(z.string()).describe('steered names, at most 20'),
  namesLeftOut: count,
})

const site = () =>
  z.object({
    site: z.string(),
    endpoints: count,
    up: count.describe('endpoints that are up by the present votes, and not drained'),
    down: count,
    passive: count.optional().describe('they do not count as down; absent if there are none'),
    flapping: count.optional().describe('those of the endpoints up that are flapping; absent if there are none'),
    standby: count
      .nullable()
      .exactOptional()
      .describe('present if no client gets the site: its place among the fallbacks, from 1; null if it is none'),
    isAvoided: z.literal(true).exactOptional().describe('present if the pool is unreliable, and clients get others'),
  })
const sites = () => z.array(site()).describe('the sites where the service has endpoints')

/** The response of `GET /api/v1/services`. */
export type ServicesBody = BodyOf<typeof ServicesBody>
export const ServicesBody = named('ServicesBody', () =>
  z.object({
    services: z
      .array(
        z.object({
          service: z.string(),
          ...names(),
          sites: sites(),
          answersPerSecond: z
            .number()
            .nullable()
            .describe('answers per second from this server in the last full minute; null in the first minute'),
        }),
      )
      .describe(
        'at most 100: services without a healthy endpoint first, then by the share of endpoints that are not up',
      ),
    servicesLeftOut: count,
  }),
)

/** The response of `GET /api/v1/services/{service}`. */
export type ServiceBody = BodyOf<typeof ServiceBody>
export const ServiceBody = named('ServiceBody', () =>
  z.object({
    service: z.string(),
    ...names(),
    sites: z
      .array(
        site().extend({
          latencyMs: z
            .array(z.number().nullable())
            .describe(
              'mean latency of the probes of endpoints that are up, per minute of the last hour, oldest first; null without any',
            ),
          answersPerSecond: z
            .array(z.number())
            .describe(
              'answers per second from this server that point to the site, per minute of the last hour, oldest first',
            ),
        }),
      )
      .describe('the sites where the service has endpoints'),
    answers: z.number().nullable().describe('maximum number of endpoints in an answer; null for all'),
    checks: z.array(check()),
    endpoints: z
      .array(
        EndpointBody().extend({
          seen: z.array(vantageResult()).describe('the result from each server and agent that votes'),
        }),
      )
      .describe('at most 100, unhealthy endpoints first'),
    endpointsLeftOut: count,
  }),
)

/** The response of `GET /api/v1/find`. */
export type FoundBody = BodyOf<typeof FoundBody>
export const FoundBody = named('FoundBody', () =>
  z
    .object({
      sites: z.array(z.string()),
      services: z.array(z.string()),
      names: z.array(z.object({ name: z.string(), service: z.string() })).describe('steered names'),
      otherNames: z.array(z.string()).describe('names of the zones that belong to no service'),
      endpoints: z.array(
        z.object({
          id: z.string(),
          verdict: VerdictBody(),
          isDown: z.boolean().describe('true also if it is flapping, and down now'),
          isPassive: isPassive(),
        }),
      ),
      hasMore: z.boolean().describe('true if a kind has more matches than are listed'),
    })
    .describe('Search results, at most 10 of each kind.'),
)

/** Routes for the services, and for the search. */
export const SERVICE_ROUTES = {
  'GET /api/v1/find': {
    summary: 'Search sites, services, names and endpoints',
    role: 'read',
    input: z.strictObject({ text: z.string().min(1).max(253).describe('a text of 1 to 253 characters') }),
    output: FoundBody,
  },
  'GET /api/v1/services': {
    summary: 'List services with their names and sites',
    role: 'read',
    input: z.strictObject({ team: teamName.optional().describe('the name of a team: only its services') }),
    output: ServicesBody,
    errors: [404],
  },
  'GET /api/v1/services/{service}': {
    summary: 'Get a service with the check results from each vantage',
    role: 'read',
    input: z.strictObject({
      service: z.string().describe('the name of a service'),
      endpoint: z.string().optional().describe('the id of an endpoint that must be included in the list'),
    }),
    output: ServiceBody,
    errors: [404],
  },
} as const satisfies RouteTable
