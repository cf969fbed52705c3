import { isAbsolute } from 'node:path'
import { readAreaKey, timeSchema } from '@windrose/config'
import { ROOT, readName, rtypeOf } from '@windrose/dns'
import { PUSH_STATUSES } from '@windrose/health'
import { readAddress, readClientCode } from '@windrose/ip'
import { readDuration } from '@windrose/text'
import * as z from 'zod'
// With `z.core`, the bundle would have zod's messages in all languages.
import { toDotPath } from 'zod/v4/core'
import { AlertsRequest } from './alerts-request.ts'
import type { BodyOf, Unchanged } from './bodies/fields.ts'
import { type InvalidText, line, textFor } from './request-fields.ts'
import { ROLLOUT_REQUESTS } from './rollout-requests.ts'
import { SOURCE_REQUESTS } from './source-requests.ts'

/*
 * The requests of clients. The description of a field says what is expected. It is used in the OpenAPI document, and in the error
 * for an invalid value.
 */

/** The request as a client writes it; fields with defaults are optional. */
type Sent<Schema extends z.ZodType> = Unchanged<z.input<Schema>>

/** The request as the server reads it. */
export type Read<Schema extends z.ZodType> = z.output<Schema>

function clientsOf(text: string) {
  const read = readAreaKey(text)
  const wrong: InvalidText | undefined =
    read.kind === 'wrong' ? { problem: `${read.message}; ${read.hint}` } : undefined
  return read.kind === 'clients' ? read.of : wrong
}

function wholeNumber(min: number, max: number) {
  return z.coerce.number<string>().int().min(min).max(max)
}

const target = z
  .string()
  .max(1000)
  .refine((text) => !/[\p{Cc}\p{Bidi_Control}]/u.test(text))
  .describe('a site, a service, service/site or service/site/endpoint; * stands for any characters')
const moment = z
  .string()
  .transform((text) => timeSchema.safeParse(text).data)
  .pipe(z.number())
  .optional()
  .describe('a time such as 2026-03-01T12:00:00Z')
const limit = wholeNumber(1, 1000).default(100).describe('a number from 1 to 1000')
const RECORDED = 'recorded queries, one per line'
const configuration = z
  .string()
  .max(4096)
  .describe('the absolute path of a configuration on the server; with "files", the name of one of them')
const files = z
  .record(z.string().max(4096), z.string())
  .optional()
  .describe(
    'the texts of a configuration and of the files that it names, by path; missing files are taken from the active configuration',
  )

/** A relative path would depend on where the server was started. */
function namesConfiguration({ config, files }: { config?: string | undefined; files?: object | undefined }): boolean {
  if (files !== undefined) return config !== undefined && Object.hasOwn(files, config)
  return config === undefined || isAbsolute(config)
}
const NO_CONFIGURATION = { path: ['config'] }

const MetricsRequest = z.strictObject({
  endpoints: z.enum(['on', 'off']).default('on').describe('on or off; off leaves out the series of single endpoints'),
})

const StatusRequest = z.strictObject({
  service: z.string().exactOptional().describe('the name of a service: only its endpoints are listed'),
  verdict: z
    .enum(['up', 'flapping', 'unknown', 'down'])
    .exactOptional()
    .describe('up, flapping, unknown or down: only endpoints with this health are listed'),
  endpoints: z
    .enum(['some', 'all', 'off'])
    .default('some')
    .describe('some, all or off; some lists at most 1000 endpoints, unhealthy ones first'),
})

/** The request after the default service was filled in. */
export type ClientsRequest = Read<typeof ClientsRequest> & { readonly service: string }
export const ClientsRequest = z.strictObject({
  service: z.string().exactOptional().describe('the name of a service (default: the one with most endpoints)'),
  type: z.enum(['A', 'AAAA']).default('A').describe('A or AAAA'),
  drain: z
    .string()
    .exactOptional()
    .describe('the name of a site, to preview a drain of it; fra=25% for a share of its clients'),
  only: z.enum(['service']).exactOptional().describe('service, to preview draining only this service at the site'),
})

const ServiceRequest = z.strictObject({
  service: z.string().describe('the name of a service'),
  endpoint: z.string().optional().describe('the id of an endpoint that must be included in the list'),
})

const FindRequest = z.strictObject({ text: z.string().min(1).max(253).describe('a text of 1 to 253 characters') })

const IncidentsRequest = z.strictObject({ limit })

const range = { from: moment, to: moment }

const LoadHistoryRequest = z.strictObject(range)

const TrafficRequest = z.strictObject({
  span: z.enum(['hour', 'day', 'week']).default('hour').describe('hour, day or week'),
  limit: wholeNumber(1, 100).default(10).describe('a number from 1 to 100'),
})

const AuditRequest = z.strictObject({ limit, ...range })

const TransitionsRequest = z.strictObject({
  limit,
  after: wholeNumber(0, 1e15).optional().describe('a sequence number: lists the later changes, oldest first'),
  ...range,
})

