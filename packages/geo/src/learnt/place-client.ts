import type { Address } from '@windrose/ip'
import type { Coordinates } from '../distance/great-circle.ts'
import type { Located } from '../places/locate.ts'
import { clientGroups } from './learnt-map.ts'

/** Where a client is, and the groups of a learnt map that it belongs to. */
export interface PlacedClient {
  readonly at: Coordinates
  /** The names of its groups, the widest first. */
  readonly groups: readonly string[]
}

/** Where a client is and which groups it belongs to, as client maps see it. Undefined if no database places it. */
export function placeClient(address: Address, located: readonly Located[]): PlacedClient | undefined {
  const place = located.find((found) => found.place.coordinates !== undefined)?.place
  const asn = located.find((found) => found.place.asn !== undefined)?.place.asn
  return place && { at: place.coordinates!, groups: clientGroups(address, asn, place.country) }
}
