import * as z from 'zod'
import { type BodyOf, count, time } from './fields.ts'

const rates = z.array(z.number().nullable()).describe('a second, one for each step; null before anything was counted')

function top(description: string) {
  return z.array(z.object({ key: z.string(), queries: count })).describe(`${description}; most queries first`)
}

export type TrafficBody = BodyOf<typeof TrafficBody>
export const TrafficBody = z
  .object({
    span: z.enum(['hour', 'day', 'week']),
    servers: z.array(z.string()).describe('the servers whose queries are included, as vantage/name'),
    queries: count.describe('answered queries that the lists are made of'),
    series: z.object({
      from: time.describe('when the first step begins'),
      stepSeconds: z.number(),
      queries: rates,
      sites: z.array(z.object({ site: z.string(), answers: rates })).describe('steered answers that led to the site'),
    }),
    services: top('by the first service that steered'),
    zones: top('by the zone of the name'),
    types: top('by the type that was asked for; other for types without a name'),
    rcodes: top('by response code'),
    names: top('estimated; in lower case, escaped as in a master file'),
    countries: top('estimated; the ISO 3166-1 code of the client subnet or else of the resolver, empty if unknown'),
    resolversWithSubnet: top('estimated; by source address, queries with a client subnet'),
    resolversWithoutSubnet: top('estimated; by source address, queries without a client subnet'),
  })
  .describe('The queries of all servers. Estimated lists come from a random sample.')
