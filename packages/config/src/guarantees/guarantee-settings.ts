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
    .describe('The clients that the guarantee is about: areas as in a geo step, names from `geo.areas`, or `all`.'),
  service: serviceReferenceSchema
    .optional()
    .describe('The service that the guarantee is about. Default: all steered services, and those of templates.'),
  served_by: z
    .array(nameSchema)
    .min(1)
    .optional()
    .describe(
      'The clients get only addresses of these sites. A guarantee has exactly one of `served_by`, `within` and `survives`. Default: none.',
    ),
  within: z
    .string({ error: DISTANCE })
    .regex(/^[1-9][0-9]{0,4} ?km$/, { error: DISTANCE })
    .transform((text) => Number.parseInt(text, 10))
    .optional()
    .describe(
      'The clients never get a site that is farther away than this distance, written as in `4000km`. Default: none.',
    ),
  lost: integerBetween(0, LOST_MAX)
    .optional()
    .describe(
      'With `served_by` or `within`: how many sites may be down while the guarantee holds. Default: any number.',
    ),
  survives: integerBetween(0, LOST_MAX)
    .optional()
    .describe(
      'The clients get healthy addresses, within capacity, while up to this many sites are down. Default: none.',
    ),
  load: z
    .number()
    .positive()
    .optional()
    .describe(
      'With `survives`: the load that the remaining sites must hold, in the unit of their `capacity`. Default: none.',
    ),
})

/** The section `guarantees`. */
export const guaranteesSchema = z
  .array(guaranteeSchema)
  .max(GUARANTEES_MAX)
  .optional()
  .describe(
    'What must hold for every client and every loss of sites. A configuration that breaks a guarantee is refused. See docs/how-to/guarantees.md. Default: none.',
  )

export type GuaranteeSettings = z.infer<typeof guaranteeSchema>
