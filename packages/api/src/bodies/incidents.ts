import * as z from 'zod'
import { type BodyOf, share, time, Weight } from './fields.ts'

const moved = z.array(z.object({ to: z.string().nullable().describe('null for clients that get no address'), share }))

export type IncidentBody = BodyOf<typeof IncidentBody>
export const IncidentBody = z
  .object({
    id: z.string(),
    site: z.string(),
    services: z.array(
      z.object({
        service: z.string(),
        moved: moved
          .nullable()
          .describe("clients that go elsewhere, as shares of all the service's IPv4 clients; null until it is known"),
        weighted: z
          .object({ by: Weight, units: z.number().describe('queries, people or networks of the service'), moved })
          .optional()
          .describe('the same as shares of the weighted clients; absent until it is known'),
      }),
    ),
    reason: z.string().describe('of the endpoint that failed first'),
    firstFailureAt: time,
    downAt: time.describe('when this server stopped answering with the site'),
    servers: z.array(
      z.object({
        server: z.string(),
        answersChangedAt: time.nullable().describe('null while it answers differently from this server'),
      }),
    ),
    cachesExpireAt: time.describe('when the last cached answer that leads to the site expires'),
    full: z
      .array(z.object({ site: z.string(), since: time, until: time.nullable() }))
      .describe('sites that were too full meanwhile'),
    upAt: time.nullable().describe('null while it lasts'),
    isRemoved: z.boolean().describe('it ended because its services no longer have the site in the configuration'),
  })
  .describe('A site whose clients were sent elsewhere because too few of its endpoints were up.')

export type IncidentsBody = BodyOf<typeof IncidentsBody>
export const IncidentsBody = z.object({ incidents: z.array(IncidentBody).describe('newest first') })
