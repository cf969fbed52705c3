import * as z from 'zod'
import { type BodyOf, type DeepReadonly, named, type RequestOf, type RouteTable } from '../../route.ts'
import {
  configuration,
  files,
  NO_CONFIGURATION,
  namesConfiguration,
  RECORDED,
  UPLOAD_KIB,
} from '../candidate-fields.ts'
import { share, target, Weight } from '../fields.ts'
import { DatabaseBody, SiteBody } from '../status.ts'

/** The configuration and the assumptions of one side of a simulation. */
export type SimulatedSideBody = BodyOf<typeof SimulatedSideBody>
export const SimulatedSideBody = named('SimulatedSideBody', () =>
  z.object({
    file: z.string(),
    revision: z.string(),
    verdicts: z
      .enum(['present', 'all up'])
      .describe('present: the health from a running server; all up: every endpoint is assumed to be up'),
  }),
)

/** A geo database that a simulation has used. */
export type SimulatedDatabaseBody = BodyOf<typeof SimulatedDatabaseBody>
export const SimulatedDatabaseBody = named('SimulatedDatabaseBody', () => DatabaseBody().omit({ ageDays: true }))

/** One site before and after a simulated change. */
export type SimulatedSiteBody = BodyOf<typeof SimulatedSiteBody>
export const SimulatedSiteBody = named('SimulatedSiteBody', () =>
  SiteBody().pick({ name: true, country: true, latitude: true, longitude: true }),
)

const site = () => z.string().nullable().describe('null for clients that get no address')

/** The share of clients that a site gets. */
export type SiteShareBody = BodyOf<typeof SiteShareBody>
export const SiteShareBody = named('SiteShareBody', () => z.object({ site: site(), share }))

/** The share of clients that goes from one site to another. */
export type MoveBody = BodyOf<typeof MoveBody>
export const MoveBody = named('MoveBody', () => z.object({ from: site(), to: site(), share }))

/** Which sites the networks of one address family get, before and after a change. */
export type PopulationBody = BodyOf<typeof PopulationBody>
export const PopulationBody = named('PopulationBody', () =>
  z
    .object({
      units: z.number().describe('/24s, /48s or queries; smaller networks count as parts of one'),
      before: z.array(SiteShareBody()).describe('largest first'),
      after: z.array(SiteShareBody()),
      moved: share,
      moves: z.array(MoveBody()).describe('largest first'),
    })
    .describe('A group of clients, with the sites that they get before and after the change.'),
)

/** Which sites the clients get before and after a change, weighted by use. */
export type WeightedBody = BodyOf<typeof WeightedBody>
export const WeightedBody = named('WeightedBody', () =>
  PopulationBody()
    .extend({
      by: Weight,
      units: z.number().describe('queries, people or networks'),
    })
    .describe('All clients of a service, weighted by how much they use it.'),
)

/** The clients of one region in a simulation. */
export type RegionBody = BodyOf<typeof RegionBody>
export const RegionBody = named('RegionBody', () =>
  z
    .object({ latitude: z.number(), longitude: z.number(), before: site(), after: site() })
    .describe('A part of a country, about 330 km wide or more, with the site that most of its networks get.'),
)

/** Fields of a country. */
export const countryParts = () => ({
  movedWeight: share.describe(
    'its rerouted clients, as a share of all weighted clients; queries are assigned to countries by population',
  ),
  regions: z.array(RegionBody()).describe('empty if all regions get the same site'),
})

/** The result of a simulation for each address family. */
export type FamiliesBody = BodyOf<typeof FamiliesBody>
export const FamiliesBody = named('FamiliesBody', () => z.object({ ipv4: PopulationBody(), ipv6: PopulationBody() }))

/** The simulated load of a site with a capacity. */
export type CapacityBody = BodyOf<typeof CapacityBody>
export const CapacityBody = named('CapacityBody', () =>
  z.object({
    site: z.string(),
    capacity: z.number().describe('answers per second'),
    capacityShare: share.nullable().describe('share of the capacity of all sites that get clients after the change'),
    before: share.describe('share of the /24 networks before the change; in `weighted`, of the weighted clients'),
    after: share.describe('the same share after the change'),
    holdsBefore: z.number().nullable().describe('the query rate of the service that fills this site'),
    holdsAfter: z.number().nullable(),
    over: z.boolean().nullable().describe('whether its share of clients is above its share of capacity'),
  }),
)

