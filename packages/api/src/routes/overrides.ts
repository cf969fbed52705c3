import { readDuration } from '@windrose/text'
import * as z from 'zod'
import { type BodyOf, named, type RouteTable } from '../route.ts'
import { line, moment, target, textFor, time } from './fields.ts'

const ACTIONS = ['drain', 'down', 'up'] as const

/** A drain, or a state that an operator forces. */
export type OverrideBody = BodyOf<typeof OverrideBody>
/** The response of `POST /api/v1/deploys/{id}/renew`. */
export const OverrideBody = named('OverrideBody', () =>
  z.object({
    id: z.string(),
    target: z.string().describe('the target in the form that requests accept, such as site:fra'),
    kind: z.enum(['site', 'service', 'pool', 'endpoint', 'team']),
    action: z.enum(ACTIONS),
    share: z
      .number()
      .optional()
      .describe('the share of the clients that a partial drain moves, 0.01 to 0.99; absent if it moves all'),
    drill: z.boolean().optional().describe('true if the drain is a drill; otherwise absent'),
    deploy: z.boolean().optional().describe('true if the drain is that of a deploy; otherwise absent'),
    outage: z.array(z.string()).optional().describe('the services whose outage it announces; absent if there are none'),
    reason: z.string(),
    author: z.string(),
    team: z
      .string()
      .optional()
      .describe('the team that made it; absent for the platform, and for a hold of manual failback'),
    createdAt: time,
    startsAt: time,
    expiresAt: time.nullable(),
  }),
)

/** The servers that have a change, and those that lack it. */
export const ReachedServers = named('ReachedServers', () =>
  z
    .object({ have: z.array(z.string()), missing: z.array(z.string()) })
    .describe(
      'have: servers that applied the change, this one first; missing: servers that get it once they are reachable',
    ),
)

/** The servers that lack a change, and are known to answer no queries. */
export const lostServers = () =>
  z
    .array(z.string())
    .optional()
    .describe('the servers that nothing waits for, because they answer no queries; they are not in "servers"')

const isAlone = () =>
  z.boolean().optional().describe('true if this server has no store, so no other one gets its overrides')

const outsideServers = () =>
  z
    .array(z.string())
    .optional()
    .describe('name servers of the NS records that may get no overrides from this one, such as secondaries')

/** The fields that say where overrides do not apply yet, or never will. */
export const spread = () => ({
  unconfirmed: z
    .array(
      z.object({
        id: z.string(),
        target: z.string(),
        action: z.enum(ACTIONS),
        isEnded: z.boolean().describe('true if it is the end of the override that the servers lack'),
        isUnknown: z
          .boolean()
          .optional()
          .describe('true if they may have it: this server has restarted, and last heard them after the change'),
        missing: z.array(z.string()).describe('the servers that have not confirmed it, and may answer queries'),
        running: z.array(z.string()).describe('those of them that are known to run: they are heard, or answer queries'),
      }),
    )
    .describe('the overrides, and the ends of overrides, that some servers have not confirmed'),
  isAlone: isAlone(),
  outsideServers: outsideServers(),
})

/** What an override has done, and which servers have it. */
export type EffectBody = BodyOf<typeof EffectBody>
export const EffectBody = named('EffectBody', () =>
  z.object({
    affected: z.object({ endpoints: z.array(z.string()), services: z.array(z.string()) }),
    ttlSeconds: z.number().describe('time until cached answers of the affected services have expired'),
    warnings: z.array(z.string()),
    servers: ReachedServers(),
    lostServers: lostServers(),
    isAlone: isAlone(),
    outsideServers: outsideServers(),
  }),
)

/** Clients that a drain sends elsewhere than to a healthy site in service. */
export type DetourBody = BodyOf<typeof DetourBody>
export const DetourBody = named('DetourBody', () =>
  z.object({
    service: z.string(),
    family: z.enum(['ipv4', 'ipv6']),
    kind: z
      .enum(['stays', 'drained', 'down', 'unknown', 'no_address'])
      .describe(
        'clients still get the target, newly get a site that is drained, down or without a check result, or lose their address',
      ),
    sites: z.array(z.string()).describe('the sites that these clients get'),
    share: z
      .number()
      .optional()
      .describe("their share of the service's clients, 0 to 1, by recent queries; absent if too few queries show it"),
    area: z.string().optional().describe('the area whose fence holds them; absent if they are not all in one'),
    from: time
      .optional()
      .describe('when another override begins or ends and causes this; absent if it is so from the start'),
  }),
)

const outlook = () => ({
  stranded: z.array(z.string()).describe('services that would have no other healthy endpoint for some clients'),
  detours: z
    .array(DetourBody())
    .describe(
      'where clients go other than to a healthy site in service; empty too if a warning begins with "no preview"',
    ),
  replaced: z
    .array(OverrideBody())
    .optional()
    .describe('the drains of the target with another share or end that this one ends; absent if there are none'),
})

