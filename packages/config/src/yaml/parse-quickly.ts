import {
  COLLECTION_STYLE,
  EVENT_ID,
  type Event,
  getScalarValue,
  parseEvents,
  SCALAR_STYLE,
  type ScalarEvent,
} from 'js-yaml'
import { Alias, Document, isScalar, type Node, Pair, Scalar, type ScalarTag, YAMLMap, YAMLSeq } from 'yaml'

/** The offsets of a part of a text. */
export interface TextRange {
  readonly start: number
  readonly end: number
}

/** An ordinary text, as `parseInSlices` and `findComments` would read it. The range of a node has only its start. */
export interface QuicklyParsed {
  readonly yaml: Document
  readonly comments: readonly TextRange[]
}

/**
 * Parses an ordinary text in an eighth of the time (docs/decisions/a-change-costs-what-it-changes.md). Undefined for a text with an
 * error, and for all that two libraries may read differently: tags, directives, tabs, explicit keys, scalars of several lines.
 */
export function parseQuickly(text: string): QuicklyParsed | undefined {
  if (text.length > TEXT_MAX || UNUSUAL_CHARACTER.test(text)) return undefined
  try {
    return new NodeMaker(text, parseEvents(text, {})).read()
  } catch {
    return undefined
  }
}

/** The events of a whole text are in memory at once. */
const TEXT_MAX = 8 << 20
const UNUSUAL_CHARACTER = /[^\n\r -~\u00a1-\u2027\u202a-\ufefe]|\r(?!\n)/

/** The library defines a property in each constructor, which is slow. A node inherits it from these instead. */
const SCALAR = new Scalar(null)
const PAIR = new Pair(null)
const MAP = new YAMLMap()
const SEQ = new YAMLSeq()
const DOCUMENT = new Document()
const TAGS = DOCUMENT.schema.tags.filter((tag): tag is ScalarTag => tag.default === true && tag.test !== undefined)

/** Its methods throw where the text is not ordinary. */
class NodeMaker {
  readonly #text: string
  readonly #events: readonly Event[]
  readonly #comments: TextRange[] = []
  #next = 1
  /** The end of the last scalar or alias. */
  #end = 0
  /** The brackets that are open at `#end`. */
  #open = 0

  constructor(text: string, events: readonly Event[]) {
    this.#text = text
    this.#events = events
  }

