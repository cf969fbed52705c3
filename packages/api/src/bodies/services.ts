import * as z from 'zod'
import { type BodyOf, count } from './fields.ts'
import { EndpointBody } from './status.ts'
import { VerdictBody } from './transitions.ts'

const check = z.object({
  name: z.string(),
  type: z.string(),
  intervalSeconds: z.number(),
  fall: z.number().describe('consecutive failures before an endpoint is down'),
  rise: z.number().describe('consecutive successes before an endpoint is up again'),
})

const sight = z.object({
  vantage: z.string(),
  name: z.string(),
  verdict: VerdictBody,
  reason: z.string(),
  latencyMs: z.number().nullable(),
  beats: z.string().describe('the last ten minutes in steps of 15 s, oldest first: + success, - failure, . no data'),
})

const names = {
  names: z.array(z.string()).describe('steered names, at most 20'),
  namesLeftOut: count,
}

const site = z.object({
  site: z.string(),
  endpoints: count,
  up: count.describe('endpoints that are up and not drained'),
  down: count,
})
const sites = z.array(site).describe('the sites where the service has endpoints')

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
          .describe('answers per second from this server in the last full minute; null in the first minute'),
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
          .describe(
            'answers per second from this server that point to the site, per minute of the last hour, oldest first',
          ),
      }),
    )
    .describe('the sites where the service has endpoints'),
  answers: z.number().nullable().describe('maximum number of endpoints in an answer; null for all'),
  checks: z.array(check),
  endpoints: z
    .array(EndpointBody.extend({ seen: z.array(sight).describe('the result from each server and agent that votes') }))
    .describe('at most 100, unhealthy endpoints first'),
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
  .describe('Search results, at most 10 of each kind.')
