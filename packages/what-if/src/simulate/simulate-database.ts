import { SimulationRequest } from '@windrose/api'
import { mapAllNetworks } from '@windrose/geo'
import { Geographies } from '@windrose/snapshot'
import { realMachine } from '@windrose/system'
import type { Clock } from '../clock.ts'
import { compareStates, presentFromFile, type WhatIfRefusal } from '../compare-states.ts'
import { clientSpace } from './client-space.ts'
import { simulateClients } from './simulate.ts'

/** The share of a service's clients, 0 to 1, that move to other sites with another database. */
export interface MovedShare {
  readonly service: string
  readonly ipv4: number
  readonly ipv6: number
}

/** Simulates another geo database with a configuration and every endpoint up. */
export async function runDatabaseSimulation(
  file: string,
  databases: readonly string[],
  clock: Clock,
): Promise<readonly MovedShare[] | WhatIfRefusal> {
  const geographies = new Geographies(realMachine)
  const present = await presentFromFile(file, geographies, clock.now())
  if ('refusal' in present) return present
  const { compiled } = present
  const geography = geographies.compile({ ...compiled.configuration.geo, databases })
  if ('refusal' in geography) return geography
  const places = geographies.places([...new Set([...databases, ...compiled.configuration.geo.databases])])
  if ('refusal' in places) return places
  const before = await compareStates(present, undefined, undefined, geographies)
  const after = await compareStates(
    { ...present, compiled: { ...compiled, geography } },
    undefined,
    undefined,
    new Geographies(realMachine),
  )
  if (!('before' in before)) return before
  if (!('before' in after)) return after
  const space = clientSpace(places.map, mapAllNetworks(places.databases))
  const simulated = simulateClients(before.before, after.before, space, SimulationRequest.parse({}))
  if ('problem' in simulated) return simulated
  return simulated.services.map(({ service, ipv4, ipv6 }) => ({ service, ipv4: ipv4.moved, ipv6: ipv6.moved }))
}
