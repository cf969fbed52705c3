import * as z from 'zod'
import { type BodyOf, share } from './fields.ts'
import { countryParts, MoveBody, SimulationBody, SiteShareBody, WeightedBody } from './simulation.ts'

export type ClientsBody = BodyOf<typeof ClientsBody>
export const ClientsBody = z.object({
  service: z.string(),
  type: z.enum(['A', 'AAAA']),
  units: z.number().describe('/24s with a known country; for AAAA /48s'),
  before: z.array(SiteShareBody).describe('when all is well; for a drain: now. Largest first'),
  after: z.array(SiteShareBody).describe('now; for a drain: while it is in force'),
  moved: share,
  moves: z.array(MoveBody).describe('largest first'),
  weighted: WeightedBody,
  loads: SimulationBody.shape.loads.describe(
    'for a drain: the load of each site with a capacity, now and while it is in force, from all services; otherwise empty',
  ),
  countries: z
    .record(
      z.string(),
      z.object({ units: z.number(), before: z.array(SiteShareBody), after: z.array(SiteShareBody), ...countryParts }),
    )
    .describe('by ISO 3166-1 code; ?? for clients whose country is unknown'),
})
