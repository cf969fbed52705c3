import { type Name, Rclass, type Rr } from '@windrose/dns'
import { nodeLength, nodeOwner, rdataLength, rdataStart, rrsetNode, rrsetSize, rrsetTtl, rrsetType } from './image.ts'
import type { ZoneImage } from './layout.ts'

/**
 * Reads an RRset of a zone image as records; with another owner, as a wildcard synthesises them (RFC 4592 3.3.1). Not for the hot
 * path.
 */
export function rrsetRecords(image: ZoneImage, rrset: number, owner: Name = ownerName(image, rrset)): Rr[] {
  const records: Rr[] = []
  for (let i = 0; i < rrsetSize(image, rrset); i++) {
    records.push({
      owner,
      rtype: rrsetType(image, rrset),
      rclass: Rclass.IN,
      ttl: rrsetTtl(image, rrset),
      rdata: copyRdataOf(image, rrset, i),
    })
  }
  return records
}

/** The owner of an RRset, as the file writes it. */
export function ownerName(image: ZoneImage, rrset: number): Name {
  return nodeName(image, rrsetNode(image, rrset))
}

/** The node's name as the file writes it. */
export function nodeName(image: ZoneImage, node: number): Name {
  const start = nodeOwner(image, node)
  return image.octets.slice(start, start + nodeLength(image, node))
}

/** A copy of the rdata of one record of an RRset. */
export function copyRdataOf(image: ZoneImage, rrset: number, index: number): Uint8Array {
  const start = rdataStart(image, rrset, index)
  return image.octets.slice(start, start + rdataLength(image, rrset, index))
}
