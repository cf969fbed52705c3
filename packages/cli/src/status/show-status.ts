import type { StatusBody } from '@windrose/api'
import { shownVerdict, statusHeadline } from '@windrose/messages'
import { CommandFailure, ExitCode, paint, pause, print, printJson } from '@windrose/terminal'
import { formatFirst, parseOverrideTarget } from '@windrose/text'
import { clientOf } from '../client/api-options.ts'
import type { ControlClient } from '../client/control-client.ts'
import { NotFound } from '../client/request-failures.ts'
import { formatUtcTime } from '../times.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { STATUS } from '../verbs/inspect.ts'
import { compareConfigurations } from './compare-servers.ts'
import { formatBeatTable, formatEndpointTable, formatRateTable } from './endpoint-tables.ts'
import { formatIncidentLine, reportHint } from './incident-rows.ts'
import { movedLines } from './moved-lines.ts'
import { lossLines, wrongLines } from './status-summary.ts'
import { formatOverrideTable, loadTable, siteTable } from './status-tables.ts'
import { formatShortStatus, formatStatus } from './status-text.ts'

/** `windrose status`. Returns the exit code: `refused` only with `check`, if what was asked about is not healthy. */
export async function showStatus(input: InputOf<typeof STATUS>): Promise<ExitCode> {
  const client = clientOf(input)
  const { name, team, down = false, all = false, check = false, json = false } = input
  if (input.sameConfig) {
    if (name === undefined) return compareConfigurations(client, json)
    throw new CommandFailure(`--same-config compares whole servers: remove "${name}"`, ExitCode.usage)
  }
  if (input.follow) await followStatus(client, team)
  const { service, site } = name === undefined ? {} : await findSubject(client, name, team)
  const ask = (verdict?: 'down' | 'flapping'): Promise<StatusBody> =>
    client.call('GET /api/v1/status', {
      team,
      service,
      verdict,
      // The API has no filter for sites, nor for the flapping endpoints that are down.
      endpoints: json || site !== undefined || verdict === 'flapping' ? 'all' : undefined,
    })
  const whole = await ask(down ? 'down' : undefined)
  const flapping =
    down && whole.sites.some(({ endpoints }) => endpoints.flapping > 0) ? (await ask('flapping')).endpoints : []
  const listed = [...whole.endpoints, ...flapping.filter((endpoint) => shownVerdict(endpoint) === 'down')]
  const status = { ...whole, endpoints: listed.filter((endpoint) => site === undefined || endpoint.site === site) }
  const isFiltered = name !== undefined || down
  if (json) printJson(status)
  else if (!isFiltered) print(all ? formatStatus(status) : formatShortStatus(status))
  else {
    const endpoints = status.endpoints.length > 0 ? formatEndpointTable(status) : `no endpoints${down ? ' down' : ''}`
    const before = site === undefined || down ? [] : siteTexts(status, site)
    const after = service === undefined ? [] : await serviceTexts(client, service, down)
    const moved = down ? '' : movedLines(status, service, site).join('\n')
    print([moved, ...before, endpoints, ...after].filter((text) => text !== '').join('\n\n'))
  }
  const lacksActive = status.problems.some(
    (problem) =>
      problem.kind === 'service_unhealthy' &&
      status.endpoints.some(({ service, isPassive }) => isPassive && problem.about.services?.includes(service)),
  )
  const isHealthy = isFiltered
    ? status.endpoints.every(({ verdict, isPassive }) => verdict === 'up' || (isPassive && !lacksActive))
    : wrongLines(status).length === 0
  return check && !isHealthy ? ExitCode.refused : ExitCode.done
}

interface Subject {
  readonly service?: string
  readonly site?: string
}

/** A name that is both means the service, as it did before sites could be named. */
async function findSubject(client: ControlClient, text: string, team: string | undefined): Promise<Subject> {
  const { services, sites } = await client.call('GET /api/v1/status', { team, endpoints: 'off' })
  const service = services.find(({ name }) => text === name || text === `service:${name}`)
  if (service !== undefined) return { service: service.name }
  const site = sites.find(({ name }) => text === name || text === `site:${name}`)
  if (site !== undefined) return { site: site.name }
  const owner = team === undefined ? '' : ` of team ${team}`
  throw new CommandFailure(
    `no service or site "${text}"; services${owner}: ${listNames(services)}; sites: ${listNames(sites)}`,
  )
}

function listNames(named: readonly { readonly name: string }[]): string {
  return (
    formatFirst(
      named.map(({ name }) => name),
      NAMES_SHOWN,
    ) || 'none'
  )
}

const NAMES_SHOWN = 10

function siteTexts(status: StatusBody, site: string): readonly string[] {
  const sites = status.sites.filter(({ name }) => name === site)
  const incidents = status.incidents
    .filter((incident) => incident.site === site)
    .flatMap((incident) => [formatIncidentLine(incident), reportHint(incident)])
  const losses = lossLines({ ...status, losses: status.losses.filter(({ of }) => of === site) })
  const overrides = [...status.overrides, ...status.planned].filter(
    ({ id, target }) =>
      parseOverrideTarget(target).site === site || status.endpoints.some(({ override }) => override === id),
  )
  return [
    [...incidents, ...losses].join('\n'),
    ...siteTable(sites),
    ...loadTable(sites),
    overrides.length === 0 ? '' : formatOverrideTable('OVERRIDE', overrides),
  ]
}

async function serviceTexts(client: ControlClient, service: string, down: boolean): Promise<readonly string[]> {
  const body = await client.call('GET /api/v1/services/{service}', { service })
  return [down ? '' : formatRateTable(body), formatBeatTable(body)]
}

/**
 * `windrose status --follow`: prints a line when the heading of the dashboard changes, until it is stopped. If the server does not
 * answer, the line reports that, and the next request may go to a fallback.
 */
async function followStatus(client: ControlClient, team: string | undefined): Promise<never> {
  for (let last = ''; ; await pause(POLL_MS)) {
    const { isHurt, heading, lead } = await client
      .call('GET /api/v1/status', { team, endpoints: 'off' })
      .then(statusHeadline, (error: Error) => {
        // Waiting does not help against a misspelt team.
        if (team !== undefined && error instanceof NotFound) throw error
        client.forgetServer()
        return unknown(error)
      })
    if (heading !== last)
      print(`${formatUtcTime(new Date().toISOString())}  ${paint(isHurt ? 'red' : 'green', heading)} ${lead}`)
    last = heading
  }
}

function unknown({ message }: Error): ReturnType<typeof statusHeadline> {
  return { isHurt: true, heading: 'Status unknown.', lead: message }
}

const POLL_MS = 1000
