import { labelCount, type Name, nameKey, parentName } from '@windrose/dns'
import { type BlockList, BlockViews, blockCount, listBlocks } from '../image/block.ts'
import { apexLength } from '../image/image.ts'
import type { ZoneImage } from '../image/layout.ts'
import type { Zone } from '../zone.ts'
import { hasOctets } from './find-node.ts'
import { hashName, homeSlot, slotsFor } from './hash-name.ts'
import type { QnameScan } from './qname-scan.ts'

/** All served zones, as they are sent to a thread. A zone's number is its position in the list. */
export interface ZoneSet {
  readonly images: BlockList
  /** The index of the apexes, with open addressing: in each slot a hash, and the zone's number plus one. */
  readonly apexes: Int32Array
  /** The numbers of labels that apexes have, in descending order. */
  readonly depths: readonly number[]
  /** The size of all images together. */
  readonly octets: number
}

/** Puts zones with different apexes together. This takes no time for their records: images are not copied. */
export function linkZones(zones: readonly Pick<Zone, 'apex' | 'image'>[]): ZoneSet {
  const mask = slotsFor(zones.length) - 1
  const apexes = new Int32Array(new SharedArrayBuffer(8 * (mask + 1)))
  for (const [zone, { apex, image }] of zones.entries()) {
    const hash = hashName(image.view, 0, apex.length)
    let slot = homeSlot(hash, mask)
    while (apexes[2 * slot + 1] !== 0) slot = (slot + 1) & mask
    apexes.set([hash, zone + 1], 2 * slot)
  }
  const depths = [...new Set(zones.map(({ apex }) => labelCount(apex)))].sort((a, b) => b - a)
  const images = zones.map(({ image }) => image)
  const octets = images.reduce((sum, image) => sum + image.words.byteLength + image.octets.length, 0)
  return { images: listBlocks(images), apexes, depths, octets }
}

/** One thread's access to a ZoneSet. */
export class Zones {
  readonly #images: BlockViews
  readonly #apexes: Int32Array
  readonly #depths: Int32Array

  constructor({ images, apexes, depths }: ZoneSet) {
    this.#images = new BlockViews(images)
    this.#apexes = apexes
    this.#depths = Int32Array.from(depths)
  }

  get count(): number {
    return this.#images.count
  }

  image(zone: number): ZoneImage {
    return this.#images.at(zone)
  }

  *[Symbol.iterator](): Generator<ZoneImage, undefined> {
    for (let zone = 0; zone < this.count; zone++) yield this.image(zone)
    return undefined
  }

  /** The zone with the closest apex at or above the name, among those with at most `labelsMax` labels; -1 if there is none. */
  closest(scan: QnameScan, labelsMax: number): number {
    const depths = this.#depths
    for (let i = 0; i < depths.length; i++) {
      const depth = depths[i]!
      if (depth > labelsMax) continue
      const offset = scan.labelStart[scan.labels - depth]!
      const zone = this.#zoneAt(scan.view, scan.start + offset, scan.length - offset)
      if (zone >= 0) return zone
    }
    return -1
  }

  #zoneAt(view: DataView, start: number, length: number): number {
    const apexes = this.#apexes
    const mask = (apexes.length >> 1) - 1
    const hash = hashName(view, start, length)
    for (let slot = homeSlot(hash, mask); ; slot = (slot + 1) & mask) {
      const zone = apexes[2 * slot + 1]! - 1
      if (zone < 0) return -1
      if (apexes[2 * slot] !== hash) continue
      const image = this.#images.at(zone)
      // The apex is the first name in the octets.
      if (apexLength(image) === length && hasOctets(image, 0, view, start, length)) return zone
    }
  }
}

/** The access that this thread uses for a set. */
export function openZones(set: ZoneSet): Zones {
  const zones = OPENED.getOrInsertComputed(set, () => new Zones(set))
  return zones
}

const OPENED = new WeakMap<ZoneSet, Zones>()

/** For each apex, the apexes of the served zones directly below it. */
export function childApexes(apexes: readonly Name[]): readonly (readonly Name[])[] {
  const children = new Map(apexes.map((apex) => [nameKey(apex), [] as Name[]]))
  for (const apex of apexes) {
    let above = apex
    do above = parentName(above)
    while (above.length > 1 && !children.has(nameKey(above)))
    if (apex.length > 1) children.get(nameKey(above))?.push(apex)
  }
  return apexes.map((apex) => children.get(nameKey(apex))!)
}

/** The number of zones in a set. */
export function zoneCount({ images }: ZoneSet): number {
  return blockCount(images)
}
