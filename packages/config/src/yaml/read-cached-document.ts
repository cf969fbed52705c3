import { type BuildCache, createBlock } from '@windrose/zone'
import { Document, isMap, isNode, isScalar, isSeq, type Node, Pair, type Range, Scalar, YAMLMap, YAMLSeq } from 'yaml'
import { buildKey } from '../files/build-key.ts'
import { type ReadDocument, readDocument, readParsed } from './read-document.ts'

/**
 * Like `readDocument`, but does not parse a text that the compilation before has parsed. The cache has the nodes as JSON, because
 * each compilation may run in a new thread. A text with a problem, an alias or a tag is parsed every time.
 */
export function readCachedDocument(file: string, text: string, cache: BuildCache): ReadDocument {
  const key = `yaml ${buildKey(text)}`
  const known = cache.find(key)
  if (known !== undefined) {
    const yaml = new Document()
    yaml.contents = nodeOf(JSON.parse(Buffer.from(cache.keep(key, known).image.octets).toString()))
    return readParsed(file, text, yaml)
  }
  const read = readDocument(file, text)
  const flat = read.problems.length === 0 ? flatten(read.document!.yaml.contents) : undefined
  if (flat === undefined) return read
  const octets = Buffer.from(JSON.stringify(flat))
  const image = createBlock(0, octets.length)
  image.octets.set(octets)
  cache.keep(key, { image })
  return read
}

/** The items of a mapping are its keys and values in turn. */
type FlatNode =
  | null
  | readonly [kind: 'scalar', range: Range, value: unknown, source: string]
  | readonly [kind: 'map' | 'seq', range: Range, items: readonly FlatNode[]]

/** Undefined if JSON would not bring the node back as it is. */
function flatten(node: unknown): FlatNode | undefined {
  if (node === null) return null
  if (!isNode(node) || node.tag !== undefined) return undefined
  if (isScalar(node)) {
    const { range, value, source } = node
    const isLost = typeof value === 'number' && (!Number.isFinite(value) || Object.is(value, -0))
    return isLost ? undefined : ['scalar', range!, value, source!]
  }
  if (!isMap(node) && !isSeq(node)) return undefined
  const items = (isMap(node) ? node.items.flatMap(({ key, value }) => [key, value]) : node.items).map(flatten)
  return items.every((item) => item !== undefined) ? [isMap(node) ? 'map' : 'seq', node.range!, items] : undefined
}

function nodeOf(flat: FlatNode): Node | null {
  if (flat === null) return null
  if (flat[0] === 'scalar') return Object.assign(new Scalar(flat[2]), { range: flat[1], source: flat[3] })
  const [kind, range, items] = flat
  if (kind === 'seq') return Object.assign(new YAMLSeq(), { range, items: items.map(nodeOf) })
  const map = Object.assign(new YAMLMap(), { range })
  for (let i = 0; i < items.length; i += 2) map.items.push(new Pair(nodeOf(items[i]!), nodeOf(items[i + 1]!)))
  return map
}
