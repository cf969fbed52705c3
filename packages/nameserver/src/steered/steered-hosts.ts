import { type Name, nameInRdata, nameKey, Rtype } from '@windrose/dns'
import { copyRdataOf, rrsetSize, rrsetType, type ZoneImage, type ZoneSet } from '@windrose/zone'
import { steeringServiceOf } from './service-binding.ts'

/** The steered names among the hosts of an MX or SRV RRset, without duplicates, each with the number of its service. */
export function steeredHosts(
  zones: ZoneSet,
  image: ZoneImage,
  rrset: number,
): readonly { readonly host: Name; readonly service: number }[] {
  if (!pointsAtHosts(rrsetType(image, rrset))) return []
  const found = new Map<string, { readonly host: Name; readonly service: number }>()
  for (let i = 0; i < rrsetSize(image, rrset) && found.size < HOSTS_MAX; i++) {
    const host = nameInRdata(rrsetType(image, rrset), copyRdataOf(image, rrset, i))
    // A root target means "no such service" (RFC 2782, RFC 7505).
    const service = host === undefined || host.length === 1 ? -1 : steeringServiceOf(zones, host)
    if (host !== undefined && service >= 0) found.set(nameKey(host), { host, service })
  }
  return [...found.values()]
}

/** Whether records of this type name hosts whose addresses may be added: MX and SRV. */
export function pointsAtHosts(rtype: number): boolean {
  return rtype === Rtype.MX || rtype === Rtype.SRV
}

/**
 * Maximum number of hosts whose addresses are added, so that one question does not cost hundreds of decisions. Resolvers query
 * the other hosts themselves.
 */
const HOSTS_MAX = 8
