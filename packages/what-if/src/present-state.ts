import type { Configuration } from '@windrose/config'
import { createTable, type Fleet } from '@windrose/fleet'
import type { Generation } from '@windrose/snapshot'
import type { PresentState } from './compare-states.ts'

/**
 * The present state of a running server: its configuration, the verdicts of its checks, its overrides, and everything else that
 * decides on answers. With `service`, only what decides on the answers of this one: the state of 100,000 endpoints takes the
 * calling thread most of a second to make and to send.
 */
export function capturePresentState(
  { compiled, table, snapshot }: Generation,
  fleet: Pick<Fleet, 'verdicts' | 'overrides' | 'capacity' | 'endpointIndex'>,
  nowMs: number,
  service?: string,
): PresentState {
  const { zones, bodies, geography } = compiled
  const configuration = service === undefined ? compiled.configuration : partFor(service, compiled.configuration)
  const checked = { ...createTable(configuration).health, roundTrips: table.health.roundTrips.slice() }
  const indexes = new Set(configuration.endpoints.map(({ endpoint }) => endpoint.index))
  fleet.verdicts.writeChecked(fleet.endpointIndex, indexes, checked)
  return {
    compiled: { configuration, zones, bodies, geography },
    health: checked,
    overrides: fleet.overrides.inForce,
    shares: table.shares,
    measured: fleet.capacity.measured(fleet.endpointIndex),
    aliases: snapshot.aliases,
    nowMs,
  }
}

/**
 * The part of a configuration that decides on the answers of one service. Services and endpoints keep their indexes: one of the
 * part stands in the places of all others. How they are checked is left out: it would be half of what is sent.
 */
function partFor(name: string, configuration: Configuration): Configuration {
  const { services, endpoints } = configuration
  const service = services.find((candidate) => candidate.name === name)
  const needed = new Set(endpoints.filter(({ servedBy }) => service !== undefined && servedBy.includes(service.index)))
  const [first] = needed
  if (service === undefined || first === undefined) return configuration
  const within = new Set(needed.values().map((row) => row.service))
  const { rule } = first
  const unchecked = (row: typeof first): typeof first => ({ ...row, targets: NO_TARGETS, rule })
  const other = unchecked(first)
  return {
    ...configuration,
    services: services.map((candidate) => (within.has(candidate.index) ? candidate : service)),
    endpoints: endpoints.map((row) => (needed.has(row) ? unchecked(row) : other)),
    probeTargets: [],
  }
}

const NO_TARGETS: readonly string[] = []
