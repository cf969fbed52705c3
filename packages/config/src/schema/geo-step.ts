import * as z from 'zod'
import { switchSchema } from './name.ts'

/** A `geo` step, as written in the file. `Step` is what a policy is made of. */
export interface GeoStepSettings<Step> {
  /** By what stands for the clients: `country:DE`, `10.20.0.0/16`, `default`. */
  readonly areas: Readonly<Record<string, GeoAreaSettings<Step>>>
  /** For the areas that do not set it. */
  readonly fence: boolean
}

/** What the clients of an area get. */
export interface GeoAreaSettings<Step> {
  /** Tiers of sites, most preferred first. */
  readonly sites: readonly (string | readonly string[])[]
  readonly fence?: boolean | undefined
  /** They get an empty answer. */
  readonly isRefused?: true
  /** With `isRefused`: it was a team's fence, and the platform has removed its last site. */
  readonly isClosed?: true
  /** Steps that follow for these clients, in place of the service's. */
  readonly policy?: readonly Step[] | undefined
}

/** The schema of the step, from those of a tier and of a policy: an area may have one of its own. */
export function geoStepSchema<Step>(
  tier: z.ZodType<string | readonly string[]>,
  policy: z.ZodType<readonly Step[]>,
): z.ZodType<GeoStepSettings<Step>> {
  const sites = z.array(tier)
  const area: z.ZodType<GeoAreaSettings<Step>> = z
    .union(
      [
        z.literal('nodata'),
        sites,
        z.strictObject({
          sites: sites.describe(
            'The sites of the area, most preferred first. To prefer several sites equally, put them into an inner list, as in `[[fra, iad], sin]`.',
          ),
          fence: switchSchema
            .optional()
            .describe(
              'Whether the clients of this area get only the listed sites, even when all those sites are down. Default: the value of `step.geo.fence`.',
            ),
          policy: policy
            .optional()
            .describe(
              'A policy for the clients of this area only. For these clients, it replaces the steps that follow the `geo` step. Default: the steps that follow the `geo` step.',
            ),
        }),
      ],
      {
        error:
          'expected sites in order\nfor example [fra, iad], [[fra, iad], sin] or { sites: [fra], fence: on }; or nodata',
      },
    )
    .transform((written): GeoAreaSettings<Step> => {
      if (written === 'nodata') return { sites: [], isRefused: true }
      return 'length' in written ? { sites: written } : written
    })
  return z.strictObject({
    areas: z
      .record(z.string(), area, {
        error: 'expected areas with their sites\nfor example { "country:DE": [fra], default: [iad] }',
      })
      .describe(
        'The sites for each area, most preferred first. If a client is in several areas, the most specific area applies. These are the kinds of area, from most to least specific: a network (`10.20.0.0/16`), an AS (`asn:64500`), a city (`city:DE/Berlin`), a state or province (`subdivision:US/CA`), a country (`country:DE`), a continent (`continent:EU`), and all other clients (`default`). You must list `default`. You can also use a name from `geo.areas` as an area. If you write `nodata` in place of the sites, the clients of that area get an empty answer.',
      ),
    fence: switchSchema
      .prefault(false)
      .describe(
        'Whether every area of this step has a fence. With a fence, clients get only the sites of their area, even when all those sites are down. An area can override this key with its own `fence`.',
      ),
  })
}
