import { BinaryTrie, formatPrefix, type Prefix } from '@windrose/ip'
import type { MapSpec } from '../map-spec.ts'
import { type ClassLayer, memoizePairs } from './layers.ts'

/** An area that names a prefix. `spec` is a position among all specs. */
type PrefixReference = readonly [spec: number, table: number, area: number]

/**
 * The layer of all prefixes that areas name. It changes areas, never sites, not even those of rules.
 *
 * Prefixes share a leaf if the same areas name them and the prefixes around them. So a large prefix is laid over the world once,
 * however many services name it.
 */
export function prefixLayer(specs: readonly MapSpec[]): ClassLayer {
  const trie = new BinaryTrie()
  const roots = { ipv4: 0, ipv6: 0 }
  /** By leaf: that of the next prefix around it. */
  const parents = [0]
  const leaves = new Map<string, number>()
  /** By spec, and then by leaf. */
  const named = new Map(specs.map((spec) => [spec, new Map<number, PrefixReference[]>()]))
  for (const { prefix, namings } of listPrefixes(specs).sort((a, b) => a.prefix.length - b.prefix.length)) {
    const family = prefix.address.length === 4 ? 'ipv4' : 'ipv6'
    const parent = leafAround(trie, roots[family], prefix)
    const key = `${parent} ${namings}`
    if (!leaves.has(key)) {
      const leaf = parents.push(parent) - 1
      leaves.set(key, leaf)
      for (const naming of namings) {
        const own = named.get(specs[naming[0]]!)!
        own.set(leaf, [...(own.get(leaf) ?? []), naming])
      }
    }
    roots[family] = trie.withPrefix(roots[family], prefix, leaves.get(key)!)
  }
  const combineIn: ClassLayer['combineIn'] = (classifier) => {
    const own = named.get(classifier.spec)!
    if (own.size === 0) return undefined
    /** By leaf: the innermost one that this spec names, or 0. */
    const innermost = new Int32Array(parents.length)
    for (let leaf = 1; leaf < parents.length; leaf++)
      innermost[leaf] = own.has(leaf) ? leaf : innermost[parents[leaf]!]!
    const withAreas = (areas: readonly number[], leaf: number): readonly number[] =>
      leaf === 0
        ? areas
        : own
            .get(leaf)!
            .reduce((all, [, table, area]) => all.with(table, area), withAreas(areas, innermost[parents[leaf]!]!))
    const combine = memoizePairs((below, leaf) => {
      const { areas, ...rest } = classifier.at(below)
      return classifier.number({ ...rest, areas: withAreas(areas, leaf) })
    })
    return (below, above) => (innermost[above] === 0 ? below : combine(below, innermost[above]!))
  }
  return { trie, ...roots, hidesBelow: false, combineIn }
}

/** The distinct prefixes that areas name, each with those areas. */
function listPrefixes(specs: readonly MapSpec[]): { readonly prefix: Prefix; readonly namings: PrefixReference[] }[] {
  const all = new Map<string, { readonly prefix: Prefix; readonly namings: PrefixReference[] }>()
  for (const [spec, { areas = [] }] of specs.entries()) {
    for (const [table, rules] of areas.entries()) {
      for (const { of, area } of rules) {
        if (of.kind !== 'prefix') continue
        const text = formatPrefix(of.prefix)
        all.getOrInsert(text, { prefix: of.prefix, namings: [] }).namings.push([spec, table, area])
      }
    }
  }
  return [...all.values()]
}

/** The leaf of the longest prefix that contains this one. The trie must have no longer prefix inside this one. */
function leafAround(trie: BinaryTrie, root: number, { address }: Prefix): number {
  let reference = root
  for (let depth = 0; reference < 0; depth++)
    reference = trie.half(reference, (address[depth >> 3]! >> (7 - (depth & 7))) & 1)
  return reference
}
