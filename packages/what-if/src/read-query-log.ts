import { type Name, ROOT, readName, rtypeOf } from '@windrose/dns'
import { type Address, type Prefix, readPrefix } from '@windrose/ip'
import { readCells, readTime } from '@windrose/system'
import { findUnreadable, isFillerLine, readCellNumber } from '@windrose/text'
import { ENTRY_MAX, type LogEntry, LogSplitter } from './log-splitter.ts'

/** A recorded query, which may stand for several equal ones. */
export interface RecordedQuery {
  /** The number of its line, from 1. */
  readonly line: number
  readonly qname: Name
  readonly qtype: number
  /** The client subnet that the resolver sent; without one the resolver's address counts. */
  readonly client?: Prefix
  readonly resolver: Address
  /** When it was asked, in epoch milliseconds. */
  readonly timeMs?: number
  /** How often it was asked; above 0. */
  readonly count: number
}

/** A line that cannot be used, with the reason. */
interface BadLine {
  readonly line: number
  readonly reason: string
}

/** The queries of a log, and the lines that could not be used. */
export interface RecordedQueries extends BadLines {
  readonly queries: readonly RecordedQuery[]
}

/** The lines of a log that could not be used. */
export interface BadLines {
  /** The first hundred of them. */
  readonly bad: readonly BadLine[]
  readonly badLeftOut: number
}

/** The queries of a log that is in memory. */
export function readQueryLog(text: string): RecordedQueries {
  const reader = new QueryLogReader()
  const queries = [...reader.read(text), ...reader.end()]
  return { queries, bad: reader.bad, badLeftOut: reader.badLeftOut }
}

/**
 * Reads recorded queries, piece by piece: JSON objects with `name`, `type`, `client`, `resolver`, `time` and `count`, one a line or
 * in an array; CSV with such columns; or plain words `NAME [TYPE [CLIENT [RESOLVER]]]`. Empty lines and those that begin with #
 * are skipped. An invalid line does not affect the others. Other keys and columns are ignored, because logs contain more.
 */
export class QueryLogReader implements BadLines {
  readonly bad: BadLine[] = []
  badLeftOut = 0
  readonly #splitter = new LogSplitter()
  readonly #reader = new LineReader()

  read(piece: string): readonly RecordedQuery[] {
    return this.#splitter.split(piece).flatMap((entry) => this.#take(entry))
  }

  end(): readonly RecordedQuery[] {
    return this.#splitter.end().flatMap((entry) => this.#take(entry))
  }

  /** All queries of a stream, in batches. */
  async *stream(pieces: AsyncIterable<string> | Iterable<string>): AsyncGenerator<readonly RecordedQuery[]> {
    for await (const piece of pieces) yield this.read(piece)
    yield this.end()
  }

  #take({ line, text }: LogEntry): RecordedQuery[] {
    const read = isFillerLine(text) ? undefined : this.#reader.read(text, line)
    if (typeof read !== 'string') return read === undefined ? [] : [read]
    if (this.bad.length < BAD_LINES_MAX) this.bad.push({ line, reason: read })
    else this.badLeftOut++
    return []
  }
}

const BAD_LINES_MAX = 100

/** The fields of a line as text. */
interface LineFields {
  readonly name?: unknown
  readonly type?: unknown
  readonly client?: unknown
  readonly resolver?: unknown
  readonly time?: unknown
  readonly count?: unknown
  /** The line of the original log, if this one is condensed. */
  readonly line?: unknown
}

type Columns = readonly (keyof LineFields | undefined)[]

/** Caches names, types and resolvers, because most of them repeat. */
class LineReader {
  readonly #names: Map<string, Name | string> = new Map()
  readonly #resolvers: Map<string, Address | undefined> = new Map()

  #columns: Columns | undefined
  /** The separator of the header. Cells may contain the other separators. */
  #separator: string | undefined

