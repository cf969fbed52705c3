import assert from 'node:assert/strict'
import fc from 'fast-check'
import { BinaryTrie } from './binary-trie.ts'
import { buildPrefixTrie } from './build-prefix-trie.ts'
import { findClass, findScope, SCOPE_LEAVES_MAX } from './find-scope.ts'
import { findLeaf, leafLength } from './prefix-trie.ts'

const scopeOf = (table, address) => {
  const family = address.length === 4 ? 4 : 6
  return findScope(table, findClass(table, address, family), address, family)
}

function worldOf(prefixes) {
  const trie = new BinaryTrie()
  const root = prefixes.reduce((laid, [prefix, leaf]) => trie.withPrefix(laid, prefix, leaf), 0)
  return buildPrefixTrie(trie, prefixes[0][0].address.length === 4 ? { ipv4: root, ipv6: 0 } : { ipv4: 0, ipv6: root })
}

test.each([4, 16])('for addresses of %i octets, a scope is the prefix that a trie of the classes alone has', (size) => {
  // Few values for each octet keep the prefixes close together.
  const anyAddress = fc
    .array(fc.constantFrom(0, 0, 0, 0, 1, 127, 128, 255), { minLength: size, maxLength: size })
    .map((octets) => Uint8Array.from(octets))
  const anyPrefix = fc.record({ address: anyAddress, length: fc.integer({ min: 0, max: 8 * size }) })
  // One prefix adds a leaf for each of its bits, so more of them would reach the limit.
  const anyPrefixes = fc.array(fc.tuple(anyPrefix, fc.nat(4)), { minLength: 1, maxLength: size === 4 ? 5 : 1 })
  const anyTable = fc.array(fc.nat(1), { minLength: 5, maxLength: 5 })
  fc.assert(
    fc.property(anyPrefixes, anyTable, fc.array(anyAddress), (prefixes, classes, probes) => {
      const table = { world: worldOf(prefixes), classOf: Uint32Array.from(classes) }
      const everything = [{ address: new Uint8Array(size), length: 0 }, 0]
      const own = worldOf([everything, ...prefixes].map(([prefix, leaf]) => [prefix, classes[leaf]]))
      for (const address of [...probes, ...prefixes.map(([prefix]) => prefix.address)]) {
        assert.equal(scopeOf(table, address), leafLength(findLeaf(own, address, 0, size === 4 ? 4 : 6)))
      }
    }),
    { numRuns: 300 },
  )
})

test.each([
  ['inside a node', (i) => Uint8Array.of(9, i >> 8, i & 255, 0), 24],
  ['inside the table', (i) => Uint8Array.of(8 + (i >> 8), i & 255, 0, 0), 16],
  ['across nodes', (i) => Uint8Array.of(9, i >> 4, (i & 15) << 4, 0), 20],
])('a scope grows no further than the limit of leaves, %s', (_, addressOf, length) => {
  const prefixes = Array.from({ length: 1024 }, (_, i) => [{ address: addressOf(i), length }, 1 + (i % 3)])
  const table = { world: worldOf(prefixes), classOf: Uint32Array.of(0, 1, 1, 1) }
  const scopes = new Set(prefixes.map(([{ address }]) => scopeOf(table, address)))
  expect([...scopes]).toEqual([length - Math.floor(Math.log2(SCOPE_LEAVES_MAX))])
})
