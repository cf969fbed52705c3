import { BinaryTrie, type Prefix, SPECIAL_PURPOSE, type TrieRoots } from '@windrose/ip'
import { SPECIAL_CLASS } from '@windrose/steering'
import { type MapRule, type MapSpec, rulePhaseAt } from '../map-spec.ts'
import type { Layer } from '../overlay.ts'
import type { NetworkMap } from '../places/network-map.ts'
import type { Classifier } from './classifier.ts'

/** A layer over the places of the world, for both address families. */
export interface ClassLayer extends TrieRoots, Omit<Layer, 'combine'> {
  /** How a leaf of the layer changes a class of one map; undefined if the layer is not for this map. */
  readonly combineIn: (classifier: Classifier) => Layer['combine'] | undefined
}

/** The layer of special-purpose prefixes: such an address reveals nothing about the client's location. */
export function specialLayer(): ClassLayer {
  const prefixes = SPECIAL_PURPOSE.map((prefix) => ({ prefix, leaf: SPECIAL_CLASS }))
  return { ...buildLayerTrie(prefixes), hidesBelow: true, combineIn: () => () => SPECIAL_CLASS }
}

/** The layer of networks: a client in a listed network gets its area in each table that names the network. */
export function networkLayer({ asns, ...networks }: NetworkMap): ClassLayer {
  const combineIn: ClassLayer['combineIn'] = (classifier) => {
    if (!hasNetworks(classifier.spec)) return undefined
    return memoizePairs((below, above) => {
      const { areas, ...rest } = classifier.at(below)
      const named = areas.map((area, table) => classifier.tables[table]!.ofNetwork(asns[above - 1]!)?.area ?? area)
      return classifier.number({ ...rest, areas: named })
    })
  }
  return { ...networks, hidesBelow: false, combineIn }
}

/** Whether an area of the map names an AS number. */
export function hasNetworks({ areas = [] }: MapSpec): boolean {
  return areas.some((table) => table.some(({ of }) => of.kind === 'asn'))
}

/**
 * The layer of one list of rules. It never changes areas.
 *
 * Rules with the same sites and the same view share the class of the first one: their clients get the same decision, and only a
 * common class lets their prefixes merge into one ECS scope.
 */
export function ruleLayer(rules: readonly MapRule[], now: number): ClassLayer {
  const firstWith = new Map<string, number>()
  const prefixes = rules.flatMap((rule, index) => {
    const phase = rulePhaseAt(rule, now)
    if (phase === 'is over') return []
    const key = `${rule.view ?? 0} ${rule.sites.join()} ${phase}`
    return [{ prefix: rule.prefix, leaf: firstWith.getOrInsert(key, index) + 1 }]
  })
  const combineIn: ClassLayer['combineIn'] = (classifier) => {
    if (classifier.spec.rules !== rules) return undefined
    return memoizePairs((below, above) => {
      const rule = rules[above - 1]!
      const order = classifier.order.startingWith(rule.sites, rule.at)
      const { areas } = classifier.at(below)
      const endsSoon = rulePhaseAt(rule, now) === 'ends soon' ? { endsSoon: true as const } : {}
      return classifier.number({ rule: above - 1, view: rule.view ?? 0, ...order, areas, ...endsSoon })
    })
  }
  return { ...buildLayerTrie(prefixes), hidesBelow: false, combineIn }
}

interface PrefixLeaf {
  readonly prefix: Prefix
  readonly leaf: number
}

/** Makes a trie of the prefixes and their leaves; the longest prefix wins. */
export function buildLayerTrie(prefixes: readonly PrefixLeaf[]): TrieRoots & { readonly trie: BinaryTrie } {
  const trie = new BinaryTrie()
  const roots = { ipv4: 0, ipv6: 0 }
  for (const { prefix, leaf } of [...prefixes].sort((a, b) => a.prefix.length - b.prefix.length)) {
    const family = prefix.address.length === 4 ? 'ipv4' : 'ipv6'
    roots[family] = trie.withPrefix(roots[family], prefix, leaf)
  }
  return { trie, ...roots }
}

/** Memoizes a function of two numbers below 2^24. There are few distinct pairs, but each occurs at many places of a trie. */
export function memoizePairs(combine: Layer['combine']): Layer['combine'] {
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
