import { LOWER_CASE, Rtype } from '@windrose/dns'
import type { CheckedZone } from '../checks/occlusion.ts'
import { createBlock } from '../image/block.ts'
import {
  isSignedZone,
  nodeFolded,
  nodeLength,
  nodeRrset,
  rdataLength,
  rdataStart,
  rrsetCount,
  rrsetNode,
  rrsetSize,
  rrsetTtl,
  rrsetType,
} from '../image/image.ts'
import * as Layout from '../image/layout.ts'
import { APEX } from '../image/layout.ts'
import { effectiveTtl, negativeTtlOf } from '../image/negative-ttl.ts'
import { homeSlot, slotsFor } from '../lookup/hash-name.ts'
import type { NsecChain } from './nsec-chain.ts'
import { RrsetHash } from './rrset-hash.ts'
import type { ZoneTree } from './zone-tree.ts'

type ZoneImage = Layout.ZoneImage

/**
 * Writes the image of a zone without errors. Equal zones give equal images.
 *
 * The octets have the names in lower case, the names as written if they differ, the keys of the chain, and then the rdata.
 */
export function writeImage(zone: CheckedZone, chain: NsecChain | undefined): ZoneImage {
  const { tree } = zone
  const written = tree.names.octets
  const writtenAt = isFolded(written) ? 0 : written.length
  const keysAt = writtenAt + written.length
  const rdataAt = keysAt + (chain?.keys.length ?? 0)
  const image = allocate(tree, chain, rdataAt)
  const { words, octets } = image
  octets.set(written)
  if (writtenAt > 0) {
    octets.set(written, writtenAt)
    // Length octets are below 64, so folding does not change them.
    for (let i = 0; i < written.length; i++) octets[i] = LOWER_CASE[octets[i]!]!
  }
  writeNodes(image, zone, writtenAt)
  writeRrsets(image, tree, rdataAt)
  writeIndex(image, tree)
  words[Layout.HEADER_SOA] = nodeRrset(image, APEX, Rtype.SOA)
  words[Layout.HEADER_NEGATIVE_TTL] = negativeTtlOf(tree.recordsOfType(APEX, Rtype.SOA)[0]!)
  if (chain !== undefined) writeChain(image, chain, keysAt)
  return image
}

function isFolded(octets: Uint8Array): boolean {
  for (let i = 0; i < octets.length; i++) {
    if (LOWER_CASE[octets[i]!] !== octets[i]) return false
  }
  return true
}

/** An image of the right size, with the sizes and offsets in its header. */
function allocate(tree: ZoneTree, chain: NsecChain | undefined, rdataAt: number): ZoneImage {
  const { names, table, rows } = tree
  let rrsets = 0
  let octets = rdataAt
  for (let at = 0; at < rows.length; at = tree.rrsetEnd(at)) rrsets++
  for (let at = 0; at < rows.length; at++) octets += table.rdataLength(rows[at]!)
  const slots = slotsFor(names.count)
  const links = chain?.nodes.length ?? 0
  const rrsetTable = Layout.HEADER_WORDS + names.count * Layout.NODE_WORDS
  const rdataTable = rrsetTable + rrsets * Layout.RRSET_WORDS
  // An even offset, so that no slot lies across two cache lines.
  const index = (rdataTable + rows.length + 2) & ~1
  const chainTable = index + slots * Layout.SLOT_WORDS
  const hashTable = chainTable + links * Layout.CHAIN_WORDS
  const image = createBlock(hashTable + (links > 0 ? rrsets * Layout.HASH_WORDS : 0), octets)
  const { words } = image
  words[Layout.HEADER_NODES] = names.count
  words[Layout.HEADER_RRSETS] = rrsets
  words[Layout.HEADER_SLOT_MASK] = slots - 1
  words[Layout.HEADER_RRSET_TABLE] = rrsetTable
  words[Layout.HEADER_RDATA_TABLE] = rdataTable
  words[Layout.HEADER_INDEX] = index
  words[Layout.HEADER_CHAIN_TABLE] = chainTable
  words[Layout.HEADER_CHAIN_LENGTH] = links
  words[Layout.HEADER_HASH_TABLE] = hashTable
  words[Layout.HEADER_APEX_LENGTH] = names.length(APEX)
  return image
}

