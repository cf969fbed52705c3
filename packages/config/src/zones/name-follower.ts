import { type Name, Rtype } from '@windrose/dns'
import { Found, linkZones, lookupName, rdataOf, type Zone } from '@windrose/zone'

/**
 * Returns a function that finds the service which answers for a name, if any: the name is steered, matches a steered wildcard (RFC
 * 4592), or has a CNAME record that leads to such a name.
 */
export function nameFollower(zones: readonly Zone[]): (name: Name) => number | undefined {
  const set = linkZones(zones)
  return (name) => {
    let found = lookupName(set, name, Rtype.A)
    for (let i = 0; i < CNAMES_MAX && found.kind === Found.cname; i++) {
      found = lookupName(set, rdataOf(found.image, found.rrset, 0), Rtype.A)
    }
    return found.kind === Found.steered ? found.service : undefined
  }
}

/** The name server follows as many. */
const CNAMES_MAX = 16
