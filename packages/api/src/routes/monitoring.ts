import * as z from 'zod'
import type { RouteTable } from '../route.ts'
import { teamName } from './changes/rollouts.ts'
import { ReadyBody } from './status.ts'

const TEST_FIELDS = {
  receiver: z
    .string()
    .min(1)
    .max(4096)
    .optional()
    .describe('the name of one receiver, as in the response (default: all)'),
  commands: z.boolean().default(false).describe('true or false: whether to run the receivers that are commands'),
  holdSeconds: z.int().min(0).max(300).default(0).describe('seconds between the message and its end, from 0 to 300'),
}

const TestBody = () =>
  z.object({
    server: z.string().describe('the server that sent the messages, as vantage/name'),
    receivers: z
      .array(
        z.object({
          receiver: z.string().describe('its command, the file of its secret, or the host of its URL'),
          format: z.string().describe('its format, or "command"'),
          result: z.enum(['accepted', 'failed', 'skipped']).describe('skipped: a command that was not run'),
          reason: z.string().nullable().describe('why it failed'),
          reply: z
            .string()
            .optional()
            .describe('only for an accepted heartbeat: the status and the start of the reply'),
        }),
      )
      .describe('in the order of "notify"'),
  })

/** Routes for supervisors, Prometheus, pagers and generators of clients. */
export const MONITORING_ROUTES = {
  'GET /livez': {
    summary: 'Liveness probe',
    role: undefined,
    output: () => z.object({ alive: z.literal(true) }),
    quota: 'none',
  },
  'GET /readyz': {
    summary: 'Readiness probe',
    role: undefined,
    output: ReadyBody,
    statuses: [200, 503],
    quota: 'none',
  },
  'GET /metrics': {
    summary: 'Get Prometheus metrics',
    role: 'read',
    input: z.strictObject({
      endpoints: z
        .enum(['on', 'off'])
        .default('on')
        .describe('on or off; off leaves out the series of single endpoints'),
    }),
    output: () => z.string(),
    type: 'text/plain',
  },
  'GET /api/v1/openapi.json': {
    summary: 'Get this OpenAPI document',
    role: 'read',
    output: () => z.record(z.string(), z.unknown()),
  },
  'POST /api/v1/notify/test': {
    summary: 'Send a test alert and its resolution to the receivers of this server',
    role: 'administer',
    input: z.strictObject({
      ...TEST_FIELDS,
      heartbeats: z
        .boolean()
        .default(false)
        .describe('true or false: whether to call each heartbeat once, and send no message'),
    }),
    output: TestBody,
    errors: [404, 409],
  },
  'POST /api/v1/teams/{team}/notify/test': {
    summary: "Send a test alert and its resolution to a team's receivers on this server",
    role: 'administer',
    touches: 'team',
    input: z.strictObject({ team: teamName.describe('the name of a team'), ...TEST_FIELDS }),
    output: TestBody,
    errors: [404, 409],
  },
} as const satisfies RouteTable
