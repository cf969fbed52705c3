import { teamsIn } from '@windrose/config'
import type { EndpointIndex, Fleet } from '@windrose/fleet'
import { compileTarget, type OverrideTarget, splitEndpointId } from '@windrose/health'
import type { Endpoint, HealthTable, Service } from '@windrose/steering'
import { Reliability } from './reliability.ts'

/** The target of a drain at one moment. */
export interface DrainedTarget {
  readonly index: EndpointIndex
  /** Its endpoints, by their rows in the health table. */
  readonly rows: ReadonlySet<number>
  /** The steered services that can answer with them. */
  readonly services: readonly Service[]
  /** The rows of all endpoints of the target's services, and of those that can answer with it. */
  readonly nearby: ReadonlySet<number>
  /** In the `nearby` rows, it has the verdicts of the checks without any override. */
  readonly checked: HealthTable
  readonly reliability: Reliability
}

/** Pipelines ask every second, so it reads only the services that the target concerns. */
export function readTarget(fleet: Fleet, target: OverrideTarget): DrainedTarget {
  const { endpointIndex: index, verdicts } = fleet
  const { configuration, table } = index
  const matches = compileTarget(target, teamsIn(configuration))
  const matched = configuration.endpoints.filter(({ endpoint }) => matches(splitEndpointId(endpoint.id)))
  const concerned = new Set(matched.flatMap(({ servedBy }) => servedBy))
  const nearby = new Set(
    configuration.endpoints.flatMap(({ endpoint, servedBy }) =>
      servedBy.some((service) => concerned.has(service)) ? endpoint.index : [],
    ),
  )
  const checked = { ...table.health, cells: table.health.cells.slice(), changesAt: table.health.changesAt.slice() }
  verdicts.writeChecked(index, nearby, checked)
  for (const service of configuration.unsteered ?? []) concerned.delete(service)
  const services = [...concerned].map((service) => configuration.services[service]!)
  const rows = new Set(matched.map(({ endpoint }) => endpoint.index))
  return { index, rows, services, nearby, checked, reliability: new Reliability(fleet) }
}

export function endpointsIn({ index }: DrainedTarget, rows: Iterable<number>): readonly Endpoint[] {
  return [...rows].map((row) => index.configuration.endpoints[row]!.endpoint)
}
