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
        'The IP address that clients get for this endpoint. An endpoint has exactly one of `address`, `cname` and `alias`. Default: none.',
      ),
    cname: domainSchema
      .optional()
      .describe('A host name that clients get as a CNAME record, in place of an address. Default: none.'),
    alias: domainSchema
      .optional()
      .describe(
        'A host name that the server looks up. Clients get the addresses of that name. Unlike a CNAME, an alias also works at the apex of a zone. See docs/configuration.md#aliases. Default: none.',
      ),
    weight: integerBetween(0, 65_535)
      .prefault(1)
      .describe(
        "The endpoint's share of the clients, relative to the weights of the other endpoints. Weights split the clients only if the policy has `weighted` or `consistent`. An endpoint with weight 0 is never in an answer.",
      ),
    standby: switchSchema
      .optional()
      .describe(
        'Whether the endpoint is a backup. Clients get a standby endpoint only when nothing else is up. Default: `off`.',
      ),
    checks: checkRulesSchema
      .optional()
      .describe(
        'The checks of this endpoint. For this endpoint, they replace the checks of the service. Default: the checks of the service.',
      ),
    check_address: addressSchema
      .optional()
      .describe(
        "The address that probes connect to in place of the endpoint, such as the endpoint's private address behind NAT. For the Host header and to verify the certificate, probes still use the endpoint's own address or name. Default: the address or name of the endpoint.",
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
    'Makes another service act as this pool. That service chooses the addresses, with its own policy and checks. The only other key that such a pool may have is `weight`. See docs/configuration.md#services-in-services. Default: none.',
  ),
  weight: integerBetween(0, 65_535)
    .prefault(1)
    .describe(
      "The weight of a pool that has the key `service`. If the policy prefers several pools equally, the weights set each pool's share of the answers. A pool with weight 0 is never in an answer.",
    ),
})

export type NestedSettings = z.infer<typeof nestedSchema>

const poolOptionsSchema = z.strictObject({
  endpoints: z
    .array(endpointSchema)
    .prefault([])
    .describe(
      'The endpoints of the pool. If the pool needs no other key, you can write the list directly, as in `fra: [192.0.2.10]`.',
    ),
  sources: poolSourcesSchema,
  all_while_any_up: switchSchema
    .optional()
    .describe(
      'Whether endpoints that are down stay in the answers, as long as at least one endpoint of the pool is up. Default: `off`.',
    ),
  min_healthy: integerBetween(1, 10_000)
    .optional()
    .describe(
      'How many endpoints of the pool must be up. If fewer are up, clients go to another pool that has enough endpoints up. If there is no such pool, the clients stay. IPv4 and IPv6 endpoints are counted separately. See docs/configuration.md#pools. Default: none.',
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
      'How many addresses an answer has. `all` means as many addresses as fit into the response. If you write a number that is too large for a UDP response, resolvers ask again over TCP. Default: the value of `min_answers` if the policy has `weighted`, `consistent` or `round_robin`; otherwise `all`.',
    ),
  min_answers: integerBetween(1, 64)
    .prefault(1)
    .describe(
      'The smallest number of addresses in an answer. If the preferred pools have too few endpoints up, the server fills the answer with addresses from the next pools. It chooses those addresses by weight.',
    ),
  distinct_by: z
    .enum(['site', 'risk_group'])
    .optional()
    .describe(
      'Spreads the addresses of an answer over sites, so that they are unlikely to fail together. With `site`, an answer has at most one address from each site. With `risk_group`, sites that share a name in their `risk_groups` count as one site. Default: none.',
    ),
  missing_family: z
    .enum(['next_site', 'same_site'])
    .prefault('same_site')
    .describe(
      'What clients get if their site lacks IPv4 or IPv6 endpoints. With `same_site`, a client gets the same site for AAAA as for A. If that site has no IPv6 endpoint, the AAAA answer is empty. With `next_site`, windrose chooses the site separately for A and for AAAA, so the two sites can differ. See docs/decisions/one-site-for-both-families.md.',
    ),
  ttl: z
    .union(
      [
        ttlSchema,
        z.strictObject({
          max: ttlSchema.prefault('30s').describe('The longest TTL of an answer.'),
          min: ttlSchema
            .optional()
            .describe(
              'The lower limit of the TTL. windrose shortens the TTL for a service with fast checks, but not below this value. Default: half of `max`, but at least `1s`.',
            ),
        }),
      ],
      { error: 'expected a TTL\nfor example 30s or { max: 30s, min: 10s }' },
    )
    .prefault('30s')
    .transform((ttl) => (typeof ttl === 'number' ? { max: ttl } : ttl))
    .describe(
      'How long resolvers may cache an answer, in whole seconds. `ttl: 30s` is short for `ttl: { max: 30s }`. If the checks can find a failure in less time than `max`, windrose uses a shorter TTL. See docs/what-happens-when.md#how-long-a-failover-takes.',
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
      'The share of a pool that must be up, counted by the weights of the endpoints. For example, `0.5` means half of the pool. If less is up, clients go to another pool that has enough endpoints up. If there is no such pool, the clients stay. 0 turns this rule off.',
    ),
  on_all_down: z
    .union([z.enum(['serve_all', 'nodata', 'servfail']), serviceReferenceSchema], {
      error: 'expected serve_all, nodata, servfail, or the name of another service',
    })
    .prefault('serve_all')
    .describe(
      'What clients get when every endpoint is down. With `serve_all`, the server answers as if all endpoints were up. It leaves out only the addresses that have never worked, or were already unreachable before this outage. `nodata` gives an empty answer, and `servfail` gives SERVFAIL. If you name another service, such as `sorry` or `web/fra`, that service answers instead. Even then, a client with a fence gets only the sites inside its fence. See docs/decisions/when-everything-is-down.md.',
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
  .describe(
    'The services that steered names point at, by name. The built-in service `whoami` shows clients how the server sees them.',
  )
