import { type Block, rrsetCount, type ZoneImage } from '@windrose/zone'

/**
 * The static responses, composed once: everything that follows the question, ready to be copied.
 *
 * Names in a body are compressed against the question. One body may serve many questions (under a wildcard, at and below a cut,
 * in a negative answer). It is composed for the longest possible question. For a shorter one, each pointer is lowered by the
 * difference; `pointers` lists their positions. A pointer to the whole question (0xC00C) never changes.
 *
 * Each zone has a block of bodies: BODY_WORDS words for each, then the lists of pointer positions. A body has the number of its
 * RRset, and the last one is the negative body.
 */
export type BodyImage = Block

/** The offsets of the 32-bit fields of one precomposed response body. */
export const Body = {
  start: 0,
  length: 1,
  /** Length without the optional additional records. If this does not fit into the response, the response is truncated. */
  required: 2,
  /** First word of the pointer positions. */
  pointers: 3,
} as const

/** The offsets of the 16-bit fields of one precomposed response body. */
export const BodyHalf = {
  /** Counts of the three sections. */
  answers: 8,
  authorities: 9,
  additionals: 10,
  /** Additional records within `required`. */
  requiredAdditionals: 11,
  /** Octets of the name of the question that the body was composed for. */
  qnameLength: 12,
  pointerCount: 13,
  /** 1 if the AA bit is set, 0 in a referral. */
  authoritative: 14,
  /**
   * 1 if the body is not the whole answer: a CNAME to a name that may be in our zones, SVCB or HTTPS records whose targets are
   * steered and whose addresses are added as hints, or MX and SRV records whose hosts are steered.
   */
  leadsOn: 15,
} as const

/** The size of a precomposed body's entry, in 32-bit words. Two fill one cache line of the processor. */
export const BODY_WORDS = 8 as const

/** The body of a zone's negative answers, its SOA: the same for NODATA and NXDOMAIN. */
export function negativeBody(image: ZoneImage): number {
  return rrsetCount(image)
}

/** Reads one 32-bit field of a precomposed response body. */
export function bodyWord(bodies: BodyImage, body: number, word: number): number {
  return bodies.words[body * BODY_WORDS + word]!
}

/** One field of 16 bits of one body. */
export function bodyHalf(bodies: BodyImage, body: number, half: number): number {
  return (bodyWord(bodies, body, half >> 1) >>> ((half & 1) << 4)) & 0xffff
}

/** Sets a field of 16 bits that is still 0. A larger count belongs to a body that fits into no message. */
export function setBodyHalf(words: Int32Array, body: number, half: number, value: number): void {
  words[body * BODY_WORDS + (half >> 1)]! |= (value & 0xffff) << ((half & 1) << 4)
}
