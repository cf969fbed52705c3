import type { PlannedNameBody } from '@windrose/api'
import { WHOAMI_SERVICE } from '@windrose/nameserver'
import { servicesByName } from '@windrose/snapshot'
import type { Service } from '@windrose/steering'
import type { Side } from '../side.ts'

/** A name that one state steers, or both. */
export interface SteeredPair {
  readonly name: string
  /** The service before the change; undefined where no service of the configuration answers. */
  readonly before: Service | undefined
  readonly after: Service | undefined
  readonly wasWhoami: boolean
  readonly isWhoami: boolean
}

/** The steered names of both states, each with its services. */
export function pairNames(before: Side, after: Side): readonly SteeredPair[] {
  const were = servicesByName(before.snapshot.zones)
  const are = servicesByName(after.snapshot.zones)
  return [...new Set([...were.keys(), ...are.keys()])].map((name) => {
    const was = were.get(name) ?? -1
    const is = are.get(name) ?? -1
    return {
      name,
      before: before.snapshot.services[was],
      after: after.snapshot.services[is],
      wasWhoami: was === WHOAMI_SERVICE,
      isWhoami: is === WHOAMI_SERVICE,
    }
  })
}

/**
 * The names that change, the most dangerous first. `unservedOf` returns the clients of a name that lose their last healthy
 * endpoint; all of them are called by the name of the service.
 */
export function planNames(
  pairs: readonly SteeredPair[],
  unservedOf: (before: Service | undefined, after: Service) => readonly string[],
): readonly PlannedNameBody[] {
  const names = pairs.flatMap(({ name, before, after, wasWhoami, isWhoami }): PlannedNameBody[] => {
    const service = wasWhoami ? 'whoami' : (before?.name ?? null)
    const serviceAfter = isWhoami ? 'whoami' : (after?.name ?? null)
    const services = { name, service, serviceAfter, clients: [] }
    if (serviceAfter === null) return [{ ...services, change: 'removed' }]
    const clients = after === undefined ? [] : unservedOf(before, after)
    if (clients.length > 0)
      return [{ ...services, change: 'unserved', clients: clients.includes(serviceAfter) ? [] : clients }]
    if (service === null) return [{ ...services, change: 'added' }]
    return service === serviceAfter ? [] : [{ ...services, change: 'resteered' }]
  })
  return names.sort((a, b) => ORDER.indexOf(a.change) - ORDER.indexOf(b.change))
}

const ORDER: readonly PlannedNameBody['change'][] = ['unserved', 'removed', 'resteered', 'added']
