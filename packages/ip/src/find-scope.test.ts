import assert from 'node:assert/strict'
import fc from 'fast-check'
import { BinaryTrie } from './binary-trie.ts'
import { buildPrefixTrie } from './build-prefix-trie.ts'
import { BLOCK_LEAVES_MAX, buildSurroundings, SURROUNDINGS_MAX } from './build-surroundings.ts'
import { findScope } from './find-scope.ts'
import { findLeaf, leafLength } from './prefix-trie.ts'

const scopeOf = (table, address) => {
  const family = address.length === 4 ? 4 : 6
  return findScope(table, findLeaf(table.world, address, 0, family), address, family)
}

function worldOf(prefixes) {
  const trie = new BinaryTrie()
  const root = prefixes.reduce((laid, [prefix, leaf]) => trie.withPrefix(laid, prefix, leaf), 0)
  const roots = prefixes[0][0].address.length === 4 ? { ipv4: root, ipv6: 0 } : { ipv4: 0, ipv6: root }
  return { world: buildPrefixTrie(trie, roots), surroundings: buildSurroundings(trie, roots) }
}

test.each([4, 16])(
  'for addresses of %i octets, a scope is never wider than its class, and is exact within the limits',
  async (size) => {
    const family = size === 4 ? 4 : 6
    // Few values for each octet keep the prefixes close together.
    const anyAddress = fc
      .array(fc.constantFrom(0, 0, 0, 0, 0, 0, 1, 128, 255), { minLength: size, maxLength: size })
      .map((octets) => Uint8Array.from(octets))
    const anyPrefix = fc.record({ address: anyAddress, length: fc.integer({ min: 0, max: 8 * size }) })
    const anyPrefixes = fc.array(fc.tuple(anyPrefix, fc.nat(4)), { minLength: 1, maxLength: 8 })
    const anyTable = fc.array(fc.nat(1), { minLength: 5, maxLength: 5 })
    await fc.assert(
      fc.property(anyPrefixes, anyTable, fc.array(anyAddress), (prefixes, classes, probes) => {
        const table = { ...worldOf(prefixes), classOf: Uint32Array.from(classes) }
        const everything = [{ address: new Uint8Array(size), length: 0 }, 0]
        const own = worldOf([everything, ...prefixes].map(([prefix, leaf]) => [prefix, classes[leaf]])).world
        for (const address of [...probes, ...prefixes.map(([prefix]) => prefix.address)]) {
          const scope = scopeOf(table, address)
          const exact = leafLength(findLeaf(own, address, 0, family))
          // A prefix adds a leaf for each of its bits.
          const leaves = prefixes.reduce((sum, [{ length }]) => sum + Math.max(0, length - exact), 1)
          if (exact <= (size === 4 ? 16 : 32) || leaves <= BLOCK_LEAVES_MAX) assert.equal(scope, exact)
          assert(scope >= exact && scope <= leafLength(findLeaf(table.world, address, 0, family)))
        }
      }),
      { numRuns: 300 },
    )
  },
)

test.each([
  ['leaves inside a node', (i) => Uint8Array.of(9, 0, i, 0), 24, 24 - Math.log2(BLOCK_LEAVES_MAX)],
  ['leaves across nodes', (i) => Uint8Array.of(9, 0, i >> 2, (i & 3) << 6), 26, 26 - Math.log2(BLOCK_LEAVES_MAX)],
  ['numbers in several /16s', (i) => Uint8Array.of(9, i >> 2, (i & 3) << 6, 0), 18, 18 - Math.log2(SURROUNDINGS_MAX)],
])('a scope grows no further than the limit of %s', (_, addressOf, length, scope) => {
  const prefixes = Array.from({ length: 256 }, (_, i) => [{ address: addressOf(i), length }, 1 + i])
  const table = { ...worldOf(prefixes), classOf: new Uint32Array(257).fill(1, 1) }
  expect(new Set(prefixes.map(([{ address }]) => scopeOf(table, address)))).toEqual(new Set([scope]))
})
