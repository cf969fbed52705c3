import * as z from 'zod'
import { integerBetween, kilometresSchema, nameSchema, serviceReferenceSchema, textSchema } from './name.ts'

const LOST_MAX = 1000
const GUARANTEES_MAX = 100

const guaranteeSchema = z.strictObject({
  clients: z
    .union([textSchema, z.array(textSchema).min(1)], {
      error: 'expected areas\nfor example ["country:DE", "country:FR"], or all',
    })
    .prefault('all')
    .describe(
      'The clients that the guarantee is about. Write areas such as `country:DE`, names from `geo.areas`, or `all`.',
    ),
  service: serviceReferenceSchema
    .optional()
    .describe(
      'The service that the guarantee is about. Default: every service that a steered name or a template uses.',
    ),
  served_by: z
    .array(nameSchema)
    .min(1)
    .optional()
    .describe(
      'Guarantees that the clients get only addresses of these sites. In each guarantee, set exactly one of the keys `served_by`, `within` and `survives`. Default: none.',
    ),
  within: kilometresSchema('4000km')
    .optional()
    .describe('Guarantees that the clients get only sites within this distance, such as `4000km`. Default: none.'),
  lost: integerBetween(0, LOST_MAX)
    .optional()
    .describe(
      'The largest number of failed sites that the guarantee covers. For example, with `lost: 1`, the guarantee must hold while one site is down, but need not hold while two are down. Use this key together with `served_by` or `within`. Default: any number.',
    ),
  survives: integerBetween(0, LOST_MAX)
    .optional()
    .describe(
      'Guarantees that the clients get healthy addresses while up to this many sites are down. If the sites have a `capacity`, the remaining sites must also be able to carry the load. Default: none.',
    ),
  load: z
    .number()
    .positive()
    .optional()
    .describe(
      'The load that you expect, for a guarantee that sets `survives`. When sites fail, the remaining sites must be able to carry this load. Use the same unit as in the `capacity` of the sites. Default: none.',
    ),
})

/** The section `guarantees`. */
export const guaranteesSchema = z
  .array(guaranteeSchema)
  .max(GUARANTEES_MAX)
  .optional()
  .describe(
    'Rules about where clients go, such as "German clients get only Frankfurt". windrose tries to prove that each rule holds for every client, whichever sites fail. windrose refuses a configuration that breaks a guarantee. See docs/how-to/guarantees.md. Default: none.',
  )

/** One entry of the section `guarantees`, as parsed. */
export type GuaranteeSettings = z.infer<typeof guaranteeSchema>
