import { readDuration } from '@windrose/text'
import * as z from 'zod'
import { line, textFor } from './request-fields.ts'

const service = z.string().max(255).describe('the name of a service')
const site = z.string().max(63).describe('the name of a site')
const address = z.string().max(64).describe('an IP address')
const author = line.default('').describe('a name of at most 500 characters; used only with the token of state_dir')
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

const endpoints = z
  .array(z.union([z.string(), z.strictObject({ address: z.string(), weight: z.number().optional() })]))
  .describe('a list of IP addresses, or of { address, weight }')

const entry = z
  .strictObject({ service: service.exactOptional(), host: z.string().max(255).exactOptional(), endpoints })
  .refine((sent) => (sent.service === undefined) !== (sent.host === undefined))

/** The requests with which sources list endpoints. */
export const SOURCE_REQUESTS = {
  'GET /api/v1/sources': z.strictObject({ service: service.optional(), site: site.optional() }),
  'PUT /api/v1/services/{service}/pools/{site}/sources/{source}': z.strictObject({
    service,
    site,
    source: ownSource,
    endpoints,
    for: span,
    force,
    author,
  }),
  'DELETE /api/v1/services/{service}/pools/{site}/sources/{source}': z.strictObject({
    service,
    site,
    source: anySource,
    author,
  }),
  'PUT /api/v1/services/{service}/pools/{site}/endpoints/{address}': z.strictObject({
    service,
    site,
    address,
    weight: z.int().min(0).max(65_535).optional().describe('a whole number from 0 to 65535'),
    for: span,
    author,
  }),
  'DELETE /api/v1/services/{service}/pools/{site}/endpoints/{address}': z.strictObject({
    service,
    site,
    address,
    author,
  }),
  'PUT /api/v1/sites/{site}/sources/{source}': z.strictObject({
    site,
    source: ownSource,
    lists: z.array(entry).max(10_000).describe('at most 10000 of { service, endpoints } or { host, endpoints }'),
    staleAfter: span,
    force,
    author,
  }),
  'DELETE /api/v1/sites/{site}/sources/{source}': z.strictObject({ site, source: anySource, author }),
} as const
