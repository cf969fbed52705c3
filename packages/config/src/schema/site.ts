import * as z from 'zod'
import { headerNameSchema } from './check-expect.ts'
import { integerBetween, nameSchema, prefixSchema, textSchema } from './name.ts'

/** Latitude and longitude in degrees. */
export const coordinatesSchema = z
  .tuple([degreesBetween('latitude', 90), degreesBetween('longitude', 180)], {
    error: 'expected [latitude, longitude]\nfor example [50.11, 8.68]',
  })
  .meta({ title: 'coordinates' })

/** Room for what resolvers have cached, and for clients of a site that fails. */
const MAX_UTILIZATION = 0.8

const capacityValue = integerBetween(1, 1_000_000_000)

const sourceSchema = z.strictObject({
  check: nameSchema.describe(
    'The `http` or `https` check whose responses contain the load. To say where in the response the load is, also set one of `header`, `json` and `metric`.',
  ),
  header: headerNameSchema
    .optional()
    .describe('The name of the response header that contains the load. Default: none.'),
  json: z
    .string()
    .regex(/^(\/([^~/]|~[01])*)+$/, {
      error: 'not a JSON Pointer\na "/" before each key, as in /load/current (RFC 6901)',
    })
    .optional()
    .describe('Where the load is in a JSON body, as a JSON Pointer (RFC 6901) such as `/load/current`. Default: none.'),
  metric: z
    .string()
    .regex(/^[a-zA-Z_:][a-zA-Z0-9_:]*$/, {
      error: 'not the name of a metric\nlabels have a key of their own: { metric: in_flight, labels: { pool: web } }',
    })
    .optional()
    .describe(
      'The name of the metric that contains the load. The body of the response must be in the text format of Prometheus. If the metric has several samples, windrose adds them up. Default: none.',
    ),
  labels: z
    .record(z.string().regex(/^[a-zA-Z_][a-zA-Z0-9_]*$/, { error: 'not the name of a label' }), z.string())
    .optional()
    .describe(
      'Filters the samples of `metric`. windrose counts only the samples that have these labels. Default: all samples count.',
    ),
  combine: z
    .enum(['sum', 'mean', 'max'])
    .prefault('sum')
    .describe(
      'How the load of the site is computed from the loads of its endpoints: their sum, their mean, or the largest.',
    ),
})

/** Where a site's load is read, as parsed. */
export type LoadSourceSettings = z.infer<typeof sourceSchema>

const capacitySchema = z
  .union(
    [
      capacityValue,
      z.strictObject({
        value: z
          .number()
          .gt(0)
          .max(1_000_000_000)
          .describe(
            'The load at which the site is full. With `source: queries`, the load is the number of DNS answers per second that send clients to the site. The answers of all services and all servers are added up.',
          ),
        max_utilization: z
          .number()
          .gt(0)
          .max(1)
          .prefault(MAX_UTILIZATION)
          .describe(
            'How full the site may get, as a share of `value`. For example, with `0.8`, windrose begins to send clients to the next site when the load exceeds 80 % of `value`.',
          ),
        unit: z
          .string()
          .regex(/^[!-~]([ -~]{0,38}[!-~])?$/, { error: 'a unit is up to 40 characters of printable ASCII' })
          .optional()
          .describe(
            'The name of the unit of `value`, such as `requests/s`. windrose only displays this text, which may have up to 40 characters. Default: `queries` if the servers count the answers. If a check reads the load, the value of `source.header`, `source.json` or `source.metric`.',
          ),
        source: z
          .union([z.literal('queries'), sourceSchema], {
            error: 'expected the source of the load\nqueries, or { check: NAME, header: X-Load }',
          })
          .prefault('queries')
          .describe(
            'How windrose measures the load of the site. With `queries`, the servers count the answers that send clients to the site. To let a check read the load from the endpoints instead, write a mapping such as `{ check: https, header: X-Load }`.',
          ),
      }),
    ],
    { error: 'expected a capacity\na number of answers per second, or { value: 4000, max_utilization: 0.8 }' },
  )
  .transform((capacity) =>
    typeof capacity === 'number'
      ? { value: capacity, max_utilization: MAX_UTILIZATION, source: 'queries' as const }
      : capacity,
  )

/** The capacity of a site, as parsed. */
export type CapacitySettings = z.infer<typeof capacitySchema>

/** One entry of the section `sites`. */
export const siteSchema = z.strictObject({
  title: textSchema
    .max(40, { error: 'a title has at most 40 characters' })
    .optional()
    .describe(
      'What the dashboard and notifications call the site, such as `Frankfurt`. Default: the name of the site.',
    ),
  at: coordinatesSchema
    .optional()
    .describe(
      'The location of the site. Default: the centre of the country in `country`. If several sites of a country lack `at`, a site that is named after an airport there, such as `sjc` or `sjc2`, is at that airport.',
    ),
  country: z
    .string()
    .regex(/^[A-Z]{2}$/, { error: 'not a country code\ntwo capital letters, as in ISO 3166-1: DE, US, SG' })
    .optional()
    .describe('The country of the site, as a two-letter code in capitals (ISO 3166-1), such as `DE`. Default: none.'),
  capacity: capacitySchema
    .optional()
    .describe(
      'How much load the site can take. If you write only a number, the load is measured in DNS answers. For example, `4000` means that the site can take the clients of 4,000 answers per second. See docs/how-to/capacity.md. Default: no limit.',
    ),
  client_subnet: prefixSchema
    .optional()
    .describe(
      'A network that contains typical clients of this site, such as `84.160.0.0/24`. This key matters for endpoints with `alias`, whose addresses the server looks up in the DNS. When the server looks up an alias of this site, it sends this network as the client subnet (ECS). A CDN can then return addresses that suit those clients. See docs/services.md#aliases. Default: none.',
    ),
  risk_groups: z
    .array(textSchema)
    .prefault([])
    .describe(
      'Names of things that the site shares with other sites, such as a provider or a power feed. If a service has `distinct_by: risk_group`, an answer never contains addresses of two sites in the same risk group.',
    ),
})

function degreesBetween(what: string, max: number): z.ZodType<number> {
  const error = `${what} is a number of degrees from -${max} to ${max}`
  return z.number({ error }).min(-max, { error }).max(max, { error })
}
