import type { Socket } from 'node:net'
import { formatListenAddress, type ThreadStatus } from '@windrose/answering'
import type { SiteBody, StatusBody } from '@windrose/api'
import type { Configuration } from '@windrose/config'
import type { Server } from '@windrose/core'
import { countEndpointStates, formatTime, publicProblem, tokenFile, toOverrideBody } from '@windrose/core'
import type { SiteUse } from '@windrose/fleet'
import { formatPrefix } from '@windrose/ip'
import { Counter } from '@windrose/nameserver'
import type { DatabaseSummary, LoadStatus, ReloadFailure } from '@windrose/snapshot'
import type { Incident } from '../incidents/incident.ts'
import { toIncidentBodyWithCourse } from '../incidents/incident-course.ts'
import type { Dashboards } from './dashboard-url.ts'
import { serviceBodies } from './endpoints.ts'
import { findCauses } from './find-causes.ts'
import { agentBodies, lossBodies, serverBodies, storeBodies } from './fleet.ts'

/** The status of the running server without its endpoints, for `windrose status` and the dashboard. */
export type StatusSummary = Omit<StatusBody, 'endpoints' | 'endpointsLeftOut'>

/** Builds the summary of a server's state. `control` is the address that the request came to. */
export function buildSummary(
  server: Server,
  incidents: readonly Incident[],
  dashboards: Dashboards,
  control: string,
): Omit<StatusSummary, 'unconfirmed'> {
  const { readiness, served, fleet, stateDir, host } = server
  const { loadStatus } = server.loader
  const { configuration, geography } = served.current.compiled
  const nowMs = host.clock.wallMs()
  const answering = server.answering.current
  const transport = answering?.transport
  const { running, results, skipped, checks } = fleet.prober.stats()
  const problems = fleet.problems.all.map((problem) => ({ ...problem, since: formatTime(problem.since) }))
  const { unheardServers } = fleet.roster
  const facts = {
    incidents: incidents.map(toIncidentBodyWithCourse),
    servers: serverBodies(server, dashboards),
    agents: agentBodies(server),
    sites: siteBodies(server),
  }
  return {
    ready: readiness.ready,
    waitingFor: readiness.waitingFor(),
    ...(configuration.teams?.[0] && { teams: configuration.teams.map(({ name }) => name) }),
    causes: findCauses({ ...facts, problems }),
    problems: problems.map(({ notVoting: _, isDormant: __, labels: ___, ...problem }) => ({
      ...problem,
      team: problem.about.team,
    })),
    notes: fleet.problems
      .listNotes('shown')
      .map(({ kind, about, message }) => ({ kind, service: about.services?.[0], team: about.team, about, message })),
    ...facts,
    ...(unheardServers.length > 0 && { unheardServers }),
    losses: lossBodies(server),
    stores: storeBodies(server),
    basis: fleet.votes.basis,
    overrides: fleet.overrides.inForce.map(toOverrideBody),
    planned: fleet.overrides.planned.map(toOverrideBody),
    services: serviceBodies(configuration, fleet.endpointIndex.table.health),
    zones: configuration.zones,
    version: host.process.version,
    commit: host.process.commit,
    pid: host.process.pid,
    startedAt: formatTime(server.lifecycle.startedAt),
    now: formatTime(nowMs),
    config: configBody(configuration, loadStatus),
    stateDir,
    tokenFile: tokenFile(stateDir),
    listen: (answering?.addresses ?? configuration.listen).map(formatListenAddress),
    control,
    transport: { name: transport?.name ?? 'none', reason: transport?.reason ?? 'queries are not answered yet' },
    threads: answering?.threads().map(threadBody) ?? [],
    geo: {
      databases: geography.databases.map((database) => databaseBody(database, nowMs)),
      ...endingNetworks(configuration, nowMs),
      ...(loadStatus.lastGeoFailure === undefined ? {} : { lastError: failureBody(loadStatus.lastGeoFailure) }),
    },
    // The prober counts in a thread of its own, and its first numbers come two seconds after the start.
    prober: { targets: fleet.endpointIndex.targets.length, running, results, skipped, checks },
  }
}

