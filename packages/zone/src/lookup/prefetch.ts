/**
 * Guesses what look-ups will read, cheaply and for many names at once, so that the memory is already on its way when it is
 * needed. A guess may be wrong: use it only to prefetch.
 */

import { apexLength, nodeFirstRrset, nodeService } from '../image/image.ts'
import { HEADER_DEEPEST, HEADER_INDEX, HEADER_SLOT_MASK, SLOT_NODE, SLOT_WORDS } from '../image/layout.ts'
import { hashName, homeSlot } from './hash-name.ts'
import type { QnameScan } from './qname-scan.ts'
import type { Zones } from './zone-set.ts'

/** The zone in which a name is likely to be looked up, or -1. With a single zone, the name is not even read. */
export function likelyZone(zones: Zones, scan: QnameScan): number {
  return zones.count === 1 ? 0 : zones.closest(scan, scan.labels)
}

/**
 * The word of the zone's index at which the look-up of a name starts; -1 if it needs none. For a name with more labels than any
 * name of the zone, it starts with the longest suffix that can exist.
 */
export function likelySlot(zones: Zones, zone: number, scan: QnameScan): number {
  const image = zones.image(zone)
  const { words } = image
  const offset = scan.labelStart[Math.max(0, scan.labels - words[HEADER_DEEPEST]!)]!
  const below = scan.length - offset - apexLength(image)
  if (below <= 0) return -1
  const slot = homeSlot(hashName(scan.view, scan.start + offset, below), words[HEADER_SLOT_MASK]!)
  return words[HEADER_INDEX]! + slot * SLOT_WORDS + SLOT_NODE
}

/**
 * Replaces the first `count` slots, each in its zone of `numbers`, by what their nodes answer with: the number of a service,
 * `~rrset` with the first RRset of a node that is not steered, or NO_NODE if there is no slot or it is empty.
 */
export function prefetchNodes(zones: Zones, numbers: Int32Array, slots: Int32Array, count: number): void {
  // Each loop is short, so that the processor can run many iterations at once.
  for (let i = 0; i < count; i++) slots[i] = slots[i]! < 0 ? 0 : zones.image(numbers[i]!).words[slots[i]!]!
  for (let i = 0; i < count; i++) {
    const node = slots[i]!
    if (node === 0) {
      slots[i] = NO_NODE
      continue
    }
    const image = zones.image(numbers[i]!)
    const service = nodeService(image, node)
    slots[i] = service >= 0 ? service : ~nodeFirstRrset(image, node)
  }
}

/** The result for a name that is not in the index, or not in its first slot. */
export const NO_NODE: number = -0x80000000
