import * as z from 'zod'
import { type BodyOf, named, type Routes } from '../route.ts'
import { limit, share, time, Weight } from './fields.ts'

const moved = () =>
  z.array(z.object({ to: z.string().nullable().describe('null for clients that get no address'), share }))

export type IncidentBody = BodyOf<typeof IncidentBody>
export const IncidentBody = named('IncidentBody', () =>
  z
    .object({
      id: z.string(),
      site: z.string(),
      services: z.array(
        z.object({
          service: z.string(),
          moved: moved()
            .nullable()
            .describe("rerouted clients, as shares of the service's IPv4 networks; null until computed"),
          weighted: z
            .object({
              by: Weight,
              units: z.number().describe('queries, people or networks of the service'),
              moved: moved(),
            })
            .optional()
            .describe('rerouted clients, as weighted shares; absent until computed'),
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
          endedAs: z
            .enum(['removed', 'emptied', 'forced'])
            .exactOptional()
            .describe(
              'present if the incident ended although the service was not seen up: its pool was removed, had no endpoints for an hour, or was forced up',
            ),
        }),
      ),
      reason: z.string().describe('the error of the endpoint that failed first'),
      firstFailureAt: time,
      downAt: time.describe('when this server stopped answering with the site'),
      servers: z.array(
        z.object({
          server: z.string(),
          answersChangedAt: time.nullable().describe('null while it answers differently from this server'),
        }),
      ),
      cachesExpireAt: time.describe('when the last cached answer that points to the site expires'),
      full: z
        .array(z.object({ site: z.string(), since: time, until: time.nullable() }))
        .describe('sites that were over capacity during the incident'),
      upAt: time
        .nullable()
        .describe('when the site recovered, or the incident ended otherwise; null while the incident is ongoing'),
      isRemoved: z.boolean().describe('true if the incident ended because the site was removed from its services'),
    })
    .describe('A site outage: clients were rerouted because too few endpoints were up.'),
)

export const IncidentsBody = named('IncidentsBody', () =>
  z.object({ incidents: z.array(IncidentBody()).describe('newest first') }),
)

/** The route for site outages. */
export const INCIDENT_ROUTES = {
  'GET /api/v1/incidents': {
    summary: 'List site outages and where their clients were rerouted',
    role: 'read',
    input: z.strictObject({ limit }),
    output: IncidentsBody,
  },
} as const satisfies Routes
