import * as z from 'zod'
import { durationBetween } from './duration.ts'
import { type Distance, distanceSchema } from './geo.ts'
import { type GeoStepSettings, geoStepSchema } from './geo-step.ts'
import { integerBetween, kilometresSchema, nameSchema } from './name.ts'

/** One step of a policy, as written in the file. */
export type StepSettings = StepName | StepOptions

type StepName = (typeof STEP_NAMES)[number]

/** A step with options, as written in the file. It has exactly one of these keys. */
export interface StepOptions {
  readonly geo?: GeoStepSettings<StepSettings> | undefined
  /** Tiers of sites, most preferred first, or that and more. */
  readonly failover?: z.infer<typeof failoverSchema> | undefined
  readonly nearest?:
    | {
        readonly bias: Readonly<Record<string, number>>
        readonly distance?: Distance | undefined
        readonly tolerance?: number | undefined
      }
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
          .describe(
            'The sites, most preferred first. Sites in an inner list are equally preferred, as in `[[fra, iad], sin]`. Default: the order of the pools in the file.',
          ),
        failback: z
          .enum(['auto', 'manual'])
          .prefault('auto')
          .describe(
            'With `auto`, a failed pool gets its clients back when it recovers. With `manual`, a pool that has lost its clients to a later tier stays drained until you run `windrose failback SERVICE/SITE`.',
          ),
        trickle: z
          .number()
          .min(0)
          .max(0.5)
          .prefault(0)
          .describe(
            'The share of answers that go to the next healthy tier (the next entry of `tiers`), even when nothing has failed. For example, `0.05` is 5 %. This traffic shows you that the next tier works before you need it.',
          ),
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
    .describe(
      'Differences in round-trip time below this value do not count. For example, with `10ms`, a site at 25 ms is as good as the fastest site at 20 ms.',
    ),
  tolerance_percent: z
    .number()
    .min(0)
    .max(1000)
    .prefault(10)
    .describe(
      "A second tolerance, in percent of the fastest site's round-trip time. For example, with `10` and a fastest site at 200 ms, a site at 215 ms is equally good. windrose uses `tolerance` or `tolerance_percent`, whichever allows the larger difference.",
    ),
})

/** An area may have steps of its own. */
const areaPolicySchema: z.ZodType<readonly StepSettings[]> = z.lazy(() => policySchema).meta({ id: 'area_policy' })

const stepOptionsSchema = z
  .strictObject({
    geo: geoStepSchema(tierSchema, areaPolicySchema)
      .optional()
      .describe(
        'Prefers the sites that you list for the area of the client. See docs/services.md#geo-steps. Default: none.',
      ),
    failover: failoverSchema
      .optional()
      .describe(
        'Prefers sites in a fixed order. `failover: [fra, iad]` is short for `failover: { tiers: [fra, iad] }`. See docs/services.md#failover. Default: none.',
      ),
    nearest: z
      .strictObject({
        distance: distanceSchema
          .optional()
          .describe('How distances are measured for this service. Default: the value of `geo.distance`.'),
        bias: z
          .record(nameSchema, integerBetween(-99, 99))
          .prefault({})
          .describe(
            'Makes sites seem nearer or farther away than they are. With `{ fra: 50 }`, the site `fra` seems half as far away. With `{ fra: -50 }`, it seems twice as far away.',
          ),
        tolerance: kilometresSchema('50km')
          .optional()
          .describe(
            'Sites that are at most this far from each other, such as `50km`, count as equally near and share their clients. See docs/services.md#two-sites-in-one-city. Default: none, so the nearest site gets all of its clients.',
          ),
      })
      .optional()
      .describe('Prefers the site that is nearest to the client. Default: none.'),
    latency: latencySchema
      .optional()
      .describe(
        'Prefers the site with the shortest round-trip time. windrose uses the times of its own probes, not times measured at the client. `health.views` assigns each client to a vantage, and the step uses the probes from that vantage. See docs/server.md#views. Default: none.',
      ),
  })
  .refine((step) => Object.values(step).filter((options) => options !== undefined).length === 1, {
    error: 'a step has exactly one key\ngeo, failover, nearest or latency; several steps are a list',
  })
  .meta({ title: 'step', minProperties: 1, maxProperties: 1 })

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
  .meta({ title: 'policy' })

function isList(policy: StepSettings | readonly StepSettings[]): policy is readonly StepSettings[] {
  return Array.isArray(policy)
}
