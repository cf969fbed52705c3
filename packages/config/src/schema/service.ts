import * as z from 'zod'
import { checkRulesSchema } from './check-rule.ts'
import { ttlSchema } from './duration.ts'
import {
  addressSchema,
  domainSchema,
  integerBetween,
  nameSchema,
  serviceReferenceSchema,
  switchSchema,
} from './name.ts'
import { policySchema } from './policy.ts'
import { poolSourcesSchema } from './source.ts'

const endpointOptionsSchema = z
  .strictObject({
    address: addressSchema
      .optional()
      .describe(
        'The address that is answered. An endpoint has exactly one of `address`, `cname` and `alias`. Default: none.',
      ),
    cname: domainSchema.optional().describe('A name that is answered as a CNAME. Default: none.'),
    alias: domainSchema
      .optional()
      .describe(
        'A name whose addresses are answered. Unlike a CNAME, this also works at an apex. See docs/configuration.md#aliases. Default: none.',
      ),
    weight: integerBetween(0, 65_535)
      .prefault(1)
      .describe(
        "The endpoint's share of the clients, relative to the other weights, if the policy has `weighted` or `consistent`. An endpoint with weight 0 is never answered.",
      ),
    standby: switchSchema
      .optional()
      .describe('Whether the endpoint is answered only when nothing else is up. Default: `off`.'),
    checks: checkRulesSchema
      .optional()
      .describe('The checks of this endpoint. They replace those of the service. Default: the checks of the service.'),
    check_address: addressSchema
      .optional()
      .describe(
        'The address that checks connect to, such as one behind NAT. Host headers and certificates still name the endpoint. Default: the endpoint.',
      ),
  })
  .refine(({ address, cname, alias }) => [address, cname, alias].filter((one) => one !== undefined).length === 1, {
    error: 'an endpoint has one of "address", "cname" and "alias"',
  })
  .meta({ title: 'endpoint' })

const endpointSchema = z
  .union([addressSchema, endpointOptionsSchema], {
    error: 'expected an endpoint\nan address, { address: ADDRESS, weight: 1 }, { cname: NAME } or { alias: NAME }',
  })
  .transform((endpoint) => (typeof endpoint === 'string' ? { address: endpoint, weight: 1 } : endpoint))

export type EndpointSettings = z.infer<typeof endpointSchema>

const nestedSchema = z.strictObject({
  service: serviceReferenceSchema.describe(
    'Another service that decides for this pool, by its own policy and checks. Such a pool has no other key but `weight`. See docs/configuration.md#services-in-services. Default: none.',
  ),
  weight: integerBetween(0, 65_535)
    .prefault(1)
    .describe(
      'With `service`: the share of this pool in the answers, relative to the other weights of its tier. A pool with weight 0 is never answered.',
    ),
})

export type NestedSettings = z.infer<typeof nestedSchema>

const poolOptionsSchema = z.strictObject({
  endpoints: z
    .array(endpointSchema)
    .prefault([])
    .describe('The endpoints of the pool. A pool that needs no other key can be just this list.'),
  sources: poolSourcesSchema,
  all_while_any_up: switchSchema
    .optional()
    .describe('Whether all endpoints of the pool are answered as long as one of them is up. Default: `off`.'),
  min_healthy: integerBetween(1, 10_000)
    .optional()
    .describe(
      'While fewer endpoints than this are up, the pool is skipped if another pool has enough. IPv4 and IPv6 are counted separately. See docs/configuration.md#pools. Default: none.',
    ),
})

const poolSchema = z.union([z.array(endpointSchema), nestedSchema, poolOptionsSchema], {
  error: 'expected a list of endpoints\nfor example [192.0.2.10], or { service: NAME }',
})

/** The endpoints of a pool, or the service that it stands for. */
export type PoolSettings = z.infer<typeof poolSchema>

