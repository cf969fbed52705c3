import * as z from 'zod'
import { checkRulesSchema } from './check-rule.ts'
import { ttlSchema } from './duration.ts'
import { integerBetween, nameSchema, serviceReferenceSchema, switchSchema, textSchema } from './name.ts'
import { policySchema } from './policy.ts'
import { poolSourcesSchema } from './source.ts'

const endpointOptionsSchema = z
  .strictObject({
    address: textSchema.optional().describe('An IPv4 or IPv6 address.'),
    cname: textSchema.optional().describe('A domain name, answered as a CNAME.'),
    alias: textSchema
      .optional()
      .describe('A domain name, answered with its addresses. Unlike a CNAME this also works at an apex.'),
    weight: integerBetween(0, 65_535)
      .prefault(1)
      .describe('The share of answers, relative to the other weights. 0 is never served.'),
    standby: switchSchema.optional().describe('Served only when nothing else is up.'),
    checks: checkRulesSchema.optional().describe("Checks for this endpoint, instead of the service's."),
    check_address: textSchema
      .optional()
      .describe('The IP address that checks connect to, if it is not the one that is answered.'),
  })
  .refine(({ address, cname, alias }) => [address, cname, alias].filter((one) => one !== undefined).length === 1, {
    error: 'an endpoint has one of "address", "cname" and "alias"',
  })

const endpointSchema = z
  .union([textSchema, endpointOptionsSchema], {
    error: 'expected an endpoint\nan address, { address: ADDRESS, weight: 1 }, { cname: NAME } or { alias: NAME }',
  })
  .transform((endpoint) => (typeof endpoint === 'string' ? { address: endpoint, weight: 1 } : endpoint))

export type EndpointSettings = z.infer<typeof endpointSchema>

const nestedSchema = z.strictObject({
  service: serviceReferenceSchema.describe(
    'Another service, or SERVICE/SITE for its pool at one site. Its own policy decides what is answered here.',
  ),
  weight: integerBetween(0, 65_535)
    .prefault(1)
    .describe('Its share of answers, relative to the other weights of the tier. 0 is never served.'),
})

export type NestedSettings = z.infer<typeof nestedSchema>

const poolOptionsSchema = z.strictObject({
  endpoints: z.array(endpointSchema).prefault([]).describe('The endpoints, as in a plain list.'),
  sources: poolSourcesSchema,
  all_while_any_up: switchSchema
    .optional()
    .describe('Whether all endpoints are answered as long as one is up. By default only the ones that are up.'),
  min_healthy: integerBetween(1, 10_000)
    .optional()
    .describe(
      'The pool is skipped while fewer of its endpoints of an address family are up and another pool has enough.',
    ),
})

const poolSchema = z.union([z.array(endpointSchema), nestedSchema, poolOptionsSchema], {
  error: 'expected a list of endpoints\nfor example [192.0.2.10], or { service: NAME }',
})

/** The endpoints of a pool, or the service that it stands for. */
export type PoolSettings = z.infer<typeof poolSchema>

const serviceSchema = z.strictObject({
  policy: policySchema.describe(
    'How pools become an answer: nearest, failover (pools in the order of the file), latency, weighted, consistent (each client keeps its answer), round_robin or all, or a list of steps such as [{ failover: [[fra, iad], sin] }, nearest, weighted].',
  ),
  checks: checkRulesSchema
    .prefault([])
    .describe(
      'The checks that every endpoint must pass: a list, or a combination with all, any or at_least. Without any, endpoints always count as up.',
    ),
  answers: z
    .union([integerBetween(1, 64), z.literal('all')], { error: 'expected a number of answers\n1 to 64, or all' })
    .optional()
    .describe(
      'How many addresses one answer holds, or "all". By default 1 if the policy has a weighted, consistent or round_robin step, else all.',
    ),
  min_answers: integerBetween(1, 64)
    .prefault(1)
    .describe(
      'Minimum number of addresses in an answer: if fewer are up in the serving tier, the next tiers add theirs.',
    ),
  distinct_by: z
    .enum(['site', 'risk_group'])
    .optional()
    .describe('At most one address in an answer for each site, or for the sites of one risk group.'),
  missing_family: z
    .enum(['next_site', 'same_site'])
    .prefault('same_site')
    .describe(
      'Whether a client is sent to one site for IPv4 and IPv6 (same_site), or each family to the nearest site that has it (next_site).',
    ),
  ttl: z
    .union(
      [
        ttlSchema,
        z.strictObject({
          max: ttlSchema.prefault('30s').describe('The longest TTL of an answer.'),
          min: ttlSchema.optional().describe('The shortest TTL of an answer. By default half of max.'),
        }),
      ],
      { error: 'expected a TTL\nfor example 30s or { max: 30s, min: 10s }' },
    )
    .prefault('30s')
    .transform((ttl) => (typeof ttl === 'number' ? { max: ttl } : ttl))
    .describe('How long resolvers may cache an answer: the maximum, or { max, min }.'),
  ecs: switchSchema
    .prefault(true)
    .describe(
      'Whether clients are located by the client subnet that resolvers send. If off, by the address of the resolver.',
    ),
  capacity: switchSchema
    .optional()
    .describe(
      'Whether clients go on to the next site when one is full. By default on if one of its sites has a capacity.',
    ),
  panic: z
    .number()
    .min(0)
    .max(1)
    .prefault(0.5)
    .describe(
      'The panic threshold: a pool is skipped while less than this share of its weight is up and another pool has enough. 0 turns that off.',
    ),
  on_all_down: z
    .union([z.enum(['serve_all', 'nodata', 'servfail']), serviceReferenceSchema], {
      error: 'expected serve_all, nodata, servfail, or the name of another service',
    })
    .prefault('serve_all')
    .describe(
      'What is answered when every endpoint is down: all of them, an empty answer, SERVFAIL, or what another service (SERVICE or SERVICE/SITE) answers.',
    ),
  pools: z.record(nameSchema, poolSchema).describe('The endpoints, by site; or another service in place of a list.'),
})

export type ServiceSettings = z.infer<typeof serviceSchema>

export const servicesSchema = z
  .record(nameSchema, serviceSchema)
  .prefault({})
  .describe('What steered names point at, by name. "whoami" is built in.')
