import { readDuration } from '@windrose/text'
import * as z from 'zod'
import { type BodyOf, named, type RouteTable } from '../route.ts'
import { author, textFor, time } from './fields.ts'

const endpointIds = () => z.array(z.string()).describe('as service/site/address')

/** The response of `PUT /api/v1/services/{service}/pools/{site}/sources/{source}`, and of similar routes. */
export type ListingBody = BodyOf<typeof ListingBody>
export const ListingBody = named('ListingBody', () =>
  z
    .object({
      added: endpointIds(),
      removed: endpointIds(),
      held: z
        .array(z.object({ endpoint: z.string(), until: time }))
        .describe('healthy endpoints that the source no longer lists; they stay until the grace period ends'),
      refused: z
        .array(z.object({ service: z.string().exactOptional(), host: z.string().exactOptional(), problem: z.string() }))
        .describe('refused entries of "lists"; their services keep their last lists'),
      refusedAddresses: z
        .array(
          z.object({
            service: z.string().exactOptional(),
            host: z.string().exactOptional(),
            address: z.string(),
            problem: z.string(),
          }),
        )
        .exactOptional()
        .describe('refused addresses in entries of "lists"; the other addresses of their services count'),
      expiresAt: time.exactOptional().describe('when the endpoints are removed, unless they are listed again'),
      ignoredWeight: z
        .string()
        .exactOptional()
        .describe('when one endpoint is added with a weight: why that weight has no effect'),
      kept: endpointIds()
        .exactOptional()
        .describe(
          'when one endpoint is removed: its id, if it stays because the configuration or another source has it',
        ),
      warnings: z.array(z.string()),
    })
    .describe('What a request has changed in the lists of a source.'),
)

/** The endpoints that one source lists for one pool. */
export type SourceListBody = BodyOf<typeof SourceListBody>
export const SourceListBody = named('SourceListBody', () =>
  z
    .object({
      service: z.string(),
      site: z.string(),
      source: z.string(),
      endpoints: z.array(
        z.object({
          address: z.string(),
          weight: z.number(),
          standby: z
            .boolean()
            .exactOptional()
            .describe('of a later SRV priority: answered only when nothing else is up'),
          ready: z.boolean().exactOptional().describe('false if the source reports it as not ready'),
          heldUntil: time.exactOptional().describe('the source no longer lists it; it stays until this time'),
        }),
      ),
      author: z.string(),
      server: z.string().describe('the server that took the list'),
      listedAt: time.describe('when the source last sent the list'),
      expiresAt: time.exactOptional(),
      staleAt: time.exactOptional().describe('from this time on, the list counts as stale'),
      failure: z.string().exactOptional().describe('why this server refused the last list, or could not read it'),
    })
    .describe('The endpoints that one source has in one pool.'),
)

/** The response of `GET /api/v1/sources`. */
export type SourcesBody = BodyOf<typeof SourcesBody>
export const SourcesBody = named('SourcesBody', () => z.object({ now: time, lists: z.array(SourceListBody()) }))

const service = z.string().max(255).describe('the name of a service')
const site = z.string().max(63).describe('the name of a site')
const address = z.string().max(64).describe('an IP address')
const force = z.boolean().default(false).describe('true or false; true removes endpoints without a grace period')

/** Names with a colon belong to windrose, such as `file:` and `endpoint:`. */
const ownSource = z
  .string()
  .regex(/^[\w.-]{1,63}$/)
  .describe('a name of 1 to 63 letters, digits, "_", "-" and "."')
const anySource = z
  .string()
  .regex(/^[\w.:-]{1,255}$/)
  .describe('the name of a source, as "windrose source list" shows it')

const span = textFor(readDuration)
  .pipe(
    z
      .number()
      .min(1000)
      .max(365 * 86_400_000),
  )
  .optional()
  .describe('a duration from 1s to 365d, such as 10m')

const weighted = z.strictObject({ address: z.string(), weight: z.number().optional() })

