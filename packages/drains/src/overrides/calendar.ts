import { teamsIn } from '@windrose/config'
import { matchOverrides, type Override } from '@windrose/overrides'
import { isInForceAt } from '@windrose/store'
import { formatOverrideTarget } from '@windrose/text'
import type { DrainedTarget } from './obstacles/drained-target.ts'

/** An override that is asked for. Its times are in epoch milliseconds. Without them it begins now, and has no end. */
export interface Booking extends Pick<Override, 'target' | 'action'> {
  readonly startsAt?: number | undefined
  readonly expiresAt?: number | undefined
}

/** A time in which the same other overrides are in force. */
export interface OverridePeriod {
  /** Epoch milliseconds. */
  readonly fromMs: number
  readonly overrides: readonly Override[]
  /** Those of `overrides` that are not in force yet. */
  readonly booked: readonly Override[]
}

/**
 * Divides the time of an override by the starts and ends of the others that concern its services. A period like an earlier one is
 * left out, as in weekly maintenance. The drains of its own target are left out too, so a drain in force has the same preview as
 * before it began. It returns the first `countMax` periods.
 */
export function listPeriods(
  { inForce, planned }: { readonly inForce: readonly Override[]; readonly planned: readonly Override[] },
  { target, action, startsAt, expiresAt = Number.POSITIVE_INFINITY }: Booking,
  { index, nearby }: DrainedTarget,
  nowMs: number,
  countMax: number,
): readonly OverridePeriod[] {
  const isOwn = (override: Override): boolean =>
    action === 'drain' &&
    override.action === action &&
    formatOverrideTarget(override.target) === formatOverrideTarget(target)
  const matching = matchOverrides(
    [...inForce, ...planned].filter((override) => !isOwn(override)),
    teamsIn(index.configuration),
  )
  const others = [...new Set([...nearby].flatMap((row) => matching(index.endpoints[row]!.id)))]
  const future = new Set(planned)
  // The end of a drain or of a forced down harms nobody.
  const changes = others
    .flatMap((override) => [
      future.has(override) ? override.startsAt : undefined,
      override.action === 'up' ? override.expiresAt : undefined,
    ])
    .filter((time): time is number => time !== undefined && time > (startsAt ?? nowMs) && time < expiresAt)
  const periods = new Map<string, OverridePeriod>()
  for (const time of [startsAt, ...new Set(changes.sort((a, b) => a - b))]) {
    if (periods.size === countMax) break
    const overrides = others.filter((override) =>
      time === undefined ? !future.has(override) : isInForceAt(override, time),
    )
    const key = overrides
      .map((override) => `${formatOverrideTarget(override.target)} ${override.action} ${override.percent}`)
      .sort()
      .join()
    if (!periods.has(key))
      periods.set(key, {
        fromMs: time ?? nowMs,
        overrides,
        booked: overrides.filter((override) => future.has(override)),
      })
  }
  return [...periods.values()]
}