/** One service before and after a simulated change. */
export type SimulatedServiceBody = BodyOf<typeof SimulatedServiceBody>
export const SimulatedServiceBody = named('SimulatedServiceBody', () =>
  FamiliesBody().extend({
    service: z.string(),
    serviceAfter: z.string().nullable().describe('the service after the change; null when there is none'),
    sites: z.array(z.string()),
    weighted: WeightedBody().extend({ capacity: z.array(CapacityBody()) }),
    queries: PopulationBody().nullable().describe('recorded queries; null without a log'),
    named: FamiliesBody().describe(
      'networks that appear only in the configuration, such as private ones; not counted in other totals',
    ),
    countries: z
      .array(FamiliesBody().extend({ country: z.string(), ...countryParts() }))
      .describe('?? for clients whose country is unknown; most /24s first'),
    networks: z
      .array(FamiliesBody().extend({ asn: z.number(), organisation: z.string() }))
      .describe('most moved first, then the largest'),
    networksLeftOut: z.number(),
    isBrief: z
      .literal(true)
      .optional()
      .describe('`countries` and `networks` are left empty, because there are many services'),
    sameAs: z
      .string()
      .optional()
      .describe('of a brief entry: an earlier service with the same results, apart from `queries`'),
    capacity: z.array(CapacityBody()).describe('one entry for each site with a capacity'),
  }),
)

/** Lines of a log that could not be read. */
export const badLines = () => ({
  badLines: z.array(z.object({ line: z.number(), reason: z.string() })),
  badLinesLeftOut: z.number(),
})

const siteDemand = () =>
  z.object({
    site: z.string(),
    queriesBefore: z.number(),
    queriesAfter: z.number(),
    rateBefore: z.number().nullable().describe('queries per second; null if the log has no timestamps'),
    rateAfter: z.number().nullable(),
    capacity: z.number().nullable(),
    exceeded: z.boolean().nullable().describe('whether the rate after the change is above the capacity'),
  })

/** The recorded queries by which a simulation weighs its clients. */
export type DemandBody = BodyOf<typeof DemandBody>
export const DemandBody = named('DemandBody', () =>
  z.object({
    queries: z.number(),
    others: z.number().describe('queries that no service answers'),
    ...badLines(),
    seconds: z.number().nullable().describe('time from the first to the last query'),
    sites: z.array(siteDemand()),
  }),
)

/** Fields that all comparisons of two states have. */
export const compared = () => ({
  before: SimulatedSideBody(),
  after: SimulatedSideBody(),
  notes: z.array(z.string()).describe('caveats about the results'),
  seconds: z.number().describe('computation time'),
})

const siteLoad = () =>
  z.object({
    site: z.string(),
    unit: z.string(),
    before: z.number().nullable().describe('measured now; null when unknown'),
    after: z.number().nullable().describe('after the change; null if it cannot be predicted'),
    limit: z.number().describe('the load above which clients spill over to other sites'),
  })

/** The response of `POST /api/v1/simulate`. */
export type SimulationBody = BodyOf<typeof SimulationBody>
export const SimulationBody = named('SimulationBody', () =>
  z.object({
    ...compared(),
    type: z.enum(['A', 'AAAA']),
    changes: z.array(z.string()),
    databases: z.array(SimulatedDatabaseBody()),
    sites: z.array(SimulatedSiteBody()),
    services: z.array(SimulatedServiceBody()),
    loads: z.array(siteLoad()).describe('measured by the running server, for sites with a capacity'),
    demand: DemandBody().nullable().describe('the recorded queries by site; null without a log'),
  }),
)

const sites = z.array(z.string()).default([])

/** A state that a simulation assumes for a target. */
export type StateChange = NonNullable<SimulationRequest['set']>[number]
/** The request for a simulation. */
export type SimulationRequest = RequestOf<typeof SimulationRequest>
export const SimulationRequest = z
  .strictObject({
    type: z.enum(['A', 'AAAA']).default('A').describe('A or AAAA'),
    service: z.string().optional().describe('a service; all by default'),
    name: z.string().optional().describe('a steered name, for its service alone'),
    kill: sites.describe('a list of sites whose endpoints all go down'),
    drain: sites.describe('a list of sites that are drained; fra=25% for a share of the clients'),
    set: z
      .array(z.strictObject({ target, state: z.enum(['up', 'down', 'drained']) }))
      .default([])
      .describe('a list of { target, state }, where state is up, down or drained'),
    config: configuration.optional().describe(configuration.description!),
    files,
    queries: z.string().optional().describe(RECORDED),
  })
  .refine(
    ({ service, name }) => service === undefined || name === undefined,
    'send either "service" or "name", not both',
  )
  .refine(namesConfiguration, NO_CONFIGURATION)
/** The request for a simulation, as the server reads it. */
export type WhatIf = DeepReadonly<z.output<typeof SimulationRequest>>

/** The route that simulates a change. */
export const SIMULATION_ROUTES = {
  'POST /api/v1/simulate': {
    summary: 'Simulate where clients go after a change',
    role: 'read',
    touches: 'nothing',
    input: SimulationRequest,
    output: SimulationBody,
    errors: [422, 503],
    maxBodyKib: UPLOAD_KIB,
    quota: 'uploads',
  },
} as const satisfies RouteTable
