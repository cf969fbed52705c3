import * as z from 'zod'
import { type BodyOf, named, type RouteTable } from '../route.ts'
import { limit, moment, time, wholeNumber } from './fields.ts'
import { OverrideBody } from './overrides.ts'

const override = () =>
  z.object({
    kind: z.literal('override'),
    at: time,
    action: z.enum(['made', 'began', 'cleared', 'expired']).describe('began: a scheduled override started'),
    by: z.string().describe('the user; empty if the override began or expired on schedule'),
    override: OverrideBody(),
  })

const load = () =>
  z.object({
    kind: z.literal('configuration'),
    at: time,
    server: z.string(),
    by: z.string().describe('start, SIGHUP, rollout, or the name of a token; empty for another server'),
    revision: z.string().describe('the revision that is active after this event'),
    reason: z.string().optional().describe('the reason of the apply or rollback; absent for another server'),
    team: z
      .string()
      .optional()
      .describe("the team whose rollout it was; absent for the platform's, and for another server"),
    rollout: z
      .object({ id: z.string(), step: z.enum(['apply', 'undo', 'catch-up']) })
      .optional()
      .describe(
        'the rollout that this server followed; catch-up: it was done without this server, as others may have been',
      ),
    services: z
      .array(z.string())
      .optional()
      .describe('the services that the changes may affect; absent if unknown, or more than 100'),
    changes: z.array(z.string()).describe('a summary of the changes; empty for another server'),
    error: z.string().nullable().describe('why the new configuration was rejected'),
  })

const problem = () =>
  z.object({
    kind: z.literal('problem'),
    at: time,
    action: z.enum(['began', 'ended']),
    problem: z.string().optional().describe('its kind, as in the status; absent if the entry does not name it'),
    level: z.enum(['error', 'warn']),
    subject: z.string().describe('the service, store, server or agent; empty for this server'),
    message: z.string(),
  })

/** One entry of the audit: an override or a change of the configuration. */
export type ActionBody = BodyOf<typeof ActionBody>
export const ActionBody = named('ActionBody', () =>
  z
    .discriminatedUnion('kind', [override(), load(), problem()])
    .describe('An override or a problem that began or ended, or a configuration that was loaded or rejected.'),
)

/** A change of the endpoints that a source lists. */
export type SourceChangeBody = BodyOf<typeof SourceChangeBody>
export const SourceChangeBody = named('SourceChangeBody', () =>
  z
    .object({
      kind: z.literal('source'),
      at: time,
      service: z.string(),
      site: z.string(),
      source: z.string(),
      by: z.string().describe('the author of the list; empty if endpoints expired'),
      added: z.array(z.string()),
      removed: z.array(z.string()),
      reweighted: z.array(z.string()).describe('addresses that got another weight'),
      message: z.string(),
    })
    .describe('A change of the endpoints that a source has in a pool.'),
)

/** An ACME challenge that was set, as the audit shows it. */
export type ChallengeEventBody = BodyOf<typeof ChallengeEventBody>
export const ChallengeEventBody = named('ChallengeEventBody', () =>
  z
    .object({
      at: time,
      name: z.string().describe('the owner name of the TXT record'),
      by: z.string().describe('the name of the token or user, or update:KEY for DNS UPDATE'),
    })
    .describe('An ACME challenge that was set.'),
)

/** The response of `GET /api/v1/audit`. */
export type AuditBody = BodyOf<typeof AuditBody>
export const AuditBody = named('AuditBody', () =>
  z.object({
    actions: z.array(ActionBody()).describe('newest first'),
    sources: z.array(SourceChangeBody()).describe('newest first; the limit applies to each list on its own'),
    challenges: z.array(ChallengeEventBody()).optional().describe('newest first; absent if the server records none'),
  }),
)

const series = () => z.array(z.number().nullable()).describe('one value per step; null if there is no data')

/** The response of `GET /api/v1/history`. */
export type LoadHistoryBody = BodyOf<typeof LoadHistoryBody>
export const LoadHistoryBody = named('LoadHistoryBody', () =>
  z.object({
    from: time.describe('start of the first step'),
    stepSeconds: z.number(),
    sites: z.array(
      z.object({
        site: z.string(),
        answers: series().describe('answers per second from this server that point to the site'),
        load: series().describe(
          'load across all servers, in the unit of the capacity; null for a site without a capacity',
        ),
      }),
    ),
  }),
)

/** The verdict of an endpoint. */
export type VerdictBody = BodyOf<typeof VerdictBody>
export const VerdictBody = named('VerdictBody', () => z.enum(['unknown', 'up', 'down', 'flapping']))

/** A change of an endpoint's verdict. */
export type TransitionBody = BodyOf<typeof TransitionBody>
export const TransitionBody = named('TransitionBody', () =>
  z
    .object({
      sequence: z.number(),
      at: time,
      endpoint: z.string(),
      from: VerdictBody(),
      to: VerdictBody(),
      wasPassive: z.literal(true).exactOptional().describe('present if "from" is down only because it was passive'),
      isPassive: z.literal(true).exactOptional().describe('present if "to" is down only because it is passive'),
      reason: z.string(),
    })
    .describe('A change in the health of an endpoint.'),
)

/** The response of `GET /api/v1/transitions`. */
export const TransitionsBody = named('TransitionsBody', () => z.object({ transitions: z.array(TransitionBody()) }))

const range = { from: moment, to: moment }

/** Routes for the past: health, actions and load. */
export const HISTORY_ROUTES = {
  'GET /api/v1/transitions': {
    summary: 'List changes in endpoint health, newest first',
    role: 'read',
    input: z.strictObject({
      limit,
      after: wholeNumber(0, 1e15).optional().describe('a sequence number: lists the later changes, oldest first'),
      ...range,
    }),
    output: TransitionsBody,
  },
  'GET /api/v1/audit': {
    summary: 'Get the audit log of overrides, configurations, problems and ACME challenges',
    role: 'read',
    input: z.strictObject({ limit, ...range }),
    output: AuditBody,
  },
  'GET /api/v1/history': {
    summary: 'Get the load of each site over the last week',
    role: 'read',
    input: z.strictObject(range),
    output: LoadHistoryBody,
  },
} as const satisfies RouteTable
