/**
 * Accessors of an image: nodes (names) and RRsets are numbered from 0. A number that does not exist gives a meaningless result.
 * None of them allocates.
 */
import {
  HASH_WORDS,
  HEADER_APEX_LENGTH,
  HEADER_CHAIN_LENGTH,
  HEADER_HASH_TABLE,
  HEADER_NEGATIVE_TTL,
  HEADER_NODES,
  HEADER_RDATA_TABLE,
  HEADER_RRSET_TABLE,
  HEADER_RRSETS,
  HEADER_SOA,
  HEADER_WORDS,
  IS_BELOW_DNAME,
  IS_DELEGATED,
  LENGTH_BITS,
  NODE_FIRST_RRSET,
  NODE_FOLDED,
  NODE_OCCLUDER,
  NODE_OWNER,
  NODE_SERVICE,
  NODE_SHAPE,
  NODE_TYPES,
  NODE_WORDS,
  RRSET_FIRST_RDATA,
  RRSET_NODE,
  RRSET_SIZE,
  RRSET_TTL,
  RRSET_TYPE,
  RRSET_WORDS,
  RRSETS_SHIFT,
  type ZoneImage,
} from './layout.ts'

/** The number of names in a zone. */
export function nodeCount(image: ZoneImage): number {
  return image.words[HEADER_NODES]!
}

/** The number of RRsets in a zone. */
export function rrsetCount(image: ZoneImage): number {
  return image.words[HEADER_RRSETS]!
}

/** Octets of the apex's name. */
export function apexLength(image: ZoneImage): number {
  return image.words[HEADER_APEX_LENGTH]!
}

/** Whether the zone has an NSEC chain. Its answers are then signed for clients that ask for signatures. */
export function isSignedZone(image: ZoneImage): boolean {
  return image.words[HEADER_CHAIN_LENGTH]! > 0
}

/** The RRset of the zone's SOA record. */
export function zoneSoa(image: ZoneImage): number {
  return image.words[HEADER_SOA]!
}

/** Seconds for which NXDOMAIN and NODATA may be cached; also the TTL of the SOA record in such an answer (RFC 2308 section 5). */
export function negativeTtl(image: ZoneImage): number {
  return image.words[HEADER_NEGATIVE_TTL]!
}

/** Offset in octets of the node's name as the file writes it. */
export function nodeOwner(image: ZoneImage, node: number): number {
  return nodeWord(image, node, NODE_OWNER)
}

/** Octets of the node's name. */
export function nodeLength(image: ZoneImage, node: number): number {
  return nodeWord(image, node, NODE_SHAPE) & LENGTH_BITS
}

/** Offset in octets of the node's name in lower case. */
export function nodeFolded(image: ZoneImage, node: number): number {
  return nodeWord(image, node, NODE_FOLDED)
}

/** The service that a steered name points at; -1 when the name is not steered. */
export function nodeService(image: ZoneImage, node: number): number {
  return nodeWord(image, node, NODE_SERVICE)
}

/** The node of the zone cut at or above this one; -1 when the node's data is authoritative. */
export function nodeCut(image: ZoneImage, node: number): number {
  return (nodeWord(image, node, NODE_SHAPE) & IS_DELEGATED) === 0 ? -1 : nodeWord(image, node, NODE_OCCLUDER)
}

/** The node of the DNAME record strictly above this one; -1 where there is none. */
export function nodeDname(image: ZoneImage, node: number): number {
  return (nodeWord(image, node, NODE_SHAPE) & IS_BELOW_DNAME) === 0 ? -1 : nodeWord(image, node, NODE_OCCLUDER)
}

/** The first of the node's RRsets: they are adjacent, in ascending order of type. */
export function nodeFirstRrset(image: ZoneImage, node: number): number {
  return nodeWord(image, node, NODE_FIRST_RRSET)
}

/** How many RRsets the node has; an empty non-terminal has none. */
export function nodeRrsetCount(image: ZoneImage, node: number): number {
  return nodeWord(image, node, NODE_SHAPE) >>> RRSETS_SHIFT
}

/** The node's RRset of a type, or -1. It may be authoritative data or glue. */
export function nodeRrset(image: ZoneImage, node: number, rtype: number): number {
  const first = nodeFirstRrset(image, node)
  const count = nodeRrsetCount(image, node)
  const types = nodeWord(image, node, NODE_TYPES)
  if (count > 0 && (types & 0xffff) === rtype) return first
  if (count > 1 && types >>> 16 === rtype) return first + 1
  for (let i = 2; i < count; i++) {
    if (rrsetType(image, first + i) === rtype) return first + i
  }
  return -1
}

/** The type of an RRset. */
export function rrsetType(image: ZoneImage, rrset: number): number {
  return rrsetWord(image, rrset, RRSET_TYPE)
}

/** The TTL of an RRset in seconds, at most 2^31 - 1. */
export function rrsetTtl(image: ZoneImage, rrset: number): number {
  return rrsetWord(image, rrset, RRSET_TTL)
}

/** How many records the RRset has. */
export function rrsetSize(image: ZoneImage, rrset: number): number {
  return rrsetWord(image, rrset, RRSET_SIZE)
}

/** The node that owns an RRset. */
export function rrsetNode(image: ZoneImage, rrset: number): number {
  return rrsetWord(image, rrset, RRSET_NODE)
}

/** The first half of the RrsetHash of an RRset in a signed zone. */
export function rrsetHashA({ words }: ZoneImage, rrset: number): number {
  return words[words[HEADER_HASH_TABLE]! + rrset * HASH_WORDS]!
}

/** The second half of the RrsetHash of an RRset in a signed zone. */
export function rrsetHashB({ words }: ZoneImage, rrset: number): number {
  return words[words[HEADER_HASH_TABLE]! + rrset * HASH_WORDS + 1]!
}

/** Offset in octets of the rdata of record `i` of an RRset. */
export function rdataStart(image: ZoneImage, rrset: number, i: number): number {
  return image.words[image.words[HEADER_RDATA_TABLE]! + rrsetWord(image, rrset, RRSET_FIRST_RDATA) + i]!
}

/** Octets of the rdata of record `i` of an RRset. */
export function rdataLength(image: ZoneImage, rrset: number, i: number): number {
  return rdataStart(image, rrset, i + 1) - rdataStart(image, rrset, i)
}

/** One word of a node's entry, such as NODE_OWNER. */
export function nodeWord(image: ZoneImage, node: number, word: number): number {
  return image.words[HEADER_WORDS + node * NODE_WORDS + word]!
}

function rrsetWord(image: ZoneImage, rrset: number, word: number): number {
  return image.words[image.words[HEADER_RRSET_TABLE]! + rrset * RRSET_WORDS + word]!
}
