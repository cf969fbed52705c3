import * as z from 'zod'
import { type BodyOf, count } from './fields.ts'
import { EndpointBody } from './status.ts'
import { VerdictBody } from './transitions.ts'

const check = z.object({
  name: z.string(),
  type: z.string(),
  intervalSeconds: z.number(),
  fall: z.number().describe('failures in a row that take an endpoint down'),
  rise: z.number().describe('good probes in a row that bring it back'),
})

const sight = z.object({
  vantage: z.string(),
  name: z.string(),
  verdict: VerdictBody,
  reason: z.string(),
  latencyMs: z.number().nullable(),
  beats: z.string().describe('the last ten minutes in steps of 15 s, oldest first: + good, - failed, . not known'),
})

const names = {
  names: z.array(z.string()).describe('steered names, at most 20'),
  namesLeftOut: count,
}

const site = z.object({ site: z.string(), endpoints: count, up: count.describe('and not drained'), down: count })
const sites = z.array(site).describe('where it has endpoints')

export type ServicesBody = BodyOf<typeof ServicesBody>
export const ServicesBody = z.object({
  services: z
    .array(
      z.object({
        service: z.string(),
        ...names,
        sites,
        answersPerSecond: z
          .number()
          .nullable()
          .describe('of this server in the last full minute; null in the first minute'),
      }),
    )
    .describe('at most 100: services without a healthy endpoint first, then by the share of endpoints that are not up'),
  servicesLeftOut: count,
})

export type ServiceBody = BodyOf<typeof ServiceBody>
export const ServiceBody = z.object({
  service: z.string(),
  ...names,
  sites: z
    .array(
      site.extend({
        answersPerSecond: z
          .array(z.number())
          .describe('of this server that led to the site, by minute for the last hour, oldest first'),
      }),
    )
    .describe('where it has endpoints'),
  answers: z.number().nullable().describe('maximum number of endpoints in an answer; null for all'),
  checks: z.array(check),
  endpoints: z
    .array(EndpointBody.extend({ seen: z.array(sight).describe('by each server and agent that votes') }))
    .describe('at most 100, those that are not up first'),
  endpointsLeftOut: count,
})

export type FoundBody = BodyOf<typeof FoundBody>
export const FoundBody = z
  .object({
    sites: z.array(z.string()),
    services: z.array(z.string()),
    names: z.array(z.object({ name: z.string(), service: z.string() })).describe('steered names'),
    endpoints: z.array(z.object({ id: z.string(), verdict: VerdictBody })),
  })
  .describe('What contains the text, at most 10 of each kind.')
