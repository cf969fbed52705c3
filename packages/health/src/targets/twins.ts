import type { Check } from '../checks/check.ts'
import { definitionText, type ProbeTarget } from './probe-target.ts'

/*
 * Twins are targets that send the same probe to the same address, and differ only in their timing or their `vantages`. Their ids differ,
 * because one configuration may have both. But where a process has only one of them, its results are evidence about the other.
 */

/** Returns a key that is equal for checks which differ only in their timing. */
export function probeText(check: Check): string {
  return PROBES.getOrInsertComputed(check, () => definitionText({ ...check, ...NO_TIMING }))
}

/** What `probeText` leaves out, with the name of the check. It is much cheaper than that text. */
export function timingText(check: Check): string {
  return JSON.stringify([check.name, ...TIMING_KEYS.map((key) => check[key])])
}

/**
 * Finds for each new target an earlier one that differs only in its timing, by the id of the new one. A check of the same name comes first.
 */
export function findTwins(
  before: readonly ProbeTarget[],
  after: readonly ProbeTarget[],
): ReadonlyMap<string, ProbeTarget> {
  const known = new Set(before.map(({ id }) => id))
  const added = after.filter(({ id, check }) => !known.has(id) && !check.isAuxiliary)
  const addresses = new Set(added.map(({ address }) => address))
  const probeOf = ({ address, connectTo, check }: ProbeTarget): string => `${address} ${connectTo} ${probeText(check)}`
  const earlier = new Map<string, ProbeTarget>()
  for (const target of before.filter(({ address }) => addresses.has(address)))
    earlier.set(probeOf(target), target).set(`${probeOf(target)} ${target.check.name}`, target)
  const found = new Map<string, ProbeTarget>()
  for (const target of earlier.size === 0 ? [] : added) {
    const twin = earlier.get(`${probeOf(target)} ${target.check.name}`) ?? earlier.get(probeOf(target))
    if (twin !== undefined) found.set(target.id, twin)
  }
  return found
}

const TIMING_KEYS = [
  'intervalMs',
  'fastIntervalMs',
  'timeoutMs',
  'initialDelayMs',
  'jitter',
  'rise',
  'fall',
  'tolerant',
  'downAfterMs',
  'vantages',
] as const satisfies readonly (keyof Check)[]
const NO_TIMING = Object.fromEntries(TIMING_KEYS.map((key) => [key, undefined]))
/** The memoized `probeText` of each check, because thousands of endpoints share one. */
const PROBES = new WeakMap<Check, string>()
