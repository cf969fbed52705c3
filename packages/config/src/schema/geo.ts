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
    .describe(
      'The sites for these clients, most preferred first. The policy steps `nearest`, `latency` and `geo` use this order instead of their own. With `nearest` and `latency`, other sites follow by their distance from the first. If a fence applies to a client, the client still gets only the sites that the fence allows.',
    ),
  vantage: nameSchema
    .optional()
    .describe(
      'The vantage whose checks decide which endpoints are up for the clients in this network. See docs/server.md#views. Default: none.',
    ),
  until: timeSchema
    .optional()
    .describe(
      'When the entry expires. After that time, windrose locates the clients of this network with the geo databases again. Default: never.',
    ),
  comment: z
    .string()
    .optional()
    .describe('Why the entry exists. `windrose explain` shows this comment. Default: none.'),
})

/** One entry of `geo.networks`, as parsed. */
export type NetworkSettings = z.infer<typeof networkSchema>

/** What a file of networks holds. */
export const networkFileSchema = z.array(networkSchema, {
  error: 'expected a list of networks\nfor example [{ prefix: 10.20.0.0/16, sites: [fra] }]',
})

/** How distances are measured: along `cables`, or on a `great_circle`. */
export const distanceSchema = z.enum(['cables', 'great_circle'])
/** One of the ways to measure distances. */
export type Distance = z.infer<typeof distanceSchema>

/** The section `geo`. */
export const geoSchema = z
  .strictObject({
    databases: z
      .array(pathSchema)
      .min(1)
      .optional()
      .describe(
        "The MMDB files and geofeeds that locate clients. windrose searches the files in this order, and uses the first one that contains the client's address. The word `included` means the database that comes with windrose. See docs/services.md#geo. Default: `[included]`.",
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
        'Client networks for which you choose the sites yourself, such as the networks of your offices. These entries win over the geo databases. In place of an entry, you can write the path of a file with many entries. That file is a YAML list, a CSV file or a geofeed.',
      ),
    areas: z
      .record(nameSchema, z.array(textSchema).min(1))
      .prefault({})
      .describe(
        'Your own names for groups of areas, such as `{ benelux: [country:BE, country:NL, country:LU] }`. Policies, vantages and guarantees can use these names. The name `eea` stands for the European Economic Area, unless you define it here. See docs/how-to/steer-by-area.md#give-several-areas-a-name.',
      ),
    distance: distanceSchema
      .optional()
      .describe(
        'How the distance to a site or vantage is measured. `cables` estimates the length of the route along the main sea cables between continents. `great_circle` takes the shortest line on the globe. Default: `cables`.',
      ),
    learnt: pathSchema
      .optional()
      .describe(
        'The file that `windrose learn` writes from the round-trip times of real users. With this file, windrose can send clients to a site that is faster than their nearest site. See docs/how-to/learn-from-users.md. Default: none.',
      ),
    preferred_sites: integerBetween(1, 16)
      .prefault(3)
      .describe(
        "How many of a client's nearest sites windrose ranks by their distance from the client. The others follow by their distance from the nearest site. A higher number narrows ECS scopes.",
      ),
  })
  .prefault({})
  .describe('How windrose finds the location of a client.')