const serviceSchema = z.strictObject({
  policy: policySchema.describe(
    'How the service chooses among its pools and endpoints, such as `nearest` or `[{ failover: [[fra, iad], sin] }, nearest, weighted]`. See docs/configuration.md#policy.',
  ),
  checks: checkRulesSchema
    .prefault([])
    .describe(
      'The checks that every endpoint must pass. Without checks, endpoints are always up. See docs/configuration.md#checks-of-a-service.',
    ),
  answers: z
    .union([integerBetween(1, 64), z.literal('all')], { error: 'expected a number of answers\n1 to 64, or all' })
    .optional()
    .describe(
      'How many addresses an answer has. `all` means as many as fit. If you write a number and that many do not fit into a UDP response, resolvers ask again over TCP. Default: the value of `min_answers` if the policy has `weighted`, `consistent` or `round_robin`; otherwise `all`.',
    ),
  min_answers: integerBetween(1, 64)
    .prefault(1)
    .describe(
      'The smallest number of addresses in an answer. If fewer are up in the preferred pools, the next pools add theirs, by weight.',
    ),
  distinct_by: z
    .enum(['site', 'risk_group'])
    .optional()
    .describe(
      'An answer has at most one address of each site (`site`), or of the sites that share a risk group (`risk_group`). Default: none.',
    ),
  missing_family: z
    .enum(['next_site', 'same_site'])
    .prefault('same_site')
    .describe(
      'With `same_site`, AAAA queries get the site that A queries get, and an empty answer if that site has no IPv6. With `next_site`, each address family gets the best site that has it. See docs/decisions/one-site-for-both-families.md.',
    ),
  ttl: z
    .union(
      [
        ttlSchema,
        z.strictObject({
          max: ttlSchema.prefault('30s').describe('The longest TTL of an answer.'),
          min: ttlSchema
            .optional()
            .describe('The shortest TTL that the checks can cause. Default: half of `max`, but at least `1s`.'),
        }),
      ],
      { error: 'expected a TTL\nfor example 30s or { max: 30s, min: 10s }' },
    )
    .prefault('30s')
    .transform((ttl) => (typeof ttl === 'number' ? { max: ttl } : ttl))
    .describe(
      'How long resolvers may cache an answer, in whole seconds. A duration is short for `{ max: DURATION }`. The TTL gets shorter when an endpoint could change its state sooner.',
    ),
  ecs: switchSchema
    .prefault(true)
    .describe(
      'Whether clients are located by the client subnet that their resolver sends. With `off`, they are located by the address of the resolver.',
    ),
  capacity: switchSchema
    .optional()
    .describe(
      'Whether clients go to the next site when their site is full. Default: `on` if a site of the service has a capacity; otherwise `off`.',
    ),
  panic: z
    .number()
    .min(0)
    .max(1)
    .prefault(0.5)
    .describe(
      'While less than this share of the weight of a pool is up, the pool is skipped if another pool has enough. 0 turns this off.',
    ),
  on_all_down: z
    .union([z.enum(['serve_all', 'nodata', 'servfail']), serviceReferenceSchema], {
      error: 'expected serve_all, nodata, servfail, or the name of another service',
    })
    .prefault('serve_all')
    .describe(
      'What is answered when every endpoint is down. `serve_all` answers as if all were up, but leaves out addresses that seem to have no machine. `nodata` gives an empty answer, and `servfail` an error. A service, such as `sorry` or `web/fra`, answers in place of this one. Clients behind a fence stay behind it. See docs/decisions/when-everything-is-down.md.',
    ),
  pools: z
    .record(nameSchema, poolSchema)
    .describe(
      'The pool of each site, by the name of the site. A pool is a list of endpoints, or a mapping with the keys below.',
    ),
})

export type ServiceSettings = z.infer<typeof serviceSchema>

export const servicesSchema = z
  .record(nameSchema, serviceSchema)
  .prefault({})
  .describe('The services that steered names point at, by name. The service `whoami` is built in.')
