import { type Rr, Rtype } from '@windrose/dns'
import { copyBlock } from '../image/block.ts'
import { rdataLength, rdataStart, rrsetCount, rrsetType, zoneSoa } from '../image/image.ts'
import type { ZoneImage } from '../image/layout.ts'
import { rrsetRecords } from '../image/records.ts'
import type { Zone } from '../zone.ts'
import { ZoneBuilder } from './build-zone.ts'
import { hashRrset } from './write-image.ts'

/** The records that a zone was built from, without its NSEC chain: name by name, and by type. */
export function* zoneRecords({ image, isSigned }: Pick<Zone, 'image' | 'isSigned'>): Generator<Rr, undefined> {
  for (let rrset = 0; rrset < rrsetCount(image); rrset++) {
    if (!isSigned || rrsetType(image, rrset) !== Rtype.NSEC) yield* rrsetRecords(image, rrset)
  }
  return undefined
}

/** Builds a zone again with other records. The caller makes sure that they pass the checks. */
export function rebuildZone(before: Zone, records: Iterable<Rr>): Zone {
  const position = before.soaPosition
  const builder = new ZoneBuilder({ ...before, position }, before.records)
  for (const { owner, rtype, rclass, ttl, rdata } of records)
    builder.add({ owner, rtype, rclass, ttl, rdata, position })
  return builder.buildUnchecked()
}

/** A copy of an image with another serial. The rdata of an SOA ends with five numbers, the serial first (RFC 1035 3.3.13). */
export function withSerial(image: ZoneImage, serial: number): ZoneImage {
  const copy = copyBlock(image)
  const soa = zoneSoa(copy)
  copy.view.setUint32(rdataStart(copy, soa, 0) + rdataLength(copy, soa, 0) - 20, serial)
  hashRrset(copy, soa)
  return copy
}
