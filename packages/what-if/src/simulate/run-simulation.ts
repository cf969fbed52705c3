import type { SimulatedDatabaseBody, SimulationBody, WhatIf } from '@windrose/api'
import { mapAllNetworks } from '@windrose/geo'
import {
  type CompileRefusal,
  type ConfigurationFiles,
  Geographies,
  type LocatedDatabases,
  summariseDatabase,
} from '@windrose/snapshot'
import { realMachine } from '@windrose/system'
import type { Clock } from '../clock.ts'
import {
  compareStates,
  describeSides,
  type PresentState,
  presentFromFile,
  type WhatIfRefusal,
} from '../compare-states.ts'
import { predictorOf } from '../side.ts'
import { type ClientSpace, clientSpace } from './client-space.ts'
import { loadsAfter } from './measured-loads.ts'
import { simulateClients } from './simulate.ts'

/** Simulates changes on the present state of a server, or on a configuration file with every endpoint up. */
export async function runSimulation(
  from: PresentState | string,
  whatIf: WhatIf,
  clock: Clock,
  candidate: ConfigurationFiles | undefined = whatIf.config === undefined ? undefined : { file: whatIf.config },
): Promise<SimulationBody | WhatIfRefusal> {
  const startedAt = clock.seconds()
  const geographies = new Geographies(realMachine)
  const present = typeof from === 'string' ? await presentFromFile(from, geographies, clock.now()) : from
  if ('refusal' in present) return present
  const states = await compareStates(present, candidate, whatIf, geographies)
  if (!('before' in states)) return states
  const { databases, mapSpecs } = present.compiled.configuration.geo
  const places = geographies.places(databases, mapSpecs)
  if ('refusal' in places) return places
  const space = spaceOf(places)
  if ('refusal' in space) return space
  const simulated = simulateClients(states.before, states.after, space, whatIf, present.recent)
  if ('problem' in simulated) return simulated
  return {
    ...describeSides(states, present.health === undefined),
    changes: states.changes,
    databases: databasesOf(places),
    ...simulated,
    loads: loadsAfter(present.measured, simulated.services, predictorOf(states.after, present.measured)),
    notes: [...states.notes, ...noteBrief(simulated.services)],
    seconds: clock.seconds() - startedAt,
  }
}

function noteBrief(services: SimulationBody['services']): readonly string[] {
  const brief = services.filter(({ isBrief }) => isBrief).length
  if (brief === 0) return []
  return [
    `countries and networks are left out for ${brief} of ${services.length} services: simulate one service to see them`,
  ]
}

/** The clients that the databases locate. If a database cannot be read, returns a refusal that names it. */
function spaceOf({ databases, map }: LocatedDatabases): ClientSpace | CompileRefusal {
  try {
    return clientSpace(map, mapAllNetworks(databases))
  } catch (error) {
    return { refusal: `geo databases: ${(error as Error).message}`, problems: [] }
  }
}

function databasesOf({ databases }: LocatedDatabases): SimulatedDatabaseBody[] {
  return databases.map((database) => {
    const { file, type, precision, builtAt, attribution } = summariseDatabase(database)
    const shown = attribution === '' ? {} : { attribution }
    return { file, type, precision, built: new Date(builtAt).toISOString(), ...shown }
  })
}
