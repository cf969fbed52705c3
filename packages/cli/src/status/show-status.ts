import type { CauseBody, ServiceBody, StatusBody } from '@windrose/api'
import { incidentText, listLosses, printBuild } from '@windrose/api'
import type { ControlClient } from '../client/control-client.ts'
import { age, paint, print, printJson, table } from '../output.ts'
import { fleetTables, overrideTable, siteTable } from './status-tables.ts'

/** Options of `windrose status`. */
export interface StatusWish {
  /** Show only the endpoints of this service. */
  readonly service?: string | undefined
  /** Show only endpoints that are down. */
  readonly down?: boolean | undefined
  readonly json?: boolean | undefined
}

/** `windrose status`: shows problems, possible losses and the state of everything; with a filter, only the matching endpoints. */
export async function showStatus(
  client: ControlClient,
  { service, down = false, json = false }: StatusWish,
): Promise<void> {
  const choice = new URLSearchParams({
    ...(service === undefined ? {} : { service }),
    ...(down ? { verdict: 'down' } : {}),
    ...(json ? { endpoints: 'all' } : {}),
  })
  const status = await client.get<StatusBody>(`/api/v1/status?${choice}`)
  if (json) printJson(status)
  else if (service === undefined && !down) print(statusText(status))
  else print(status.endpoints.length > 0 ? endpointTable(status) : `no endpoints${down ? ' down' : ''}`)
  if (json || service === undefined) return
  const body = await client.get<ServiceBody>(`/api/v1/services/${encodeURIComponent(service)}`)
  for (const text of [down ? '' : rateTable(body), beatTable(body)]) if (text !== '') print(`\n${text}`)
}

/** The answers of this server that led to each site. */
function rateTable({ sites }: ServiceBody): string {
  const rows = sites.map(({ site, up, endpoints, answersPerSecond }) => [
    site,
    `${up} of ${endpoints}`,
    String(answersPerSecond.at(-1) ?? '-'),
  ])
  return table(['SITE', 'UP', 'ANSWERS/S FROM THIS SERVER'], rows)
}

/** The last ten minutes of endpoints with a failed probe, by vantage; empty if there are none. */
function beatTable({ endpoints }: ServiceBody): string {
  const failing = endpoints.filter(({ seen }) => seen.some(({ beats }) => beats.includes('-')))
  const rows = failing.flatMap(({ id, seen }) =>
    seen.map(({ vantage, name, beats }, i) => [i === 0 ? id : '', `${vantage}/${name}`, beats.padStart(BEATS, '.')]),
  )
  return rows.length === 0 ? '' : table(['ENDPOINT', 'SEEN BY', 'LAST 10 MINUTES (- FAILED)'], rows)
}

/** Ten minutes in steps of 15 s. */
const BEATS = 40

export function statusText(status: StatusBody): string {
  const { sites } = status
  const overrides = [...status.overrides, ...status.planned]
  return [
    [...wrongLines(status), ...lossLines(status)].join('\n'),
    serverLines(status).join('\n'),
    ...fleetTables(status),
    ...siteTable(sites),
    ...(overrides.length === 0 ? [] : [overrideTable('OVERRIDE', overrides)]),
    endpointTable(status),
  ].join('\n\n')
}

/** The lines that somebody on call must see; `all healthy` if there are none. */
function wrongLines(status: StatusBody): readonly string[] {
  const { ready, waitingFor, config, geo, services, now } = status
  const refused = [config.lastError, geo.lastError].flatMap((failure) => failure ?? [])
  const lines = [
    ...(ready ? [] : [paint('yellow', `not ready: ${waitingFor.join('; ')}`)]),
    ...problemLines(status),
    ...refused.map(({ at, message }) => paint('yellow', `reload refused ${age(at, now)} ago: ${message}`)),
    ...(config.lastError?.problems ?? []).map(
      ({ file, line, column, message }) => `  ${file}:${line}:${column}: ${message}`,
    ),
  ]
  if (config.restartNeeded.length > 0) {
    lines.push(paint('yellow', `restart needed to apply ${config.restartNeeded.join(', ')}`))
  }
  const total = services.reduce((sum, { endpoints }) => sum + endpoints.total, 0)
  const unwell = services.reduce((sum, { endpoints }) => sum - endpoints.up, total)
  if (unwell > 0) lines.push(paint('yellow', `${unwell} of ${total} endpoints are not up`))
  return lines.length > 0 ? lines : [paint('green', 'all healthy')]
}

