import type { ClientClass, ClientMap, Family, HealthTable, Service } from '@windrose/steering'
import { clientClassesOf, type Dependants, listDependants } from './dependants.ts'
import { unservedClients } from './find-unserved.ts'
import { NO_LOSS } from './loss.ts'
import { type CellChange, ScratchTable } from './scratch-table.ts'

/** The clients behind one fence, or behind none, that get no healthy address of one family. */
export interface UnservedGroup {
  readonly dependants: Dependants
  readonly family: Family
  /** The clients without an address: all of `dependants.clients`, unless views or partial drains set them apart. */
  readonly clients: readonly ClientClass[]
}

/** The input of `listUnserved`. A server has the table and the maps in its `EndpointIndex`. */
export interface UnservedQuestion {
  readonly health: HealthTable
  readonly maps: readonly ClientMap[]
  /** Replaces cells, to ask "who has no address without these endpoints?" or "with these results?". */
  readonly assume?: CellChange
  /** The families that clients need. Default: the families of their pools' endpoints, or else IPv4. */
  readonly familiesOf?: (dependants: Dependants) => readonly Family[]
}

/**
 * Lists the clients of a service that get no healthy address now. Problems, last resorts and rollouts ask this, and it shares its
 * code with the predictions of losses. Clients of an area with `nodata` are never listed. A healthy service of `on_all_down` counts
 * as an address, unless `assume` takes it down.
 *
 * The time grows with the endpoints of this service alone.
 */
export function listUnserved(service: Service, question: UnservedQuestion): readonly UnservedGroup[] {
  const { maps, assume, familiesOf = ({ families }) => families } = question
  return listDependants(service, clientClassesOf(service, maps)).flatMap((dependants) => {
    const health = assume ? ASSUMED.write(dependants, question.health, assume) : question.health
    return familiesOf(dependants).flatMap((family) => {
      const clients = unservedClients(dependants, { health, isUnforced: true }, NO_LOSS, family)
      return clients.length === 0 ? [] : { dependants, family, clients }
    })
  })
}

const ASSUMED = new ScratchTable()
