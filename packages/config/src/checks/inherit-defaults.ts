import { CHECK_DEFAULTS, type Check } from '@windrose/health'
import { isPrivateAddress, readAddress } from '@windrose/ip'
import type { Configuration } from '../configuration.ts'
import type { CheckSettings } from '../schema/check.ts'
import { type CheckDefaults, TIMING_KEYS } from '../schema/check-defaults.ts'
import type { Settings } from '../schema/settings.ts'
import { closesConnection } from './connection-header.ts'
import { KEY_TYPES, PROBED } from './keys.ts'

/** A check with the defaults that fit it. Valid defaults never make a check invalid by what they add. */
export function inheritDefaults(own: CheckSettings, defaults: CheckDefaults): CheckSettings {
  if (!PROBED.includes(own.type)) return own
  const { keep_connection: keepMs = 0, when_unreliable, vantages, ...timing } = defaults
  const check: CheckSettings = {
    ...(TIMING_KEYS.every((key) => own[key] === undefined) && timing),
    when_unreliable,
    vantages,
    ...own,
  }
  const canKeep =
    KEY_TYPES['keep_connection']!.includes(own.type) &&
    keepMs > (check.interval ?? CHECK_DEFAULTS.intervalMs) &&
    (own.redirects ?? 0) === 0 &&
    !closesConnection(own)
  return {
    ...check,
    down_after: (own.tolerant ?? 1) > 1 ? own.down_after : check.down_after,
    // The value `off` is 0.
    keep_connection: (own.keep_connection ?? (canKeep ? keepMs : 0)) || undefined,
  }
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
