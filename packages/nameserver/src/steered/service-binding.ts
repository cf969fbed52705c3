import { type Name, nameKey, nameLength, Rtype } from '@windrose/dns'
import {
  copyRdataOf,
  findName,
  nodeService,
  ownerName,
  rrsetNode,
  rrsetSize,
  rrsetType,
  type ZoneImage,
  type ZoneSet,
} from '@windrose/zone'

/** Whether an RRset has an SVCB or HTTPS record that points to a steered name. */
export function hasHints(zones: ZoneSet, image: ZoneImage, rrset: number): boolean {
  return (
    isServiceBinding(rrsetType(image, rrset)) && steeredTargets(zones, image, rrset, ownerName(image, rrset)).length > 0
  )
}

/**
 * The steered names that an RRset points to, without duplicates, each with the number of its service. `.` is the owner itself.
 */
export function steeredTargets(
  zones: ZoneSet,
  image: ZoneImage,
  rrset: number,
  owner: Name,
): readonly { readonly target: Name; readonly service: number }[] {
  const found = new Map<string, { readonly target: Name; readonly service: number }>()
  for (let i = 0; i < rrsetSize(image, rrset); i++) {
    const target = serviceTarget(copyRdataOf(image, rrset, i))
    if (target === undefined) continue
    const service = target.length === 1 ? nodeService(image, rrsetNode(image, rrset)) : steeringServiceOf(zones, target)
    const name = target.length === 1 ? owner : target
    if (service >= 0) found.set(nameKey(name), { target: name, service })
  }
  return [...found.values()]
}

/** Whether a type is SVCB or HTTPS (RFC 9460). */
export function isServiceBinding(rtype: number): boolean {
  return rtype === Rtype.HTTPS || rtype === Rtype.SVCB
}

/** The target of a record in ServiceMode; undefined in AliasMode, which has no parameters (RFC 9460 2.4.2). */
export function serviceTarget(rdata: Uint8Array): Name | undefined {
  const priority = (rdata[0]! << 8) | rdata[1]!
  return priority === 0 ? undefined : rdata.slice(2, 2 + nameLength(rdata, 2))
}

/** The service that steers exactly this name, or -1. */
export function steeringServiceOf(zones: ZoneSet, name: Name): number {
  const found = findName(zones, name)
  return found === undefined || found.node < 0 ? -1 : nodeService(found.image, found.node)
}
