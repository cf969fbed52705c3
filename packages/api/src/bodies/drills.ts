import * as z from 'zod'
import { ClientsBody } from './clients.ts'
import { type BodyOf, share, time } from './fields.ts'
import { OverrideBody, ReachedServers } from './overrides.ts'
import { MoveBody } from './simulation.ts'

export type DrillMadeBody = BodyOf<typeof DrillMadeBody>
export const DrillMadeBody = z.object({
  refusals: z.array(z.string()).describe('why the drill was not started; empty if it may run'),
  warnings: z.array(z.string()),
  predicted: z.object({
    services: z
      .array(z.object({ service: z.string(), moved: share, moves: z.array(MoveBody) }))
      .describe('the clients that move, for the first 5 services at the site'),
    loads: ClientsBody.shape.loads.describe('the load of each site with a capacity, before and during the drill'),
    ttlSeconds: z.number().describe('time until cached answers with the site have expired'),
  }),
  override: OverrideBody.nullable().describe('the drain; null if the drill was refused, or with dryRun'),
  servers: ReachedServers,
})

export type DrillBody = BodyOf<typeof DrillBody>
export const DrillBody = z.object({
  now: time,
  end: z
    .object({ at: time, clearedBy: z.string().nullable().describe('who ended it early; null if it ran its time') })
    .nullable()
    .describe('null while the drill runs'),
  servers: ReachedServers,
  sites: z.array(
    z.object({
      site: z.string(),
      answers: z
        .number()
        .nullable()
        .describe('answers per second of all servers that point to the site; null if no site has a capacity'),
      load: z.number().nullable().describe('in the unit of the capacity; null if unknown'),
      isReported: z.boolean().describe('whether endpoints report the load; otherwise it is counted from answers'),
    }),
  ),
})
