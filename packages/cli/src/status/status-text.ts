import type { EndpointBody, StatusBody } from '@windrose/api'
import { formatBuild } from '@windrose/api'
import { describeUnconfirmed, failingNotes, hasErrors, shownVerdict } from '@windrose/messages'
import { formatAgeBetween, paint } from '@windrose/terminal'
import { formatPlainCount } from '@windrose/text'
import { formatUtcTime } from '../times.ts'
import { differenceLines } from './compare-servers.ts'
import { formatEndpointTable } from './endpoint-tables.ts'
import { reportHint } from './incident-rows.ts'
import { movedLines } from './moved-lines.ts'
import { connectionLines, lossLines, noteLines, remedyLines, wrongLines } from './status-summary.ts'
import { fleetTables, formatOverrideTable, loadTable, siteTable } from './status-tables.ts'

/** `windrose status`: the problems and the sites. Of servers, agents, stores and endpoints only those that need attention. */
export function formatShortStatus(status: StatusBody): string {
  const endpoints = status.endpoints.filter(needsAttention).sort((a, b) => urgencyOf(b) - urgencyOf(a))
  const more = endpoints.length - ENDPOINTS_SHOWN
  const shown = formatEndpointTable({ ...status, endpoints: endpoints.slice(0, ENDPOINTS_SHOWN), endpointsLeftOut: 0 })
  const rest = status.endpointsLeftOut > 0 && endpoints.length === status.endpoints.length ? 'over ' : ''
  const command = `windrose status${status.team === undefined ? '' : ` --team ${status.team}`}`
  return [
    summaryText(status),
    ...siteTable(status.sites),
    ...loadTable(status.sites),
    ...(status.team === undefined ? fleetTables(status, 'unwell') : []),
    ...overrideTables(status),
    ...(endpoints.length === 0 ? [] : [more > 0 ? `${shown}\nand ${rest}${more} more` : shown]),
    `${totalsText(status)}\nmore: ${command} SITE, ${command} SERVICE, ${command} --all`,
  ].join('\n\n')
}

/** `windrose status --all`. */
export function formatStatus(status: StatusBody): string {
  return [
    summaryText(status),
    serverLines(status).join('\n'),
    ...fleetTables(status, 'all'),
    ...siteTable(status.sites),
    ...loadTable(status.sites),
    ...overrideTables(status),
    formatEndpointTable(status),
  ].join('\n\n')
}

const ENDPOINTS_SHOWN = 10

/** A drain is on purpose, and has its row among the overrides. */
function needsAttention({ verdict, isPassive, flags, disagreeing }: EndpointBody): boolean {
  return (verdict !== 'up' && !isPassive) || flags.includes('degraded') || disagreeing.length > 0
}

function urgencyOf(endpoint: EndpointBody): number {
  const verdict = shownVerdict(endpoint)
  return verdict === 'down' ? 2 : verdict === 'up' ? 0 : 1
}

function summaryText(status: StatusBody): string {
  // Servers are reloaded one after the other, so a difference becomes a problem only when it lasts.
  const isReported = status.problems.some(({ kind }) => kind === 'servers_differ')
  const differing = isReported || status.team !== undefined ? [] : differenceLines(status.servers)
  const wrong = [...wrongLines(status), ...differing.map((line) => paint('yellow', line))]
  const isOutage =
    status.incidents.length > 0 || hasErrors(status) || status.problems.some(({ kind }) => kind === 'awaits_failback')
  return [
    ...(wrong.length > 0 || failingNotes(status).length > 0 ? wrong : [paint('green', 'all healthy')]),
    ...connectionLines(status),
    ...remedyLines(status),
    ...noteLines(status),
    ...movedLines(status),
    ...(isOutage ? [] : lossLines(status)),
    ...status.incidents.map(reportHint),
  ].join('\n')
}

function overrideTables(status: StatusBody): readonly string[] {
  const all = [...status.overrides, ...status.planned]
  return [...(all.length === 0 ? [] : [formatOverrideTable('OVERRIDE', all)]), ...describeUnconfirmed(status)]
}

/** `12 services, 2 servers, 1 agent, 2 stores, revision b6e84e04b76a` */
function totalsText({ services, servers, agents, stores, config, transport }: StatusBody): string {
  const counts = Object.entries({ service: services, server: servers, agent: agents, store: stores })
    .filter(([, list]) => list.length > 0)
    .map(([word, list]) => formatPlainCount(list.length, word))
  const xdp = transport.name === 'xdp' ? [`AF_XDP ${transport.reason}`] : []
  return [...counts, `revision ${config.revision}`, ...xdp].join(', ')
}

function serverLines(status: StatusBody): readonly string[] {
  const { config, now, transport } = status
  const queries = status.threads.reduce((sum, thread) => sum + thread.queries, 0)
  const leftOut = leftOutText(status)
  return [
    `windrose ${formatBuild(status)}, pid ${status.pid}, up ${formatAgeBetween(status.startedAt, now)}`,
    `config   ${config.file}, revision ${config.revision}, loaded ${formatAgeBetween(config.loadedAt, now)} ago`,
    `listen   ${status.listen.join(' ')}, control ${status.control}`,
    `udp      ${transport.name} (${transport.reason}), ${queries} queries so far`,
    ...(leftOut === '' ? [] : [paint('yellow', `probes   skipped so far: ${leftOut}`)]),
    ...status.geo.databases.flatMap(({ file, precision, built, ageDays, attribution }) => [
      `geo      ${file}: ${precision} database, built ${built.slice(0, 10)}, ${Math.floor(ageDays)} days old`,
      ...(attribution === undefined ? [] : [`         ${attribution}`]),
    ]),
    ...status.geo.networks.map(
      ({ prefix, sites, until, comment }) =>
        `network  ${prefix} goes to ${sites.join(', ')} until ${formatUtcTime(until)}${comment === '' ? '' : ` (${comment})`}`,
    ),
    ...(status.geo.networksLeftOut > 0 ? [`network  and ${status.geo.networksLeftOut} more`] : []),
  ]
}

/** Such as `12 of https (max_rate)`; empty if no probe was skipped. */
function leftOutText({ prober }: StatusBody): string {
  return prober.checks
    .flatMap(({ name, skipped }) =>
      Object.entries(skipped).flatMap(([reason, count]) => (count > 0 ? [`${count} of ${name} (${reason})`] : [])),
    )
    .join(', ')
}
