import * as z from 'zod'
import { type BodyOf, share } from './fields.ts'
import { countryParts, MoveBody, SimulationBody, SiteShareBody, WeightedBody } from './simulation.ts'

export type ClientsBody = BodyOf<typeof ClientsBody>
export const ClientsBody = z.object({
  service: z.string(),
  type: z.enum(['A', 'AAAA']),
  units: z.number().describe('number of /24 networks with a known country; /48 networks for AAAA'),
  before: z
    .array(SiteShareBody)
    .describe('shares with everything healthy, largest first; in a drain preview, the current shares'),
  after: z.array(SiteShareBody).describe('current shares; in a drain preview, the shares during the drain'),
  moved: share,
  moves: z.array(MoveBody).describe('largest first'),
  weighted: WeightedBody,
  loads: SimulationBody.shape.loads.describe(
    'in a drain preview, the load of each site with a capacity, before and during the drain; otherwise empty',
  ),
  countries: z
    .record(
      z.string(),
      z.object({ units: z.number(), before: z.array(SiteShareBody), after: z.array(SiteShareBody), ...countryParts }),
    )
    .describe('by ISO 3166-1 code; ?? for clients whose country is unknown'),
})
