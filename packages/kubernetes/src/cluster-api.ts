import http, { type IncomingMessage } from 'node:http'
import https, { type RequestOptions } from 'node:https'
import { allowDistantHosts, describeConnectionError } from '@windrose/system'
import { printableText } from '@windrose/text'

/** An error with which the API server has answered. */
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
  /** The longest time without an octet from the server. The whole answer may take twice as long. */
  readonly silenceMs: number
}

/** Adds the credentials to a request. The signal says that nobody waits for them any longer. */
type Authorize = (options: RequestOptions, signal: AbortSignal) => Promise<void>

/**
 * Requests to an API server. The client library supplies credentials, TLS and proxies. Its own informer is not used, because that
 * lists without pages, keeps whole objects, and does not notice a watch that hangs.
 */
export class ClusterApi {
  readonly server: string
  readonly #authorize: Authorize

  /** `authorize` adds the credentials to each request, so that rotated tokens are used. */
  constructor(server: string, authorize: Authorize) {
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
    const credentialsMs = Math.min(silenceMs, CREDENTIALS_MAX_MS)
    const late = `no credentials within ${credentialsMs / 1000} s: check that the kubeconfig's plugin works without a prompt`
    await within(credentialsMs, late, signal, (ended) => this.#authorize(options, ended))
    const silent = `no answer within ${silenceMs / 1000} s`
    // The timeout of a request starts with its socket, which a proxy may never deliver.
    const response = await within(silenceMs, silent, signal, (ended) => {
      allowDistantHosts()
      const client = this.server.startsWith('https:') ? https : http
      const sent = client.request(this.server + path, { ...options, signal, timeout: silenceMs })
      ended.addEventListener('abort', () => sent.destroy())
      return new Promise<IncomingMessage>((resolve, reject) => {
        sent.on('response', (answer) => {
          sent.on('timeout', () => answer.destroy(new Error(silent)))
          resolve(answer)
        })
        sent.on('error', (error) => reject(error.message === '' ? new Error(describeConnectionError(error)) : error))
        sent.end(body === undefined ? undefined : JSON.stringify(body))
      })
    })
    // A proxy that sends empty lines keeps a dead watch from falling silent.
    const endless = new Error(`the answer did not end within ${(2 * silenceMs) / 1000} s`)
    const timer = setTimeout(() => response.destroy(endless), 2 * silenceMs).unref()
    response.once('close', () => clearTimeout(timer))
    const { statusCode = 0 } = response
    if (statusCode >= 200 && statusCode < 300) return response
    const text = await readBody(response)
    const message = text.startsWith('{') ? (parseJson(text) as Error).message : text
    throw new ClusterRefusal(statusCode, message, response.headers['retry-after'])
  }
}

/** Rejects with `problem` after `ms`, or when `signal` is aborted, even if `run` ignores the signal that it then gets. */
async function within<T>(
  ms: number,
  problem: string,
  signal: AbortSignal,
  run: (ended: AbortSignal) => Promise<T>,
): Promise<T> {
  signal.throwIfAborted()
  const ended = new AbortController()
  const stop = (): void => ended.abort(signal.reason)
  const timer = setTimeout(() => ended.abort(new Error(problem)), ms)
  signal.addEventListener('abort', stop)
  try {
    return await new Promise<T>((resolve, reject) => {
      ended.signal.addEventListener('abort', () => reject(ended.signal.reason))
      run(ended.signal).then(resolve, reject)
    })
  } finally {
    clearTimeout(timer)
    signal.removeEventListener('abort', stop)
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
const CREDENTIALS_MAX_MS = 30_000
