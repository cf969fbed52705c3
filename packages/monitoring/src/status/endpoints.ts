import type { EndpointBody, StatusBody } from '@windrose/api'
import { type Configuration, teamOfService } from '@windrose/config'
import type { Server, ServiceChoice } from '@windrose/core'
import { countEndpointStates, formatTime, VERDICT_WORDS, type VerdictWord } from '@windrose/core'
import { createReporter, type EndpointReport } from '@windrose/fleet'
import { cellVerdict, type HealthTable, healthOf, Verdict } from '@windrose/steering'

/** Selects the endpoints of a status; by default all. */
export interface EndpointChoice {
  readonly service?: string | undefined
  readonly isChosen?: ServiceChoice
  readonly verdict?: VerdictWord | undefined
  /** If there are more, endpoints that are not up come first. */
  readonly limit?: number
  /** The id of an endpoint that also comes first. */
  readonly wanted?: string | undefined
}

/** The present state of the selected endpoints. Each one is computed only when it is read. */
export function listEndpointBodies(
  { fleet, served }: Pick<Server, 'fleet' | 'served'>,
  { service, isChosen, verdict, limit = Number.POSITIVE_INFINITY, wanted: id }: EndpointChoice,
): { readonly listed: Iterable<EndpointBody>; readonly leftOut: number } {
  const { configuration } = served.current.compiled
  const { endpoints, table } = fleet.endpointIndex
  const isListed = configuration.services.map(({ name }) => name === (service ?? name) && (isChosen?.(name) ?? true))
  const isAll = !isListed.includes(false)
  const wanted = verdict === undefined ? -1 : VERDICT_WORDS.indexOf(verdict)
  const up: number[] = []
  const others: number[] = []
  let matching = 0
  // There may be a hundred thousand endpoints: compute only those that are listed.
  for (let index = 0; index < endpoints.length; index++) {
    const cell = healthOf(table.health, index)
    const present = cellVerdict(cell)
    const isPassive = cell.state === 'passive'
    if (wanted >= 0 && (present !== wanted || isPassive)) continue
    if (!isAll && !isListed[configuration.endpoints[index]!.service]) continue
    matching++
    const same = (present === Verdict.up || isPassive) && endpoints[index]!.id !== id ? up : others
    if (same.length < limit) same.push(index)
  }
  const chosen = [...others, ...up].slice(0, limit)
  if (matching <= limit) chosen.sort((a, b) => a - b)
  const report = createReporter(fleet)
  return {
    listed: (function* () {
      for (const index of chosen) yield endpointBody(configuration, index, report(endpoints[index]!))
    })(),
    leftOut: matching - chosen.length,
  }
}

function endpointBody(
  { endpoints, services, sites }: Configuration,
  index: number,
  report: EndpointReport,
): EndpointBody {
  const { endpoint, service, site, checkAddress } = endpoints[index]!
  const { verdict, checks, cell, override, reason, latencyMs = null, disagreeing } = report
  const { isForced, stability } = cell
  const since = isForced ? override?.createdAt : report.since
  return {
    id: endpoint.id,
    service: services[service]!.name,
    site: sites[site]!.name,
    target: endpoint.label,
    ...(checkAddress === undefined ? {} : { checkAddress }),
    ...(endpoint.source === undefined ? {} : { source: endpoint.source }),
    weight: endpoint.weight,
    verdict: wordFor(verdict),
    checks: wordFor(checks),
    ...(cell.state === 'passive' && { isPassive: true }),
    flags: [
      ...(report.isDrained ? (['drained'] as const) : []),
      ...(isForced ? (['forced'] as const) : []),
      ...(report.isDegraded ? (['degraded'] as const) : []),
    ],
    since: since === undefined ? null : formatTime(since),
    reason,
    latencyMs,
    disagreeing: disagreeing.map((voter) => ({ ...voter, verdict: wordFor(voter.verdict) })),
    stabilitySeconds: Number.isFinite(stability) ? stability : null,
    override: override?.id ?? null,
  }
}

/** The services as the status shows them. */
export function serviceBodies(configuration: Configuration, health: HealthTable): StatusBody['services'] {
  const counts = countEndpointStates(configuration, health, 'service')
  return configuration.services.map(({ name, ttl, steps }, index) => ({
    name,
    team: teamOfService(configuration, name)?.name,
    ttl,
    policy: steps.map(({ kind }) => kind),
    endpoints: counts[index]!,
  }))
}

function wordFor(verdict: Verdict): VerdictWord {
  return VERDICT_WORDS[verdict]!
}