  read(): QuicklyParsed {
    const [first, root] = this.#events
    demand(first?.type === EVENT_ID.DOCUMENT && !first.explicitEnd && root?.type === EVENT_ID.MAPPING)
    const yaml: Document = Object.create(DOCUMENT)
    yaml.contents = this.#node()
    demand(this.#next === this.#events.length - 1)
    this.#pass(this.#text.length, this.#text.length)
    return { yaml, comments: this.#comments }
  }

  #node(isKey = false): Node {
    const event = this.#events[this.#next++]!
    if (event.type === EVENT_ID.DOCUMENT || event.type === EVENT_ID.POP) return demand(false)
    const anchor = event.anchorStart < 0 ? undefined : this.#text.slice(event.anchorStart, event.anchorEnd)
    demand(anchor === undefined || (!isKey && /^[\w-]+$/.test(anchor)))
    if (event.type === EVENT_ID.ALIAS) {
      this.#pass(event.anchorStart - 1, event.anchorEnd)
      return Object.assign(new Alias(anchor!), { range: rangeAt(event.anchorStart - 1) })
    }
    demand(event.tagStart < 0 && (!isKey || event.type === EVENT_ID.SCALAR))
    const node = event.type === EVENT_ID.SCALAR ? this.#scalar(event, isKey) : this.#collection(event)
    if (anchor !== undefined) node.anchor = anchor
    return node
  }

  #collection(event: Extract<Event, { start: number }>): YAMLMap | YAMLSeq {
    const isMap = event.type === EVENT_ID.MAPPING
    const isFlow = event.style === COLLECTION_STYLE.FLOW
    // A single pair in a list has no braces.
    demand(!isFlow || this.#text[event.start] === (isMap ? '{' : '['))
    const items: unknown[] = []
    while (this.#events[this.#next]!.type !== EVENT_ID.POP) {
      if (isMap) {
        const pair: Pair = Object.create(PAIR)
        pair.key = this.#node(true)
        demand(this.#text[this.#end] === ':')
        demand(isFlow || items.length === 0 || beginsLine(this.#text, (pair.key as Node).range![0]))
        pair.value = this.#isEmpty(isFlow) ? this.#emptyValue() : this.#node()
        items.push(pair)
      } else items.push(this.#node())
    }
    this.#next++
    const node: YAMLSeq = Object.create(isMap ? MAP : SEQ)
    node.items = items
    node.range = rangeAt(event.start)
    return node
  }

  #isEmpty(isFlow: boolean): boolean {
    const event = this.#events[this.#next]!
    return (
      !isFlow && event.type === EVENT_ID.SCALAR && event.valueStart < 0 && event.anchorStart < 0 && event.tagStart < 0
    )
  }

  /** It lies after the colon and its spaces. */
  #emptyValue(): Scalar {
    this.#next++
    let at = this.#end + 1
    while (this.#text[at] === ' ') at++
    return scalarAt(at, '', null)
  }

  #scalar(event: ScalarEvent, isKey: boolean): Scalar {
    const { style, valueStart, valueEnd } = event
    const quotes = style === SCALAR_STYLE.PLAIN ? 0 : 1
    demand(valueStart >= 0 && style !== SCALAR_STYLE.LITERAL_BLOCK && style !== SCALAR_STYLE.FOLDED_BLOCK)
    const written = this.#text.slice(valueStart, valueEnd)
    demand(!written.includes('\n') && (!isKey || written.length < KEY_MAX))
    this.#pass(valueStart - quotes, valueEnd + quotes)
    if (quotes > 0) {
      const source = getScalarValue(this.#text, event)
      return scalarAt(valueStart - 1, source, source)
    }
    demand(!UNUSUAL_PLAIN.test(written))
    return scalarAt(valueStart, written, isKey ? written : resolvePlain(written))
  }

  /** Only punctuation, anchors and comments may lie before a scalar or alias. */
  #pass(start: number, end: number): void {
    let at = this.#passPunctuation(this.#end)
    while (at < start) {
      // Only one of the libraries allows a comment at the start of a line inside brackets.
      demand(this.#open === 0 || this.#text[at - 1] === ' ')
      const comment = { start: at, end: skip(this.#text, COMMENT, at) }
      this.#comments.push(comment)
      at = this.#passPunctuation(comment.end)
    }
    this.#end = end
  }

  #passPunctuation(from: number): number {
    const end = skip(this.#text, PUNCTUATION, from)
    for (let at = from; at < end; at++) {
      const character = this.#text[at]
      if (character === '[' || character === '{') this.#open++
      else if (character === ']' || character === '}') this.#open--
    }
    return end
  }
}

const PUNCTUATION = /(?:[:,[\]{} \r\n]|(?:-|^---|&[\w-]+)(?=[ \r\n]))*/my
const COMMENT = /(?<![^ \n])#[^\r\n]*/y
const UNUSUAL_PLAIN = /^(?:[?:,[\]{}#&*!|>'"%@`]|[-.]+(?: |$))/
/** YAML allows 1,024 characters up to the colon. */
const KEY_MAX = 500

function beginsLine(text: string, at: number): boolean {
  let start = at
  while (text[start - 1] === ' ') start--
  return text[start - 1] === '\n'
}

function skip(text: string, pattern: RegExp, from: number): number {
  pattern.lastIndex = from
  demand(pattern.test(text))
  return pattern.lastIndex
}

function scalarAt(start: number, source: string, value: unknown): Scalar {
  const node: Scalar = Object.create(SCALAR)
  node.value = value
  node.source = source
  node.range = rangeAt(start)
  return node
}

function rangeAt(start: number): [number, number, number] {
  return [start, start, start]
}

/** Null, a boolean or a number, by the rules of the library that reads all other texts; or else the text itself. */
function resolvePlain(source: string): unknown {
  const tag = /^[-+.~\dntf]/i.test(source) ? TAGS.find(({ test }) => test!.test(source)) : undefined
  if (tag === undefined) return source
  const resolved = tag.resolve(source, () => demand(false), {})
  return isScalar(resolved) ? resolved.value : resolved
}

function demand(condition: false): never
function demand(condition: boolean): asserts condition
function demand(condition: boolean): void {
  if (!condition) throw new Error('not an ordinary text')
}
