import { formatName, type Name, Rtype } from '@windrose/dns'
import { ACME_SERVICE } from '@windrose/nameserver'
import { Found, findName, lookupName, type ZoneSet } from '@windrose/zone'

/** Why no challenge can be set at this owner, and what to do about it. Undefined if the configuration allows it. */
export function findChallengeRefusal(zones: ZoneSet, owner: Name): string | undefined {
  const { kind, service, wildcard } = lookupName(zones, owner, Rtype.TXT)
  if (service === ACME_SERVICE) return undefined
  const name = formatName(owner)
  if (!name.toLowerCase().startsWith(PREFIX)) return `${name} is not an _acme-challenge name`
  const host = name.slice(PREFIX.length, -1)
  if (kind === Found.outside) return `${host} is not in a zone of this server`
  if (kind === Found.referral || kind === Found.dname)
    return `${host} is delegated: set its challenge where it is served`
  if (!wildcard && (kind === Found.rrset || kind === Found.cname))
    return `${name} has records in the zone file: remove them, and apply the change`
  return (findName(zones, owner.subarray(PREFIX.length))?.node ?? -1) < 0
    ? `${host} is not a name of its zone: give it a record or steer it, and apply the change`
    : `${host} is not listed under "acme" of its zone: add it there, or "**" for every name, and apply the change`
}

/** It is as long as the label is in wire format. */
const PREFIX = '_acme-challenge.'
