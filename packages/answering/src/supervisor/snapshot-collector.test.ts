import type { Snapshot } from '@windrose/nameserver'
import { replacedOctets } from './snapshot-collector.ts'

const words = (octets: number) => new Int32Array(new SharedArrayBuffer(octets))
const create = () =>
  ({
    zones: { images: { buffers: [words(100).buffer] } },
    bodies: { buffers: [words(200).buffer] },
    copies: [{ image: { words: words(300) } }],
    maps: [{ world: words(200), surroundings: words(100), classOf: words(100) }],
    health: { cells: words(100), changesAt: words(300), roundTrips: words(100) },
    signing: { table: words(600) },
  }) as unknown as Snapshot

test.each(Object.entries({ zones: 100, bodies: 200, copies: 300, maps: 400, health: 500, signing: 600, services: 0 }))(
  'a snapshot that replaces only its %s counts %d octets towards the next collection',
  (part, octets) => {
    const before = create()
    expect(replacedOctets(before, { ...before, [part]: create()[part] })).toBe(octets)
  },
)