/** Each cause with its consequences below it, then the other problems. Servers of release b7b9a8c8 send no causes. */
function problemLines({ causes = [], problems, incidents, now }: StatusBody): readonly string[] {
  const line = ({ level, message, since }: Omit<StatusBody['problems'][number], 'kind' | 'subject'>): string =>
    paint(level === 'error' ? 'red' : 'yellow', `${level} for ${age(since, now)}: ${message}`)
  const linesUnder = (cause: CauseBody | undefined): readonly string[] => [
    ...problems.filter((_, i) => causes.find((one) => one.problems.includes(i)) === cause).map(line),
    ...incidents
      .filter(({ id }) => causes.find((one) => one.incident === id) === cause)
      .map((incident) => line({ level: 'warn', since: incident.downAt, message: incidentText(incident) })),
  ]
  return [
    ...causes.flatMap((cause) => [line(cause), ...linesUnder(cause).map((text) => `  ${text}`)]),
    ...linesUnder(undefined),
  ]
}

function lossLines({ losses }: StatusBody): readonly string[] {
  const survived = losses.filter(({ missing, unknown }) => missing.length === 0 && !unknown).map(({ of }) => of)
  const [doubt] = losses.flatMap(({ unknown }) => unknown ?? [])
  const inDoubt = losses.filter(({ unknown }) => unknown).map(({ of }) => of)
  return [
    ...(survived.length === 0 ? [] : [`survives the loss of ${listLosses(survived)}`]),
    ...losses.flatMap(({ of, missing }) =>
      missing.length === 0 ? [] : [paint('yellow', `would not survive the loss of ${of}: ${missing.join('; ')}`)],
    ),
    ...(doubt === undefined ? [] : [`cannot tell if the loss of ${listLosses(inDoubt)} is survived: ${doubt}`]),
  ]
}

function serverLines(status: StatusBody): readonly string[] {
  const { config, now, transport } = status
  const queries = status.threads.reduce((sum, thread) => sum + thread.queries, 0)
  const leftOut = leftOutText(status)
  return [
    `windrose ${printBuild(status)}, pid ${status.pid}, up ${age(status.startedAt, now)}`,
    `config   ${config.file}, revision ${config.revision}, loaded ${age(config.loadedAt, now)} ago`,
    `listen   ${status.listen.join(' ')}, control ${status.control}`,
    `udp      ${transport.name} (${transport.reason}), ${queries} queries so far`,
    ...(leftOut === '' ? [] : [paint('yellow', `probes   skipped so far: ${leftOut}`)]),
    ...status.geo.databases.flatMap(({ file, precision, built, ageDays, attribution }) => [
      `geo      ${file}: ${precision} database, built ${built.slice(0, 10)}, ${Math.floor(ageDays)} days old`,
      ...(attribution === undefined ? [] : [`         ${attribution}`]),
    ]),
    ...status.geo.networks.map(
      ({ prefix, sites, until, comment }) =>
        `network  ${prefix} goes to ${sites.join(', ')} until ${until.slice(0, 16)}Z${comment === '' ? '' : ` (${comment})`}`,
    ),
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

function endpointTable({ endpoints, endpointsLeftOut, now }: StatusBody): string {
  const rows = endpoints.map(({ id, verdict, flags, since, latencyMs, reason, disagreeing, checkAddress }) => [
    id,
    paint(verdict === 'up' ? 'green' : verdict === 'down' ? 'red' : 'yellow', [verdict, ...flags].join(' ')),
    since === null ? '-' : age(since, now),
    latencyMs === null ? '-' : `${latencyMs < 10 ? latencyMs.toFixed(1) : latencyMs.toFixed(0)} ms`,
    [
      reason,
      ...(checkAddress === undefined ? [] : [`checked at ${checkAddress}`]),
      ...disagreementTexts(disagreeing),
    ].join('; '),
  ])
  const text = table(['ENDPOINT', 'VERDICT', 'SINCE', 'LATENCY', 'WHY'], rows)
  return endpointsLeftOut === 0
    ? text
    : `${text}\n\n${endpointsLeftOut} more endpoints: name a service, or use --json to see all`
}

/** `down at eu-west/probe-1: connection refused` */
function disagreementTexts(disagreeing: StatusBody['endpoints'][number]['disagreeing']): readonly string[] {
  const texts = disagreeing
    .slice(0, SHOWN)
    .map(({ vantage, name, verdict, reason }) => `${verdict} at ${vantage}/${name}: ${reason}`)
  return disagreeing.length > SHOWN ? [...texts, `and at ${disagreeing.length - SHOWN} more`] : texts
}

const SHOWN = 3
