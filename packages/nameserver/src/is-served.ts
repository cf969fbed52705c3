import type { Name } from '@windrose/dns'
import { findName, type ZoneSet } from '@windrose/zone'

/** Whether a name is in one of our zones, so that an alias to it is followed here. Not for the hot path: it allocates. */
export function isInServedZone(zones: ZoneSet, name: Name): boolean {
  return findName(zones, name) !== undefined
}
