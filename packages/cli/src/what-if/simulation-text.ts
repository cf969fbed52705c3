import type { FamiliesBody, MoveBody, PopulationBody, SimulatedServiceBody, SimulationBody } from '@windrose/api'
import { WEIGHT_HEADINGS, WEIGHT_NOTES } from '@windrose/messages'
import { formatNumberTable, paint } from '@windrose/terminal'
import { formatAlignedPercent, formatLargeNumber } from '@windrose/text'
import { formatCapacities, formatDemand, formatLoads } from './capacity-text.ts'
import { formatShareAt, formatSiteLabel } from './format-shares.ts'

/** Formats a simulation: for each service where its clients go, which of them move, and the effect on the sites. */
export function formatSimulation(body: SimulationBody): string {
  const alike = new Map<string, string[]>()
  const shown = body.services.filter(({ service, sameAs, queries }) => {
    if (sameAs === undefined || (queries?.units ?? 0) > 0) return true
    alike.getOrInsert(sameAs, []).push(service)
    return false
  })
  const parts = [
    headText(body),
    ...shown.map((service) => serviceText(service, body, alike.get(service.service) ?? [])),
  ]
  const isEstimate = body.services.some(({ weighted }) => weighted.by !== 'queries' && weighted.moved > 0)
  const basis = isEstimate ? '\nThe load after the change is estimated by population.' : ''
  if (body.loads.length > 0 && body.changes.length > 0) parts.push(formatLoads(body.loads) + basis)
  if (body.demand !== null) parts.push(formatDemand(body.demand))
  else if (body.services.some(({ weighted }) => weighted.capacity.length > 0))
    parts.push('Add --queries FILE to compare the capacities with recorded traffic.')
  parts.push([...body.notes.map((note) => `note: ${note}`), footText(body)].join('\n'))
  return parts.join('\n\n')
}

function headText({ before, changes }: SimulationBody): string {
  const verdicts = before.verdicts === 'present' ? 'current health and overrides' : 'every endpoint up'
  const what = changes.length === 0 ? 'current state' : changes.join(', ')
  return `${paint('bold', what)}\n${before.file}, revision ${before.revision}, ${verdicts}`
}

function footText({ databases, seconds }: SimulationBody): string {
  const names = databases.map(({ type, precision, built }) => `${type} of ${built.slice(0, 10)} (by ${precision})`)
  return `Geo database: ${names.join(', ')}. All networks were counted, in ${seconds.toFixed(2)} s.`
}

/** `alike` are the services with the same results. */
function serviceText(
  service: SimulatedServiceBody,
  { type, changes }: SimulationBody,
  alike: readonly string[],
): string {
  const isChange = changes.length > 0
  const populations = populationsOf(service)
  const parts = [
    `${paint('bold', titleOf(service))} ${type}${alikeText(alike)}`,
    sitesTable(populations, isChange),
    WEIGHT_NOTES[service.weighted.by],
  ]
  if (isChange) {
    parts.push(movesTable(populations), ...areaTables(service))
    const named = namedText(service.named)
    if (named !== '') parts.push(named)
  }
  const capacity = formatCapacities(service.weighted, isChange)
  if (capacity !== '') parts.push(capacity)
  return parts.join('\n\n')
}

function alikeText(names: readonly string[]): string {
  if (names.length === 0) return ''
  const more = names.length > ALIKE_SHOWN ? ` and ${formatLargeNumber(names.length - ALIKE_SHOWN)} more` : ''
  return `\nThe same for ${names.slice(0, ALIKE_SHOWN).join(', ')}${more}.`
}

const ALIKE_SHOWN = 3

function titleOf({ service, serviceAfter }: SimulatedServiceBody): string {
  if (serviceAfter === service) return service
  return serviceAfter === null ? `${service}, then no service` : `${service}, then ${serviceAfter}`
}

interface NamedPopulation {
  readonly name: string
  readonly population: PopulationBody
}

/** The weighted clients, the networks of IPv4 and IPv6, and the recorded queries; groups without clients are left out. */
function populationsOf({ weighted, ipv4, ipv6, queries }: SimulatedServiceBody): readonly NamedPopulation[] {
  return [
    ...(weighted.by === 'networks' ? [] : [{ name: WEIGHT_HEADINGS[weighted.by].toUpperCase(), population: weighted }]),
    { name: '/24s', population: ipv4 },
    { name: '/48s', population: ipv6 },
    ...(queries === null ? [] : [{ name: 'QUERIES', population: queries }]),
  ].filter(({ population }) => population.units > 0)
}

