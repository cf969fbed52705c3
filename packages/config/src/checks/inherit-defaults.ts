import { CHECK_DEFAULTS, type Check } from '@windrose/health'
import { isPrivateAddress, readAddress } from '@windrose/ip'
import type { Configuration } from '../configuration.ts'
import type { CheckSettings } from '../schema/check.ts'
import { type CheckDefaults, TIMING_KEYS } from '../schema/check-defaults.ts'
import type { Settings } from '../schema/settings.ts'
import { closesConnection } from './connection-header.ts'
import { KEY_TYPES, PROBED } from './keys.ts'

type Timing = Pick<CheckSettings, (typeof TIMING_KEYS)[number]>

/** A check with the defaults that fit it. */
export function inheritDefaults(own: CheckSettings, defaults: CheckDefaults): CheckSettings {
  if (!PROBED.includes(own.type)) return own
  const { keep_connection: keepMs = 0, when_unreliable, vantages } = defaults
  const check: CheckSettings = { ...inheritedTiming(own, defaults), when_unreliable, vantages, ...own }
  const canKeep =
    KEY_TYPES['keep_connection']!.includes(own.type) &&
    keepMs > (check.interval ?? CHECK_DEFAULTS.intervalMs) &&
    (own.redirects ?? 0) === 0 &&
    !closesConnection(own)
  return withoutOff({ ...check, keep_connection: own.keep_connection ?? (canKeep ? keepMs : 0) })
}

/** Unsets the keys that are `off`, which the schema reads as 0. */
export function withoutOff<Keys extends Partial<CheckSettings>>(keys: Keys): Keys {
  return {
    ...keys,
    down_after: keys.down_after || undefined,
    fast_interval: keys.fast_interval || undefined,
    keep_connection: keys.keep_connection || undefined,
  }
}

function inheritedTiming(own: CheckSettings, defaults: CheckDefaults): Timing {
  const isPerKey = defaults.inherit === 'per_key'
  if (!isPerKey && TIMING_KEYS.some((key) => own[key] !== undefined)) return {}
  const interval = own.interval ?? (isPerKey ? fittingInterval(own, defaults) : defaults.interval)
  const ifBelowInterval = (ms: number | undefined): number | undefined =>
    ms !== undefined && ms < (interval ?? CHECK_DEFAULTS.intervalMs) ? ms : undefined
  return {
    interval,
    timeout: ifBelowInterval(defaults.timeout),
    fast_interval: ifBelowInterval(defaults.fast_interval),
    down_after: (own.tolerant ?? 1) > 1 ? undefined : defaults.down_after,
    jitter: defaults.jitter,
    rise: defaults.rise,
    fall: defaults.fall,
  }
}

/** If the built-in interval does not fit either, the default stays, so that the error names a value from the user's file. */
function fittingInterval(own: CheckSettings, { interval }: CheckDefaults): number | undefined {
  const fits = (ms: number): boolean =>
    ms > Math.max(own.timeout ?? 0, own.fast_interval ?? 0) && ms < (own.keep_connection || Infinity)
  return interval !== undefined && !fits(interval) && fits(CHECK_DEFAULTS.intervalMs) ? undefined : interval
}

type Inheriting = Pick<Configuration, 'inheritingVantages'>

/** Finds the checks that have their `vantages` from the defaults. */
export function findInheritingVantages({ checks, check_defaults: defaults }: Settings): Inheriting {
  if (defaults?.vantages === undefined) return {}
  return { inheritingVantages: Object.keys(checks).filter((name) => checks[name]!.vantages === undefined) }
}

/**
 * The check as it runs against an address or a host name. A private address may be reachable only from its own site, so it gets no
 * inherited `vantages`. `name` is the check's name in the endpoint's rule: equal checks share one target, whatever their names.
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
  if (!WITHOUT_VANTAGES.has(check)) WITHOUT_VANTAGES.set(check, without)
  return WITHOUT_VANTAGES.get(check)!
}

/** Thousands of endpoints share a check, and what is computed from it is cached by its identity. */
const WITHOUT_VANTAGES = new WeakMap<Check, Check>()
