import { LOWER_CASE } from '@windrose/dns'
import { apexLength } from '../image/image.ts'
import {
  APEX,
  HEADER_INDEX,
  HEADER_SLOT_MASK,
  HEADER_WORDS,
  LENGTH_BITS,
  NODE_FOLDED,
  NODE_NAME,
  NODE_NAME_OCTETS,
  NODE_SHAPE,
  NODE_WORDS,
  SLOT_HASH,
  SLOT_NODE,
  SLOT_WORDS,
  type ZoneImage,
} from '../image/layout.ts'
import { hashName, homeSlot } from './hash-name.ts'
import type { QnameScan } from './qname-scan.ts'

/**
 * The node of the name's suffix that starts at label number `label`, or -1. The suffix must be at or below the image's apex. It
 * also finds names below a zone cut (glue).
 */
export function findNode(image: ZoneImage, scan: QnameScan, label: number): number {
  const { words } = image
  const offset = scan.labelStart[label]!
  const length = scan.length - offset
  const below = length - apexLength(image)
  if (below === 0) return APEX
  const index = words[HEADER_INDEX]!
  const mask = words[HEADER_SLOT_MASK]!
  const start = scan.start + offset
  const hash = hashName(scan.view, start, below)
  for (let slot = homeSlot(hash, mask); ; slot = (slot + 1) & mask) {
    const node = words[index + slot * SLOT_WORDS + SLOT_NODE]!
    if (node === 0) return -1
    if (words[index + slot * SLOT_WORDS + SLOT_HASH] !== hash) continue
    const at = HEADER_WORDS + node * NODE_WORDS
    if ((words[at + NODE_SHAPE]! & LENGTH_BITS) === length && hasName(image, at, scan.view, start, below)) return node
  }
}

/** Compares labels with the first ones of a node, ignoring case. Length octets are below 64, so folding does not change them. */
function hasName(image: ZoneImage, at: number, view: DataView, start: number, length: number): boolean {
  const { words } = image
  if (length > NODE_NAME_OCTETS) return hasOctets(image, words[at + NODE_FOLDED]!, view, start, length)
  const whole = length >> 2
  for (let i = 0; i < whole; i++) {
    if (words[(at + NODE_NAME + i) | 0] !== foldWord(view.getInt32(start + i * 4, true))) return false
  }
  return (length & 3) === 0 || words[at + NODE_NAME + whole] === foldWord(lastWord(view, start + length, length & 3))
}

/** Reads the last one to three octets before `end` into the lowest octets of a word. */
function lastWord(octets: DataView, end: number, count: number): number {
  let word = octets.getUint8(end - count)
  if (count > 1) word |= octets.getUint8(end - count + 1) << 8
  if (count > 2) word |= octets.getUint8(end - count + 2) << 16
  return word
}

/** Compares octets with those at `folded` in the image, ignoring case. */
export function hasOctets(image: ZoneImage, folded: number, view: DataView, start: number, length: number): boolean {
  if (length < 4) {
    for (let i = 0; i < length; i++) if (image.octets[folded + i] !== LOWER_CASE[view.getUint8(start + i)]) return false
    return true
  }
  const own = image.view
  // If the length is not a multiple of four, the last two words overlap.
  const last = length - 4
  for (let i = 0; i < last; i += 4) {
    if (own.getInt32(folded + i, true) !== foldWord(view.getInt32(start + i, true))) return false
  }
  return own.getInt32(folded + last, true) === foldWord(view.getInt32(start + last, true))
}

/** Converts four octets to ASCII lower case (RFC 4343): sets bit 5 of each octet that is a letter from A to Z. */
export function foldWord(word: number): number {
  const low = word & 0x7f7f7f7f
  // Each addition sets bit 7 of an octet from a certain letter on: from A, and from the first character after Z. Nothing carries
  // over into the next octet.
  const fromA = (low + 0x3f3f3f3f) | 0
  const behindZ = (low + 0x25252525) | 0
  return word | (((fromA ^ behindZ) & ~word & 0x80808080) >>> 2)
}
