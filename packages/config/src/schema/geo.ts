import * as z from 'zod'
import { integerBetween, nameSchema, pathSchema, prefixSchema, textSchema } from './name.ts'
import { timeSchema } from './time.ts'

const networkSchema = z.strictObject({
  prefix: prefixSchema.describe(
    'The network of the clients, or one address. If several entries match a client, the longest prefix wins.',
  ),
  sites: z
    .array(nameSchema)
    .min(1)
    .describe('The sites for these clients, most preferred first. Only a fence overrides them.'),
  vantage: nameSchema
    .optional()
    .describe('The vantage whose checks decide for these clients. See docs/configuration.md#views. Default: none.'),
  until: timeSchema
    .optional()
    .describe('When the entry expires. After that, the databases locate these clients again. Default: never.'),
  comment: z.string().optional().describe('Why the entry exists. `windrose explain` shows it. Default: none.'),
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
      .array(pathSchema)
      .min(1)
      .optional()
      .describe(
        'The MMDB files and geofeeds that locate clients. The first one that knows a client decides. The word `included` means the database that comes with windrose. See docs/configuration.md#geo. Default: `[included]`.',
      ),
    networks: z
      .array(
        z.union([pathSchema, networkSchema], {
          error:
            'expected a network\n{ prefix: 10.20.0.0/16, sites: [fra] }, or the path of a file with a list of them',
        }),
      )
      .prefault([])
      .describe(
        'Networks whose sites you set yourself, such as offices. They win over the databases. A path names a file of networks: such a list in YAML, a CSV file or a geofeed.',
      ),
    areas: z
      .record(nameSchema, z.array(textSchema).min(1))
      .prefault({})
      .describe(
        'Your own names for groups of areas, such as `{ benelux: [country:BE, country:NL, country:LU] }`. Policies, vantages and guarantees can use them. See docs/how-to/steer-by-area.md#give-several-areas-a-name.',
      ),
    distance: distanceSchema
      .optional()
      .describe(
        'How the distance to a site or vantage is measured. `cables` follows the main sea cables between continents, by an estimate of this project. `great_circle` takes the shortest line on the globe. Default: `cables`.',
      ),
    learnt: pathSchema
      .optional()
      .describe(
        'The map that `windrose learn` writes. It corrects the distances by the round trips of real users. See docs/how-to/learn-from-users.md. Default: none.',
      ),
    preferred_sites: integerBetween(1, 16)
      .prefault(3)
      .describe(
        'How many of the nearest sites are ranked for each client. The other sites follow in one order for all clients.',
      ),
  })
  .prefault({})
  .describe('How clients are located.')
