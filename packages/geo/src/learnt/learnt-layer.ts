import { BinaryTrie, readPrefix, type TrieRoots } from '@windrose/ip'
import { type ClassLayer, layPrefixes, onceForEachPair } from '../class-layers.ts'
import type { ClassTable } from '../class-table.ts'
import type { SiteOrder } from '../distance/site-order.ts'
import { halfOf, overlay } from '../overlay.ts'
import type { PlaceMap } from '../places/place-map.ts'
import { asnOf, type LearntMap, providerGroup } from './learnt-map.ts'

/**
 * The layer of learnt round trips. It changes only the order of sites. A correction is added to a distance, so the layer is made
 * from the places: a leaf is 1 + the number of an order.
 */
export function learntLayer({ groups }: LearntMap, map: PlaceMap, order: SiteOrder, classes: ClassTable): ClassLayer {
  const { places, networks } = map
  const prefixes = [...groups.keys()].filter((group) => asnOf(group) === undefined)
  const { trie, ...ofPrefixes } = layPrefixes(
    prefixes.map((text, i) => ({ prefix: readPrefix(text)!.prefix, leaf: i + 1 })),
  )
  /** The leaves of `trie` with the networks laid over them: a prefix and an AS, each from 1, or 0 for none. */
  const members: (readonly [prefix: number, network: number])[] = [
    [0, 0],
    ...prefixes.map((_, i) => [i + 1, 0] as const),
  ]
  const joinNetwork = onceForEachPair((prefix, network) => members.push([prefix, network]) - 1)
  const orders = new Map<string, number>()
  const listed: (readonly number[])[] = []
  const orderOf = onceForEachPair((place, member) => {
    const [prefix, network] = members[member]!
    const { country } = places.regions[places.region(place)]!
    const names = [
      network === 0 ? '' : providerGroup(networks!.asns[network - 1]!, country),
      prefixes[prefix - 1] ?? '',
    ]
    const learnt = names.flatMap((name) => groups.get(name) ?? [])
    if (learnt.length === 0 || !places.hasPoint(place)) return 0
    const sites = order.nearest(places.coordinates(place), learnt)
    if (!orders.has(sites.join())) orders.set(sites.join(), listed.push(sites))
    return orders.get(sites.join())!
  })
  const layer = new BinaryTrie()
  /** Walks the places only where there is a group. */
  const walk = (place: number, member: number): number => {
    if (member === 0 || place === 0) return 0
    if (member > 0 && place > 0) return orderOf(place, member)
    const zero = walk(halfOf(map.trie, place, 0), halfOf(trie, member, 0))
    return layer.join(zero, walk(halfOf(map.trie, place, 1), halfOf(trie, member, 1)))
  }
  const rootOf = (family: keyof TrieRoots): number => {
    const above = networks && { trie: networks.trie, combine: joinNetwork, hidesBelow: false }
    return walk(map[family], above ? overlay(trie, ofPrefixes[family], above, networks[family]) : ofPrefixes[family])
  }
  const combine = onceForEachPair((below, above) => classes.number({ ...classes.at(below), sites: listed[above - 1]! }))
  return { trie: layer, ipv4: rootOf('ipv4'), ipv6: rootOf('ipv6'), combine, hidesBelow: false }
}
