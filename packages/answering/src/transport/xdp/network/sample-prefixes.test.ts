import assert from 'node:assert'
import { containsAddress, formatPrefix, maskAddress } from '@windrose/ip'
import fc from 'fast-check'
import { samplePrefixes } from './sample-prefixes.ts'

test('each prefix that is the longest match of any address gets the lowest such address, and no other prefix gets one', async () => {
  const anyPrefixes = fc.array(fc.tuple(fc.nat(31), fc.nat(5)), { maxLength: 20 })
  await fc.assert(
    fc.property(fc.constantFrom(4, 16), fc.constantFrom(0, 255), anyPrefixes, (octets, high, drawn) => {
      const addressOf = (last: number) => Uint8Array.of(...Array(octets - 1).fill(high), (high & 0xe0) | last)
      const prefixes = drawn.map(([last, free]) => {
        const length = 8 * octets - free
        return { address: maskAddress(addressOf(last), length), length }
      })
      const longestFirst = prefixes.toSorted((a, b) => b.length - a.length)
      const expected = new Map<string, number[]>()
      for (let last = 31; last >= 0; last--) {
        const match = longestFirst.find((prefix) => containsAddress(prefix, addressOf(last)))
        if (match !== undefined) expected.set(formatPrefix(match), [...addressOf(last)])
      }
      const found = samplePrefixes(prefixes).map(({ prefix, sample }) => [formatPrefix(prefix), [...sample]])
      assert.deepStrictEqual(found.sort(), [...expected].sort())
    }),
    { numRuns: 400 },
  )
})