function sitesTable(populations: readonly NamedPopulation[], isChange: boolean): string {
  const sites = new Set(
    populations.flatMap(({ population: { before, after } }) => [...before, ...after].map(({ site }) => site)),
  )
  const when = isChange ? (['before', 'after'] as const) : (['before'] as const)
  const headings = populations.flatMap(({ name }) => (isChange ? [`${name} BEFORE`, 'AFTER'] : [name]))
  const rows = [...sites].map((site) => [
    formatSiteLabel(site),
    ...populations.flatMap(({ population }) => when.map((moment) => formatShareAt(population[moment], site))),
  ])
  const totals = populations.flatMap(({ population }) => [
    formatLargeNumber(population.units),
    ...(isChange ? [''] : []),
  ])
  return formatNumberTable(['SITE', ...headings], [...rows, ['total', ...totals]])
}

function movesTable(populations: readonly NamedPopulation[]): string {
  const keys = new Map<string, MoveBody>()
  for (const { population } of populations) for (const move of population.moves) keys.set(formatMove(move), move)
  if (keys.size === 0) return 'No clients move.'
  const share = ({ moves }: PopulationBody, key: string): string =>
    formatAlignedPercent(moves.find((move) => formatMove(move) === key)?.share ?? 0)
  const rows = keys
    .keys()
    .map((key) => [key, ...populations.map(({ population }) => share(population, key))])
    .toArray()
  const all = ['total', ...populations.map(({ population }) => formatAlignedPercent(population.moved))]
  return formatNumberTable(['MOVES', ...populations.map(({ name }) => name)], [...rows, all])
}

function formatMove({ from, to }: Pick<MoveBody, 'from' | 'to'>): string {
  return `${formatSiteLabel(from)} -> ${formatSiteLabel(to)}`
}

/** The countries and networks with most moved clients. */
function areaTables({ countries, networks, networksLeftOut }: SimulatedServiceBody): string[] {
  const tables = [areaTable('COUNTRY', countries, ({ country }) => country, 0)]
  if (networks.length > 0) {
    tables.push(areaTable('NETWORK', networks, ({ asn, organisation }) => `AS${asn} ${organisation}`, networksLeftOut))
  }
  return tables.filter((text) => text !== '')
}

function areaTable<Area extends FamiliesBody>(
  heading: string,
  areas: readonly Area[],
  nameOf: (area: Area) => string,
  leftOut: number,
): string {
  const moving = areas.filter(({ ipv4, ipv6 }) => ipv4.moved > 0 || ipv6.moved > 0).sort(byMovedUnits)
  if (moving.length === 0) return ''
  const rows = moving.slice(0, AREAS_SHOWN).map((area) => {
    const { ipv4, ipv6 } = area
    const [move] = ipv4.moves.length > 0 ? ipv4.moves : ipv6.moves
    const moved = [ipv4, ipv6].flatMap(({ units, moved }) => [
      formatLargeNumber(units * moved),
      units > 0 ? formatAlignedPercent(moved) : '',
    ])
    return [nameOf(area), ...moved, move === undefined ? '' : formatMove(move)]
  })
  const more = moving.length + leftOut - rows.length
  const text = formatNumberTable([heading, '/24s MOVED', 'SHARE', '/48s MOVED', 'SHARE', 'LARGEST MOVE'], rows, 4)
  return more > 0 ? `${text}\nand ${formatLargeNumber(more)} more` : text
}

const AREAS_SHOWN = 10

function byMovedUnits(a: FamiliesBody, b: FamiliesBody): number {
  return (
    b.ipv4.units * b.ipv4.moved - a.ipv4.units * a.ipv4.moved ||
    b.ipv6.units * b.ipv6.moved - a.ipv6.units * a.ipv6.moved
  )
}

/** The moves of networks that the configuration names and no database locates. */
function namedText({ ipv4, ipv6 }: FamiliesBody): string {
  const lines = [
    { unit: '/24s', population: ipv4 },
    { unit: '/48s', population: ipv6 },
  ].flatMap(({ unit, population: { units, moved, moves } }) => {
    if (units === 0) return []
    const what = moves.map((move) => `${formatAlignedPercent(move.share)} ${formatMove(move)}`).join(', ')
    return [`${formatLargeNumber(units)} ${unit}: ${moved === 0 ? 'no clients move' : what}`]
  })
  return lines.length === 0
    ? ''
    : ['Configured networks that are in no geo database, such as private ones:', ...lines].join('\n  ')
}
