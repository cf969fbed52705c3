import { CHECK_DEFAULTS, type Check, FOLLOW_UP_MS } from '@windrose/health'
import { isPrivateAddress, readAddress } from '@windrose/ip'
import type { Configuration } from '../configuration.ts'
import { type CheckSettings, KEEP_CONNECTION_MS } from '../schema/check.ts'
import type { CheckDefaults } from '../schema/check-defaults.ts'
import type { Settings } from '../schema/settings.ts'
import { closesConnection } from './connection-header.ts'
import { countsRedirects } from './http.ts'
import { KEY_TYPES, PROBED } from './keys.ts'

type Keys = Omit<CheckSettings, 'type'>

/** A check with the values of `check_defaults` that fit it. */
export function inheritDefaults(own: CheckSettings, defaults: CheckDefaults): CheckSettings {
  if (!PROBED.includes(own.type)) return own
  const { interval, timeout, fast_interval, down_after, keep_connection, inherit: _, ...others } = defaults
  const fits = (ms: number): boolean =>
    ms > Math.max(own.timeout ?? 0, own.fast_interval ?? 0) && ms < (own.keep_connection || Infinity)
  const fitting = own.interval ?? (interval !== undefined && fits(interval) ? interval : undefined)
  const ifBelowInterval = (ms: number | undefined): number | undefined =>
    ms !== undefined && ms < (fitting ?? Infinity) ? ms : undefined
  const check = {
    ...others,
    interval: fitting,
    timeout: ifBelowInterval(timeout),
    ...(!countsRegularProbes(own) && {
      fast_interval: ifBelowInterval(fast_interval),
      down_after: (own.tolerant ?? 1) > 1 ? undefined : down_after,
    }),
    ...own,
  }
  // A time that is too short for the check must not give way to the longer built-in one.
  const isTooShort = keep_connection !== undefined && !canKeep(check, keep_connection || Infinity)
  return { keep_connection: isTooShort ? 0 : keep_connection, ...check }
}

/** Derives the keys that a check has neither set nor inherited, and unsets those that are `off`, which the schema reads as 0. */
export function deriveKeys(check: CheckSettings): CheckSettings {
  const timing = deriveTiming(check)
  const keepMs = check.keep_connection ?? (canKeep(check, KEEP_CONNECTION_MS) ? KEEP_CONNECTION_MS : 0)
  return { ...check, ...timing, keep_connection: keepMs || undefined }
}

/** Like `deriveKeys`, for the keys that all types of check have. */
export function deriveTiming(keys: Keys): Pick<Keys, 'down_after' | 'fast_interval'> & { readonly interval: number } {
  const interval = intervalOf(keys)
  const share = (part: number): number =>
    countsRegularProbes(keys) ? 0 : Math.max(FOLLOW_UP_MS, Math.round(part * interval))
  return {
    interval,
    down_after: (keys.down_after ?? share(2 / 5)) || undefined,
    fast_interval: (keys.fast_interval ?? (interval > FOLLOW_UP_MS ? share(1 / 5) : 0)) || undefined,
  }
}

function intervalOf({ interval, timeout = 0, fast_interval = 0 }: Keys): number {
  return interval ?? Math.max(CHECK_DEFAULTS.intervalMs, 2 * timeout, 2 * fast_interval)
}

/** Whoever writes a number of failures means probes that are an interval apart. Extra probes would use them up within seconds. */
function countsRegularProbes({ fall, tolerant, down_after }: Keys): boolean {
  return (fall ?? tolerant) !== undefined && !down_after
}

function canKeep(check: CheckSettings, keepMs: number): boolean {
  return (
    KEY_TYPES['keep_connection']!.includes(check.type) &&
    keepMs > intervalOf(check) &&
    !countsRedirects(check) &&
    !closesConnection(check)
  )
}

type Inheriting = Pick<Configuration, 'inheritingVantages'>

/** Finds the checks that have their `vantages` from the defaults. */
export function findInheritingVantages({ checks, check_defaults: defaults }: Settings): Inheriting {
  if (defaults?.vantages === undefined) return {}
  return { inheritingVantages: Object.keys(checks).filter((name) => checks[name]!.vantages === undefined) }
}

/**
 * The check as it runs against an address or a host name. A private address may be reachable only from its own site, so it gets
 * `reached` for an inherited `vantages`. `name` is the check's name in the endpoint's rule: equal checks share one target, whatever their names.
 */
export function checkForAddress(
  { inheritingVantages }: Inheriting,
  check: Check,
  address: string,
  name: string = check.name,
): Check {
  if (check.vantages === undefined || !inheritingVantages?.includes(name)) return check
  const octets = readAddress(address)
  if (octets === undefined || !isPrivateAddress(octets)) return check
  const { vantages: _, ...without } = check
  return WITHOUT_VANTAGES.getOrInsertComputed(check, () => without)
}

/** Thousands of endpoints share a check, and what is computed from it is cached by its identity. */
const WITHOUT_VANTAGES = new WeakMap<Check, Check>()
