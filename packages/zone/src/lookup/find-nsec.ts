import { Rtype } from '@windrose/dns'
import { nodeRrset } from '../image/image.ts'
import {
  CHAIN_KEY,
  CHAIN_KEY_END,
  CHAIN_NODE,
  CHAIN_WORDS,
  HEADER_CHAIN_LENGTH,
  HEADER_CHAIN_TABLE,
  type ZoneImage,
} from '../image/layout.ts'
import { type CanonicalKey, compareKeys } from './canonical-key.ts'

/** The NSEC RRset of the last name in the chain that does not sort after the key: it matches the name or covers it. */
export function findNsec(image: ZoneImage, key: CanonicalKey): number {
  const { words, octets } = image
  const links = words[HEADER_CHAIN_TABLE]!
  // The apex sorts first.
  let low = 0
  let high = words[HEADER_CHAIN_LENGTH]! - 1
  while (low < high) {
    const middle = (low + high + 1) >> 1
    const link = links + middle * CHAIN_WORDS
    const start = words[link + CHAIN_KEY]!
    const end = words[link + CHAIN_KEY_END]!
    if (compareKeys(octets, start, end, key.octets, 0, key.length) > 0) high = middle - 1
    else low = middle
  }
  return nodeRrset(image, words[links + low * CHAIN_WORDS + CHAIN_NODE]!, Rtype.NSEC)
}
