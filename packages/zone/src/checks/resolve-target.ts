import { isWithin, type Name, parentName } from '@windrose/dns'
import type { ZoneTree } from '../build/zone-tree.ts'
import { APEX } from '../image/layout.ts'
import type { CheckedZone, Occluder } from './occlusion.ts'

/** What a query for a record's target would find in this zone. */
export type ResolvedTarget =
  | { readonly kind: 'outside' | 'missing' }
  | { readonly kind: 'hidden'; readonly by: Occluder }
  | { readonly kind: 'found'; readonly node: number }

/** Finds a name in its zone in the same way as a query, including wildcards. */
export function resolveTarget({ tree, occluders, hiddenBy }: CheckedZone, name: Name): ResolvedTarget {
  if (!isWithin(name, tree.owner(APEX))) return { kind: 'outside' }
  const exact = tree.names.find(name)
  let encloser = exact
  for (let above = name; encloser < 0; encloser = tree.names.find(above)) above = parentName(above)
  const here = occluders.get(encloser)
  const by = occluders.get(hiddenBy[encloser]!) ?? (here === 'dname' && exact >= 0 ? undefined : here)
  if (by !== undefined) return { kind: 'hidden', by }
  const node = exact >= 0 ? exact : findWildcard(tree, encloser)
  return node < 0 ? { kind: 'missing' } : { kind: 'found', node }
}

/** The node's child whose label is an asterisk, or -1. */
export function findWildcard(tree: ZoneTree, node: number): number {
  return tree.names.find(Uint8Array.of(1, 0x2a, ...tree.owner(node)))
}
