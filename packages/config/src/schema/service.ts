import * as z from 'zod'
import { checkRulesSchema } from './check-rule.ts'
import { durationBetween, ttlSchema } from './duration.ts'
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
        'The IP address that clients get for this endpoint. In each endpoint, set exactly one of the keys `address`, `cname` and `alias`. Default: none.',
      ),
    cname: domainSchema
      .optional()
      .describe('A host name that clients get as a CNAME record, in place of an address. Default: none.'),
    alias: domainSchema
      .optional()
      .describe(
        'A host name that the server looks up. Clients get the addresses of that name. Unlike a CNAME, an alias also works at the apex of a zone. See docs/services.md#aliases. Default: none.',
      ),
    weight: integerBetween(0, 65_535)
      .prefault(1)
      .describe(
        "The endpoint's share of the clients, relative to the weights of the other endpoints. If weights differ, each answer has one address, chosen by weight. If you ask for several addresses, weights only set their order. An endpoint with weight 0 is never in an answer.",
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
        "Makes probes connect to this address instead of the endpoint's own address. For example, write the private address of an endpoint that is behind NAT. The Host header still contains the endpoint's own address or name, and the certificate is still verified against that address or name. Default: the address or name of the endpoint.",
      ),
  })
  .refine(({ address, cname, alias }) => [address, cname, alias].filter((value) => value !== undefined).length === 1, {
    error: 'an endpoint has one of "address", "cname" and "alias"',
  })
  .meta({ title: 'endpoint' })

const endpointSchema = z
  .union([addressSchema, endpointOptionsSchema], {
    error: 'expected an endpoint\nan address, { address: ADDRESS, weight: 1 }, { cname: NAME } or { alias: NAME }',
  })
  .transform((endpoint) => (typeof endpoint === 'string' ? { address: endpoint, weight: 1 } : endpoint))

/** One endpoint of a pool, as parsed. */
export type EndpointSettings = z.infer<typeof endpointSchema>

const nestedSchema = z.strictObject({
  service: serviceReferenceSchema.describe(
    'Uses another service in place of a list of endpoints, as in `fra: { service: web-fra }`. That service chooses the addresses, with its own policy and checks. Besides `service`, you may set only `weight` in this pool. See docs/services.md#services-in-services. Default: none.',
  ),
  weight: integerBetween(0, 65_535)
    .prefault(1)
    .describe(
      "The weight of the pool. You can set it only in a pool that sets `service`. If the policy prefers several pools equally, the weights set each pool's share of the answers. A pool with weight 0 is never in an answer.",
    ),
})

/** A pool that stands for another service, as parsed. */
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
      'With `on`, the whole pool stays in the answers while at least one of its endpoints is up. Clients then also get endpoints that are down. Default: `off`.',
    ),
  min_healthy: integerBetween(1, 10_000)
    .optional()
    .describe(
      'How many endpoints of the pool must be up. If fewer are up, clients go to another pool that has enough endpoints up. If there is no such pool, the clients stay. IPv4 and IPv6 endpoints are counted separately. See docs/services.md#pools. Default: none.',
    ),
})

const poolSchema = z.union([z.array(endpointSchema), nestedSchema, poolOptionsSchema], {
  error: 'expected a list of endpoints\nfor example [192.0.2.10], or { service: NAME }',
})

/** The endpoints of a pool, or the service that it stands for. */
export type PoolSettings = z.infer<typeof poolSchema>

