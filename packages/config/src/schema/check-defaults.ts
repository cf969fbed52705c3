import * as z from 'zod'
import { checksSchema } from './check.ts'

/** Without `inherit: per_key`, a check inherits all of these keys or none. */
export const TIMING_KEYS = ['interval', 'timeout', 'jitter', 'rise', 'fall', 'down_after', 'fast_interval'] as const

const { shape } = checksSchema.unwrap().valueType

function defaultOf<Key extends keyof typeof shape>(key: Key, users = 'checks that inherit it'): (typeof shape)[Key] {
  return shape[key].describe(`The \`${key}\` of ${users}. Default: none.`) as (typeof shape)[Key]
}

/** The section `check_defaults`. Without it, it stays undefined, so that the hash of a revision does not change. */
export const checkDefaultsSchema = z
  .strictObject({
    inherit: z
      .enum(['per_key', 'all_or_none'])
      .optional()
      .describe(
        `How a check inherits the timing keys (${TIMING_KEYS.map((key) => `\`${key}\``).join(', ')}). With \`per_key\`, it inherits each one that it does not set, unless the value conflicts with its other keys. With \`all_or_none\`, a check that sets one of them inherits none. Default: \`all_or_none\`.`,
      ),
    interval: defaultOf('interval'),
    timeout: defaultOf('timeout'),
    jitter: defaultOf('jitter'),
    rise: defaultOf('rise'),
    fall: defaultOf('fall'),
    down_after: defaultOf('down_after', 'checks that inherit it, unless their `tolerant` is above 1'),
    fast_interval: defaultOf('fast_interval'),
    keep_connection: defaultOf('keep_connection', 'checks that can keep a connection for that long'),
    when_unreliable: defaultOf('when_unreliable', 'all checks that send probes'),
    vantages: defaultOf('vantages', 'all checks that send probes, except for private addresses'),
  })
  .optional()
  .describe(
    'Defaults for all checks, also for those of teams. A key of the check itself wins. See docs/checks.md#defaults-for-all-checks. Default: none.',
  )

export type CheckDefaults = NonNullable<z.infer<typeof checkDefaultsSchema>>
