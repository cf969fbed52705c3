import * as z from 'zod'
import { integerBetween, nameSchema, textSchema } from './name.ts'
import { timeSchema } from './time.ts'

const networkSchema = z.strictObject({
  prefix: textSchema.describe('The clients: an IPv4 or IPv6 prefix, or one address. The longest prefix wins.'),
  sites: z.array(nameSchema).min(1).describe('Their sites in order, most preferred first.'),
  vantage: nameSchema.optional().describe('The vantage whose view of the endpoints applies to them.'),
  until: timeSchema
    .optional()
    .describe(
      'When the entry expires; after that the databases locate these clients again. A date (00:00 UTC) or a time.',
    ),
  comment: z.string().optional().describe('The reason. `windrose explain` shows it.'),
})

export type NetworkSettings = z.infer<typeof networkSchema>

/** What a file of networks holds. */
export const networkFileSchema = z.array(networkSchema, {
  error: 'expected a list of networks\nfor example [{ prefix: 10.20.0.0/16, sites: [fra] }]',
})

export const distanceSchema = z.enum(['cables', 'great_circle'])
export type Distance = z.infer<typeof distanceSchema>

export const geoSchema = z
  .strictObject({
    databases: z
      .array(textSchema)
      .min(1)
      .optional()
      .describe(
        'MMDB files and geofeeds that locate clients; the first one that has an address decides. Relative to this file. The word `included` stands for the database that comes with windrose, which is the default.',
      ),
    networks: z
      .array(
        z.union([textSchema, networkSchema], {
          error:
            'expected a network\n{ prefix: 10.20.0.0/16, sites: [fra] }, or the path of a file with a list of them',
        }),
      )
      .prefault([])
      .describe(
        'Networks whose sites are set here; they take precedence over the databases. A string is the path of a YAML list of networks, a CSV file or a geofeed.',
      ),
    areas: z
      .record(nameSchema, z.array(textSchema).min(1))
      .prefault({})
      .describe(
        'Your own names for groups of areas, for use in policies and vantages: { benelux: [country:BE, country:NL, country:LU] }.',
      ),
    distance: distanceSchema
      .optional()
      .describe(
        'How the nearest site or vantage is found: along the main cables (the default), or by the great circle.',
      ),
    learnt: textSchema
      .optional()
      .describe(
        'The file that `windrose learn` writes: round trips of real users correct the distances. Relative to this file.',
      ),
    preferred_sites: integerBetween(1, 16)
      .prefault(3)
      .describe('How many of the nearest sites are ordered for each client; the others follow in one common order.'),
  })
  .prefault({})
  .describe('Where clients are.')