const serviceSchema = z.strictObject({
  policy: policySchema.describe(
    'How the service chooses among its pools and endpoints. A policy is one step, such as `nearest`, or a list of steps. For example, `[{ failover: [[fra, iad], sin] }, nearest, weighted]` has three steps. The first prefers `fra` and `iad` to `sin`. The second takes the nearer of `fra` and `iad`. The third picks an endpoint at that site by weight. See docs/services.md#policy.',
  ),
  checks: checkRulesSchema
    .prefault([])
    .describe(
      'The checks that every endpoint must pass. Without checks, endpoints are always up. See docs/services.md#checks-of-a-service.',
    ),
  answers: z
    .union([integerBetween(1, 64), z.literal('all')], { error: 'expected a number of answers\n1 to 64, or all' })
    .optional()
    .describe(
      'How many addresses an answer contains. `all` means as many addresses as fit into the response. If you write a number that is too large for a UDP response, resolvers ask again over TCP. Default: if the policy contains the step `weighted`, `consistent` or `round_robin`, the value of `min_answers`. Otherwise `all`, but `1` if an answer would have endpoints with different weights and `min_answers` is not set.',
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
      'Takes the addresses in an answer from different sites, so that the addresses are unlikely to fail together. With `site`, an answer contains at most one address from each site. `risk_group` works like `site`, but two sites count as one if they list the same name under `risk_groups`. Default: none.',
    ),
  missing_family: z
    .enum(['next_site', 'same_site'])
    .prefault('same_site')
    .describe(
      'What clients get if their site has only IPv4 endpoints, or only IPv6 endpoints. With `same_site`, a client gets the same site for AAAA as for A. If that site has no IPv6 endpoint, the AAAA answer is empty. With `next_site`, windrose chooses the site separately for A and for AAAA, so the two sites can differ. It always does that if no site has both families. See docs/decisions/one-site-for-both-families.md.',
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
      'How long resolvers may cache an answer, in whole seconds. `ttl: 30s` is short for `ttl: { max: 30s }`. The actual TTL can be shorter than `max`, because windrose derives the TTL from the time that the checks need to find a failure. The TTL always stays between `min` and `max`. See docs/what-happens-when.md#how-long-a-failover-takes.',
    ),
  linger: durationBetween(0, 3_600_000)
    .optional()
    // The hash of a revision covers this value, and has 0 for a service without the key.
    .transform((ms) => (ms === 0 ? 'none' : (ms ?? 0)))
    .describe(
      'How long programs keep an address beyond its TTL, as browsers and Java do. A deploy and `drain --wait` wait that much longer, unless the target is down. It changes no answer, and closes no connection. See docs/how-to/deploy-without-errors.md. Default: `70s`.',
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
      'The share of a pool that must be up for the pool to keep all its clients. Each endpoint counts with its weight. For example, with `0.5` and four endpoints of equal weight, two endpoints must be up. If a pool falls below this share, it loses clients to another pool that has enough endpoints up. If there is no such pool, the clients stay. 0 turns this rule off.',
    ),
  below_panic: z
    .enum(['share', 'move_all'])
    .optional()
    .describe(
      'How many clients a pool loses when it is below `panic`. With `share`, it sheds clients in proportion: with `panic: 0.5` and a quarter of its endpoints up, it keeps half of its clients. With `move_all`, it loses all clients. All clients also leave at once if the next pool is a later tier of `failover`, or if the pool is below `min_healthy`. Default: `share`.',
    ),
  on_all_down: z
    .union([z.enum(['serve_all', 'nodata', 'servfail']), serviceReferenceSchema], {
      error: 'expected serve_all, nodata, servfail, or the name of another service',
    })
    .prefault('serve_all')
    .describe(
      'What clients get when every endpoint is down. With `serve_all`, the server answers as if the failed endpoints were up. It uses two kinds of address only if it has no others: addresses that have never worked, and addresses that send no packet back while others respond. `nodata` gives an empty answer, and `servfail` gives SERVFAIL. If you name another service, such as `sorry` or `web/fra`, that service answers instead. In every case, a client that has a fence gets only the sites that the fence allows. See docs/decisions/when-everything-is-down.md.',
    ),
  pools: z
    .record(nameSchema, poolSchema)
    .describe(
      'The pools of the service. Each key is the name of a site, as in `{ fra: [192.0.2.10] }`. A pool is a list of endpoints, or a mapping with the keys below.',
    ),
})

/** One entry of the section `services`, as parsed. */
export type ServiceSettings = z.infer<typeof serviceSchema>

/** The section `services`. */
export const servicesSchema = z
  .record(nameSchema, serviceSchema)
  .prefault({})
  .describe(
    'The services that steered names point at, by name. The service `whoami` is built in. Query `whoami` to find out which client address the server sees, and where the server locates that address.',
  )
