import { Composer, type CST, type Document, isCollection, isPair, Lexer, Parser, YAMLParseError } from 'yaml'

// `uniqueKeys` compares every key with all keys before it, which takes a minute for 100,000 names. `yamlValue` checks this instead.
const OPTIONS = { version: '1.2', uniqueKeys: false, stringKeys: true } as const

/** The tokens of this many characters are garbage before the collector would move them. */
const SLICE_LENGTH = 16_384

/** The parser may still move a comment from one of its last two entries to the other. */
const OPEN_ENTRIES = 2

interface Slicing {
  /** If the document is a block list, its slices are yielded and not kept. */
  readonly yieldsList?: boolean
  readonly sliceLength?: number
  /** The most characters that are kept at once. */
  readonly keptMax?: number
}

/**
 * Parses like `parseDocument`, in less memory. The parser's tokens are a hundred times as large as the text, so the finished
 * entries of long block lists and mappings are turned into nodes, a slice at a time, while it goes on.
 *
 * The last document yielded has everything that was not yielded before. Returns false if it stopped at `keptMax`.
 */
export function* parseInSlices(text: string, slicing: Slicing = {}): Generator<Document, boolean> {
  const { yieldsList = false, sliceLength = SLICE_LENGTH, keptMax = Number.POSITIVE_INFINITY } = slicing
  const parser = new Parser()
  const slices = new Slices()
  const tokens: CST.Token[] = []
  let maySlice = true
  let slicedAt = 0
  let keptFrom = 0
  for (const lexeme of new Lexer().lex(text)) {
    for (const token of parser.next(lexeme)) {
      tokens.push(token)
      // A slice would not know the directives, and a second document is an error.
      if (token.type === 'directive' || token.type === 'document') maySlice = false
    }
    if (parser.offset - keptFrom > keptMax) return false
    if (!maySlice || parser.offset - slicedAt < sliceLength) continue
    slicedAt = parser.offset
    for (const [depth, open] of parser.stack.entries()) {
      if ((open.type !== 'block-map' && open.type !== 'block-seq') || open.items.length <= OPEN_ENTRIES) continue
      const slice = slices.cut(open)
      if (yieldsList && depth === 1 && open.type === 'block-seq') {
        keptFrom = open.offset
        yield slices.complete(slice)
      } else slices.keep(slice)
    }
  }
  for (const token of parser.end()) tokens.push(token)
  const [document, second] = new Composer(OPTIONS).compose(tokens, true, text.length)
  if (second !== undefined) {
    document!.errors.push(new YAMLParseError([second.range[0], second.range[1]], 'MULTIPLE_DOCS', 'a second document'))
  }
  refuseDroppedValues(tokens.find((token) => token.type === 'document')?.value, document!.errors)
  yield slices.complete(document!)
  return true
}

/** If the `:` between `? key` and its value is missing, the composer drops the value and reports nothing. */
function refuseDroppedValues(token: CST.Token | undefined, errors: YAMLParseError[]): void {
  if (token?.type !== 'block-map' && token?.type !== 'block-seq') return
  for (const { start, sep, value } of token.items) {
    const mark = start.find(({ type }) => type === 'explicit-key-ind')
    if (mark !== undefined && value !== undefined && !sep?.some(({ type }) => type === 'map-value-ind')) {
      const message = 'the value of a key with "?" must start with ": "'
      errors.push(new YAMLParseError([mark.offset, mark.offset + 1], 'MISSING_CHAR', message))
    }
    refuseDroppedValues(value, errors)
  }
}

/** The nodes that were made early, until the rest of their collection is parsed. */
class Slices {
  /** By the offset at which the rest begins. */
  readonly #kept = new Map<number, { readonly start: number; readonly items: unknown[] }>()
  #errors: Document['errors'] = []
  #warnings: Document['warnings'] = []

  /** Takes the finished entries from a collection that the parser is still in. */
  cut(open: CST.BlockMap | CST.BlockSequence): Document.Parsed {
    const value = { ...open, items: open.items.splice(0, open.items.length - OPEN_ENTRIES) } as typeof open
    const [slice] = new Composer(OPTIONS).compose([{ type: 'document', offset: open.offset, start: [], value }])
    refuseDroppedValues(value, slice!.errors)
    open.offset = slice!.contents!.range[1]
    return slice!
  }

  keep({ contents, errors, warnings }: Document.Parsed): void {
    for (const error of errors) this.#errors.push(error)
    for (const warning of warnings) this.#warnings.push(warning)
    this.#restore(contents)
    if (isCollection(contents)) this.#kept.set(contents.range[1], { start: contents.range[0], items: contents.items })
  }

  /** Adds the kept entries and their problems to the document. */
  complete(document: Document.Parsed): Document {
    this.#restore(document.contents)
    document.errors = this.#errors.concat(document.errors)
    document.warnings = this.#warnings.concat(document.warnings)
    this.#errors = []
    this.#warnings = []
    return document
  }

  #restore(node: unknown): void {
    if (this.#kept.size === 0 || !isCollection(node) || node.flow === true) return
    for (const item of node.items) this.#restore(isPair(item) ? item.value : item)
    const range = node.range!
    const before = this.#kept.get(range[0])
    if (before === undefined) return
    this.#kept.delete(range[0])
    for (const item of node.items) before.items.push(item)
    node.items = before.items
    range[0] = before.start
  }
}
