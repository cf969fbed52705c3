import { BinaryTrie, type Prefix } from '@windrose/ip'
import { MmdbData, type MmdbRecord } from './data.ts'

/** The content of an MMDB file. */
export interface MmdbContent {
  readonly databaseType: string
  /** When the database was built, in seconds since 1970. */
  readonly buildEpoch: number
  readonly ipVersion: 4 | 6
  readonly recordSize: 24 | 28 | 32
  /** The prefixes with their records. The longest prefix wins. In a file for IP version 6, IPv4 prefixes are below ::/96. */
  readonly entries: readonly { readonly prefix: Prefix; readonly record: MmdbRecord }[]
  /** IPv6 prefixes that point to the IPv4 tree, like ::ffff:0:0/96 and 2002::/16 in MaxMind's files. */
  readonly ipv4Aliases?: readonly Prefix[]
}

/**
 * Writes an MMDB file, for tests, demonstrations and small databases of your own.
 *
 * MaxMind DB file format 2.0. The same content always gives the same octets.
 */
export function composeMmdb(content: MmdbContent): Uint8Array {
  const data = new MmdbData()
  const trie = new BinaryTrie()
  let root = 0
  // A leaf is 1 + the offset of its data, or 0 if there is none.
  for (const { prefix, record } of [...content.entries].sort((a, b) => a.prefix.length - b.prefix.length)) {
    root = trie.withPrefix(root, placeInTree(prefix, content.ipVersion), data.addRecord(record) + 1)
  }
  const ipv4 = descendZeros(trie, root, content.ipVersion === 6 ? 96 : 0)
  for (const alias of content.ipv4Aliases ?? []) root = trie.withPrefix(root, alias, ipv4)
  return composeFromTrie(content, { trie, root, data })
}

/** What the metadata of a file declares. */
type Header = Omit<MmdbContent, 'entries' | 'ipv4Aliases'>

/** Writes an MMDB file from its finished tree, whose leaves are 1 + an offset in `data`, or 0 for no data. */
export function composeFromTrie(
  content: Header,
  { trie, root, data }: { readonly trie: BinaryTrie; readonly root: number; readonly data: MmdbData },
): Uint8Array {
  const references = listNodes(trie, root)
  return concat([
    composeTree(trie, references, content.recordSize),
    new Uint8Array(16),
    data.octets(),
    METADATA_MARKER,
    composeMetadata(content, references.length),
  ])
}

const METADATA_MARKER: Uint8Array = Uint8Array.from('\xab\xcd\xefMaxMind.com', (char) => char.charCodeAt(0))

function placeInTree(prefix: Prefix, ipVersion: 4 | 6): Prefix {
  if (ipVersion === 4 || prefix.address.length === 16) return prefix
  const address = new Uint8Array(16)
  address.set(prefix.address, 12)
  return { address, length: prefix.length + 96 }
}

function descendZeros(trie: BinaryTrie, root: number, bits: number): number {
  let reference = root
  for (let depth = 0; depth < bits && reference < 0; depth++) reference = trie.half(reference, 0)
  return reference
}

/** The references of all nodes in the order in which they are written. A root that is a leaf is written as a node, too. */
function listNodes(trie: BinaryTrie, root: number): number[] {
  const references = [root]
  const isListed = new Uint8Array(trie.size)
  for (const reference of references) {
    for (let bit = 0; bit < 2 && reference < 0; bit++) {
      const half = trie.half(reference, bit)
      if (half >= 0 || isListed[~half] === 1) continue
      isListed[~half] = 1
      references.push(half)
    }
  }
  return references
}

function composeTree(trie: BinaryTrie, references: readonly number[], recordSize: 24 | 28 | 32): Uint8Array {
  const count = references.length
  const numbers = new Int32Array(trie.size)
  for (const [number, reference] of references.entries()) if (reference < 0) numbers[~reference] = number
  const recordOf = (reference: number): number => {
    if (reference < 0) return numbers[~reference]!
    return reference === 0 ? count : count + 16 + reference - 1
  }
  const tree = new Uint8Array((count * recordSize) / 4)
  for (const [number, reference] of references.entries()) {
    const zero = recordOf(reference < 0 ? trie.half(reference, 0) : reference)
    const oneBranch = recordOf(reference < 0 ? trie.half(reference, 1) : reference)
    writeNode(tree.subarray((number * recordSize) / 4), recordSize, zero, oneBranch)
  }
  return tree
}

function writeNode(octets: Uint8Array, recordSize: 24 | 28 | 32, zeroBranch: number, oneBranch: number): void {
  const low = recordSize === 32 ? 4 : 3
  for (let i = 0; i < low; i++) {
    octets[i] = zeroBranch >>> ((low - 1 - i) * 8)
    octets[recordSize / 4 - low + i] = oneBranch >>> ((low - 1 - i) * 8)
  }
  if (recordSize === 28) octets[3] = ((zeroBranch >>> 24) << 4) | (oneBranch >>> 24)
}

function composeMetadata(content: Header, nodeCount: number): Uint8Array {
  const metadata = new MmdbData()
  metadata.addMap([
    ['node_count', () => metadata.addUnsigned('uint32', nodeCount)],
    ['record_size', () => metadata.addUnsigned('uint16', content.recordSize)],
    ['ip_version', () => metadata.addUnsigned('uint16', content.ipVersion)],
    ['database_type', () => metadata.addText(content.databaseType)],
    ['languages', () => metadata.addList([])],
    ['binary_format_major_version', () => metadata.addUnsigned('uint16', 2)],
    ['binary_format_minor_version', () => metadata.addUnsigned('uint16', 0)],
    ['build_epoch', () => metadata.addUnsigned('uint64', content.buildEpoch)],
    ['description', () => metadata.addMap([['en', () => metadata.addText(content.databaseType)]])],
  ])
  return metadata.octets()
}

function concat(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0))
  let at = 0
  for (const part of parts) {
    whole.set(part, at)
    at += part.length
  }
  return whole
}
