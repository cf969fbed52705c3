import { readDocument } from '@windrose/config'
import { isCollection, isMap, isNode, isPair, type Node, type Pair, type YAMLMap, type YAMLSeq } from 'yaml'

/*
 * Changes to a YAML text that leave all else as its author wrote it, which printing the document again would not. New values are given
 * as YAML on one line. Where the path leads to nothing, the text stays as it is.
 */

type Path = readonly (string | number)[]

/** Replaces the value at a path of a YAML text. All else stays as it is. */
export function replaceValue(text: string, path: Path, value: string): string {
  const node = nodeAt(text, path)
  if (!isNode(node)) return text
  const [start, end] = spanOf(text, node)
  // A block sequence may begin in the column of its key, which another value must not.
  return splice(text, start, end, isCollection(node) && !node.flow ? `  ${value}` : value)
}

/** Adds an item to the end of a list, or `KEY: VALUE` to a mapping. */
export function addItem(text: string, path: Path, item: string): string {
  const collection = collectionAt(text, path)
  if (collection === undefined) return text
  const [start] = spanOf(text, collection)
  const last = collection.items.at(-1)
  const end = last === undefined ? start + 1 : spanOf(text, last)[1]
  if (collection.flow) return splice(text, end, end, last === undefined ? item : `, ${item}`)
  const indent = ' '.repeat(start - startOfLine(text, start))
  const at = endOfLine(text, end)
  return splice(
    text,
    at,
    at,
    `${text.includes('\r\n') ? '\r\n' : '\n'}${indent}${isMap(collection) ? '' : '- '}${item}`,
  )
}

/** Removes an item of a list or a mapping, by its position. */
export function removeItem(text: string, path: Path, index: number): string {
  const collection = collectionAt(text, path)
  const spans = collection?.items.map((item) => spanOf(text, item)) ?? []
  const before = spans[index - 1]
  const own = spans[index]
  const after = spans[index + 1]
  if (collection === undefined || own === undefined) return text
  if (spans.length === 1) return replaceValue(text, path, isMap(collection) ? '{}' : '[]')
  if (collection.flow) return after ? splice(text, own[0], after[0], '') : splice(text, before![1], own[1], '')
  const from = startOfLine(text, isMap(collection) ? own[0] : text.lastIndexOf('-', own[0] - 1))
  return text.slice(0, from) + text.slice(endOfLine(text, own[1])).replace(/^\r?\n/, '')
}

/** Removes a key of a mapping, with its value. */
export function removeKey(text: string, path: Path): string {
  const parent = collectionAt(text, path.slice(0, -1))
  const index = isMap(parent) ? parent.items.findIndex(({ key }) => String(key) === path.at(-1)) : -1
  return removeItem(text, path.slice(0, -1), index)
}

function nodeAt(text: string, path: Path): unknown {
  return readDocument('', text).document?.yaml.getIn(path, true)
}

function collectionAt(text: string, path: Path): YAMLMap | YAMLSeq | undefined {
  const node = nodeAt(text, path)
  return isCollection(node) ? node : undefined
}

/** Without the line break and the comments that end a block. */
function spanOf(text: string, item: unknown): readonly [number, number] {
  if (isPair(item)) {
    const { key, value } = item as Pair<Node, Node | null>
    return [key.range![0], spanOf(text, value ?? key)[1]]
  }
  const [start, end] = (item as Node).range!
  if (isCollection(item) && !item.flow) return [start, spanOf(text, item.items.at(-1))[1]]
  return [start, start + text.slice(start, end).trimEnd().length]
}

function startOfLine(text: string, offset: number): number {
  return text.lastIndexOf('\n', offset - 1) + 1
}

function endOfLine(text: string, offset: number): number {
  return offset + text.slice(offset).search(/\r?\n|$/)
}

function splice(text: string, start: number, end: number, inserted: string): string {
  return text.slice(0, start) + inserted + text.slice(end)
}

/** Formats texts as a list of YAML on one line. */
export function yamlList(values: readonly string[]): string {
  return `[${values.map(yamlScalar).join(', ')}]`
}

/** Quotes what YAML would not read as this text: `::1`, `null`, and Norway's `NO` for readers of YAML 1.1. */
export function yamlScalar(value: string | number): string {
  if (typeof value === 'number') return String(value)
  const isPlain = /^(?:[a-z/][\w ./-]*\w|\/|\d+(?:\.\d+){3}(?::\d+)?)$/i.test(value)
  return isPlain && !/^(?:null|true|false|yes|no|on|off)$/i.test(value) ? value : JSON.stringify(value)
}
