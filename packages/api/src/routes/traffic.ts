import * as z from 'zod'
import { type BodyOf, named, type RouteTable } from '../route.ts'
import { count, time, wholeNumber } from './fields.ts'

const rates = () =>
  z.array(z.number().nullable()).describe('rate per second, one value per step; null before counting began')

function top(description: string) {
  return z.array(z.object({ key: z.string(), queries: count })).describe(`${description}; most queries first`)
}

/** The response of `GET /api/v1/traffic`. */
export type TrafficBody = BodyOf<typeof TrafficBody>
export const TrafficBody = named('TrafficBody', () =>
  z
    .object({
      span: z.enum(['hour', 'day', 'week']),
      servers: z.array(z.string()).describe('the servers whose queries are included, as vantage/name'),
      queries: count.describe('number of answered queries behind the lists'),
      crashes: z
        .array(z.object({ server: z.string(), restartedAt: time }))
        .exactOptional()
        .describe('present if servers have crashed in the span; the queries of their last minute may be missing'),
      series: z.object({
        from: time.describe('start of the first step'),
        stepSeconds: z.number(),
        queries: rates(),
        ownQueries: rates().describe('estimated; the part of "queries" that server.check_name_servers sends'),
        sites: z
          .array(z.object({ site: z.string(), answers: rates() }))
          .describe('steered answers that point to the site'),
      }),
      services: top('by the first service that steered'),
      zones: top('by the zone of the name'),
      types: top('by query type; "other" for types without a name'),
      rcodes: top('by response code'),
      names: top('estimated; in lower case, escaped as in a master file'),
      countries: top('estimated; the ISO 3166-1 code of the client subnet or else of the resolver, empty if unknown'),
      resolversWithSubnet: top('estimated; by source address, queries with a client subnet'),
      resolversWithoutSubnet: top('estimated; by source address, queries without a client subnet'),
    })
    .describe('The queries of all servers. Estimated lists come from a random sample.'),
)

/** The route for query rates and top lists. */
export const TRAFFIC_ROUTES = {
  'GET /api/v1/traffic': {
    summary: 'Get query rates and top lists of all servers',
    role: 'read',
    input: z.strictObject({
      span: z.enum(['hour', 'day', 'week']).default('hour').describe('hour, day or week'),
      limit: wholeNumber(1, 100).default(10).describe('a number from 1 to 100'),
    }),
    output: TrafficBody,
  },
} as const satisfies RouteTable
