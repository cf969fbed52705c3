import type { DetourBody, PreviewBody } from '@windrose/api'
import { teamsIn } from '@windrose/config'
import { ApiError, describeOverride, formatTime, type Server, toOverrideBody } from '@windrose/core'
import { describeDetours } from '@windrose/messages'
import { matchOverrides, type Override } from '@windrose/overrides'
import { TimeSlice } from '@windrose/system'
import { formatFirst, formatMore, formatOverrideTarget, percentOf } from '@windrose/text'
import { readDrainedTarget, tableUnder } from '../obstacles/drained-target.ts'
import { findSharing } from '../obstacles/find-sharing.ts'
import { predictLoss } from '../override-effect.ts'
import { findReplaced } from '../replaced-drains.ts'
import { listPeriods, type OverridePeriod } from './calendar.ts'
import { findDetours } from './find-detours.ts'

/** What an override would do to clients and to other overrides. */
export type Outlook = Omit<PreviewBody, 'affected' | 'ttlSeconds'>

/** The recent queries of a service by class of clients; undefined if it has too few. */
export type QueriesOf = (service: string) => Float64Array | undefined

/** The most periods of a preview. Each period costs as much as a preview without any. */
const PERIODS_MAX = 20

/**
 * Compares the answers with and without an override, in each period of its time. The checks are assumed to stay as they are.
 * The state is read before this returns, and compared in slices, so the caller can make the override meanwhile. Rejects with an
 * ApiError if that takes longer than `limitMs`.
 */
export async function previewOverride(
  { fleet, host: { clock } }: Server,
  own: Override,
  queriesOf: QueriesOf,
  limitMs: number,
  signal: AbortSignal,
): Promise<Outlook> {
  const { action, createdAt: nowMs } = own
  if (action === 'up') return { stranded: [], detours: [], warnings: [] }
  const { inForce, planned } = fleet.overrides
  const target = readDrainedTarget(fleet, own.target)
  const matching = matchOverrides([...inForce, ...planned], teamsIn(target.index.configuration))
  const overridesAt = (row: number): readonly Override[] => matching(target.index.endpoints[row]!.id)
  const nearby = [...new Set(target.nearby.values().flatMap(overridesAt))]
  const covering = nearby.filter(
    (other) => other.action === action && target.rows.values().every((row) => overridesAt(row).includes(other)),
  )
  // Without the overrides that already do the same, one in force has the preview that it had before it began.
  const others = nearby.filter((other) => !covering.includes(other) || other.percent !== own.percent)
  const replaced = findReplaced(own, inForce)
  const all = listPeriods(own, others, new Set(planned), PERIODS_MAX + 1)
  const periods = all.slice(0, PERIODS_MAX).sort((a, b) => a.fromMs - b.fromMs)
  const losses = periods.map((period) => (period.isRelief ? undefined : predictLoss(fleet, own, target, period)))

  const slice = new TimeSlice(clock, signal)
  const endsAt = clock.monotonicMs() + limitMs
  await slice.next()
  const detours: DetourBody[] = []
  const stranded = new Set<string>()
  const told = new Set<string>()
  const warnings: string[] = []
  for (const [i, period] of periods.entries()) {
    const before = tableUnder(target, period.overrides, nowMs)
    const after = tableUnder(target, [...period.overrides.filter((other) => !replaced.includes(other)), own], nowMs)
    const comparison = { target, percent: percentOf(own), before, after }
    const found: DetourBody[] = []
    for (const service of target.services) {
      if (slice.isOver) await slice.next()
      if (clock.monotonicMs() > endsAt)
        throw new ApiError(422, `it takes more than ${limitMs / 1000} s; preview one service, or a shorter time`)
      for (const detour of findDetours(comparison, service, queriesOf(service.name))) found.push(detour)
    }
    const news = found.filter((detour) => !detours.some((earlier) => includes(earlier, detour)))
    for (const detour of news) detours.push(i === 0 ? detour : { ...detour, from: formatTime(period.fromMs) })
    const loss = losses[i]?.()
    for (const service of loss?.stranded ?? []) stranded.add(service)
    const sharing = action === 'drain' ? findSharing(own.target, target, after).map(({ message }) => message) : []
    const texts = [...sharing, ...describeDetours(news), ...(loss?.warnings ?? [])].filter((text) => !told.has(text))
    for (const text of texts) told.add(text)
    for (const text of inPeriod(texts, period, i > 0)) warnings.push(text)
  }
  const rest = all[PERIODS_MAX]
  if (rest?.isRelief === false)
    warnings.push(
      `bookings from ${formatMinute(rest.fromMs)} on were not compared: give ${formatOverrideTarget(own.target)} an earlier end`,
    )
  for (const other of covering)
    if (percentOf(other) > percentOf(own) && periods[0]!.overrides.includes(other) && !replaced.includes(other))
      warnings.push(`still in force, and the larger share applies: ${describeWithOwner(other)}`)
  return {
    stranded: [...stranded],
    detours,
    warnings,
    ...(replaced.length > 0 && { replaced: replaced.map(toOverrideBody) }),
  }
}

/** Whether a detour tells all that a later one would. */
function includes(earlier: DetourBody, { service, family, kind, sites, share = 0 }: DetourBody): boolean {
  const isAlike = earlier.service === service && earlier.family === family && earlier.kind === kind
  return isAlike && share <= (earlier.share ?? 0) && sites.every((site) => earlier.sites.includes(site))
}

/** Names the time and the bookings behind the warnings of a period. The overrides in force are in the status for all to see. */
function inPeriod(
  warnings: readonly string[],
  { fromMs, booked, isRelief }: OverridePeriod,
  isLater: boolean,
): readonly string[] {
  if (warnings.length === 0 || (!isLater && booked.length === 0)) return warnings
  const cause =
    isRelief || booked.length === 0
      ? 'an earlier override ends'
      : `this overlaps the booked ${formatFirst(booked.map(describeWithOwner), 3)}`
  return [
    `from ${formatMinute(fromMs)}, ${cause}. Then ${warnings.slice(0, 5).join('; ')}${formatMore(warnings.length - 5)}`,
  ]
}

function describeWithOwner(override: Override): string {
  return `${describeOverride(override)} (${override.author}, ${override.id})`
}

function formatMinute(timeMs: number): string {
  return `${formatTime(timeMs).slice(0, 16)}Z`
}
