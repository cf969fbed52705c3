import { BinaryTrie, type Prefix, SPECIAL_PURPOSE, type TrieRoots } from '@windrose/ip'
import { SPECIAL_CLASS } from '@windrose/steering'
import type { AreaIndex } from './areas/area-index.ts'
import type { ClassTable } from './class-table.ts'
import { type MapSpec, phaseOf } from './map-spec.ts'
import type { Layer } from './overlay.ts'
import type { NetworkMap } from './places/network-map.ts'

/** A layer over the classes of places, for both address families. */
export type ClassLayer = Layer & TrieRoots

/** The layer of special-purpose prefixes: such an address reveals nothing about the client's location. */
export function specialLayer(): ClassLayer {
  const prefixes = SPECIAL_PURPOSE.map((prefix) => ({ prefix, leaf: SPECIAL_CLASS }))
  return { ...layPrefixes(prefixes), combine: () => SPECIAL_CLASS, hidesBelow: true }
}

/** The layer of networks: a client in a listed network gets its area in each table that names the network. */
export function networkLayer(networks: NetworkMap, tables: readonly AreaIndex[], classes: ClassTable): ClassLayer {
  const areasOf = networks.asns.map((asn) => tables.map((table) => table.ofNetwork(asn)?.area))
  const combine = onceForEachPair((below, above) => {
    const { areas, ...rest } = classes.at(below)
    return classes.number({ ...rest, areas: areas.map((area, table) => areasOf[above - 1]![table] ?? area) })
  })
  return { ...networks, combine, hidesBelow: false }
}

/** The layer of one table's prefixes. It changes areas, never sites, not even those of rules. */
export function prefixLayer(tables: readonly AreaIndex[], table: number, classes: ClassTable): ClassLayer {
  const prefixes = tables[table]!.prefixes.map(({ prefix, rule }) => ({ prefix, leaf: rule.area + 1 }))
  const combine = onceForEachPair((below, above) => {
    const { areas, ...rest } = classes.at(below)
    return classes.number({ ...rest, areas: areas.with(table, above - 1) })
  })
  return { ...layPrefixes(prefixes), combine, hidesBelow: false }
}

/**
 * The layer of rules. It never changes areas.
 *
 * Rules with the same sites and the same view share the class of the first one: their clients get the same decision, and only a
 * common class lets their prefixes merge into one ECS scope.
 */
export function ruleLayer(
  { rules }: Pick<MapSpec, 'rules'>,
  now: number,
  tables: readonly AreaIndex[],
  classes: ClassTable,
): ClassLayer {
  const firstWith = new Map<string, number>()
  const prefixes = rules.flatMap((rule, index) => {
    const phase = phaseOf(rule, now)
    if (phase === 'is over') return []
    const key = `${rule.view ?? 0} ${rule.sites.join()} ${phase}`
    if (!firstWith.has(key)) firstWith.set(key, index)
    return [{ prefix: rule.prefix, leaf: firstWith.get(key)! + 1 }]
  })
  const combine = onceForEachPair((below, above) => {
    const rule = rules[above - 1]!
    const { sites, view = 0 } = rule
    const { areas } = classes.at(below)
    const endsSoon = phaseOf(rule, now) === 'ends soon' ? { endsSoon: true as const } : {}
    return classes.number({ rule: above - 1, view, sites, areas, ...endsSoon })
  })
  return { ...layPrefixes(prefixes), combine, hidesBelow: tables.length === 0 }
}

/** Makes a trie of the prefixes and their leaves; the longest prefix wins. */
export function layPrefixes(prefixes: readonly { readonly prefix: Prefix; readonly leaf: number }[]): TrieRoots & {
  readonly trie: BinaryTrie
} {
  const trie = new BinaryTrie()
  const roots = { ipv4: 0, ipv6: 0 }
  for (const { prefix, leaf } of [...prefixes].sort((a, b) => a.prefix.length - b.prefix.length)) {
    const family = prefix.address.length === 4 ? 'ipv4' : 'ipv6'
    roots[family] = trie.withPrefix(roots[family], prefix, leaf)
  }
  return { trie, ...roots }
}

/** Caches results: there are few distinct pairs, but each occurs at many places of a trie. Numbers are below 2^24. */
export function onceForEachPair(combine: Layer['combine']): Layer['combine'] {
  const known = new Map<number, number>()
  return (below, above) => {
    const key = above * 2 ** 24 + below
    const made = known.get(key)
    if (made !== undefined) return made
    const number = combine(below, above)
    known.set(key, number)
    return number
  }
}
