import * as z from 'zod'
import { checksSchema } from './check.ts'

const { shape } = checksSchema.unwrap().valueType

const COUNTING = 'checks without a `fall` or `tolerant` of their own'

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
        'A check always inherits each key that it does not set. `per_key` changes nothing, and only a stored revision may have `all_or_none`. Default: `per_key`.',
      ),
    interval: defaultOf('interval'),
    timeout: defaultOf('timeout'),
    jitter: defaultOf('jitter'),
    rise: defaultOf('rise'),
    fall: defaultOf('fall'),
    down_after: defaultOf('down_after', COUNTING),
    fast_interval: defaultOf('fast_interval', COUNTING),
    keep_connection: defaultOf('keep_connection', 'checks that can keep a connection for that long'),
    when_unreliable: defaultOf('when_unreliable', 'all checks that send probes'),
    vantages: defaultOf('vantages', 'all checks that send probes, except for private addresses'),
  })
  .optional()
  .describe(
    'Defaults for all checks, also for those of teams. A key of the check itself wins. See docs/checks.md#defaults-for-all-checks. Default: none.',
  )

/** The section `check_defaults`, as parsed. */
export type CheckDefaults = NonNullable<z.infer<typeof checkDefaultsSchema>>