const action = z.enum(['drain', 'down', 'up']).describe('drain, down or up')

export type OverrideRequest = Sent<typeof OverrideRequest>
export const OverrideRequest = z
  .strictObject({
    target,
    action,
    reason: line.pipe(z.string().min(1)).describe('a text of 1 to 500 characters for colleagues'),
    author: line
      .default('')
      .describe(
        'a name of at most 500 characters; used only with the token of state_dir, because other tokens have names',
      ),
    share: z
      .number()
      .min(0.01)
      .max(1)
      .multipleOf(0.01)
      .optional()
      .describe('the share of the clients that a drain moves: 0.01 to 1, in steps of 0.01'),
    from: moment,
    for: textFor(readDuration)
      .pipe(z.number().min(1).max(1e14))
      .optional()
      .describe('a duration such as 30m, 2h or 1d'),
    expires: moment,
    dryRun: z.boolean().default(false).describe('true or false; true previews the effect and changes nothing'),
  })
  .refine((sent) => sent.for === undefined || sent.expires === undefined, 'send either "for" or "expires", not both')
  .refine((sent) => sent.share === undefined || sent.action === 'drain', 'only a drain can have a "share"')

const DrillRequest = z.strictObject({
  site: target.describe('the name of a site'),
  for: textFor(readDuration)
    .pipe(z.number().min(1000).max(86_400_000))
    .describe('a duration from 1s to 1d, such as 30m'),
  reason: line.pipe(z.string().min(1)).default('drill').describe('a text of 1 to 500 characters for colleagues'),
  author: line.default('').describe('a name of at most 500 characters; used like the author of an override'),
  dryRun: z.boolean().default(false).describe('true or false; true checks and predicts, and changes nothing'),
})

const ClearRequest = z.strictObject({
  target: z.string().describe('the id of an override, or a target: all its overrides are cleared'),
  author: z.string().optional().describe('an author: only overrides by this one are cleared'),
  by: line.default('').describe('the name of the person who clears, at most 500 characters; used like author'),
})

const challengeName = z.string().describe('the name that gets the certificate, or its _acme-challenge name')
const challengeValue = z.string().regex(/^[\w-]{43}$/)
const CHALLENGE_VALUE = 'the 43 characters that the ACME client gives as the value of the TXT record'

export type ChallengeRequest = Sent<typeof ChallengeRequest>
export const ChallengeRequest = z.strictObject({
  name: challengeName,
  value: challengeValue.describe(CHALLENGE_VALUE),
  author: line.default('').describe('a name of at most 500 characters'),
  for: textFor(readDuration)
    .pipe(z.number().min(1).max(604_800_000))
    .prefault('1h')
    .describe('a duration of at most 7d, such as 30m'),
})

const ClearChallengeRequest = z.strictObject({
  name: challengeName,
  value: challengeValue.exactOptional().describe(CHALLENGE_VALUE),
  by: line.default('').describe('the name of the person who removes it, at most 500 characters'),
})

const PushRequest = z.strictObject({
  check: z.string().describe('the name of a push check'),
  endpoint: z.string().describe('the address or name of an endpoint, as configured'),
  status: z.enum(PUSH_STATUSES).describe(`${PUSH_STATUSES.join(', ')}; with a warning it stays up, but degraded`),
  reason: line.default('').describe('a text of at most 500 characters'),
})

export type ExplainRequest = Sent<typeof ExplainRequest>
export const ExplainRequest = z
  .strictObject({
    name: textFor((text) => readName(text, ROOT))
      .optional()
      .describe('a domain name (default: one of the service with most endpoints)'),
    type: textFor((text) => rtypeOf(text.toUpperCase()))
      .prefault('A')
      .describe('a record type such as A or AAAA'),
    client: textFor(clientsOf)
      .optional()
      .describe('an address, a prefix, or an area such as country:DE, asn:64500 or city:DE/Berlin'),
    resolver: textFor(readAddress).prefault('127.0.0.1').describe('the address that the query comes from'),
    classes: wholeNumber(1, 1000)
      .optional()
      .describe('how many client classes of an area to explain, 1 to 1000 (default 10)'),
    at: moment,
    code: textFor(readClientCode)
      .optional()
      .describe('a code from the whoami record, which identifies the client and the time'),
  })
  .refine(
    ({ at, code, client }) => (at ?? code) === undefined || client === undefined || client.kind === 'prefix',
    'the past is explained for one client: send an address or a prefix',
  )
  .refine(
    ({ classes, client }) => classes === undefined || (client !== undefined && client.kind !== 'prefix'),
    'only areas have classes: send client=country:DE or the like',
  )

const sites = z.array(z.string()).default([])

