import { BinaryTrie } from './binary-trie.ts'
import { buildPrefixTrie } from './build-prefix-trie.ts'
import type { Prefix } from './prefix.ts'
import { findLeaf, leafNumber } from './prefix-trie.ts'

/** A set of prefixes of both families, for testing whether an address is in one of them. */
export type PrefixList = Uint32Array

/** Builds a prefix list, on shared memory. */
export function buildPrefixList(prefixes: readonly Prefix[]): PrefixList {
  const trie = new BinaryTrie()
  const roots = { ipv4: 0, ipv6: 0 }
  for (const prefix of prefixes) {
    const family = prefix.address.length === 4 ? 'ipv4' : 'ipv6'
    roots[family] = trie.withPrefix(roots[family], prefix, LISTED)
  }
  return buildPrefixTrie(trie, roots)
}

/** Whether an address is in a prefix list; false without a list. The address is in the first 4 or in all 16 octets. */
export function isListed(list: PrefixList | undefined, address: Uint8Array, family: 4 | 6): boolean {
  return list !== undefined && leafNumber(findLeaf(list, address, 0, family)) === LISTED
}

const LISTED = 1
