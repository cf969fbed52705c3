import type { HttpHead } from './exchange.ts'

/**
 * Reads an HTTP/1 response as tolerantly as browsers do (RFC 9112 and common violations): bare line feeds, folded headers, lines
 * that are not headers, a repeated equal length, a length together with chunks. Node's own parser rejects some of these.
 */
export class Http1Response {
  readonly #method: string
  #octets: Buffer = Buffer.alloc(0)
  /** Position up to which there is no line feed. */
  #searched = 0
  #head: HttpHead | undefined
  #framing: Framing = { kind: 'close' }
  readonly #body: Buffer[] = []
  #bodyLength = 0
  #isHttp10 = false

  constructor(method: string) {
    this.#method = method
  }

  /** The status and headers; undefined until they have arrived completely. */
  get head(): HttpHead | undefined {
    return this.#head
  }

  /** The part of the body that has arrived. */
  get body(): Buffer {
    return Buffer.concat(this.#body)
  }

  get bodyLength(): number {
    return this.#bodyLength
  }

  /** Whether the body is complete if the connection closes now. */
  get endsWithConnection(): boolean {
    return this.#head !== undefined && this.#framing.kind === 'close'
  }

  /** Of a complete response: whether the connection can take another request (RFC 9112 section 9.3). */
  get leavesOpen(): boolean {
    const { status, headers } = this.#head!
    const options = String(headers['connection'] ?? '')
    const persists = !/\bclose\b/i.test(options) && (!this.#isHttp10 || /\bkeep-alive\b/i.test(options))
    return persists && status !== 101 && this.#octets.length === (this.#framing.kind === 'chunked' ? 2 : 0)
  }

  /** Adds received octets. Returns whether the response is complete, or a problem. */
  take(octets: Buffer): boolean | { readonly problem: string } {
    this.#octets = this.#octets.length === 0 ? octets : Buffer.concat([this.#octets, octets])
    while (this.#head === undefined) {
      const text = this.#takeHead()
      if (typeof text !== 'string') return text ?? false
      const head = readHead(text)
      if (head === undefined) return { problem: 'not an HTTP response' }
      // Skip interim responses such as early hints. 101 (switching protocols) is final.
      if (head.status < 200 && head.status !== 101) continue
      this.#isHttp10 = /^HTTP\/1\.0/i.test(text)
      const framing = framingOf(this.#method, head, this.#isHttp10)
      if ('problem' in framing) return framing
      this.#framing = framing
      this.#head = head
    }
    return this.#takeBody()
  }

  /** The lines up to the first empty one; undefined until that has arrived. */
  #takeHead(): string | { readonly problem: string } | undefined {
    // Some servers send extra line breaks after the previous body.
    let start = 0
    while (this.#octets[start] === CR || this.#octets[start] === LF) start++
    this.#octets = this.#octets.subarray(start)
    const begin = this.#octets.toString('latin1', 0, 5)
    if (!'HTTP/'.startsWith(begin.toUpperCase())) return { problem: 'not an HTTP response' }
    for (let at = Math.max(0, this.#searched - start); ; at++) {
      at = this.#octets.indexOf(LF, at)
      if (at === -1 || at > HEAD_MAX) break
      const next = this.#octets[at + 1] === CR ? at + 2 : at + 1
      if (next >= this.#octets.length) {
        this.#searched = at
        return undefined
      }
      if (this.#octets[next] !== LF) continue
      const text = this.#octets.toString('latin1', 0, at)
      this.#octets = this.#octets.subarray(next + 1)
      this.#searched = 0
      return text
    }
    this.#searched = this.#octets.length
    return this.#octets.length > HEAD_MAX ? { problem: 'response headers too large' } : undefined
  }

  #takeBody(): boolean | { readonly problem: string } {
    const framing = this.#framing
    if (framing.kind === 'close') {
      this.#takeData(this.#octets.length)
      return false
    }
    if (framing.kind === 'length') {
      framing.left -= this.#takeData(framing.left)
      return framing.left === 0
    }
    for (;;) {
      framing.left -= this.#takeData(framing.left)
      if (framing.left > 0) return false
      const end = this.#octets.indexOf(LF)
      if (end === -1) return this.#octets.length > CHUNK_LINE_MAX ? INVALID_CHUNK : false
      const line = this.#octets.toString('latin1', 0, end).trim()
      this.#octets = this.#octets.subarray(end + 1)
      // The line break after a chunk's data.
      if (line === '' && framing.isAfterData) {
        framing.isAfterData = false
        continue
      }
      const size = /^0*([0-9a-f]{1,12})[ \t]*(?:;.*)?$/i.exec(line)?.[1]
      if (size === undefined || framing.isAfterData) return INVALID_CHUNK
      framing.left = Number.parseInt(size, 16)
      framing.isAfterData = true
      // Ignore trailers.
      if (framing.left === 0) return true
    }
  }

  #takeData(max: number): number {
    const data = this.#octets.subarray(0, max)
    this.#octets = this.#octets.subarray(data.length)
    if (data.length > 0) this.#body.push(data)
    this.#bodyLength += data.length
    return data.length
  }
}

type Framing =
  | { readonly kind: 'close' }
  | { readonly kind: 'length'; left: number }
  | { readonly kind: 'chunked'; left: number; isAfterData: boolean }

const CR = 13
const LF = 10
/** The size limit of a response's head, in octets. It is that of Chromium. */
const HEAD_MAX = 262_144
const CHUNK_LINE_MAX = 4096
const INVALID_CHUNK = { problem: 'malformed HTTP response (invalid chunk size)' }

function readHead(text: string): HttpHead | undefined {
  const [first = '', ...lines] = text.replace(/\r?\n[ \t]+/g, ' ').split(/\r?\n/)
  const status = /^HTTP\/\d+(?:\.\d+)?[ \t]+(\d{3})(?!\d)/i.exec(first)?.[1]
  if (status === undefined) return undefined
  // Proxies often repeat a header with the same value.
  const headers = new Map<string, Set<string>>()
  for (const line of lines) {
    const colon = line.indexOf(':')
    if (colon <= 0) continue
    const name = line.slice(0, colon).trim().toLowerCase()
    const values = headers.get(name) ?? new Set<string>()
    headers.set(name, values.add(line.slice(colon + 1).trim()))
  }
  return {
    status: Number(status),
    headers: Object.fromEntries(Array.from(headers, ([name, values]) => [name, [...values]])),
  }
}

/** How the end of the body is marked (RFC 9112 section 6.3). HTTP/1.0 has no chunks, but some old proxies pass the header on. */
function framingOf(
  method: string,
  { status, headers }: HttpHead,
  isHttp10: boolean,
): Framing | { readonly problem: string } {
  if (method === 'HEAD' || status === 101 || status === 204 || status === 304) return { kind: 'length', left: 0 }
  const headerOf = (name: string): string => String(headers[name] ?? '').toLowerCase()
  if (!isHttp10 && /(^|,)\s*chunked\s*$/.test(headerOf('transfer-encoding')))
    return { kind: 'chunked', left: 0, isAfterData: false }
  const lengths = new Set(
    headerOf('content-length')
      .split(',')
      .filter((length) => /^\s*\+?\d+\s*$/.test(length))
      .map(Number),
  )
  if (lengths.size > 1) return { problem: `malformed HTTP response (content lengths ${[...lengths].join(' and ')})` }
  for (const left of lengths) return { kind: 'length', left }
  return { kind: 'close' }
}
