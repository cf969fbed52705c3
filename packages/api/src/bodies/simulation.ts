import * as z from 'zod'
import { type BodyOf, share, Weight } from './fields.ts'
import { DatabaseBody, SiteBody } from './status.ts'

export type SimulatedSideBody = BodyOf<typeof SimulatedSideBody>
export const SimulatedSideBody = z.object({
  file: z.string(),
  revision: z.string(),
  verdicts: z.enum(['present', 'all up']).describe('those of a running server, or every endpoint taken to be up'),
})

export type SimulatedDatabaseBody = BodyOf<typeof SimulatedDatabaseBody>
export const SimulatedDatabaseBody = DatabaseBody.omit({ ageDays: true })

export type SimulatedSiteBody = BodyOf<typeof SimulatedSiteBody>
export const SimulatedSiteBody = SiteBody.pick({ name: true, country: true, latitude: true, longitude: true })

const site = z.string().nullable().describe('null for clients that get no address')

export type SiteShareBody = BodyOf<typeof SiteShareBody>
export const SiteShareBody = z.object({ site, share })

export type MoveBody = BodyOf<typeof MoveBody>
export const MoveBody = z.object({ from: site, to: site, share })

export type PopulationBody = BodyOf<typeof PopulationBody>
export const PopulationBody = z
  .object({
    units: z.number().describe('/24s, /48s or queries; smaller networks count as parts of one'),
    before: z.array(SiteShareBody).describe('largest first'),
    after: z.array(SiteShareBody),
    moved: share,
    moves: z.array(MoveBody).describe('largest first'),
  })
  .describe('Some clients: the sites that they get before and after the change.')

export type WeightedBody = BodyOf<typeof WeightedBody>
export const WeightedBody = PopulationBody.extend({
  by: Weight,
  units: z.number().describe('queries, people or networks'),
}).describe('All clients of a service, weighted by how much they use it.')

export type RegionBody = BodyOf<typeof RegionBody>
export const RegionBody = z
  .object({ latitude: z.number(), longitude: z.number(), before: site, after: site })
  .describe('A part of a country, about 330 km wide or more, with the site that most of its networks get.')

/** Fields of a country. */
export const countryParts = {
  movedWeight: share.describe(
    'its clients that move, of all weighted clients; queries are assigned to countries by population',
  ),
  regions: z.array(RegionBody).describe('empty if all regions get the same site'),
}

export type FamiliesBody = BodyOf<typeof FamiliesBody>
export const FamiliesBody = z.object({ ipv4: PopulationBody, ipv6: PopulationBody })

export type CapacityBody = BodyOf<typeof CapacityBody>
export const CapacityBody = z.object({
  site: z.string(),
  capacity: z.number().describe('answers a second'),
  capacityShare: share.nullable().describe('of all sites that get clients after the change'),
  before: share.describe('of the /24s; in `weighted` of the weighted clients'),
  after: share.describe('of the same clients'),
  holdsBefore: z.number().nullable().describe('demand for the whole service at which the site is full'),
  holdsAfter: z.number().nullable(),
  over: z.boolean().nullable().describe('whether its share of clients is above its share of capacity'),
})

export type SimulatedServiceBody = BodyOf<typeof SimulatedServiceBody>
export const SimulatedServiceBody = FamiliesBody.extend({
  service: z.string(),
  serviceAfter: z.string().nullable().describe('the service after the change; null when there is none'),
  sites: z.array(z.string()),
  weighted: WeightedBody.extend({ capacity: z.array(CapacityBody) }),
  queries: PopulationBody.nullable().describe('recorded queries; null without a log'),
  named: FamiliesBody.describe('networks that only the configuration knows, such as private ones; in no other sum'),
  countries: z
    .array(FamiliesBody.extend({ country: z.string(), ...countryParts }))
    .describe('?? for clients whose country is unknown; most /24s first'),
  networks: z
    .array(FamiliesBody.extend({ asn: z.number(), organisation: z.string() }))
    .describe('most moved first, then the largest'),
  networksLeftOut: z.number(),
  capacity: z.array(CapacityBody).describe('of sites with a capacity'),
})

/** Lines of a log that could not be read. */
export const badLines = {
  badLines: z.array(z.object({ line: z.number(), reason: z.string() })),
  badLinesLeftOut: z.number(),
}

const siteDemand = z.object({
  site: z.string(),
  queriesBefore: z.number(),
  queriesAfter: z.number(),
  rateBefore: z.number().nullable().describe('queries a second; null when the log has no times'),
  rateAfter: z.number().nullable(),
  capacity: z.number().nullable(),
  exceeded: z.boolean().nullable().describe('whether the rate after the change is above the capacity'),
})

export type DemandBody = BodyOf<typeof DemandBody>
export const DemandBody = z.object({
  queries: z.number(),
  others: z.number().describe('queries that no service answers'),
  ...badLines,
  seconds: z.number().nullable().describe('from the first to the last query'),
  sites: z.array(siteDemand),
})

/** Fields that all comparisons of two states have. */
export const compared = {
  before: SimulatedSideBody,
  after: SimulatedSideBody,
  notes: z.array(z.string()).describe('what the numbers do not show'),
  seconds: z.number().describe('time that it took'),
}

const siteLoad = z.object({
  site: z.string(),
  unit: z.string(),
  before: z.number().nullable().describe('measured now; null when unknown'),
  after: z.number().nullable().describe('after the change; null when it cannot be foreseen'),
  limit: z.number().describe('above it clients go elsewhere'),
})

export type SimulationBody = BodyOf<typeof SimulationBody>
export const SimulationBody = z.object({
  ...compared,
  type: z.enum(['A', 'AAAA']),
  changes: z.array(z.string()),
  databases: z.array(SimulatedDatabaseBody),
  sites: z.array(SimulatedSiteBody),
  services: z.array(SimulatedServiceBody),
  loads: z.array(siteLoad).describe('measured by the running server, for sites with a capacity'),
  demand: DemandBody.nullable().describe('the recorded queries by site; null without a log'),
})
