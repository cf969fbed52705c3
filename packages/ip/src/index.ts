/**
 * IP addresses and prefixes, and the table from a prefix to a number. No I/O.
 *
 * Read `prefix-trie.ts` first: the flat table in which every steered query looks up its client. `build-prefix-trie.ts` makes it
 * from the tree of `binary-trie.ts`.
 */

export { type Address, formatAddress, isUnspecifiedAddress, readAddress } from './address.ts'
export { BinaryTrie, type TrieRoots } from './binary-trie.ts'
export { buildPrefixTrie } from './build-prefix-trie.ts'
export { buildSurroundings } from './build-surroundings.ts'
export type { CodedClient } from './client-code.ts'
export { formatClientCode, readClientCode } from './client-code.ts'
export { EMBEDDING_PREFIXES, embeddedIpv4 } from './embedded-ipv4.ts'
export { findClass, findList, findScope } from './find-scope.ts'
export { containsAddress, formatPrefix, maskAddress, type Prefix, readPrefix } from './prefix.ts'
export { buildPrefixList, isListed, type PrefixList } from './prefix-list.ts'
export { findLeaf, firstEntry, leafLength, leafNumber, touchEntry } from './prefix-trie.ts'
export type { SocketAddress } from './socket-address.ts'
export {
  formatSocketAddress,
  isLoopback,
  readServerAddress,
  readSocketAddress,
  SERVER_EXAMPLE,
} from './socket-address.ts'
export { isPrivateAddress, isSpecialPurpose, SPECIAL_PURPOSE } from './special-purpose.ts'
