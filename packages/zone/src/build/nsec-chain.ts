import { composeTypeBitmap, type FileRr, NAME_OCTETS_MAX, Rtype, Writer } from '@windrose/dns'
import type { CheckedZone } from '../checks/occlusion.ts'
import { APEX } from '../image/layout.ts'
import { negativeTtlOf } from '../image/negative-ttl.ts'
import { CanonicalKey, compareKeys } from '../lookup/canonical-key.ts'
import { QnameScan, scanQname } from '../lookup/qname-scan.ts'
import { grown } from './grow.ts'

/** The NSEC chain of a signed zone. */
export interface NsecChain {
  /** Its nodes, in canonical order. */
  readonly nodes: Int32Array
  /** The CanonicalKey of each node of the zone, one after the other; empty for nodes that are not in the chain. */
  readonly keys: Uint8Array
  /** By node: where its key begins. One more entry has the end. */
  readonly starts: Int32Array
}

/**
 * Adds an NSEC record to every name that has records or is steered (RFC 4035 section 2.3), except names below a zone cut or a
 * DNAME.
 */
export function addChain(zone: CheckedZone, soa: FileRr): NsecChain {
  const { tree } = zone
  const chain = sortChain(zone)
  const { nodes } = chain
  const ttl = negativeTtlOf(soa)
  const writer = new Writer(new Uint8Array(NAME_OCTETS_MAX + BITMAP_OCTETS_MAX))
  for (const [i, node] of nodes.entries()) {
    writer.rollback(0)
    writer.bytes(tree.owner(nodes[(i + 1) % nodes.length]!))
    composeTypeBitmap(writer, typesOf(zone, node))
    tree.table.add(node, Rtype.NSEC, ttl, writer.octets.subarray(0, writer.position), soa.position)
  }
  tree.sort()
  return chain
}

function sortChain({ tree, hiddenBy }: CheckedZone): NsecChain {
  const { names } = tree
  const view = new DataView(names.octets.buffer)
  const scan = new QnameScan()
  const key = new CanonicalKey()
  const starts = new Int32Array(names.count + 1)
  const nodes: number[] = []
  let keys: Uint8Array = new Uint8Array(0)
  let end = 0
  for (let node = 0; node < names.count; node++) {
    if (hiddenBy[node]! < 0 && (tree.size(node) > 0 || tree.steered.has(node))) {
      scanQname(view, names.start(node), view.byteLength, scan)
      key.write(scan, names.length(APEX))
      keys = grown(keys, end + key.length)
      for (let i = 0; i < key.length; i++) keys[end++] = key.octets[i]!
      nodes.push(node)
    }
    starts[node + 1] = end
  }
  nodes.sort((a, b) => compareKeys(keys, starts[a]!, starts[a + 1]!, keys, starts[b]!, starts[b + 1]!))
  return { nodes: Int32Array.from(nodes), keys: keys.subarray(0, end), starts }
}

/**
 * The types that exist at a name. A steered name always lists A and AAAA, whatever its service has at the moment: an answer that
 * denies one of them leaves it out. At a cut only the types that the parent may answer are listed (RFC 4034 section 4.1.2).
 */
function typesOf({ tree, occluders }: CheckedZone, node: number): number[] {
  const rtypes: number[] = [Rtype.RRSIG, Rtype.NSEC]
  const isCut = occluders.get(node) === 'cut'
  for (let at = tree.firsts[node]!; at < tree.firsts[node + 1]!; at = tree.rrsetEnd(at)) {
    const rtype = tree.table.rtype(tree.rows[at]!)
    if (!isCut || rtype === Rtype.NS || rtype === Rtype.DS) rtypes.push(rtype)
  }
  for (const { answers = [Rtype.A, Rtype.AAAA] } of tree.steered.get(node) ?? []) rtypes.push(...answers)
  return rtypes
}

/** The longest type bitmap: 256 windows of 34 octets. */
const BITMAP_OCTETS_MAX = 8704
