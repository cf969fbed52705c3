import { type Rr, Rtype } from '@windrose/dns'
import { ACME_SERVICE, WHOAMI_SERVICE } from '@windrose/nameserver'
import {
  findName,
  nodeFirstRrset,
  nodeRrsetCount,
  nodeService,
  recordsAt,
  rrsetRecords,
  type ZoneSet,
} from '@windrose/zone'

/**
 * The RRset that the zone itself has for the owner and type of a record; for ANY, one of the name's RRsets. Wildcards are not
 * expanded (RFC 2136 1.1.3). Undefined if the records are made for each query.
 */
export function zoneRrset(zones: ZoneSet, { owner, rtype }: Rr): readonly Rr[] | undefined {
  const { image, node = -1 } = findName(zones, owner) ?? {}
  if (image === undefined || node < 0) return []
  const service = nodeService(image, node)
  if (service >= 0 && isSteeredType(service, rtype)) return undefined
  if (rtype !== Rtype.ANY) return recordsAt(zones, owner, rtype)
  return nodeRrsetCount(image, node) === 0 ? [] : rrsetRecords(image, nodeFirstRrset(image, node))
}

function isSteeredType(service: number, rtype: number): boolean {
  if (rtype === Rtype.TXT) return service === ACME_SERVICE || service === WHOAMI_SERVICE
  return rtype === Rtype.ANY || (service !== ACME_SERVICE && (rtype === Rtype.A || rtype === Rtype.AAAA))
}
