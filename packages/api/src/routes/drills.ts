import { readDuration } from '@windrose/text'
import * as z from 'zod'
import type { BodyOf, RouteTable } from '../route.ts'
import { ClientsBody } from './clients.ts'
import { line, share, target, textFor, time, Weight } from './fields.ts'
import { OverrideBody, ReachedServers } from './overrides.ts'
import { MoveBody } from './what-if/simulation.ts'

/** The response of `POST /api/v1/drills`. */
export type DrillMadeBody = BodyOf<typeof DrillMadeBody>
export const DrillMadeBody = () =>
  z.object({
    refusals: z.array(z.string()).describe('why the drill was not started; empty if it may run'),
    warnings: z.array(z.string()),
    predicted: z.object({
      services: z
        .array(z.object({ service: z.string(), by: Weight.optional(), moved: share, moves: z.array(MoveBody()) }))
        .describe('the clients that move, for the first 5 services at the site'),
      loads: ClientsBody().shape.loads.describe('the load of each site with a capacity, before and during the drill'),
      ttlSeconds: z.number().describe('time until cached answers with the site have expired'),
    }),
    override: OverrideBody().nullable().describe('the drain; null if the drill was refused, or with dryRun'),
    servers: ReachedServers(),
  })

/** The response of `GET /api/v1/drills/{id}`. */
export type DrillBody = BodyOf<typeof DrillBody>
export const DrillBody = () =>
  z.object({
    now: time,
    end: z
      .object({ at: time, clearedBy: z.string().nullable().describe('who ended it early; null if it ran its time') })
      .nullable()
      .describe('null while the drill runs'),
    servers: ReachedServers(),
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

const DrillRequest = z.strictObject({
  site: target.describe('the name of a site'),
  for: textFor(readDuration)
    .pipe(z.number().min(1000).max(86_400_000))
    .describe('a duration from 1s to 1d, such as 30m'),
  reason: line.pipe(z.string().min(1)).default('drill').describe('a text of 1 to 500 characters for colleagues'),
  author: line.default('').describe('a name of at most 500 characters; used like the author of an override'),
  dryRun: z.boolean().default(false).describe('true or false; true checks and predicts, and changes nothing'),
})

/** Routes to start and follow a drill. */
export const DRILL_ROUTES = {
  'POST /api/v1/drills': {
    summary: 'Start a drill of a site; status 200 when it is refused or dryRun is true',
    role: 'operate',
    touches: 'services',
    input: DrillRequest,
    output: DrillMadeBody,
    statuses: [201, 200],
  },
  'GET /api/v1/drills/{id}': {
    summary: 'Get the state of a drill, and the present loads',
    role: 'read',
    input: z.strictObject({ id: z.string().max(100).describe('the id of the drain of a drill') }),
    output: DrillBody,
    errors: [404],
  },
} as const satisfies RouteTable
