import type { DemandBody, SimulatedServiceBody, SimulationBody } from '@windrose/api'
import { WEIGHT_HEADINGS } from '@windrose/messages'
import { formatNumberTable } from '@windrose/terminal'
import { formatAlignedPercent, formatLargeNumber } from '@windrose/text'
import { formatRate } from './format-shares.ts'

/** Compares the capacities of sites with their shares of the clients; empty if no site has a capacity. */
export function formatCapacities(
  { by, capacity: capacities }: SimulatedServiceBody['weighted'],
  isChange: boolean,
): string {
  if (capacities.length === 0) return ''
  const rows = capacities.map((capacity) => {
    const fullNow = capacity.holdsBefore === null ? '' : formatRate(capacity.holdsBefore)
    const fullThen = capacity.holdsAfter === null ? '' : formatRate(capacity.holdsAfter)
    return [
      capacity.site,
      formatLargeNumber(capacity.capacity),
      capacity.capacityShare === null ? '?' : formatAlignedPercent(capacity.capacityShare),
      formatAlignedPercent(capacity.after),
      ...(isChange ? [fullNow, fullThen] : [fullThen]),
      capacity.over === true ? 'more clients than capacity' : '',
    ]
  })
  const full = isChange ? ['FULL AT BEFORE', 'AFTER'] : ['FULL AT']
  const text = formatNumberTable(
    ['SITE', 'CAPACITY', 'CAPACITY SHARE', WEIGHT_HEADINGS[by].toUpperCase(), ...full, ''],
    rows,
    isChange ? 5 : 4,
  )
  return `${text}\nFULL AT is the query rate of the service at which this site is full.`
}

/** Formats the measured load of the sites, and what the change would make of it. */
export function formatLoads(loads: SimulationBody['loads']): string {
  const rows = loads.map(({ site, unit, before, after, limit }) => [
    site,
    before === null ? '?' : formatLargeNumber(before),
    after === null ? '?' : formatLargeNumber(after),
    formatLargeNumber(limit),
    unit === 'queries' ? 'QPS' : unit,
    after !== null && after > limit ? 'OVER CAPACITY' : '',
  ])
  return formatNumberTable(['SITE', 'LOAD BEFORE', 'AFTER', 'LIMIT', '', ''], rows, 3)
}

/** Formats the effect of recorded queries on the sites. */
export function formatDemand(demand: DemandBody): string {
  const { queries, others, seconds, sites, badLines, badLinesLeftOut } = demand
  const serving = sites.filter(({ queriesBefore, queriesAfter }) => queriesBefore > 0 || queriesAfter > 0)
  const bad = badLines.length + badLinesLeftOut
  const lines = [
    `Recorded queries: ${formatLargeNumber(queries)}${seconds === null ? '' : ` in ${formatLargeNumber(seconds)} s`}`,
  ]
  if (others > 0) lines.push(`${formatLargeNumber(others)} for names that are not steered`)
  if (bad > 0) lines.push(`${formatLargeNumber(bad)} unreadable lines`)
  if (serving.length === 0) return lines.join(', ')
  const rate = (count: number, perSecond: number | null): string =>
    perSecond === null ? formatLargeNumber(count) : formatRate(perSecond)
  const rows = serving.map((site) => [
    site.site,
    rate(site.queriesBefore, site.rateBefore),
    rate(site.queriesAfter, site.rateAfter),
    site.capacity === null ? '' : formatLargeNumber(site.capacity),
    site.exceeded === true ? 'OVER CAPACITY' : '',
  ])
  const text = formatNumberTable(['SITE', 'QUERIES BEFORE', 'AFTER', 'CAPACITY', ''], rows, 3)
  const noTimes =
    seconds === null ? '\nSome lines have no time, so the query rate cannot be compared with the capacity.' : ''
  return `${lines.join(', ')}\n${text}${noTimes}`
}
