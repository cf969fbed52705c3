import { createHash } from 'node:crypto'
import type { Problem } from '@windrose/text'
import { findUnreadable } from '@windrose/text'
import { type Alias, CST, type Document, Lexer, type Node, type YAMLParseError, type YAMLWarning } from 'yaml'
import { withFacts } from '../problems/problem-facts.ts'
import { aliasTargets } from './alias-targets.ts'
import { withoutComments } from './find-comments.ts'
import type { KnownPairs } from './mapping-pairs.ts'
import { parseInSlices } from './parse-in-slices.ts'
import { parseQuickly } from './parse-quickly.ts'
import { RecentValues } from './recent-values.ts'
import type { SourceDocument } from './source-document.ts'
import { lineAt, positionAt, type SourceText, sourceText } from './source-text.ts'
import { type NodeFault, yamlValue } from './value.ts'

/** The result of reading YAML. `document` is missing if the text has no usable value. */
export interface ReadDocument {
  readonly document?: SourceDocument
  readonly problems: readonly Problem[]
}

/**
 * Reads YAML 1.2 (and so JSON) and keeps the position of every value.
 *
 * It is stricter than YAML: no YAML 1.1, no custom tags, no duplicate keys, only text keys, and a limit on aliases. Never throws.
 */
export function readDocument(file: string, text: string): ReadDocument {
  const [read] = readSlices(sourceText(file, text), false)
  return read!
}

/**
 * Like `readDocument`, but a long block list comes in slices, each a list of its own, so it may have any length. A slice without
 * a document is the last one.
 */
export function readList(file: string, text: string): Iterable<ReadDocument> {
  return readSlices(sourceText(file, text), true)
}

/**
 * Like `readDocument`, but quicker, and the range of a node may have only its start. Packing and compiling ask for the same text
 * several times, and get the same nodes and values, so nobody may change them.
 */
export function readSettingsText(file: string, text: string): ReadDocument {
  const key = createHash('sha256').update(text, 'utf16le').digest('base64url')
  const known = RECENT.get(key)
  if (known !== undefined)
    return { document: { ...known, source: { ...known.source, file }, first: known }, problems: [] }
  const source = sourceText(file, text)
  const quick = (unreadable(source) ?? tooDeep(source)) === undefined ? parseQuickly(text) : undefined
  const aliases: Aliases = { named: new Map(), targets: new Map(), repeated: 0 }
  const read = quick === undefined ? readDocument(file, text) : documentOf(source, quick.yaml, aliases)
  if (read.document === undefined || read.problems.length > 0) return read
  const first = { ...read.document, comments: quick?.comments }
  RECENT.set(key, first)
  return { document: { ...first, first }, problems: [] }
}

const RECENT = new RecentValues<SourceDocument>()

/** Lets `readDocument` take a file of another program that declares YAML 1.1. All positions stay the same. */
export function declareYaml12(text: string): string {
  return text.replace(/^%YAML 1\.1\b/m, '%YAML 1.2')
}

/** What a slice takes over from those before it. */
interface Aliases {
  readonly named: Map<string, Node>
  readonly targets: Map<Alias, Node>
  repeated: number
}

function* readSlices(source: SourceText, yieldsList: boolean): Generator<ReadDocument> {
  const refused = (fault: NodeFault): ReadDocument => ({ problems: [problemOf(source, fault)] })
  const tooMuch = !yieldsList && source.text.length > TEXT_MAX ? TOO_LONG : undefined
  const fault = tooMuch ?? unreadable(source) ?? tooDeep(source)
  if (fault !== undefined) return yield refused(fault)
  const aliases: Aliases = { named: new Map(), targets: new Map(), repeated: 0 }
  const slices = parseInSlices(source.text, { yieldsList, keptMax: TEXT_MAX })
  for (;;) {
    let next: IteratorResult<Document, boolean>
    try {
      next = slices.next()
    } catch {
      return yield refused({ offset: 0, message: 'not valid YAML' })
    }
    if (next.done === true) return next.value ? undefined : yield refused(TOO_LONG)
    const read = documentOf(source, next.value, aliases)
    yield read
    if (read.document === undefined) return
  }
}

function documentOf(source: SourceText, yaml: Document, aliases: Aliases): ReadDocument {
  const { text } = source
  const faults = [...yaml.warnings, ...yaml.errors].map((error) => yamlFault(error, text))
  if (yaml.directives?.yaml.version === '1.1') {
    faults.push({
      offset: Math.max(0, text.indexOf('%YAML')),
      message: 'YAML 1.1 is not supported',
      hint: 'remove the line',
    })
  }
  // After a syntax error the rest of the tree is a guess.
  if (yaml.errors.length > 0) return { problems: firstOfEachLine(faults.map((fault) => problemOf(source, fault))) }
  const targets = aliasTargets(yaml, aliases.named, aliases.targets)
  const pairs: KnownPairs = new WeakMap()
  const { value, faults: valueFaults, keysTwice, repeated } = yamlValue(yaml, targets, pairs, aliases.repeated)
  aliases.repeated = repeated
  const problems = [...faults, ...valueFaults, ...keysTwice].map((fault) => problemOf(source, fault))
  return valueFaults.length > 0 ? { problems } : { document: { source, yaml, targets, value, pairs }, problems }
}

