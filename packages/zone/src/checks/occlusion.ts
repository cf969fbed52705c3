import { type FileRr, Rtype } from '@windrose/dns'
import type { ZoneTree } from '../build/zone-tree.ts'
import { APEX } from '../image/layout.ts'

/** Why names below a node are not answered from their own records: the node is a zone cut or owns a DNAME. */
export type Occluder = 'cut' | 'dname'

/** Which names of a zone hide others. The highest one counts: a look-up stops there (RFC 1034 4.3.2 3). */
export interface Occlusion {
  /** Nodes that hide the names below them and are not hidden themselves. */
  readonly occluders: ReadonlyMap<number, Occluder>
  /** By node: the node above that hides it, or -1. */
  readonly hiddenBy: Int32Array
}

/** A zone with its hidden names, as the checks need it. */
export interface CheckedZone extends Occlusion {
  readonly tree: ZoneTree
}

/** Finds what is hidden below zone cuts and DNAME owners. At a cut with a DNAME the cut counts. */
export function findOcclusion(tree: ZoneTree): CheckedZone {
  const { names } = tree
  const occluders = new Map<number, Occluder>()
  for (const node of tree.nodesWith(Rtype.DNAME)) occluders.set(node, 'dname')
  for (const node of tree.nodesWith(Rtype.NS)) {
    if (node !== APEX && !names.isWildcard(node)) occluders.set(node, 'cut')
  }
  const hiddenBy = new Int32Array(names.count).fill(-1)
  for (let node = APEX + 1; occluders.size > 0 && node < names.count; node++) {
    const parent = names.parent(node)
    hiddenBy[node] = occluders.has(parent) ? parent : hiddenBy[parent]!
    if (hiddenBy[node]! >= 0) occluders.delete(node)
  }
  return { tree, occluders, hiddenBy }
}

/** The record that makes a node hide others: the first of the NS records, or the DNAME. */
export function occludingRecord({ tree, occluders }: CheckedZone, node: number): FileRr {
  return tree.recordsOfType(node, occluders.get(node) === 'cut' ? Rtype.NS : Rtype.DNAME)[0]!
}

/** Names what hides a name, for messages. */
export function formatOccluder(occluder: Occluder | undefined): string {
  return occluder === 'cut' ? 'zone cut' : 'DNAME'
}