function writeNodes({ words, octets }: ZoneImage, { tree, occluders, hiddenBy }: CheckedZone, writtenAt: number): void {
  const { names } = tree
  let deepest = 0
  for (let node = 0; node < names.count; node++) {
    const at = nodeAt(node)
    const start = names.start(node)
    const below = names.length(node) - names.length(APEX)
    words[at + Layout.NODE_FOLDED] = start
    words[at + Layout.NODE_OWNER] = writtenAt + start
    words[at + Layout.NODE_SHAPE] = names.length(node)
    words[at + Layout.NODE_SERVICE] = -1
    words[at + Layout.NODE_WILDCARD] = -1
    words[at + Layout.NODE_OCCLUDER] = hiddenBy[node]!
    if (hiddenBy[node]! >= 0) {
      const isCut = occluders.get(hiddenBy[node]!) === 'cut'
      words[at + Layout.NODE_SHAPE]! |= isCut ? Layout.IS_DELEGATED : Layout.IS_BELOW_DNAME
    }
    if (names.isWildcard(node) && !tree.children.has(node)) {
      words[nodeAt(names.parent(node)) + Layout.NODE_WILDCARD] = node
    }
    for (let i = 0; i < below && below <= Layout.NODE_NAME_OCTETS; i++) {
      words[at + Layout.NODE_NAME + (i >> 2)]! |= octets[start + i]! << ((i & 3) * 8)
    }
    let labels = 0
    for (let label = start; octets[label]! > 0; label += 1 + octets[label]!) labels++
    deepest = Math.max(deepest, labels)
  }
  words[Layout.HEADER_DEEPEST] = deepest
  for (const [node, [first]] of tree.steered) words[nodeAt(node) + Layout.NODE_SERVICE] = first!.service
  for (const [node, occluder] of occluders) {
    if (occluder !== 'cut') continue
    words[nodeAt(node) + Layout.NODE_OCCLUDER] = node
    words[nodeAt(node) + Layout.NODE_SHAPE]! |= Layout.IS_DELEGATED
  }
}

function writeRrsets({ words, octets }: ZoneImage, tree: ZoneTree, rdataAt: number): void {
  const { table, rows, firsts } = tree
  let rrset = 0
  for (let node = 0; node < tree.names.count; node++) {
    const at = nodeAt(node)
    const firstRrset = rrset
    for (let first = firsts[node]!, end = 0; first < firsts[node + 1]!; first = end, rrset++) {
      end = tree.rrsetEnd(first)
      const rtype = table.rtype(rows[first]!)
      const entry = words[Layout.HEADER_RRSET_TABLE]! + rrset * Layout.RRSET_WORDS
      words[entry + Layout.RRSET_TYPE] = rtype
      words[entry + Layout.RRSET_TTL] = effectiveTtl(table.ttl(rows[first]!))
      words[entry + Layout.RRSET_SIZE] = end - first
      words[entry + Layout.RRSET_FIRST_RDATA] = first
      words[entry + Layout.RRSET_NODE] = node
      if (rrset - firstRrset < 2) words[at + Layout.NODE_TYPES]! |= rtype << (16 * (rrset - firstRrset))
      if (rtype === Rtype.CNAME) words[at + Layout.NODE_SHAPE]! |= Layout.HAS_CNAME
      if (rtype === Rtype.DNAME) words[at + Layout.NODE_SHAPE]! |= Layout.HAS_DNAME
    }
    words[at + Layout.NODE_FIRST_RRSET] = firstRrset
    words[at + Layout.NODE_SHAPE]! |= (rrset - firstRrset) << Layout.RRSETS_SHIFT
  }
  const starts = words[Layout.HEADER_RDATA_TABLE]!
  words[starts] = rdataAt
  for (let i = 0; i < rows.length; i++) words[starts + i + 1] = table.copyRdata(rows[i]!, octets, words[starts + i]!)
}

function writeIndex({ words }: ZoneImage, { names }: ZoneTree): void {
  const index = words[Layout.HEADER_INDEX]!
  const mask = words[Layout.HEADER_SLOT_MASK]!
  for (let node = APEX + 1; node < names.count; node++) {
    let slot = homeSlot(names.hash(node), mask)
    while (words[index + slot * Layout.SLOT_WORDS + Layout.SLOT_NODE] !== 0) slot = (slot + 1) & mask
    words[index + slot * Layout.SLOT_WORDS + Layout.SLOT_HASH] = names.hash(node)
    words[index + slot * Layout.SLOT_WORDS + Layout.SLOT_NODE] = node
  }
}

function writeChain(image: ZoneImage, { nodes, keys, starts }: NsecChain, keysAt: number): void {
  const { words, octets } = image
  octets.set(keys, keysAt)
  for (const [link, node] of nodes.entries()) {
    const entry = words[Layout.HEADER_CHAIN_TABLE]! + link * Layout.CHAIN_WORDS
    words[entry + Layout.CHAIN_NODE] = node
    words[entry + Layout.CHAIN_KEY] = keysAt + starts[node]!
    words[entry + Layout.CHAIN_KEY_END] = keysAt + starts[node + 1]!
  }
  for (let rrset = 0; rrset < rrsetCount(image); rrset++) hashRrset(image, rrset)
}

/** Stores the hash under which the signatures of an RRset are cached, if the zone is signed. */
export function hashRrset(image: ZoneImage, rrset: number): void {
  if (!isSignedZone(image)) return
  const { words, view } = image
  const node = rrsetNode(image, rrset)
  const hash = new RrsetHash()
  hash.begin(view, nodeFolded(image, node), nodeLength(image, node), rrsetType(image, rrset), rrsetTtl(image, rrset))
  for (let i = 0; i < rrsetSize(image, rrset); i++) {
    hash.add(view, rdataStart(image, rrset, i), rdataLength(image, rrset, i))
  }
  const at = words[Layout.HEADER_HASH_TABLE]! + rrset * Layout.HASH_WORDS
  words[at] = hash.a
  words[at + 1] = hash.b
}

function nodeAt(node: number): number {
  return Layout.HEADER_WORDS + node * Layout.NODE_WORDS
}
