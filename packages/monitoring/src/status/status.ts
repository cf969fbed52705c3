import { Readable } from 'node:stream'
import type { OverridesBody } from '@windrose/api'
import { ApiError, chooseServices, type Server } from '@windrose/core'
import { TimeSlice } from '@windrose/system'
import type { ReadEnds } from '../credentials/credentials.ts'
import { findErrorSites } from '../incidents/error-responses.ts'
import type { Incident } from '../incidents/incident.ts'
import type { IncidentTracker } from '../incidents/incident-tracker.ts'
import { type Dashboards, shareDashboardUrl } from './dashboard-url.ts'
import { type EndpointChoice, listEndpointBodies } from './endpoints.ts'
import { addEventsRoute } from './events-route.ts'
import { ViewMoves } from './moved-clients.ts'
import { addServiceRoutes } from './service-routes.ts'
import { addSetupRoute } from './setup.ts'
import { buildSummary, formatControl, type StatusSummary } from './summary.ts'
import { limitToTeam } from './team-status.ts'

/** Gives other features the status of this server. */
export interface StatusFeature {
  /** The status without its endpoints. `control` is the address that a request came to. */
  readonly summary: (control: string, team?: string) => StatusSummary
  readonly dashboards: Dashboards
}

/** The functions through which the status reads the state of drains. */
export interface DrainStatus {
  /** The changes of overrides that some name server lacks. */
  readonly spread: () => Pick<OverridesBody, 'unconfirmed' | 'isAlone' | 'outsideServers'>
  /** Adds the reasons against a drain of the pools in the `open` incidents. */
  readonly addObstacles: (open: readonly Incident[], summary: StatusSummary) => StatusSummary
}

/**
 * Shows the state of the server and the fleet, for `windrose status` and the dashboard: whole, as a stream of events, and by service.
 * `summary.ts` puts the status together, and `find-causes.ts` groups problems under a lost site.
 */
export function startStatus(
  server: Server,
  incidents: IncidentTracker,
  readEnds: ReadEnds,
  drains: DrainStatus,
): StatusFeature {
  const { routes, served } = server
  const dashboards = shareDashboardUrl(server)
  const summary = (control: string, team?: string): StatusSummary => {
    const whole = { ...buildSummary(server, incidents.open, dashboards, control), ...drains.spread() }
    const shown = team === undefined ? whole : limitToTeam(server, whole, incidents.open, team)
    const isChosen = chooseServices(served.current.compiled.configuration, team)
    const errorSites = findErrorSites(server.fleet, incidents.open, isChosen)
    const sites = shown.sites.map((site) =>
      errorSites.has(site.name) ? { ...site, respondsWithErrors: true as const } : site,
    )
    return drains.addObstacles(incidents.open, { ...shown, sites })
  }
  const movedClients = new ViewMoves(server.host.clock)
  addServiceRoutes(server)
  addSetupRoute(server, dashboards, readEnds)
  addEventsRoute(server, incidents, summary)

  routes.add('GET /api/v1/status', async ({ endpoints, service, verdict, team }, { request, reply }) => {
    const all = await movedClients.list(server.fleet.endpointIndex)
    const { configuration } = served.current.compiled
    const isChosen = chooseServices(configuration, team)
    if (service !== undefined && !(isChosen(service) && configuration.services.some(({ name }) => name === service))) {
      throw new ApiError(404, `${team === undefined ? '' : `team ${team} has `}no service "${service.slice(0, 100)}"`)
    }
    const views = all && { ...all, moved: all.moved.filter((move) => isChosen(move.service)) }
    reply.type('application/json; charset=utf-8')
    const control = formatControl(request.socket)
    const head = (): StatusSummary => ({ ...summary(control, team), views })
    return Readable.from(streamStatus(server, head, { service, isChosen, verdict, limit: LIMITS[endpoints] }))
  })
  return { summary, dashboards }
}

/** The maximum number of listed endpoints. A hundred thousand take a second of the main thread. */
const LIMITS = { some: 1000, all: Number.POSITIVE_INFINITY, off: 0 } as const

/**
 * Writes the status as JSON in pieces, and lets other work run between them: a hundred thousand endpoints take a second, and health and
 * snapshots must not wait that long. If the caller leaves, the stream ends it at the next piece.
 */
async function* streamStatus(
  server: Server,
  summary: () => StatusSummary,
  choice: EndpointChoice,
): AsyncGenerator<string> {
  const { listed, leftOut } = listEndpointBodies(server, choice)
  const head = { ...summary(), endpointsLeftOut: leftOut }
  let text = `${JSON.stringify(head).slice(0, -1)},"endpoints":[`
  let separator = ''
  const slice = new TimeSlice(server.host.clock)
  for (const endpoint of listed) {
    text += separator + JSON.stringify(endpoint)
    separator = ','
    if (!slice.isOver) continue
    yield text
    text = ''
    await slice.next()
  }
  yield `${text}]}`
}
