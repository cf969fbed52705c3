import type { FamiliesBody, MoveBody, SimulatedServiceBody, SimulationBody } from '@windrose/api'
import { WEIGHT_HEADINGS } from '@windrose/messages'
import { formatAlignedPercent, formatLargeNumber } from '@windrose/text'
import { formatRate, formatSiteLabel } from '../format-shares.ts'
import { escapeXml } from './captions.ts'
import { countryName } from './draw-countries.ts'

/** The moves between sites; empty if no client moves. */
export function movesTable({ weighted, ipv4, ipv6, queries }: SimulatedServiceBody): string {
  const populations = [weighted, ipv4, ipv6, ...(queries === null ? [] : [queries])]
  const names = [...new Set(populations.flatMap(({ moves }) => moves.map(formatMove)))]
  const rows = names.map((name) => [
    name,
    ...populations.map(({ moves }) =>
      formatAlignedPercent(moves.find((move) => formatMove(move) === name)?.share ?? 0),
    ),
  ])
  return section(
    'Moves',
    htmlTable(
      ['', WEIGHT_HEADINGS[weighted.by].toLowerCase(), '/24s', '/48s', ...(queries === null ? [] : ['queries'])],
      rows,
    ),
  )
}

/** Shares and capacities of sites that have a capacity. */
export function capacityTable({ weighted: { by, capacity } }: SimulatedServiceBody): string {
  const rows = capacity.map((siteCapacity) => [
    siteCapacity.site,
    formatLargeNumber(siteCapacity.capacity),
    siteCapacity.capacityShare === null ? '?' : formatAlignedPercent(siteCapacity.capacityShare),
    siteCapacity.over === true
      ? mark(formatAlignedPercent(siteCapacity.after))
      : formatAlignedPercent(siteCapacity.after),
    siteCapacity.holdsBefore === null ? '' : formatRate(siteCapacity.holdsBefore),
    siteCapacity.holdsAfter === null ? '' : formatRate(siteCapacity.holdsAfter),
  ])
  const headings = [
    '',
    'capacity',
    'share of capacity',
    `share of ${WEIGHT_HEADINGS[by].toLowerCase()}`,
    'full at, before',
    'full at, after',
  ]
  return section('Capacity: the query rate of the service at which each site is full', htmlTable(headings, rows))
}

/** The countries and networks with most moved clients. */
export function areaTables({ countries, networks }: SimulatedServiceBody): string[] {
  return [
    areaTable('Countries', countries, ({ country }) => `${countryName(country)} (${country})`),
    areaTable('Networks', networks, ({ asn, organisation }) => `AS${asn} ${organisation}`),
  ]
}

const AREAS_SHOWN = 12
/** A page with more rows would be unreadable; the JSON has all of them. */
const AREAS_MAX = 300

function areaTable<Area extends FamiliesBody>(
  title: string,
  areas: readonly Area[],
  nameOf: (area: Area) => string,
): string {
  const rows = areas
    .filter(({ ipv4, ipv6 }) => ipv4.moved > 0 || ipv6.moved > 0)
    .sort((a, b) => b.ipv4.units * b.ipv4.moved - a.ipv4.units * a.ipv4.moved)
    .slice(0, AREAS_MAX)
    .map((area) => {
      const { ipv4, ipv6 } = area
      const [move] = ipv4.moves.length > 0 ? ipv4.moves : ipv6.moves
      const units = [ipv4, ipv6].flatMap(({ units, moved }) => [
        formatLargeNumber(units * moved),
        formatAlignedPercent(moved),
      ])
      return [nameOf(area), ...units, move === undefined ? '' : formatMove(move)]
    })
  const headings = ['', '/24s moved', 'share', '/48s moved', 'share', 'largest move']
  const shown = htmlTable(headings, rows.slice(0, AREAS_SHOWN))
  const rest = rows.slice(AREAS_SHOWN)
  const more =
    rest.length === 0 ? '' : `<details><summary>${rest.length} more</summary>${htmlTable(headings, rest)}</details>`
  return section(title, shown === '' ? '' : shown + more)
}

/** The effect of recorded queries on the sites; empty without a log. */
export function demandSection({ demand }: SimulationBody): string {
  if (demand === null) return ''
  const { queries, others, seconds, sites } = demand
  const rate = (count: number, perSecond: number | null): string =>
    perSecond === null ? formatLargeNumber(count) : formatRate(perSecond)
  const rows = sites
    .filter(({ queriesBefore, queriesAfter }) => queriesBefore > 0 || queriesAfter > 0)
    .map((site) => {
      const after = rate(site.queriesAfter, site.rateAfter)
      return [
        site.site,
        rate(site.queriesBefore, site.rateBefore),
        site.exceeded === true ? mark(after) : after,
        site.capacity === null ? '' : formatLargeNumber(site.capacity),
      ]
    })
  const span = seconds === null ? '' : ` in ${formatLargeNumber(seconds)} s`
  const rest = others === 0 ? '' : `, ${formatLargeNumber(others)} of them for names that are not steered`
  return `<h2>Recorded queries</h2><p>${formatLargeNumber(queries)}${span}${rest}</p>${htmlTable(['', 'queries now', 'then', 'capacity'], rows)}`
}

function formatMove({ from, to }: MoveBody): string {
  return `${formatSiteLabel(from)} → ${formatSiteLabel(to)}`
}

/** A cell that is marked as too high. */
interface Marked {
  readonly marked: string
}

function mark(text: string): Marked {
  return { marked: text }
}

function section(title: string, content: string): string {
  return content === '' ? '' : `<div><h3>${escapeXml(title)}</h3>${content}</div>`
}

/** Empty if there are no rows. */
function htmlTable(headings: readonly string[], rows: readonly (readonly (string | Marked)[])[]): string {
  if (rows.length === 0) return ''
  const head = headings.map((heading) => `<th>${escapeXml(heading)}</th>`).join('')
  const body = rows.map((row) => `<tr>${row.map(htmlCell).join('')}</tr>`).join('')
  return `<table><thead><tr>${head}</tr></thead><tbody>${body}</tbody></table>`
}

function htmlCell(cell: string | Marked): string {
  return typeof cell === 'string' ? `<td>${escapeXml(cell)}</td>` : `<td class="over">${escapeXml(cell.marked)}</td>`
}
