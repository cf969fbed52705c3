import http, { type IncomingMessage } from 'node:http'
import https, { type RequestOptions } from 'node:https'
import { printableText } from '@windrose/text'

/** The API server has answered with an error. */
export class ClusterRefusal extends Error {
  /** The HTTP status, also of an error within a watch. */
  readonly status: number
  /** How long the server wants to be left alone; 0 if it does not say. */
  readonly retryAfterMs: number

  /** `retryAfter` is a number of seconds, the only form that API servers send. */
  constructor(status: number, message: unknown, retryAfter?: unknown) {
    super(`status ${status}${typeof message === 'string' ? `: ${printableText(message, 400)}` : ''}`)
    this.status = status
    this.retryAfterMs = Math.min(RETRY_AFTER_MAX_MS, Math.max(0, Number(retryAfter) * 1000 || 0))
  }
}

/** The least pause before a request that has failed with this error is repeated. */
export function retryAfterMs(error: unknown): number {
  return error instanceof ClusterRefusal ? error.retryAfterMs : 0
}

/** Whether the API server has answered with this HTTP status. */
export function hasStatus(error: unknown, status: number): boolean {
  return error instanceof ClusterRefusal && error.status === status
}

/** What ends a request early. */
export interface RequestBounds {
  readonly signal: AbortSignal
  /** The longest time without an octet from the server. */
  readonly silenceMs: number
}

/**
 * Requests to an API server. The client library supplies credentials, TLS and proxies. Its own informer is not used, because that
 * lists without pages, keeps whole objects, and does not notice a watch that hangs.
 */
export class ClusterApi {
  readonly server: string
  readonly #authorize: (options: RequestOptions) => Promise<void>

  /** `authorize` adds the credentials to each request, so that rotated tokens are used. */
  constructor(server: string, authorize: (options: RequestOptions) => Promise<void>) {
    this.server = server.replace(/\/+$/, '')
    this.#authorize = authorize
  }

  /** A GET, or with a body a POST. Rejects with a ClusterRefusal, or with the error of the connection. */
  async request<T>(path: string, bounds: RequestBounds, body?: unknown): Promise<T> {
    return parseJson(await readBody(await this.#open(path, bounds, body))) as T
  }

  /** Resolves when the server has accepted the watch. Its events end when the server ends it, and throw if it breaks. */
  async watch<T>(path: string, bounds: RequestBounds): Promise<AsyncIterable<T>> {
    return readJsonLines((await this.#open(path, bounds)).setEncoding('utf8')) as AsyncIterable<T>
  }

  async #open(path: string, { signal, silenceMs }: RequestBounds, body?: unknown): Promise<IncomingMessage> {
    const headers = { accept: 'application/json', 'content-type': 'application/json', 'user-agent': 'windrose' }
    const options: RequestOptions = { method: body === undefined ? 'GET' : 'POST', headers }
    await this.#authorize(options)
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      let received: IncomingMessage | undefined
      const client = this.server.startsWith('https:') ? https : http
      const sent = client.request(this.server + path, { ...options, signal, timeout: silenceMs }, (answer) => {
        received = answer
        resolve(answer)
      })
      sent.on('timeout', () => (received ?? sent).destroy(new Error(`no answer within ${silenceMs / 1000} s`)))
      sent.on('error', reject).end(body === undefined ? undefined : JSON.stringify(body))
    })
    const { statusCode = 0 } = response
    if (statusCode >= 200 && statusCode < 300) return response
    const text = await readBody(response)
    const message = text.startsWith('{') ? (parseJson(text) as Error).message : text
    throw new ClusterRefusal(statusCode, message, response.headers['retry-after'])
  }
}

/** One JSON value for each line, however the text is cut. Throws for a line that is invalid, too long or unfinished. */
export async function* readJsonLines(chunks: AsyncIterable<string> | Iterable<string>): AsyncGenerator<unknown> {
  let rest = ''
  for await (const chunk of chunks) {
    const lines = chunk.split('\n')
    lines[0] = rest + lines[0]
    rest = lines.pop()!
    if (rest.length > LINE_MAX) throw new Error(`a watch event is longer than ${LINE_MAX >> 20} MiB`)
    for (const line of lines) if (line !== '') yield parseJson(line)
  }
  if (rest !== '') throw new Error('the watch ended within an event')
}

async function readBody(response: IncomingMessage): Promise<string> {
  let text = ''
  for await (const chunk of response.setEncoding('utf8')) {
    text += chunk
    if (text.length > BODY_MAX) throw new Error(`the answer is longer than ${BODY_MAX >> 20} MiB`)
  }
  return text
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    throw new Error(`the answer is not JSON: ${printableText(text.slice(0, 60))}`)
  }
}

/** By default, etcd stores objects of at most 1.5 MiB. */
const LINE_MAX = 16 << 20
const BODY_MAX = 128 << 20
const RETRY_AFTER_MAX_MS = 300_000
