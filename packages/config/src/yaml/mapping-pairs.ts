import { isAlias, isMap, isScalar, isSeq, type Pair, type YAMLMap } from 'yaml'
import type { AliasTargets } from './alias-targets.ts'

/** The YAML merge key, which adds the entries of other mappings: `<<: *defaults`, or a list of them. */
export const MERGE_KEY = '<<'

/** Cached entries of mappings, by key. */
export type KnownPairs = WeakMap<YAMLMap, ReadonlyMap<string, Pair>>

/**
 * The entries of a mapping by key, in file order. Merged entries have the position of the `<<`. The mapping's own entries take
 * precedence over merged ones, and the first merged mapping over the next (https://yaml.org/type/merge.html).
 */
export function mappingPairs(map: YAMLMap, targets: AliasTargets, known: KnownPairs): ReadonlyMap<string, Pair> {
  const before = known.get(map)
  if (before !== undefined) return before
  const own = new Map(map.items.map((pair) => [keyText(pair), pair]))
  if (!own.has(MERGE_KEY)) {
    if (map.items.length > UNCACHED_MAX) known.set(map, own)
    return own
  }
  const pairs = new Map<string, Pair>()
  // A mapping that merges itself is refused elsewhere; here the recursion only has to end.
  known.set(map, pairs)
  for (const [key, pair] of own) {
    if (key !== MERGE_KEY) pairs.set(key, pair)
    else {
      for (const merged of mergedMappings(pair.value, targets)) {
        for (const [name, taken] of mappingPairs(merged, targets, known)) {
          if (!own.has(name) && !pairs.has(name)) pairs.set(name, taken)
        }
      }
    }
  }
  return pairs
}

/** One of the `mappingPairs`. A small mapping is searched, which is quicker than listing it. */
export function pairAt(map: YAMLMap, key: string, targets: AliasTargets, known: KnownPairs): Pair | undefined {
  const own =
    map.items.length > UNCACHED_MAX || key === MERGE_KEY
      ? undefined
      : map.items.findLast((pair) => keyText(pair) === key)
  return own ?? mappingPairs(map, targets, known).get(key)
}

/** Most mappings are small, and their cached entries would take more memory than they do. */
const UNCACHED_MAX = 16

/** The key of an entry as text; empty if it is no scalar. */
export function keyText({ key }: Pair): string {
  return isScalar(key) ? String(key.value) : ''
}

/** The mappings that the value of a `<<` refers to. */
function mergedMappings(value: unknown, targets: AliasTargets): readonly YAMLMap[] {
  return (isSeq(value) ? value.items : [value])
    .map((each) => (isAlias(each) ? targets.get(each) : undefined))
    .filter((target) => isMap(target))
}
