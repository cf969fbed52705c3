import { createPacketIds } from './xdp-loop.ts'

test('identifications of packets have 16 bits, and are new each time that they run out', () => {
  const ids = Array.from({ length: 20_000 }, createPacketIds())
  expect(ids.every((id) => Number.isInteger(id) && id >= 0 && id <= 0xffff)).toBe(true)
  // About 17,000 are different.
  expect(new Set(ids).size).toBeGreaterThan(10_000)
})
