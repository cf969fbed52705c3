import fc from 'fast-check'
import { prefetch } from './prefetch.ts'
import { BATCH_MAX, type PacketBatch } from './prefetch-state.ts'
import { composeQuery, Fixture } from './testing/fixture.ts'
import { anyFixture, anyPacket } from './testing/worlds.ts'

const STRIDE = 1600

/** Packets as a transport stores them, with octets of earlier packets after them. */
function batchOf(packets: readonly Uint8Array[], family: 4 | 6): PacketBatch {
  const octets = new Uint8Array(packets.length * STRIDE + 16).fill(0xee)
  packets.forEach((packet, i) => {
    octets.set(packet, i * STRIDE)
  })
  return {
    octets,
    view: new DataView(octets.buffer),
    count: packets.length,
    families: new Int32Array(packets.length).fill(family),
    starts: Int32Array.from(packets, (_, i) => i * STRIDE),
    lengths: Int32Array.from(packets, ({ length }) => length),
    sources: new Int32Array(packets.length).fill(packets.length * STRIDE),
  }
}

const anyPackets = fc.array(anyPacket, { maxLength: BATCH_MAX })

test('prefetching changes neither packets nor answers, for any packets', async () => {
  await fc.assert(
    fc.property(anyFixture, anyPackets, fc.constantFrom(4 as const, 6 as const), (fixture, packets, family) => {
      const answered = packets.map((packet) => fixture.send(packet))
      const batch = batchOf(packets, family)
      const before = batch.octets.slice()
      fixture.runtime.prefetchState.isNeeded = true
      prefetch(batch, fixture.runtime)
      expect(batch.octets).toEqual(before)
      expect(packets.map((packet) => fixture.send(packet))).toEqual(answered)
    }),
    { numRuns: 60 },
  )
})

test("prefetching reads the client map and the client's leaf for most steered names", () => {
  const names = Array.from({ length: 60 }, (_, i) => `n${i}.example.org.`)
  const fixture = new Fixture({
    zones: { 'example.org.': names.map((name) => `s${name} A 192.0.2.1`).join('\n') },
    steer: Object.fromEntries(names.map((name) => [name, 'web'])),
    services: { web: { pools: { fra: ['203.0.113.1'], iad: ['203.0.113.2'] } } },
    clients: { '80.0.0.0/8': ['fra'], '2a00::/16': ['iad'] },
  })
  const parts = [{}, { ecs: '80.1.2.0/24' }, { ecs: '2a00:1::/48' }]
  const packets = names.map((name, i) => composeQuery(`${name} A`, parts[i % 3]!))
  const batch = batchOf(packets, 4)
  fixture.runtime.prefetchState.isNeeded = true
  prefetch(batch, fixture.runtime)
  const { kinds, clients, families } = fixture.runtime.prefetchState
  // The index is half full, and prefetching looks only at the first slot.
  expect(packets.filter((_, i) => kinds[i] === 1).length).toBeGreaterThan(35)
  packets.forEach((packet, i) => {
    const address = [batch.sources[i]!, i * STRIDE + packet.length - 3, i * STRIDE + packet.length - 6][i % 3]
    expect([clients[i], families[i]]).toEqual([address, i % 3 === 2 ? 6 : 4])
  })
})

test('prefetching begins when the zones or a client map grow large, and ends when they shrink', () => {
  const { runtime } = new Fixture({
    zones: { 'example.org.': 'www A 192.0.2.1' },
    steer: { 'web.example.org.': 'web' },
    services: { web: { pools: { fra: ['203.0.113.1'] } } },
    clients: { '80.0.0.0/8': ['fra'] },
  })
  const small = runtime.snapshot
  const image = runtime.zones.image(0)
  expect(small.zones.octets).toBe(4 * image.words.length + image.octets.length)
  const batch = batchOf([composeQuery('web.example.org. A', {})], 4)
  const isRead = (changes: object) => {
    runtime.take({ ...small, ...changes })
    runtime.prefetchState.clients[0] = -1
    prefetch(batch, runtime)
    return runtime.prefetchState.clients[0] !== -1
  }
  expect(isRead({ zones: { ...small.zones, octets: 3 << 20 } })).toBe(true)
  expect(isRead({})).toBe(false)
  expect(isRead({ maps: [{ ...small.maps[0], world: new Uint32Array(3 << 20) }] })).toBe(true)
})