  /** Reads one line. Returns a string with the reason if the line is invalid, and undefined for a header. */
  read(text: string, line: number): RecordedQuery | string | undefined {
    if (text.length > ENTRY_MAX) return `longer than ${ENTRY_MAX} characters`
    const fields = text.trimStart().startsWith('{') ? readJson(text.trim()) : this.#readCells(text)
    if (typeof fields !== 'object') return fields
    const { name, type = 'A', client, resolver = LOOPBACK, time } = fields
    if (typeof name !== 'string') return 'name missing'
    const qname = this.#name(name)
    if (typeof qname === 'string') return `invalid name "${cut(name)}": ${qname}`
    const qtype = typeof type === 'string' ? rtypeOf(type.toUpperCase()) : undefined
    if (qtype === undefined) return `unknown record type "${cut(type)}": expected one such as A or AAAA`
    const source = this.#resolver(resolver)
    if (source === undefined) return `invalid resolver "${cut(resolver)}": expected an address or a prefix`
    const subnet = typeof client === 'string' ? readPrefix(client)?.prefix : undefined
    if (client !== undefined && client !== null && subnet === undefined) {
      return `invalid client "${cut(client)}": expected an address or a prefix such as 198.51.100.0/24`
    }
    const timeMs = timeOf(time)
    if (typeof timeMs === 'object') return timeMs.problem
    const count = countOf(fields.count, this.#separator)
    if (typeof count === 'object') return `invalid count "${cut(fields.count)}": ${count.problem}`
    return {
      line: Number.isSafeInteger(fields.line) ? (fields.line as number) : line,
      qname,
      qtype,
      ...(subnet === undefined ? {} : { client: subnet }),
      resolver: source,
      ...(timeMs === undefined ? {} : { timeMs }),
      count,
    }
  }

  #readCells(text: string): LineFields | string | undefined {
    const separator = [this.#separator, ';', ',', '|', '\t'].find(
      (candidate) => candidate !== undefined && text.includes(candidate),
    )
    const words = (): string[] => text.trim().split(/\s+/)
    const cells = separator === undefined ? words() : readCells(text, separator)
    const headings = cells.map((cell) => HEADINGS.get(cell.toLowerCase().replace(/[^a-z]/g, '')))
    if (
      headings.includes('name') &&
      (cells.length > 1 ? headings.filter(Boolean).length > 1 : /^"?name"?$/i.test(cells[0]!))
    ) {
      this.#columns = headings.slice(0, cells.findLastIndex((cell) => cell !== '') + 1)
      this.#separator = separator
      return undefined
    }
    // Without a header, tabs may only align the words.
    return fieldsOf(this.#columns === undefined && separator === '\t' ? words() : cells, this.#columns)
  }

  #name(text: string): Name | string {
    if (this.#names.size > CACHED_MAX) this.#names.clear()
    const known = this.#names.get(text)
    if (known !== undefined) return known
    const found = findUnreadable(text, (all) => all)
    const read = found === undefined ? readName(text, ROOT) : { problem: `${found.message}: ${found.hint}` }
    const name = 'problem' in read ? read.problem : read
    this.#names.set(text, name)
    return name
  }

  #resolver(text: unknown): Address | undefined {
    if (typeof text !== 'string') return undefined
    if (this.#resolvers.size > CACHED_MAX) this.#resolvers.clear()
    return this.#resolvers.getOrInsertComputed(text, () => readPrefix(text)?.prefix.address)
  }
}

const LOOPBACK = '127.0.0.1'
const CACHED_MAX = 50_000
const USUAL_COLUMNS = ['name', 'type', 'client', 'resolver'] as const

/** The columns of a CSV file, by the letters of their headings. */
const HEADINGS = new Map(
  Object.entries({
    name: 'name qname queryname domain',
    type: 'type qtype querytype',
    client: 'client clientsubnet subnet ecs',
    resolver: 'resolver resolverip',
    time: 'time timestamp',
    count: 'count queries',
  }).flatMap(([key, words]) => words.split(' ').map((word) => [word, key as keyof LineFields] as const)),
)

/** The fields of a row, or the reason why its cells are not a query. `header` is undefined if the file has none. */
function fieldsOf(cells: readonly string[], header: Columns | undefined): LineFields | string {
  const columns = header ?? USUAL_COLUMNS
  const given = cells.findLastIndex((cell) => cell !== '') + 1
  if (given > columns.length) {
    return header === undefined
      ? `${given} words: expected NAME TYPE CLIENT RESOLVER`
      : `${given} cells, but the header has ${header.length}: put a value such as "1,200" in quotes`
  }
  const fields: Record<string, string> = Object.fromEntries(
    columns.flatMap((key, i) => (key && cells[i] ? [[key, cells[i]]] : [])),
  )
  const { name = '', type, count } = fields
  if (/^(grand )?total$/i.test(name) && type === undefined && count !== undefined) return 'a row of totals: remove it'
  // DNS allows these characters, and a server's log has whatever was asked. In a table they are a slip.
  return /^#|:\/\/|[,;"`\s]/.test(name) ? `invalid name "${cut(name)}": expected one such as www.example.com` : fields
}

/** Reads the count of a query. `1,200` is 1200, except between semicolons: spreadsheets use those where the comma is the decimal mark. */
function countOf(written: unknown, separator: string | undefined): number | { readonly problem: string } {
  if (written === undefined) return 1
  const refusal = { problem: 'expected a number above 0' }
  if (typeof written === 'number') return written > 0 && Number.isFinite(written) ? written : refusal
  if (typeof written !== 'string') return refusal
  const count = readCellNumber(written, written.includes(',') && separator !== ';' ? '.' : undefined) ?? refusal
  return typeof count === 'number' ? countOf(count, separator) : count
}

function readJson(text: string): LineFields | string {
  try {
    return JSON.parse(text) as LineFields
  } catch (error) {
    return `invalid JSON: ${(error as Error).message.slice(0, 100)}`
  }
}

/** Reads the time of a query. A time without a zone is taken as UTC: only the time between the first query and the last one counts. */
function timeOf(time: unknown): number | undefined | { readonly problem: string } {
  if (time === undefined || time === null) return undefined
  // Seconds since 1970 will not reach this, and milliseconds have long passed it.
  if (typeof time === 'number' && Number.isFinite(time)) return time < 1e11 ? time * 1000 : time
  return readTime(cut(time), { zone: 'utc' })
}

function cut(value: unknown): string {
  return String(typeof value === 'object' ? JSON.stringify(value) : value).slice(0, 100)
}
