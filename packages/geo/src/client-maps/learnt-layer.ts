import { BinaryTrie, readPrefix, type TrieRoots } from '@windrose/ip'
import { orderByRoundTrip, sumCorrections } from '../distance/round-trips.ts'
import { type SiteDistances, sortByDistance } from '../distance/site-distances.ts'
import type { Order } from '../distance/site-order.ts'
import { asnOfGroup, type LearntMap, providerGroup } from '../learnt/learnt-map.ts'
import { halfOf, overlay } from '../overlay.ts'
import type { PlaceMap } from '../places/place-map.ts'
import { buildLayerTrie, type ClassLayer, memoizePairs } from './layers.ts'

/**
 * The layer of learnt round trips. It changes only the order of sites. A correction is added to a distance, so the layer is made
 * from the places: a leaf is 1 + the number of a pair of distances and corrections.
 */
export function learntLayer(learntMap: LearntMap, map: PlaceMap, distances: SiteDistances): ClassLayer {
  const { groups } = learntMap
  const { places, networks } = map
  const prefixes = groups
    .keys()
    .filter((group) => asnOfGroup(group) === undefined)
    .toArray()
  const { trie, ...ofPrefixes } = buildLayerTrie(
    prefixes.map((text, i) => ({ prefix: readPrefix(text)!.prefix, leaf: i + 1 })),
  )
  /** The leaves of `trie` with the networks laid over them: a prefix and an AS, each from 1, or 0 for none. */
  const members: (readonly [prefix: number, network: number])[] = [
    [0, 0],
    ...prefixes.map((_, i) => [i + 1, 0] as const),
  ]
  const joinNetwork = memoizePairs((prefix, network) => members.push([prefix, network]) - 1)
  const kmOf = new Map<number, readonly number[]>()
  const columns = [...distances.sites.keys()]
  const corrected: { readonly km: readonly number[]; readonly corrections: ReturnType<typeof sumCorrections> }[] = []
  const leafOf = memoizePairs((place, member) => {
    const [prefix, network] = members[member]!
    const { country } = places.regions[places.region(place)]!
    const names = [
      network === 0 ? '' : providerGroup(networks!.asns[network - 1]!, country),
      prefixes[prefix - 1] ?? '',
    ]
    const learnt = names.flatMap((name) => groups.get(name) ?? [])
    if (learnt.length === 0 || !places.hasPoint(place)) return 0
    const km = kmOf.getOrInsertComputed(place, () => distances.from(places.coordinates(place)))
    const corrections = sumCorrections(learnt)
    // If no site overtakes another among all of them, none does in any map.
    const hasEffect = orderByRoundTrip(sortByDistance(columns, km), km, distances.sites, corrections)
    return hasEffect ? corrected.push({ km, corrections }) : 0
  })
  const layer = new BinaryTrie()
  /** Walks the places only where there is a group. */
  const walk = (place: number, member: number): number => {
    if (member === 0 || place === 0) return 0
    if (member > 0 && place > 0) return leafOf(place, member)
    const zero = walk(halfOf(map.trie, place, 0), halfOf(trie, member, 0))
    return layer.join(zero, walk(halfOf(map.trie, place, 1), halfOf(trie, member, 1)))
  }
  const rootOf = (family: keyof TrieRoots): number => {
    const above = networks && { trie: networks.trie, combine: joinNetwork, hidesBelow: false }
    return walk(map[family], above ? overlay(trie, ofPrefixes[family], above, networks[family]) : ofPrefixes[family])
  }
  const combineIn: ClassLayer['combineIn'] = (classifier) => {
    if (classifier.spec.learnt !== learntMap) return undefined
    const known = new Map<Order, Map<number, number>>()
    return (below, above) => {
      const { km, corrections } = corrected[above - 1]!
      const order = classifier.order.nearest(km, corrections)
      const ofOrder = known.get(order) ?? known.set(order, new Map()).get(order)!
      return ofOrder.getOrInsertComputed(below, () => classifier.number({ ...classifier.at(below), ...order }))
    }
  }
  return { trie: layer, ipv4: rootOf('ipv4'), ipv6: rootOf('ipv6'), hidesBelow: false, combineIn }
}