function problemOf(source: SourceText, fault: NodeFault): Problem {
  const end = source.text.trimEnd().length
  const position = positionAt(source, Math.min(fault.offset, Math.max(0, end)))
  const problem: Problem = {
    severity: 'error',
    position,
    message: fault.message,
    ...(fault.hint === undefined ? {} : { hint: fault.hint }),
    sourceLine: lineAt(source, position.line),
  }
  return fault.unknownTag === undefined ? problem : withFacts(problem, { unknownTag: fault.unknownTag })
}

function unreadable({ text, lineStarts }: SourceText): NodeFault | undefined {
  // A byte order mark belongs to the encoding.
  const found = findUnreadable(text, (all) => withoutComments(all).replace(/^\ufeff/, ' '))
  return found && { offset: lineStarts[found.line - 1]! + found.column - 1, message: found.message, hint: found.hint }
}

/** Refuses text that no person writes: the parser is recursive, and running out of stack can end the process. */
function tooDeep(source: SourceText): NodeFault | undefined {
  let depth = 0
  for (const bracket of source.text.matchAll(/[[{\]}]/g)) {
    depth = bracket[0] === '[' || bracket[0] === '{' ? depth + 1 : Math.max(0, depth - 1)
    if (depth <= DEPTH_MAX) continue
    // Brackets in texts were counted, too. The exact count takes a quarter of the time of parsing, so few files need it.
    const offset = deepBracket(source.text)
    if (offset === undefined) break
    return { offset, message: `more than ${DEPTH_MAX} nested brackets` }
  }
  const nest = /^[ \t]*(?:[-?:][ \t]+){32}/m.exec(source.text)
  return nest === null ? undefined : { offset: nest.index, message: 'more than 32 nested lists' }
}

/** The offset of the first bracket that is inside too many others. Brackets in texts do not count. */
function deepBracket(text: string): number | undefined {
  let depth = 0
  let offset = 0
  for (const token of new Lexer().lex(text)) {
    if (token === '[' || token === '{') depth++
    else if (token === ']' || token === '}') depth = Math.max(0, depth - 1)
    else if (token === CST.FLOW_END) depth = 0
    if (depth > DEPTH_MAX) return offset
    if (!LEXER_MARKS.has(token)) offset += token.length
  }
  return undefined
}

/** Tokens that the lexer adds to those of the text. */
const LEXER_MARKS: ReadonlySet<string> = new Set([CST.DOCUMENT, CST.FLOW_END, CST.SCALAR])

/** One mistake often causes several errors on a line; the first one is the most useful. */
function firstOfEachLine(problems: readonly Problem[]): Problem[] {
  const lines = new Set<number>()
  return problems.filter((problem) => {
    const isFirst = !lines.has(problem.position.line)
    lines.add(problem.position.line)
    return isFirst && lines.size <= SYNTAX_PROBLEMS_MAX
  })
}

const TEXT_MAX = 16 * 1_048_576
const TOO_LONG: NodeFault = { offset: 0, message: `longer than ${TEXT_MAX / 1_048_576} MiB` }
const DEPTH_MAX = 100
const SYNTAX_PROBLEMS_MAX = 10

/** Describes a YAML syntax error for people who do not know the grammar by heart. */
function yamlFault(error: YAMLParseError | YAMLWarning, text: string): NodeFault {
  const offset = error.pos[0]
  const words = text.slice(offset, error.pos[1])
  switch (error.code) {
    case 'TAB_AS_INDENT':
      return { offset, message: 'a tab in the indentation', hint: 'indent with spaces' }
    case 'BAD_SCALAR_START':
      return { offset, message: `an unquoted string cannot start with "${words[0]}"`, hint: 'put the text in quotes' }
    case 'BAD_ALIAS':
      return aliasFault(text, offset)
    case 'BLOCK_AS_IMPLICIT_KEY':
      return { offset, message: 'a mapping inside a line', hint: 'put a string that contains ": " in quotes' }
    case 'MULTILINE_IMPLICIT_KEY':
      return { offset, message: 'a line without a key', hint: 'a key is followed by ": ", with a space' }
    case 'MULTIPLE_DOCS':
      return { offset, message: 'a second document', hint: 'one file holds one document: remove the "---"' }
    case 'TAG_RESOLVE_FAILED':
      return { offset, message: `the tag "${words}" is not known`, unknownTag: words }
    case 'NON_STRING_KEY':
      return { offset, message: 'a key must be a string', hint: 'put it in quotes' }
    default:
      return { offset, message: `not valid YAML: ${firstLower(error.message)}` }
  }
}

/** The parser places this error at the last character of the alias or anchor. */
function aliasFault(text: string, end: number): NodeFault {
  const alias = text.lastIndexOf('*', end)
  const anchor = text.lastIndexOf('&', end)
  const message = alias > anchor ? 'reads as an alias' : 'reads as an anchor'
  return { offset: Math.max(0, alias, anchor), message, hint: 'put it in quotes' }
}

function firstLower(sentence: string): string {
  return sentence.charAt(0).toLowerCase() + sentence.slice(1)
}