export type StateChange = NonNullable<SimulationRequest['set']>[number]
export type SimulationRequest = Sent<typeof SimulationRequest>
export type WhatIf = BodyOf<typeof SimulationRequest>
export const SimulationRequest = z
  .strictObject({
    type: z.enum(['A', 'AAAA']).default('A').describe('A or AAAA'),
    service: z.string().optional().describe('a service; all by default'),
    name: z.string().optional().describe('a steered name, for its service alone'),
    kill: sites.describe('a list of sites whose endpoints all go down'),
    drain: sites.describe('a list of sites that are drained; fra=25% for a share of the clients'),
    set: z
      .array(z.strictObject({ target, state: z.enum(['up', 'down', 'drained']) }))
      .default([])
      .describe('a list of { target, state }, where state is up, down or drained'),
    config: configuration.optional().describe(configuration.description!),
    files,
    queries: z.string().optional().describe(RECORDED),
  })
  .refine(
    ({ service, name }) => service === undefined || name === undefined,
    'send either "service" or "name", not both',
  )
  .refine(namesConfiguration, NO_CONFIGURATION)

export type PlanRequest = Sent<typeof PlanRequest>
export const PlanRequest = z
  .strictObject({
    config: configuration.optional().describe(configuration.description!),
    files,
    revision: z
      .strictObject({ files: z.record(z.string(), z.string()) })
      .optional()
      .describe('{ files: { PATH: TEXT } }: a revision, which is compiled with the machine settings of the server'),
  })
  .refine(
    ({ config, revision }) => (config === undefined) !== (revision === undefined),
    'send either "config" or "revision"',
  )
  .refine(namesConfiguration, NO_CONFIGURATION)

export type ReplayRequest = Sent<typeof ReplayRequest>
export const ReplayRequest = z
  .strictObject({ config: configuration, files, queries: z.string().describe(RECORDED) })
  .refine(namesConfiguration, NO_CONFIGURATION)

/**
 * The parameters and bodies of each route. Fields that are not in the path come from the query of GET and DELETE, and from the
 * body of POST and PUT. The last parameter of a path may contain slashes.
 */
export const REQUESTS = {
  'POST /api/v1/zones/{zone}/retransfer': z.strictObject({ zone: z.string().max(1000).describe('the apex of a zone') }),
  'GET /metrics': MetricsRequest,
  'GET /api/v1/status': StatusRequest,
  'GET /api/v1/clients': ClientsRequest,
  'GET /api/v1/services/{service}': ServiceRequest,
  'GET /api/v1/find': FindRequest,
  'GET /api/v1/incidents': IncidentsRequest,
  'GET /api/v1/explain': ExplainRequest,
  'POST /api/v1/simulate': SimulationRequest,
  'POST /api/v1/plan': PlanRequest,
  'POST /api/v1/replay': ReplayRequest,
  'GET /api/v1/transitions': TransitionsRequest,
  'GET /api/v1/audit': AuditRequest,
  'GET /api/v1/history': LoadHistoryRequest,
  'GET /api/v1/traffic': TrafficRequest,
  'GET /api/v1/overrides/preview': z.strictObject({ target, action }),
  'POST /api/v1/overrides': OverrideRequest,
  'DELETE /api/v1/overrides/{target}': ClearRequest,
  'POST /api/v1/drills': DrillRequest,
  'GET /api/v1/drills/{id}': z.strictObject({ id: z.string().max(100).describe('the id of the drain of a drill') }),
  'POST /api/v1/acme': ChallengeRequest,
  'DELETE /api/v1/acme/{name}': ClearChallengeRequest,
  'PUT /api/v1/push/{check}/{endpoint}': PushRequest,
  'POST /api/v1/alerts': AlertsRequest,
  ...SOURCE_REQUESTS,
  ...ROLLOUT_REQUESTS,
} as const

/** Reads a request by its schema. If it is invalid, returns one sentence that says why. */
export function readRequest<Schema extends z.ZodObject>(
  schema: Schema,
  sent: object,
): { readonly value: Read<Schema> } | { readonly problem: string } {
  // Without compiling the schema: that takes longer than reading a request, and the first one may be an urgent drain.
  const read = schema.safeParse(sent, { error: () => '', jitless: true })
  if (read.success) return { value: read.data }
  const issue = read.error.issues[0]!
  const [field] = issue.path
  if (field === undefined) {
    const known = Object.keys(schema.shape).join(', ')
    return { problem: 'keys' in issue ? `unknown parameter "${issue.keys[0]}": expected ${known}` : issue.message }
  }
  const valueAt = (path: readonly PropertyKey[]): string | undefined =>
    JSON.stringify(path.reduce<unknown>((outer, key) => Object(outer)[key], sent))
  // The beginning of a long list would not show the mistake.
  const path = (valueAt([field]) ?? '').length > SHOWN_MAX ? issue.path : [field]
  const [name, value] = [toDotPath(path), valueAt(path)]
  const expected = issue.message || `expected ${(schema.shape as z.core.$ZodLooseShape)[String(field)].description}`
  const wrong = value === undefined ? `${name} missing` : `invalid ${name} ${value.slice(0, SHOWN_MAX)}`
  return { problem: `${wrong}: ${expected}` }
}

const SHOWN_MAX = 100
