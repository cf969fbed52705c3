import { nodeFirstRrset, nodeService } from '../image/image.ts'
import { nameOf, zoneOf } from '../testing/zones.ts'
import { findName } from './lookup.ts'
import { likelySlot, likelyZone, NO_NODE, prefetchNodes } from './prefetch.ts'
import { QnameScan, scanName } from './qname-scan.ts'
import { linkZones, openZones } from './zone-set.ts'

const NAMES = Array.from({ length: 100 }, (_, i) => `n${i}.a.example.`)
const set = linkZones([zoneOf('other.', ''), zoneOf('example.', NAMES.map((name) => `${name} A 192.0.2.1`).join('\n'))])

function prefetched(name: string): number {
  const zones = openZones(set)
  const scan = new QnameScan()
  scanName(nameOf(name), scan)
  const zone = likelyZone(zones, scan)
  const slots = Int32Array.of(likelySlot(zones, zone, scan))
  prefetchNodes(zones, Int32Array.of(zone), slots, 1)
  return slots[0]!
}

test('finds the nodes of most names by hash alone, in any case, and never reports an existing name as missing', () => {
  const right = NAMES.filter((name) => {
    const { image, node } = findName(set, nameOf(name))!
    expect(nodeService(image, node)).toBe(-1)
    const found = prefetched(name)
    expect(prefetched(name.toUpperCase())).toBe(found)
    expect(found).not.toBe(NO_NODE)
    return found === ~nodeFirstRrset(image, node)
  })
  // The index is half full, and only the first slot is read.
  expect(right.length).toBeGreaterThan(60)
})

test('for a name with more labels than any existing one, looks up the longest suffix that can exist', () => {
  expect(prefetched('x.y.n7.a.example.')).toBe(prefetched('n7.a.example.'))
})

test('finds nothing to prefetch for many names that do not exist', () => {
  const empty = Array.from({ length: 50 }, (_, i) => prefetched(`none${i}.example.`)).filter(
    (found) => found === NO_NODE,
  )
  expect(empty.length).toBeGreaterThan(20)
})