/** The response of `GET /api/v1/overrides/preview`. */
export type PreviewBody = BodyOf<typeof PreviewBody>
export const PreviewBody = named('PreviewBody', () =>
  EffectBody().pick({ affected: true, ttlSeconds: true, warnings: true }).extend(outlook()),
)

/** The response of `POST /api/v1/deploys` and `POST /api/v1/overrides`. */
export type OverrideMadeBody = BodyOf<typeof OverrideMadeBody>
export const OverrideMadeBody = named('OverrideMadeBody', () =>
  EffectBody().extend({
    ...outlook(),
    override: OverrideBody(),
    lingerSeconds: z
      .number()
      .optional()
      .describe('the time after ttlSeconds in which programs may still connect to a drained target; absent if it is 0'),
  }),
)

/** The response of `DELETE /api/v1/overrides/{target}`. */
export type OverridesClearedBody = BodyOf<typeof OverridesClearedBody>
export const OverridesClearedBody = named('OverridesClearedBody', () =>
  EffectBody().extend({ cleared: z.array(OverrideBody()) }),
)

/** The response of `GET /api/v1/overrides`. */
export type OverridesBody = BodyOf<typeof OverridesBody>
export const OverridesBody = named('OverridesBody', () =>
  z.object({
    overrides: z.array(OverrideBody()).describe('active overrides, oldest first'),
    planned: z.array(OverrideBody()).describe('scheduled overrides'),
    ...spread(),
    caller: z
      .object({ author: z.string(), team: z.string().optional() })
      .optional()
      .describe("present if the caller's token is limited: what its overrides have as author and team"),
  }),
)

const action = z.enum(ACTIONS).describe('drain, down or up')

const toShare = (number: z.ZodNumber | z.ZodCoercedNumber<number>) =>
  number
    .min(0.01)
    .max(1)
    .multipleOf(0.01)
    .optional()
    .describe('the share of the clients that a drain moves: 0.01 to 1, in steps of 0.01')

/** The fields of a request for an override. */
export const OVERRIDE_FIELDS = z.strictObject({
  target,
  action,
  reason: line.pipe(z.string().min(1)).describe('a text of 1 to 500 characters for colleagues'),
  author: line
    .default('')
    .describe(
      'a name of at most 500 characters; used only with the token of state_dir, because other tokens have names',
    ),
  share: toShare(z.number()),
  from: moment,
  for: textFor(readDuration).pipe(z.number().min(1).max(1e14)).optional().describe('a duration such as 30m, 2h or 1d'),
  expires: moment,
  outage: z
    .array(z.string().max(255))
    .min(1)
    .max(100)
    .optional()
    .describe('1 to 100 affected services whose outage is planned, so that it pages nobody; needs "for" or "expires"'),
  linger: textFor(readDuration)
    .pipe(z.number().max(3_600_000))
    .optional()
    .describe(
      'a duration of at most 1h, such as 90s or 0s; replaces the key "linger" of the services in lingerSeconds',
    ),
  dryRun: z.boolean().default(false).describe('true or false; true previews the effect and changes nothing'),
})

const OverrideRequest = OVERRIDE_FIELDS.refine(
  (sent) => sent.for === undefined || sent.expires === undefined,
  'send either "for" or "expires", not both',
)
  .refine((sent) => sent.share === undefined || sent.action === 'drain', 'only a drain can have a "share"')
  .refine(
    (sent) => sent.outage === undefined || (sent.for ?? sent.expires) !== undefined,
    'an announced "outage" must end: send "for" or "expires"',
  )

/** Routes to force endpoints up or down, and to drain them. */
export const OVERRIDE_ROUTES = {
  'GET /api/v1/overrides': {
    summary: 'List active and scheduled overrides',
    role: 'read',
    output: OverridesBody,
  },
  'GET /api/v1/overrides/preview': {
    summary: 'Preview the effect of an override, together with all that overlap its time',
    role: 'read',
    input: OVERRIDE_FIELDS.pick({ target: true, action: true, from: true, for: true, expires: true }).extend({
      share: toShare(z.coerce.number<number>()),
    }),
    output: PreviewBody,
    errors: [422],
  },
  'POST /api/v1/overrides': {
    summary: 'Create an override, or return the one that the same request has made; status 200 when dryRun is true',
    role: 'operate',
    touches: 'services',
    input: OverrideRequest,
    output: OverrideMadeBody,
    statuses: [201, 200],
    errors: [422, 429],
  },
  'DELETE /api/v1/overrides/{target}': {
    summary: 'Clear an override, or all active overrides of a target',
    role: 'operate',
    touches: 'services',
    input: z.strictObject({
      target: z
        .string()
        .describe(
          "the id of an override, or a target: its active overrides are cleared, or with a team's token those of the team; a scheduled one needs its id",
        ),
      author: z.string().optional().describe('an author: only overrides by this one are cleared'),
      by: line.default('').describe('the name of the person who clears, at most 500 characters; used like author'),
    }),
    output: OverridesClearedBody,
    errors: [404],
  },
} as const satisfies RouteTable
