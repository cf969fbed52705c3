import type { Override } from '@windrose/overrides'
import { isInForceAt } from '@windrose/store'
import { formatOverrideTarget } from '@windrose/text'

/** A time in which the same other overrides are in force. */
export interface OverridePeriod {
  /** Epoch milliseconds. */
  readonly fromMs: number
  readonly overrides: readonly Override[]
  /** Those of `overrides` that are not in force yet. */
  readonly booked: readonly Override[]
  /** Whether it begins only because a drain or a forced down ends. That takes room from no site. */
  readonly isRelief: boolean
}

/**
 * Divides the time of an override by the starts and ends of others. A period like an earlier one is left out, as in weekly
 * maintenance. It returns `countMax` periods at most, and the reliefs last: they seldom do harm.
 */
export function listPeriods(
  { createdAt, startsAt, expiresAt = Number.POSITIVE_INFINITY }: Override,
  others: readonly Override[],
  planned: ReadonlySet<Override>,
  countMax: number,
): readonly OverridePeriod[] {
  const within = (times: readonly (number | undefined)[]): readonly number[] =>
    [...new Set(times)]
      .filter((time): time is number => time !== undefined && time > (startsAt ?? createdAt) && time < expiresAt)
      .sort((a, b) => a - b)
  const starts = others.map((override) => (planned.has(override) ? override.startsAt : undefined))
  const ends = Object.groupBy(others, ({ action }) => (action === 'up' ? 'risks' : 'reliefs'))
  const risks = [startsAt, ...within([...starts, ...(ends.risks ?? []).map((override) => override.expiresAt)])]
  const reliefs = within((ends.reliefs ?? []).map((override) => override.expiresAt))
  const periods = new Map<string, OverridePeriod>()
  for (const [i, time] of [...risks, ...reliefs].entries()) {
    if (periods.size === countMax) break
    const overrides = others.filter((override) =>
      time === undefined ? !planned.has(override) : isInForceAt(override, time),
    )
    const key = overrides
      .map((override) => `${formatOverrideTarget(override.target)} ${override.action} ${override.percent}`)
      .sort()
      .join()
    const booked = overrides.filter((override) => planned.has(override))
    periods.getOrInsert(key, { fromMs: time ?? createdAt, overrides, booked, isRelief: i >= risks.length })
  }
  return [...periods.values()]
}
