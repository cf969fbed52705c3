import * as z from 'zod'
import { type BodyOf, named, type RouteTable } from '../route.ts'
import { lostServers, OVERRIDE_FIELDS, OverrideBody, OverrideMadeBody, ReachedServers } from './overrides.ts'

/** The response of `GET /api/v1/drains/{id}`. */
export type DrainBody = BodyOf<typeof DrainBody>
export const DrainBody = named('DrainBody', () =>
  z.object({
    override: OverrideBody(),
    isInForce: z.boolean(),
    servers: ReachedServers(),
    lostServers: lostServers(),
    staying: z
      .array(
        z.object({
          service: z.string(),
          message: z.string(),
          defeatsPlatform: z.boolean().describe('they may get a pool that the platform has drained'),
        }),
      )
      .describe(
        'the services with clients that have not moved to a healthy address, or get an address of the target from another site, and why; also announced ones. For a deploy, only clients that it makes worse off',
      ),
    retreats: z
      .number()
      .describe(
        'how many deploys of the same services were drained and then refused; when it grows, clients may have returned for a moment',
      ),
    sick: z.array(z.string()).describe('the pools and endpoints that must be up before a deploy ends its drain'),
    checkSeconds: z.number().describe('the time that the checks need to notice a failure of the target; at most 120'),
  }),
)

/** The response of `POST /api/v1/deploys/{id}/check`. */
export type DeployCheckBody = BodyOf<typeof DeployCheckBody>
export const DeployCheckBody = named('DeployCheckBody', () =>
  DrainBody().extend({
    unproven: z
      .array(
        z.object({
          pool: z.string(),
          message: z.string(),
          fails: z.boolean().describe('a steady share of the probes fails; otherwise there are too few probes to tell'),
        }),
      )
      .describe('the pools whose probes since the command do not show yet that they work'),
    excused: z.array(z.string()).describe('the faults in the target that do not fail the deploy, each with the reason'),
    silentSeconds: z
      .array(z.number())
      .describe(
        "for each of the owner's earlier deploys of the target that may still run: the time since its last renewal",
      ),
  }),
)

/** The response of `POST /api/v1/deploys/{id}/survey`. */
export type OtherServersBody = BodyOf<typeof OtherServersBody>
export const OtherServersBody = named('OtherServersBody', () =>
  z.object({
    servers: z
      .array(
        z.object({
          name: z.string(),
          state: z
            .enum(['handing_out', 'secondary', 'silent', 'unknown'])
            .describe(
              'handing_out: a windrose server answers with the target; secondary: another program or a copy of the zone does; unknown: queries cannot show it',
            ),
        }),
      )
      .describe('the name servers of the NS records, without those that have moved the clients'),
  }),
)

const TakenOverBody = named('TakenOverBody', () => z.object({ cleared: z.array(OverrideBody()) }))

const DRAIN_ID = z.strictObject({ id: z.string().max(100).describe('the id of a drain that moves all clients') })
const DEPLOY_STEP = { role: 'operate', touches: 'services', input: DRAIN_ID, errors: [404] } as const

/** Routes for the steps of a deploy. Its drain is cleared like any override. */
export const DEPLOY_ROUTES = {
  'POST /api/v1/deploys': {
    summary:
      'Drain a target on all servers for a deploy; status 409 if other pools cannot take its clients, and 200 when dryRun is true',
    role: 'operate',
    touches: 'services',
    input: OVERRIDE_FIELDS.pick({
      target: true,
      reason: true,
      author: true,
      for: true,
      outage: true,
      linger: true,
      dryRun: true,
    })
      .extend({
        refuseOverload: z
          .boolean()
          .default(false)
          .describe('true or false; true refuses a deploy that would overload the remaining sites, false only warns'),
      })
      .refine(
        (sent) => sent.outage === undefined || sent.for !== undefined,
        'an announced "outage" must end: send "for"',
      ),
    output: OverrideMadeBody,
    statuses: [201, 200],
    errors: [409, 422, 429],
  },
  'GET /api/v1/drains/{id}': {
    summary: 'Get which clients may still be sent to a drained target, and whether it is healthy',
    role: 'read',
    input: DRAIN_ID,
    output: DrainBody,
    errors: [404],
  },
  'POST /api/v1/deploys/{id}/renew': {
    ...DEPLOY_STEP,
    summary: 'Report that a deploy still runs; 30 s after the last call, its drain is abandoned',
    input: DRAIN_ID.extend({
      isLast: z.boolean().default(false).describe('true or false; true if the deploy may go on without further calls'),
    }),
    output: OverrideBody,
  },
  'POST /api/v1/deploys/{id}/survey': {
    ...DEPLOY_STEP,
    summary: 'Query the other name servers of the zones, and list those that may still hand out the target',
    output: OtherServersBody,
  },
  'POST /api/v1/deploys/{id}/check': {
    ...DEPLOY_STEP,
    summary: 'Count the probes of a deployed target, and get the result so far; counting ends 30 s after the last call',
    input: DRAIN_ID.extend({
      isFirst: z.boolean().default(false).describe('true or false; true forgets the probes that were counted before'),
    }),
    output: DeployCheckBody,
  },
  'POST /api/v1/deploys/{id}/take-over': {
    ...DEPLOY_STEP,
    summary: "After a successful deploy, end the drains that the owner's earlier deploys of its target have abandoned",
    output: TakenOverBody,
  },
} as const satisfies RouteTable
