import * as z from 'zod'
import { headerNameSchema } from './check-expect.ts'
import { integerBetween, nameSchema, textSchema } from './name.ts'

/** Latitude and longitude in degrees. */
export const coordinatesSchema = z.tuple([degreesBetween('latitude', 90), degreesBetween('longitude', 180)], {
  error: 'expected [latitude, longitude]\nfor example [50.11, 8.68]',
})

/** Room for what resolvers have cached, and for clients of a site that fails. */
const MAX_UTILIZATION = 0.8

const capacityValue = integerBetween(1, 1_000_000_000)

const sourceSchema = z.strictObject({
  check: nameSchema.describe("The http or https check whose responses contain the load of the site's endpoints."),
  header: headerNameSchema.optional().describe('The header whose value is the load.'),
  json: z
    .string()
    .regex(/^(\/([^~/]|~[01])*)+$/, {
      error: 'not a JSON Pointer\na "/" before each key, as in /load/current (RFC 6901)',
    })
    .optional()
    .describe('Where in a JSON body the load is, as a JSON Pointer (RFC 6901).'),
  metric: z
    .string()
    .regex(/^[a-zA-Z_:][a-zA-Z0-9_:]*$/, {
      error: 'not the name of a metric\nlabels have a key of their own: { metric: in_flight, labels: { pool: web } }',
    })
    .optional()
    .describe('The metric whose samples add up to the load, if the body is in the text format of Prometheus.'),
  labels: z
    .record(z.string().regex(/^[a-zA-Z_][a-zA-Z0-9_]*$/, { error: 'not the name of a label' }), z.string())
    .optional()
    .describe('metric: labels that a sample must have to count. By default all samples count.'),
  combine: z
    .enum(['sum', 'mean', 'max'])
    .prefault('sum')
    .describe(
      'How the load of the site is computed from the loads of its endpoints: their sum, their mean, or the largest.',
    ),
})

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
            'The load at which the site is full: answers per second over all services and servers, or in `unit`.',
          ),
        max_utilization: z
          .number()
          .gt(0)
          .max(1)
          .prefault(MAX_UTILIZATION)
          .describe('The share of `value` up to which the site is filled. Clients above it go to the next site.'),
        unit: z
          .string()
          .regex(/^[!-~]([ -~]{0,38}[!-~])?$/, { error: 'a unit is up to 40 characters of printable ASCII' })
          .optional()
          .describe('The unit of `value`, for display. By default queries, or the name of the source.'),
        source: z
          .union([z.literal('queries'), sourceSchema], {
            error: 'expected the source of the load\nqueries, or { check: NAME, header: X-Load }',
          })
          .prefault('queries')
          .describe(
            "The source of a site's load: the server counts queries, or a check reads the load from the endpoints.",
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

export type CapacitySettings = z.infer<typeof capacitySchema>

export const siteSchema = z.strictObject({
  title: textSchema
    .max(40, { error: 'a title has at most 40 characters' })
    .optional()
    .describe('What the dashboard and `notify` call the site, such as Frankfurt. By default its name.'),
  at: coordinatesSchema
    .optional()
    .describe('Where the site is: [latitude, longitude] in degrees, north and east positive.'),
  country: z
    .string()
    .regex(/^[A-Z]{2}$/, { error: 'not a country code\ntwo capital letters, as in ISO 3166-1: DE, US, SG' })
    .optional()
    .describe(
      'The country of the site, ISO 3166-1 alpha-2. Without `at`, the site is placed in the middle of the country.',
    ),
  capacity: capacitySchema
    .optional()
    .describe('How many answers per second the site can take: a number, or { value, max_utilization, unit, source }.'),
  client_subnet: textSchema
    .optional()
    .describe('A network of typical clients of the site. An `alias` in its pools is resolved as for these clients.'),
  risk_groups: z
    .array(textSchema)
    .prefault([])
    .describe('Risks that the site shares with other sites: a provider, a power feed.'),
})

function degreesBetween(what: string, max: number): z.ZodType<number> {
  const error = `${what} is a number of degrees from -${max} to ${max}`
  return z.number({ error }).min(-max, { error }).max(max, { error })
}
