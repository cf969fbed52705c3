/**
 * The search tree of an MMDB file, read directly from the file's octets.
 *
 * A node is two records of 24, 28 or 32 bits, one for each value of the next address bit. A record below `nodeCount` is the
 * number of the next node, `nodeCount` itself means no data, and larger values point to data (MaxMind DB file format 2.0, "Binary
 * Search Tree Section").
 */
export interface SearchTree {
  readonly octets: Uint8Array
  readonly nodeCount: number
  readonly recordSize: number
  readonly ipVersion: number
}

/** The octets that mark the metadata: it follows their last occurrence. */
export const METADATA_MARKER: Buffer = Buffer.from('\xab\xcd\xefMaxMind.com', 'latin1')

/** Zero octets between the tree and the data. */
const SEPARATOR_OCTETS = 16

/** The record of a node for bit 0 or 1. */
export function readTreeRecord(tree: SearchTree, node: number, bit: number): number {
  const octets = tree.octets
  if (tree.recordSize === 24) {
    const at = node * 6 + bit * 3
    return (octets[at]! << 16) | (octets[at + 1]! << 8) | octets[at + 2]!
  }
  if (tree.recordSize === 28) {
    // Seven octets per node: the middle one has the four highest bits of both records.
    const at = node * 7 + bit * 4
    const high = bit === 0 ? octets[at + 3]! >> 4 : octets[at - 1]! & 0x0f
    return (high << 24) | (octets[at]! << 16) | (octets[at + 1]! << 8) | octets[at + 2]!
  }
  const at = node * 8 + bit * 4
  return ((octets[at]! << 24) | (octets[at + 1]! << 16) | (octets[at + 2]! << 8) | octets[at + 3]!) >>> 0
}

/** Octets of the whole tree, without the separator. */
function treeSize(tree: SearchTree): number {
  return (tree.nodeCount * tree.recordSize) / 4
}

/** The offset of the data section: pointers inside the data are relative to it. */
export function dataStart(tree: SearchTree): number {
  return treeSize(tree) + SEPARATOR_OCTETS
}

/** The file offset of the data for a record above `nodeCount`. */
export function dataOffset(tree: SearchTree, record: number): number {
  return record - tree.nodeCount + treeSize(tree)
}

/** The record at which IPv4 starts: after 96 zero bits in an IPv6 tree, at the root of an IPv4 tree. */
export function ipv4Start(tree: SearchTree): number {
  return tree.ipVersion === 4 ? 0 : afterZeros(tree, 96)
}

/** The record that is reached after so many zero bits, or the leaf on the way to it. */
export function afterZeros(tree: SearchTree, bits: number): number {
  let record = 0
  for (let depth = 0; depth < bits && record < tree.nodeCount; depth++) record = readTreeRecord(tree, record, 0)
  return record
}
