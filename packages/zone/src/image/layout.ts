import type { Block } from './block.ts'

/**
 * One zone as flat, immutable memory: 32-bit words for tables, octets for names and rdata.
 *
 *   header        HEADER_WORDS
 *   node table    NODE_WORDS each: every existing name (RFC 4592 section 2.2.2), with or without records; the apex first
 *   RRset table   RRSET_WORDS each: the RRsets of a node are adjacent, in ascending order of type
 *   rdata table   the offset of each rdata, and of the end: those of an RRset are adjacent, in the order of the file
 *   index         SLOT_WORDS each, open addressing with linear probing, at most half full: all names below the apex
 *   chain table   CHAIN_WORDS each, if the zone is signed: its names in canonical order
 *   hash table    HASH_WORDS for each RRset, if the zone is signed: the two halves of its RrsetHash
 *
 * Tables refer to each other by number, with -1 for none. Offsets of tables are in words. A node takes one cache line.
 */
export type ZoneImage = Block

/** The length of the header. It is as long as a node, so that every node starts at a cache line. */
export const HEADER_WORDS = 16
export const HEADER_NODES = 0
export const HEADER_RRSETS = 1
/** Number of labels of the deepest name: longer suffixes of a question cannot be in the index. */
export const HEADER_DEEPEST = 2
/** Slots of the index minus one; the number of slots is a power of two. */
export const HEADER_SLOT_MASK = 3
export const HEADER_RRSET_TABLE = 4
export const HEADER_RDATA_TABLE = 5
export const HEADER_INDEX = 6
export const HEADER_CHAIN_TABLE = 7
/** The number of names in the NSEC chain; 0 if the zone is not signed. */
export const HEADER_CHAIN_LENGTH = 8
export const HEADER_HASH_TABLE = 9
export const HEADER_SOA = 10
export const HEADER_NEGATIVE_TTL = 11
export const HEADER_APEX_LENGTH = 12

/** The node of the apex, in every zone. */
export const APEX = 0

export const NODE_WORDS = 16
/** Offset in octets of the name in lower case. */
export const NODE_FOLDED = 0
/** Offset in octets of the name as the file writes it. */
export const NODE_OWNER = 1
/** The octets of the name in the lowest eight bits, then the flags, and the number of RRsets in the upper half. */
export const NODE_SHAPE = 2
/** Index of the service that a steered name points at. */
export const NODE_SERVICE = 3
export const NODE_FIRST_RRSET = 4
/** The child whose label is `*`. */
export const NODE_WILDCARD = 5
/** The zone cut at or above the node, or the DNAME owner strictly above it. A flag marks which. */
export const NODE_OCCLUDER = 6
/** The types of the node's first two RRsets, the first in the lower half: most questions never touch the RRset table. */
export const NODE_TYPES = 7
/**
 * The labels below the apex in lower case, four octets in each word, the first one in the lowest bits, padded with zeros.
 * Comparing here avoids reading another cache line. Longer names are only at NODE_FOLDED.
 */
export const NODE_NAME = 8
export const NODE_NAME_OCTETS = 32

/** The bits of NODE_SHAPE that hold the length of the name. Its flags follow. */
export const LENGTH_BITS = 0xff
export const HAS_CNAME = 0x100
export const HAS_DNAME = 0x200
export const IS_DELEGATED = 0x400
export const IS_BELOW_DNAME = 0x800
export const RRSETS_SHIFT = 16

export const RRSET_WORDS = 5
export const RRSET_TYPE = 0
export const RRSET_TTL = 1
export const RRSET_SIZE = 2
export const RRSET_FIRST_RDATA = 3
export const RRSET_NODE = 4

export const CHAIN_WORDS = 3
export const CHAIN_NODE = 0
/** The offset of the start of the name's CanonicalKey. */
export const CHAIN_KEY = 1
export const CHAIN_KEY_END = 2

export const HASH_WORDS = 2

export const SLOT_WORDS = 2
export const SLOT_HASH = 0
/** The word of a slot that has the node's number; 0 in an empty slot. */
export const SLOT_NODE = 1
