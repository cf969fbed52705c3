import { isMap } from 'yaml'
import type { DocumentPath } from './document-path.ts'
import { nodeAt, pairsOf, type SourceDocument } from './source-document.ts'

/**
 * The entries of a mapping in the order of the file.
 *
 * JavaScript moves keys that look like whole numbers to the front, but the order of pools matters.
 */
export function entriesInOrder<Value>(
  document: SourceDocument,
  path: DocumentPath,
  values: Readonly<Record<string, Value>>,
): (readonly [key: string, value: Value])[] {
  const node = nodeAt(document, path)
  if (!isMap(node)) return Object.entries(values)
  return [...pairsOf(document, node).keys()].flatMap((name) => {
    const value = Object.hasOwn(values, name) ? values[name] : undefined
    return value === undefined ? [] : [[name, value] as const]
  })
}
