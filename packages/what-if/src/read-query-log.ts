import { type Name, ROOT, readName, rtypeOf } from '@windrose/dns'
import { type Address, type Prefix, readPrefix } from '@windrose/ip'

/** A recorded query, which may stand for several equal ones. */
export interface RecordedQuery {
  /** The first line is 1. */
  readonly line: number
  readonly qname: Name
  readonly qtype: number
  /** The client subnet that the resolver sent; without one the resolver's address counts. */
  readonly client?: Prefix
  readonly resolver: Address
  /** Epoch milliseconds. */
  readonly timeMs?: number
  /** How often it was asked; above 0. */
  readonly count: number
}

/** A line that cannot be used, with the reason. */
interface BadLine {
  readonly line: number
  readonly reason: string
}

export interface RecordedQueries {
  readonly queries: readonly RecordedQuery[]
  readonly bad: readonly BadLine[]
}

/**
 * Reads recorded queries, one per line: a JSON object with `name`, `type`, `client`, `resolver`, `time` and `count`, or plain
 * words `NAME [TYPE [CLIENT [RESOLVER]]]`. Empty lines and those that begin with # are skipped. An invalid line does not affect
 * the others. Other keys of an object are ignored, because logs contain more.
 */
export function readQueryLog(text: string): RecordedQueries {
  const reader = new LineReader()
  const queries: RecordedQuery[] = []
  const bad: BadLine[] = []
  let line = 0
  for (const [raw] of text.matchAll(/[^\n]*\n|[^\n]+$/g)) {
    line++
    const words = raw.trim()
    if (words === '' || words.startsWith('#')) continue
    const read = reader.read(words, line)
    if (typeof read === 'string') bad.push({ line, reason: read })
    else queries.push(read)
  }
  return { queries, bad }
}

/** The fields of a line as text. */
interface LineFields {
  readonly name?: unknown
  readonly type?: unknown
  readonly client?: unknown
  readonly resolver?: unknown
  readonly time?: unknown
  readonly count?: unknown
}

/** Caches names, types and resolvers, because most of them repeat. */
class LineReader {
  readonly #names: Map<string, Name | string> = new Map()
  readonly #resolvers: Map<string, Address | undefined> = new Map()

  /** Returns a string with the reason if the line is invalid. */
  read(text: string, line: number): RecordedQuery | string {
    const fields = text.startsWith('{') ? readJson(text) : readWords(text)
    if (typeof fields === 'string') return fields
    const { name, type = 'A', client, resolver = LOOPBACK, time, count = 1 } = fields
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
    const timeMs = readTime(time)
    if (Number.isNaN(timeMs)) return `invalid time "${cut(time)}": expected 2026-03-01T12:00:00Z or seconds since 1970`
    if (typeof count !== 'number' || !(count > 0) || !Number.isFinite(count))
      return `invalid count "${cut(count)}": expected a number above 0`
    return {
      line,
      qname,
      qtype,
      ...(subnet === undefined ? {} : { client: subnet }),
      resolver: source,
      ...(timeMs === undefined ? {} : { timeMs }),
      count,
    }
  }

  #name(text: string): Name | string {
    const known = this.#names.get(text)
    if (known !== undefined) return known
    const read = readName(text, ROOT)
    const name = 'problem' in read ? read.problem : read
    this.#names.set(text, name)
    return name
  }

  #resolver(text: unknown): Address | undefined {
    if (typeof text !== 'string') return undefined
    if (!this.#resolvers.has(text)) this.#resolvers.set(text, readPrefix(text)?.prefix.address)
    return this.#resolvers.get(text)
  }
}

const LOOPBACK = '127.0.0.1'

function readJson(text: string): LineFields | string {
  try {
    return JSON.parse(text) as LineFields
  } catch (error) {
    return `invalid JSON: ${(error as Error).message.slice(0, 100)}`
  }
}

function readWords(text: string): LineFields | string {
  const words = text.split(/\s+/)
  if (words.length > 4) return `${words.length} words: expected NAME TYPE CLIENT RESOLVER`
  const [name, type, client, resolver] = words
  return { name, type, client, resolver }
}

/** Reads an ISO 8601 time or seconds since 1970 as epoch milliseconds. NaN for any other value. */
function readTime(time: unknown): number | undefined {
  if (time === undefined || time === null) return undefined
  if (typeof time === 'number') return Number.isFinite(time) ? time * 1000 : Number.NaN
  return typeof time === 'string' ? Date.parse(time) : Number.NaN
}

function cut(value: unknown): string {
  return String(typeof value === 'object' ? JSON.stringify(value) : value).slice(0, 100)
}
