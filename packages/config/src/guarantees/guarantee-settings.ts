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
    .describe('The clients that it is about: areas as in a geo step, names of `geo.areas`, or all.'),
  service: serviceReferenceSchema.optional().describe('The service that it is about. By default all steered services.'),
  served_by: z.array(nameSchema).min(1).optional().describe('The clients never get an address of another site.'),
  within: z
    .string({ error: DISTANCE })
    .regex(/^[1-9][0-9]{0,4} ?km$/, { error: DISTANCE })
    .transform((text) => Number.parseInt(text, 10))
    .optional()
    .describe('The clients never get a site that is farther away than this, such as 4000km.'),
  lost: integerBetween(0, LOST_MAX)
    .optional()
    .describe('For `served_by` and `within`: how many sites may be down. By default it holds whatever fails.'),
  survives: integerBetween(0, LOST_MAX)
    .optional()
    .describe('The clients get healthy addresses, within capacity, while up to this many sites are down.'),
  load: z
    .number()
    .positive()
    .optional()
    .describe('For `survives`: the load that the remaining sites must hold, in the unit of their capacity.'),
})

/** The section `guarantees`. */
export const guaranteesSchema = z
  .array(guaranteeSchema)
  .max(GUARANTEES_MAX)
  .optional()
  .describe('What must hold for every client and every loss of sites. A configuration that breaks one is refused.')

export type GuaranteeSettings = z.infer<typeof guaranteeSchema>