const endpoints = z.array(z.union([z.string(), weighted])).describe('a list of IP addresses, or of { address, weight }')

const siteEndpoints = z
  .array(z.union([z.string(), weighted.extend({ ready: z.boolean().nullish(), routedHost: z.string().optional() })]))
  .describe(
    'a list of IP addresses, or of { address, weight, ready, routedHost }; "ready": false counts as a failed check, and HTTP checks without a host ask for "routedHost"',
  )

const entry = z
  .strictObject({
    service: service.exactOptional(),
    host: z.string().max(255).exactOptional(),
    endpoints: siteEndpoints,
    lacksAddress: z
      .boolean()
      .exactOptional()
      .describe('with no endpoints: the host is not deleted, but has lost its address, so its end is paged'),
  })
  .refine((sent) => (sent.service === undefined) !== (sent.host === undefined))

/** A thousand endpoints. */
const POOL_LIMITS = { maxBodyKib: 1024 } as const
/** 10,000 lists with long host names, and 50,000 endpoints with weights. */
const SITE_LIMITS = { maxBodyKib: 8 * 1024, maxBodyValues: 250_000, quota: 'listings' } as const

/** Routes with which sources list endpoints. */
export const SOURCE_ROUTES = {
  'GET /api/v1/sources': {
    summary: 'List the endpoints of all sources',
    role: 'read',
    input: z.strictObject({ service: service.optional(), site: site.optional() }),
    output: SourcesBody,
  },
  'PUT /api/v1/services/{service}/pools/{site}/sources/{source}': {
    summary: 'Replace the endpoints that a source has in a pool',
    role: 'register',
    touches: 'services',
    input: z.strictObject({
      service,
      site,
      source: ownSource,
      endpoints,
      for: span,
      force,
      author,
    }),
    output: ListingBody,
    errors: [404, 429],
    ...POOL_LIMITS,
  },
  'DELETE /api/v1/services/{service}/pools/{site}/sources/{source}': {
    summary: 'Remove the endpoints that a source has in a pool, without a grace period',
    role: 'register',
    touches: 'services',
    input: z.strictObject({
      service,
      site,
      source: anySource,
      author,
    }),
    output: ListingBody,
    errors: [404],
    ...POOL_LIMITS,
  },
  'PUT /api/v1/services/{service}/pools/{site}/endpoints/{address}': {
    summary: 'Add or renew one endpoint, as a source of its own',
    role: 'register',
    touches: 'services',
    input: z.strictObject({
      service,
      site,
      address,
      weight: z.int().min(0).max(65_535).optional().describe('a whole number from 0 to 65535'),
      for: span,
      author,
    }),
    output: ListingBody,
    errors: [404, 429],
  },
  'DELETE /api/v1/services/{service}/pools/{site}/endpoints/{address}': {
    summary: 'Remove an endpoint that was added on its own',
    role: 'register',
    touches: 'services',
    input: z.strictObject({
      service,
      site,
      address,
      author,
    }),
    output: ListingBody,
    errors: [404],
  },
  'PUT /api/v1/sites/{site}/sources/{source}': {
    summary: 'Replace all lists that a source has at a site',
    role: 'register',
    touches: 'services',
    input: z.strictObject({
      site,
      source: ownSource,
      lists: z.array(entry).max(10_000).describe('at most 10000 of { service, endpoints } or { host, endpoints }'),
      staleAfter: span,
      force,
      author,
    }),
    output: ListingBody,
    errors: [404, 429, 503],
    ...SITE_LIMITS,
  },
  'DELETE /api/v1/sites/{site}/sources/{source}': {
    summary: 'Retire a source: remove all its endpoints at a site, without a grace period',
    role: 'register',
    touches: 'services',
    input: z.strictObject({ site, source: anySource, author }),
    output: ListingBody,
    errors: [404, 503],
    ...SITE_LIMITS,
  },
} as const satisfies RouteTable
