import { hash } from 'node:crypto'
import { BinaryTrie, buildPrefixTrie, buildSurroundings } from '@windrose/ip'
import type { ClientMap } from '@windrose/steering'
import { formatNumber } from '@windrose/text'
import { SiteDistances } from '../distance/site-distances.ts'
import { learntAt, type MapSpec, mapSpecKey } from '../map-spec.ts'
import { overlay } from '../overlay.ts'
import type { PlaceMap } from '../places/place-map.ts'
import { Classifier } from './classifier.ts'
import { Districts, TABLE_ENTRIES_MAX } from './districts.ts'
import { type ClassLayer, hasNetworks, memoizePairs, networkLayer, ruleLayer, specialLayer } from './layers.ts'
import { learntLayer } from './learnt-layer.ts'
import { PlaceKinds } from './place-kinds.ts'
import { prefixLayer } from './prefix-layer.ts'

/** A layer in the trie. Each leaf of the layer makes a new profile of each profile that it covers. */
interface AppliedLayer {
  readonly layer: ClassLayer
  /** Its profiles have the next numbers after those of the layers below. */
  readonly profiles: readonly { readonly below: number; readonly leaf: number }[]
}

/**
 * Compiles one map of the world, and a table for each spec that gives its districts their classes.
 *
 * Each address first gets a profile, which is all that any spec may ask about it:
 *
 *   places of the databases      they give the nearest sites, the view and the areas of the region
 *   learnt round trips           on top: they reorder the sites
 *   networks that areas name     on top: they set areas
 *   special-purpose prefixes     on top of these: such an address reveals nothing about the client's location
 *   prefixes that areas name     on top again: they only set areas
 *   rules                        on top as well: they only set sites and views; the longest prefix wins
 *
 * Each spec then classifies the profiles, and those that no spec tells apart become one district. So the addresses are walked
 * once, and a spec costs only its profiles.
 *
 * Everything in the result is either flat and on shared memory, or small: sending it to other threads costs nothing. The place
 * map must have been made for the areas of the specs. `now`, in epoch milliseconds, decides which rules have expired.
 */
export function compileClientMaps(
  placeMap: PlaceMap,
  specs: readonly MapSpec[],
  now = 0,
): ClientMap[] | { readonly problem: string } {
  const distances = new SiteDistances(specs)
  const kinds = new PlaceKinds(placeMap.places, specs, distances)
  const trie = new BinaryTrie(placeMap.trie.size + 1024)
  let roots = placeMap.trie.copyLeaves(placeMap, kinds.kindOf, trie)
  let size = kinds.size
  const applied = listLayers(placeMap, specs, distances, now).map((layer): AppliedLayer => {
    const profiles: AppliedLayer['profiles'][number][] = []
    const above = { ...layer, combine: memoizePairs((below, leaf) => size + profiles.push({ below, leaf }) - 1) }
    roots = { ipv4: overlay(trie, roots.ipv4, above, layer.ipv4), ipv6: overlay(trie, roots.ipv6, above, layer.ipv6) }
    size += profiles.length
    return { layer, profiles }
  })
  const districts = new Districts(size)
  const classOf = new Uint32Array(size)
  const classes: ClientMap['classes'][] = []
  for (const spec of specs) {
    const classifier = new Classifier(spec, distances)
    kinds.classify(classifier, classOf)
    let profile = kinds.size
    for (const { layer, profiles } of applied) {
      const combine = layer.combineIn(classifier)
      for (const { below, leaf } of profiles) classOf[profile++] = combine?.(classOf[below]!, leaf) ?? classOf[below]!
    }
    districts.add(classOf)
    if (districts.size * specs.length > TABLE_ENTRIES_MAX) return { problem: tooLarge(specs.length) }
    classes.push(classifier.classes)
  }
  roots = trie.copyLeaves(roots, districts.districtOf, trie)
  const world = buildPrefixTrie(trie, roots)
  // With one table, each leaf is already as wide as its class.
  const surroundings = specs.length > 1 ? buildSurroundings(trie, roots) : new Uint32Array(0)
  return districts.tables().map((table, i) => {
    // Another build may number the classes of the same spec differently.
    const inputs = JSON.stringify([placeMap.hash, mapSpecKey(specs[i]!, now), classes[i]])
    const key = hash('sha256', inputs, 'base64url').slice(0, 16)
    return { key, world, surroundings, classOf: table, classes: classes[i]! }
  })
}

function listLayers(
  placeMap: PlaceMap,
  specs: readonly MapSpec[],
  distances: SiteDistances,
  now: number,
): ClassLayer[] {
  const learnt = new Set(specs.flatMap((spec) => learntAt(spec, now) ?? []))
  return [
    ...[...learnt].map((map) => learntLayer(map, placeMap, distances)),
    ...(placeMap.networks !== undefined && specs.some(hasNetworks) ? [networkLayer(placeMap.networks)] : []),
    specialLayer(),
    prefixLayer(specs),
    ...[...new Set(specs.map(({ rules }) => rules))].map((rules) => ruleLayer(rules, now)),
  ]
}

function tooLarge(maps: number): string {
  const districts = formatNumber(Math.floor(TABLE_ENTRIES_MAX / maps))
  const found = `${formatNumber(maps)} sets of sites, biases and areas tell more than ${districts} groups of clients apart`
  return `${found}, and their product may be at most ${formatNumber(TABLE_ENTRIES_MAX)}; give more services the same sites and areas`
}
