import type { PlannedNameBody } from '@windrose/api'
import { steeredNames } from '@windrose/snapshot'
import type { Service } from '@windrose/steering'
import type { Side } from '../side.ts'

/** A name that one state steers, or both. */
export interface SteeredPair {
  readonly name: string
  readonly before: Service | undefined
  readonly after: Service | undefined
}

/** The steered names of both states, each with its services. */
export function pairNames(before: Side, after: Side): readonly SteeredPair[] {
  const [were, are] = [servicesByName(before), servicesByName(after)]
  const names = new Set([...were.keys(), ...are.keys()])
  return [...names].map((name) => ({ name, before: were.get(name), after: are.get(name) }))
}

function servicesByName({ snapshot: { zones, services } }: Side): ReadonlyMap<string, Service> {
  return new Map([...steeredNames(zones)].map(({ name, service }) => [name.toLowerCase(), services[service]!]))
}

/**
 * The names that change, the most dangerous first. `unservedOf` returns the clients of a name that lose their last healthy
 * endpoint; all of them are called by the name of the service.
 */
export function planNames(
  pairs: readonly SteeredPair[],
  unservedOf: (before: Service | undefined, after: Service) => readonly string[],
): readonly PlannedNameBody[] {
  const names = pairs.flatMap(({ name, before, after }): PlannedNameBody[] => {
    const services = { name, service: before?.name ?? null, serviceAfter: after?.name ?? null, clients: [] }
    if (after === undefined) return [{ ...services, change: 'removed' }]
    const clients = unservedOf(before, after)
    if (clients.length > 0)
      return [{ ...services, change: 'unserved', clients: clients.includes(after.name) ? [] : clients }]
    if (before === undefined) return [{ ...services, change: 'added' }]
    return before.name === after.name ? [] : [{ ...services, change: 'resteered' }]
  })
  return names.sort((a, b) => ORDER.indexOf(a.change) - ORDER.indexOf(b.change))
}

const ORDER: readonly PlannedNameBody['change'][] = ['unserved', 'removed', 'resteered', 'added']
