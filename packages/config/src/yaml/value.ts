import { type Alias, type Document, isAlias, isMap, isScalar, isSeq, type YAMLMap } from 'yaml'
import type { AliasTargets } from './alias-targets.ts'
import { type KnownPairs, keyText, MERGE_KEY, mappingPairs } from './mapping-pairs.ts'

/** A problem with a node, and its offset in the file. */
export interface NodeFault {
  readonly offset: number
  readonly message: string
  readonly hint?: string
  readonly unknownTag?: string
}

/** A value with its problems. */
interface YamlValue {
  readonly value: unknown
  /** Invalid values. */
  readonly faults: readonly NodeFault[]
  /** Duplicate keys: the value has the last one. */
  readonly keysTwice: readonly NodeFault[]
  /** Number of values that came from aliases, in earlier slices of the file too. */
  readonly repeated: number
}

/**
 * The plain value of a YAML document: objects without a prototype, arrays, scalars.
 *
 * Aliases and merge keys are followed, but not into themselves, and only up to a limit: otherwise a few lines of YAML could stand
 * for millions of nodes.
 */
export function yamlValue(yaml: Document, targets: AliasTargets, known: KnownPairs, repeatedBefore: number): YamlValue {
  const faults: NodeFault[] = []
  const keysTwice: NodeFault[] = []
  const open = new Set<unknown>()
  /** Number of values that come from aliases, and whether such a value is being made. */
  let repeated = repeatedBefore
  let isRepeating = false

  function plainValue(node: unknown): unknown {
    if (isAlias(node)) return isSound(node) ? repeatedValue(targets.get(node), offsetOf(node)) : undefined
    if (isRepeating && repeated++ >= REPEATED_MAX) return undefined
    if (isScalar(node)) return node.value
    if (!isMap(node) && !isSeq(node)) return undefined
    open.add(node)
    const value = isSeq(node) ? node.items.map(plainValue) : mappingValue(node)
    open.delete(node)
    return value
  }

  function mappingValue(map: YAMLMap): unknown {
    const keys = new Set<string>()
    for (const pair of map.items) {
      const key = keyText(pair)
      const offset = offsetOf(pair.key)
      if (keys.has(key)) keysTwice.push({ offset, message: `the key "${key}" is given twice` })
      keys.add(key)
      if (key === '__proto__') fault({ offset, message: '"__proto__" cannot be a key' })
      if (key === MERGE_KEY && !isMergeable(pair.value)) return undefined
    }
    const value = Object.create(null)
    // Nearly all mappings have just their own entries, each once.
    if (keys.size === map.items.length && !keys.has(MERGE_KEY) && !keys.has('__proto__')) {
      for (const pair of map.items) value[keyText(pair)] = plainValue(pair.value) ?? null
      return value
    }
    const own = new Set(map.items)
    for (const [key, pair] of mappingPairs(map, targets, known)) {
      const made = own.has(pair) ? plainValue(pair.value) : repeatedValue(pair.value, offsetOf(pair.key))
      if (key !== '__proto__') value[key] = made ?? null
    }
    return value
  }

  /** The value of an alias: a copy of a node elsewhere in the file. */
  function repeatedValue(node: unknown, offset: number): unknown {
    if (isRepeating) return plainValue(node)
    const isBounded = repeated <= REPEATED_MAX
    isRepeating = true
    const value = plainValue(node)
    isRepeating = false
    if (isBounded && repeated > REPEATED_MAX) {
      fault({ offset, message: `aliases stand for more than ${REPEATED_MAX} values` })
    }
    return value
  }

  function isSound(alias: Alias): boolean {
    const offset = offsetOf(alias)
    const target = targets.get(alias)
    if (target === undefined) {
      const hint = `"&${alias.source}" must come before it; a string that starts with "*" needs quotes`
      fault({ offset, message: `unknown anchor "${alias.source}"`, hint })
    } else if (open.has(target)) fault({ offset, message: `the anchor "${alias.source}" contains itself` })
    return target !== undefined && !open.has(target)
  }

  function isMergeable(merged: unknown): boolean {
    return (isSeq(merged) ? merged.items : [merged]).every((each) => {
      if (isAlias(each) && !isSound(each)) return false
      if (isAlias(each) && isMap(targets.get(each))) return true
      const hint = '<<: *NAME, where &NAME stands before a mapping, or a list of such aliases'
      fault({ offset: offsetOf(isSeq(merged) ? merged : each), message: '"<<" needs an alias of a mapping', hint })
      return false
    })
  }

  function fault(found: NodeFault): void {
    faults.push(found)
  }

  return { value: plainValue(yaml.contents), faults, keysTwice, repeated }
}

function offsetOf(node: unknown): number {
  return isAlias(node) || isScalar(node) || isMap(node) || isSeq(node) ? (node.range?.[0] ?? 0) : 0
}

/** More than a server with thousands of services that share their settings needs. This many are read in a second. */
const REPEATED_MAX = 500_000
