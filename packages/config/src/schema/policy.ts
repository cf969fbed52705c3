import * as z from 'zod'
import { durationBetween } from './duration.ts'
import { type Distance, distanceSchema } from './geo.ts'
import { type GeoStepSettings, geoStepSchema } from './geo-step.ts'
import { integerBetween, nameSchema } from './name.ts'

/** One step of a policy, as written in the file. */
export type StepSettings = StepName | StepOptions

type StepName = (typeof STEP_NAMES)[number]

/** Exactly one of these. */
export interface StepOptions {
  readonly geo?: GeoStepSettings<StepSettings> | undefined
  /** Tiers of sites, most preferred first, or that and more. */
  readonly failover?: z.infer<typeof failoverSchema> | undefined
  readonly nearest?:
    | { readonly bias: Readonly<Record<string, number>>; readonly distance?: Distance | undefined }
    | undefined
  readonly latency?: z.infer<typeof latencySchema> | undefined
}

const STEP_NAMES = ['nearest', 'failover', 'latency', 'weighted', 'consistent', 'round_robin', 'all'] as const

const tierSchema = z.union([nameSchema, z.array(nameSchema).min(1)], {
  error: 'expected a site or a list of sites',
})

/** A site, or sites that are equally preferred. */
export type TierSettings = string | readonly string[]

const tiersSchema = z.array(tierSchema).min(1)

const failoverSchema = z
  .union(
    [
      tiersSchema,
      z.strictObject({
        tiers: tiersSchema
          .optional()
          .describe('Sites in order, most preferred first; a list inside the list is one tier: [[fra, iad], sin].'),
        failback: z
          .enum(['auto', 'manual'])
          .prefault('auto')
          .describe(
            'Whether a failed pool serves again when it recovers (auto), or stays drained until `windrose failback` (manual).',
          ),
        trickle: z
          .number()
          .min(0)
          .max(0.5)
          .prefault(0)
          .describe('The share of answers from the next tier while the first one is healthy, 0 to 0.5.'),
      }),
    ],
    {
      error:
        'expected sites in order\nfor example [fra, iad], [[fra, iad], sin] or { tiers: [fra, iad], trickle: 0.05 }',
    },
  )
  .transform((failover) =>
    'length' in failover ? { tiers: failover, failback: 'auto' as const, trickle: 0 } : failover,
  )

const latencySchema = z.strictObject({
  tolerance: durationBetween(0, 10_000)
    .prefault('10ms')
    .describe('How much slower than the best site another may be and still count as good.'),
  tolerance_percent: z
    .number()
    .min(0)
    .max(1000)
    .prefault(10)
    .describe('The same in percent of the best round trip; the larger of the two applies.'),
})

/** An area may have steps of its own. */
const areaPolicySchema: z.ZodType<readonly StepSettings[]> = z.lazy(() => policySchema).meta({ id: 'area_policy' })

const stepOptionsSchema = z
  .strictObject({
    geo: geoStepSchema(tierSchema, areaPolicySchema).optional().describe("Orders pools by the client's area."),
    failover: failoverSchema.optional().describe('Sites in order, most preferred first.'),
    nearest: z
      .strictObject({
        distance: distanceSchema.optional().describe('Replaces geo.distance for this service.'),
        bias: z
          .record(nameSchema, integerBetween(-99, 99))
          .prefault({})
          .describe(
            'Makes a site seem nearer (positive) or farther (negative), by site name: -99 to 99. 50 halves the distance, -50 doubles it.',
          ),
      })
      .optional()
      .describe('Orders pools by their distance from the client.'),
    latency: latencySchema.optional().describe("Orders pools by their round trip from the client's vantage."),
  })
  .refine((step) => Object.values(step).filter((options) => options !== undefined).length === 1, {
    error: 'a step has exactly one key\ngeo, failover, nearest or latency; several steps are a list',
  })
  .meta({ minProperties: 1, maxProperties: 1 })

const stepSchema: z.ZodType<StepSettings> = z.union([z.enum(STEP_NAMES), stepOptionsSchema], {
  error:
    'expected a step\nnearest, failover, latency, weighted, consistent, round_robin, all, { failover: [SITE, ...] } or { nearest: { bias: { SITE: 20 } } }',
})

/** A policy: one step, or the steps in their order. */
export const policySchema: z.ZodType<readonly StepSettings[]> = z
  .union([z.enum(STEP_NAMES), stepOptionsSchema, z.array(stepSchema).min(1)], {
    error:
      'expected a policy\nnearest, failover, latency, weighted, consistent, round_robin, all, a step such as { geo: ... }, or a list of steps',
  })
  .transform((policy) => (isList(policy) ? policy : [policy]))

function isList(policy: StepSettings | readonly StepSettings[]): policy is readonly StepSettings[] {
  return Array.isArray(policy)
}
