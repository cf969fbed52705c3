/**
 * The bodies of A, AAAA and TXT RRsets, which are most of a large zone. They have no names to compress and no additional records,
 * so they are copied from the zone's image without making objects.
 */
import { MESSAGE_OCTETS_MAX, Rclass, Rtype } from '@windrose/dns'
import {
  nodeFolded,
  nodeLength,
  rdataLength,
  rdataStart,
  rrsetCount,
  rrsetNode,
  rrsetSize,
  rrsetTtl,
  rrsetType,
  type ZoneImage,
} from '@windrose/zone'
import { RECORD_FIXED } from '../steered/compose-variant.ts'
import { HEADER_LENGTH } from '../wire/parse-query.ts'
import { BODY_WORDS, Body, BodyHalf, type BodyImage, setBodyHalf } from './body-image.ts'

/** The octets of the RRset's body; 0 if it is not plain. */
export function plainLength(image: ZoneImage, rrset: number): number {
  const rtype = rrsetType(image, rrset)
  if (rtype !== Rtype.A && rtype !== Rtype.AAAA && rtype !== Rtype.TXT) return 0
  const name = nodeFolded(image, rrsetNode(image, rrset))
  // The root is shorter than a pointer, and a wildcard answers questions of many lengths.
  if (image.octets[name] === 0 || (image.octets[name] === 1 && image.octets[name + 1] === ASTERISK)) return 0
  const size = rrsetSize(image, rrset)
  const length = size * RECORD_FIXED + rdataStart(image, rrset, size) - rdataStart(image, rrset, 0)
  return length > MESSAGE_OCTETS_MAX ? 0 : length
}

/** Writes all plain bodies of a zone, from the first octet of `bodies` on. */
export function writePlainBodies(image: ZoneImage, { words, octets, view }: BodyImage): void {
  let at = 0
  for (let rrset = 0; rrset < rrsetCount(image); rrset++) {
    const length = plainLength(image, rrset)
    if (length === 0) continue
    words[rrset * BODY_WORDS + Body.start] = at
    words[rrset * BODY_WORDS + Body.length] = length
    words[rrset * BODY_WORDS + Body.required] = length
    setBodyHalf(words, rrset, BodyHalf.answers, rrsetSize(image, rrset))
    setBodyHalf(words, rrset, BodyHalf.qnameLength, nodeLength(image, rrsetNode(image, rrset)))
    setBodyHalf(words, rrset, BodyHalf.authoritative, 1)
    for (let i = 0; i < rrsetSize(image, rrset); i++) {
      const start = rdataStart(image, rrset, i)
      const size = rdataLength(image, rrset, i)
      view.setUint16(at, 0xc000 | HEADER_LENGTH)
      view.setUint16(at + 2, rrsetType(image, rrset))
      view.setUint16(at + 4, Rclass.IN)
      view.setInt32(at + 6, rrsetTtl(image, rrset))
      view.setUint16(at + 10, size)
      at += RECORD_FIXED
      for (let octet = 0; octet < size; octet++) octets[at++] = image.octets[start + octet]!
    }
  }
}

const ASTERISK = 0x2a