function endingNetworks(
  { geo, sites }: Pick<Configuration, 'geo' | 'sites'>,
  nowMs: number,
): Pick<StatusBody['geo'], 'networks' | 'networksLeftOut'> {
  const ending = geo.rules
    .flatMap(({ until, ...rule }) => (until === undefined || until <= nowMs ? [] : [{ ...rule, until }]))
    .sort((a, b) => a.until - b.until)
  const networks = ending.slice(0, NETWORKS_SHOWN).map(({ prefix, until, comment, ...rule }) => ({
    prefix: formatPrefix(prefix),
    sites: rule.sites.map((site) => sites[site]!.name),
    until: formatTime(until),
    comment,
  }))
  return { networks, networksLeftOut: ending.length - networks.length }
}

const NETWORKS_SHOWN = 20

/** Only sites with a capacity have a load. */
function siteBodies({ served, fleet }: Server): readonly SiteBody[] {
  const loads = new Map(fleet.capacity.sites(fleet.endpointIndex).map((use) => [use.site, loadBody(use)]))
  const { configuration } = served.current.compiled
  const endpoints = countEndpointStates(configuration, fleet.endpointIndex.table.health, 'site')
  return configuration.sites.map(({ name, title, country, latitude, longitude, capacity }, index) => ({
    name,
    title: title ?? name,
    country: country ?? null,
    latitude: latitude ?? null,
    longitude: longitude ?? null,
    capacity: capacity?.value ?? null,
    load: loads.get(name) ?? null,
    endpoints: endpoints[index]!,
  }))
}

function loadBody({ load, ageMs, problem, ...use }: SiteUse): SiteBody['load'] {
  const { unit, source, limit, excess, keeps, takes } = use
  const ageSeconds = ageMs === undefined ? null : Math.round(ageMs / 100) / 10
  return { value: load ?? null, unit, source, limit, ageSeconds, problem: problem ?? null, excess, keeps, takes }
}

function configBody(
  { file, revision }: Pick<Configuration, 'file' | 'revision'>,
  { loadedAt, lastFailure, restartNeeded }: LoadStatus,
): StatusBody['config'] {
  const error =
    lastFailure === undefined
      ? {}
      : { lastError: { ...failureBody(lastFailure), problems: lastFailure.problems.map(publicProblem) } }
  return { file, revision, loadedAt: formatTime(loadedAt), restartNeeded, ...error }
}

function failureBody({ at, message }: ReloadFailure): { at: string; message: string } {
  return { at: formatTime(at), message }
}

function threadBody({
  name,
  counters,
  restarts,
  kernelDrops,
  sendFailures,
}: ThreadStatus): StatusBody['threads'][number] {
  const { queriesUdp4, queriesUdp6, queriesTcp4, queriesTcp6 } = Counter
  const queries = [queriesUdp4, queriesUdp6, queriesTcp4, queriesTcp6].reduce<number>(
    (sum, cell) => sum + counters[cell]!,
    0,
  )
  return { name, queries, restarts, kernelDrops, sendFailures }
}

function databaseBody(
  { file, type, precision, builtAt, attribution }: DatabaseSummary,
  nowMs: number,
): StatusBody['geo']['databases'][number] {
  const ageDays = Math.round((nowMs - builtAt) / 8_640_000) / 10
  const shown = attribution === '' ? {} : { attribution }
  return { file, type, precision, built: formatTime(builtAt), ageDays, ...shown }
}

/** The local address of a request's connection. */
export function formatControl({ localAddress: address = '', localPort: port = 0 }: Socket): string {
  return formatListenAddress({ address, family: address.includes(':') ? 6 : 4, port })
}
