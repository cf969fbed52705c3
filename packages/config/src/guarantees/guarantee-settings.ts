import * as z from 'zod'
import { integerBetween, nameSchema, serviceReferenceSchema, textSchema } from '../schema/name.ts'

const LOST_MAX = 1000
const GUARANTEES_MAX = 100
const DISTANCE = 'expected a distance in kilometres\nfor example 4000km'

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
      'Guarantees that the clients get only addresses of these sites. A guarantee has exactly one of `served_by`, `within` and `survives`. Default: none.',
    ),
  within: z
    .string({ error: DISTANCE })
    .regex(/^[1-9][0-9]{0,4} ?km$/, { error: DISTANCE })
    .transform((text) => Number.parseInt(text, 10))
    .optional()
    .describe('Guarantees that the clients get only sites within this distance, such as `4000km`. Default: none.'),
  lost: integerBetween(0, LOST_MAX)
    .optional()
    .describe(
      'Limits a guarantee with `served_by` or `within` to small outages. The guarantee must hold only while at most this many sites are down. Default: any number.',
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
      'The load that the remaining sites must be able to carry, in a guarantee with `survives`. Use the same unit as in the `capacity` of the sites. Default: none.',
    ),
})

/** The section `guarantees`. */
export const guaranteesSchema = z
  .array(guaranteeSchema)
  .max(GUARANTEES_MAX)
  .optional()
  .describe(
    'Rules about where clients go, such as "German clients get only Frankfurt". windrose tries to prove each rule for every client and every loss of sites. It refuses a configuration that breaks a guarantee. See docs/how-to/guarantees.md. Default: none.',
  )

export type GuaranteeSettings = z.infer<typeof guaranteeSchema>
