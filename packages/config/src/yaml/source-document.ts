import type { Position, Problem } from '@windrose/text'
import { type Document, isAlias, isMap, isNode, isScalar, isSeq, type Pair, type YAMLMap } from 'yaml'
import { type Hint, hintFields } from '../problems/hint.ts'
import { withFacts } from '../problems/problem-facts.ts'
import type { AliasTargets } from './alias-targets.ts'
import { type DocumentPath, formatPath } from './document-path.ts'
import { type KnownPairs, mappingPairs, pairAt } from './mapping-pairs.ts'
import type { TextRange } from './parse-quickly.ts'
import { lineAt, positionAt, type SourceText } from './source-text.ts'

/** A YAML file that was read: its plain value, and the position of every value. */
export interface SourceDocument {
  readonly source: SourceText
  /** The files of sections and entries that come from included files: `services/web`. */
  readonly sources?: ReadonlyMap<string, SourceText>
  readonly yaml: Document
  readonly targets: AliasTargets
  /** Objects, arrays and scalars; undefined if the file is empty. */
  readonly value: unknown
  readonly pairs: KnownPairs
  /** Undefined if the parser has not told them. */
  readonly comments?: readonly TextRange[] | undefined
  /** The first reading of the same text. As long as anything holds it, that text is not parsed again. */
  readonly first?: SourceDocument
  /** Where the file has a value of `value`, if it has moved: a team's entries are joined with the platform's. */
  readonly writtenPath?: (path: DocumentPath) => DocumentPath
  /** The other document that has the value at a path: for a revision, the server's own file has the machine settings, and a team's file its entries. */
  readonly elsewhere?: (path: DocumentPath) => SourceDocument | undefined
}

/** The file that contains the value at a path. */
export function sourceTextAt(document: SourceDocument, path: DocumentPath): SourceText {
  const { source, sources } = document.elsewhere?.(path) ?? document
  return sources?.get(path.slice(0, 2).join('/')) ?? sources?.get(String(path[0])) ?? source
}

/** Which part of an entry is meant: the key (`"polcy"`) or its value. */
type EntryPart = 'key' | 'value'

/** A problem, with the path that is printed before the message. */
export interface DocumentFinding {
  readonly severity: Problem['severity']
  readonly path: DocumentPath
  /** Where the caret points, if not to the value at `path`. */
  readonly at?: { readonly path: DocumentPath; readonly part: EntryPart }
  readonly message: string
  readonly hint?: Hint | undefined
}

/** Adds position and source line to a finding. The message starts with the path. */
export function problemAt(document: SourceDocument, finding: DocumentFinding): Problem {
  const position = positionOf(document, finding.at?.path ?? finding.path, finding.at?.part ?? 'value')
  const where = formatPath(finding.path)
  const problem = {
    severity: finding.severity,
    position,
    message: where === '' ? finding.message : `${where}: ${finding.message}`,
    ...hintFields(finding.hint),
    sourceLine: lineAt(sourceTextAt(document, finding.at?.path ?? finding.path), position.line),
  }
  return where === '' ? problem : withFacts(problem, { entry: { path: finding.path, message: finding.message } })
}

/** The position of the node at a path, or of the nearest node above it. */
export function positionOf(whole: SourceDocument, meant: DocumentPath, part: EntryPart): Position {
  const document = whole.elsewhere?.(meant) ?? whole
  const path = document.writtenPath?.(meant) ?? meant
  let node: unknown = document.yaml.contents
  let offset = startOf(node) ?? 0
  path.forEach((segment, depth) => {
    const target = isAlias(node) ? document.targets.get(node) : node
    const last = depth === path.length - 1
    if (isMap(target)) {
      const pair = pairAt(target, String(segment), document.targets, document.pairs)
      node = pair?.value
      offset = startOf(last && part === 'key' ? pair?.key : pair?.value) ?? startOf(pair?.key) ?? offset
    } else if (isSeq(target)) {
      node = target.items[Number(segment)]
      offset = startOf(node) ?? offset
    } else node = undefined
  })
  return positionAt(sourceTextAt(document, path), offset)
}

/** The scalar at a path as the file writes it; undefined if there is none. */
export function scalarSource(document: SourceDocument, path: DocumentPath): string | undefined {
  const node = nodeAt(document, path)
  return isScalar(node) ? node.source : undefined
}

/** The tag of the value at a path, such as `!Ref`; undefined if it has none. */
export function tagAt(document: SourceDocument, path: DocumentPath): string | undefined {
  const node = nodeAt(document, path)
  return isNode(node) ? node.tag : undefined
}

/** The node at a path with aliases followed, or undefined when there is none. */
export function nodeAt(whole: SourceDocument, path: DocumentPath): unknown {
  const document = whole.elsewhere?.(path) ?? whole
  let node: unknown = document.yaml.contents
  for (const segment of document.writtenPath?.(path) ?? path) {
    const target = isAlias(node) ? document.targets.get(node) : node
    if (isMap(target)) node = pairAt(target, String(segment), document.targets, document.pairs)?.value
    else if (isSeq(target)) node = target.items[Number(segment)]
    else return undefined
  }
  return isAlias(node) ? document.targets.get(node) : node
}

/** The entries of a mapping by key, merged ones included, in the order of the file. */
export function documentPairs({ targets, pairs }: SourceDocument, map: YAMLMap): ReadonlyMap<string, Pair> {
  return mappingPairs(map, targets, pairs)
}

function startOf(node: unknown): number | undefined {
  const range = isMap(node) || isSeq(node) || isScalar(node) || isAlias(node) ? node.range : undefined
  return range?.[0]
}

/** The value at a path of the file; undefined if there is none. */
export function valueAt(document: Pick<SourceDocument, 'value'>, path: DocumentPath): unknown {
  let value: unknown = document.value
  for (const key of path) {
    if (typeof value !== 'object' || value === null) return undefined
    value = (value as Record<string | number, unknown>)[key]
  }
  return value
}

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
  // Those of teams are in other files, and come last.
  return [...new Set([...documentPairs(document, node).keys(), ...Object.keys(values)])].flatMap((name) => {
    const value = Object.hasOwn(values, name) ? values[name] : undefined
    return value === undefined ? [] : [[name, value] as const]
  })
}
