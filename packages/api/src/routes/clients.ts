import * as z from 'zod'
import { type BodyOf, named, type RouteTable } from '../route.ts'
import { moment, share } from './fields.ts'
import { countryParts, MoveBody, SimulationBody, SiteShareBody, WeightedBody } from './what-if/simulation.ts'

/** The response of `GET /api/v1/clients`. */
export type ClientsBody = BodyOf<typeof ClientsBody>
export const ClientsBody = named('ClientsBody', () =>
  z.object({
    service: z.string(),
    type: z.enum(['A', 'AAAA']),
    units: z.number().describe('number of /24 networks with a known country; /48 networks for AAAA'),
    before: z
      .array(SiteShareBody())
      .describe('shares with everything healthy, largest first; in a drain preview, the current shares'),
    after: z.array(SiteShareBody()).describe('current shares; in a drain preview, the shares during the drain'),
    isInForce: z.boolean().exactOptional().describe('true if the drain of a preview is in force already'),
    moved: share,
    moves: z.array(MoveBody()).describe('largest first'),
    weighted: WeightedBody(),
    services: z
      .array(
        z.object({
          service: z.string(),
          moves: WeightedBody().shape.moves.describe('as shares of networks'),
          weighted: WeightedBody(),
        }),
      )
      .exactOptional()
      .describe('with services=all, the IPv4 clients of every service'),
    loads: SimulationBody().shape.loads.describe(
      'in a drain preview, the load of each site with a capacity, before and during the drain; otherwise empty',
    ),
    countries: z
      .record(
        z.string(),
        z.object({
          units: z.number(),
          before: z.array(SiteShareBody()),
          after: z.array(SiteShareBody()),
          ...countryParts(),
        }),
      )
      .describe('by ISO 3166-1 code; ?? for clients whose country is unknown'),
  }),
)

/** The request after the default service was filled in. */
export type ClientsRequest = z.output<typeof ClientsRequest> & { readonly service: string }
const ClientsRequest = z.strictObject({
  service: z.string().exactOptional().describe('the name of a service (default: the one with most endpoints)'),
  type: z.enum(['A', 'AAAA']).default('A').describe('A or AAAA'),
  drain: z
    .string()
    .exactOptional()
    .describe(
      'the name of a site, to preview a drain of it; fra=25% for a share of its clients. A drain in force is compared with the state without it',
    ),
  replaces: z
    .string()
    .max(1000)
    .exactOptional()
    .describe('the ids of the drains that the previewed one ends, with commas'),
  from: moment,
  services: z.enum(['all']).exactOptional().describe('all, to add the moves of every service'),
  only: z.enum(['service']).exactOptional().describe('service, to preview draining only this service at the site'),
})

/** The route for the map of clients. */
export const CLIENT_ROUTES = {
  'GET /api/v1/clients': {
    summary: 'Get the sites that serve each country',
    role: 'read',
    input: ClientsRequest,
    output: ClientsBody,
    errors: [404, 422, 503],
  },
} as const satisfies RouteTable
