import { isDeepStrictEqual } from 'node:util'
import type { DocumentPath } from '@windrose/config'
import type { Position } from '@windrose/text'
import { Document, isMap, isScalar, isSeq, type Node, Pair, parseDocument, type Scalar, YAMLMap, YAMLSeq } from 'yaml'
import { ValueWithOrigin, valueKey, type YamlSection, type YamlValue } from './draft.ts'

/**
 * Formats windrose.yaml. Values that are short and have no comments are written on one line; long lists that repeat become YAML aliases.
 */
export function formatConfiguration(root: YamlSection, title: string): string {
  const document = new Document({})
  const known = new Map<string, YAMLMap>()

  function nodeOf(noted: YamlValue, key: string, depth: number): Node {
    const { value, origin } = noted instanceof ValueWithOrigin ? noted : { value: noted, origin: {} }
    const node =
      value instanceof Map
        ? mapOf(value, key, depth)
        : Array.isArray(value)
          ? listOf(value, key, depth)
          : document.createNode(value)
    if (origin.beside !== undefined) node.comment = ` ${oneLine(origin.beside)}`
    return node as Node
  }

  function mapOf(value: YamlSection, key: string, depth: number): Node {
    const text = key === 'areas' && value.size > SHARED_MIN ? valueKey(value) : ''
    const same = known.get(text)
    if (same !== undefined) {
      same.anchor ??= `areas-${known.size}`
      return document.createAlias(same)
    }
    const map = new YAMLMap()
    for (const [name, inner] of value) map.add(pairOf(name, inner, { depth, isFirst: map.items.length === 0 }))
    // Names come and go one by one, so each has its line.
    const isBlock = BLOCKS.has(key) || (key === 'steer' && value.size > 1)
    map.flow = depth > 1 && !isBlock && isShort(value)
    if (text !== '') known.set(text, map)
    return map
  }

  function pairOf(name: string, inner: YamlValue, { depth, isFirst }: { depth: number; isFirst: boolean }): Pair {
    const key = document.createNode(name) as Scalar
    const above = inner instanceof ValueWithOrigin ? (inner.origin.above ?? []) : []
    if (above.length > 0) key.commentBefore = above.map((line) => ` ${oneLine(line)}`).join('\n')
    key.spaceBefore = depth === 0 && !isFirst
    return new Pair(key, nodeOf(inner, name, depth + 1))
  }

  function listOf(value: readonly YamlValue[], key: string, depth: number): Node {
    const list = new YAMLSeq()
    for (const inner of value) list.add(nodeOf(inner, key, depth + 1))
    list.flow = isShort(value)
    return list
  }

  document.contents = nodeOf(root, '', 0) as never
  document.commentBefore = ` ${oneLine(title)}`
  const text = document.toString({ lineWidth: WIDTH, flowCollectionPadding: true })
  // Keep the blanks inside braces, and remove those inside brackets.
  return text.replace(/"(?:[^"\\]|\\.)*"|'[^']*'|#.*|\[ | \]/g, (found) => ({ '[ ': '[', ' ]': ']' })[found] ?? found)
}

const WIDTH = 120
/** Lists with at least this many items are written only once. */
const SHARED_MIN = 8
/** Keys whose value has one line per entry, and keys with a line of their own. */
const BLOCKS: ReadonlySet<string> = new Set(['pools', 'areas'])
const APART: ReadonlySet<string> = new Set([...BLOCKS, 'steer'])

function isShort(value: YamlValue): boolean {
  return valueKey(value).length < WIDTH - 30 && !isLong(value)
}

/** Whether a part of the value needs its own lines. */
function isLong(value: YamlValue): boolean {
  if (value instanceof ValueWithOrigin)
    return value.origin.beside !== undefined || value.origin.above !== undefined || isLong(value.value)
  if (value instanceof Map) return value.entries().some(([key, inner]) => APART.has(key) || isLong(inner))
  return Array.isArray(value) && value.some(isLong)
}

/** Puts any text of the source on one line, as a comment needs it. */
function oneLine(text: string): string {
  return text.replace(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, ' ').trim()
}

/** The path of the entry with a problem: the path that the problem names, or else the smallest entry at the position. */
export function pathAt(text: string, { line, column }: Position, named?: DocumentPath): DocumentPath {
  const offset = text.split('\n', line - 1).join('\n').length + (line === 1 ? 0 : 1) + column - 1
  const path: (string | number)[] = []
  let node: unknown = parseDocument(text).contents
  while (!isDeepStrictEqual(path, named)) {
    const starts = isMap(node) ? node.items.map(({ key }) => key) : isSeq(node) ? node.items : []
    const at = starts.findLastIndex((start) => ((start as Node).range?.[0] ?? 0) <= offset)
    if (at < 0) break
    const key = isMap(node) && isScalar(node.items[at]!.key) ? String(node.items[at]!.key.value) : at
    node = isMap(node) ? node.items[at]!.value : isSeq(node) ? node.items[at] : undefined
    path.push(key)
  }
  return path
}
