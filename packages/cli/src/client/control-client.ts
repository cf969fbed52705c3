import { lookup } from 'node:dns/promises'
import type { RequestOptions as HttpOptions, IncomingMessage } from 'node:http'
import { networkInterfaces } from 'node:os'
import {
  type ApiClient,
  type ApiRequest,
  type CallOptions,
  createApiClient,
  EARLY_HEADERS,
  type ErrorBody,
  readLateOutcome,
} from '@windrose/api'
import { isLoopback } from '@windrose/ip'
import { allowDistantHosts, findExposure, isLoopbackUrl, readText } from '@windrose/system'
import { CommandFailure, ExitCode, printNote, surroundings, withForeignTexts } from '@windrose/terminal'
import { formatAge } from '@windrose/text'
import { readApiAddress } from './api-addresses.ts'
import { chooseServer } from './choose-server.ts'
import { outlastRestart } from './outlast-restart.ts'
import { type Credential, readServerToken } from './read-server-token.ts'
import { readGivenToken, requireServerToken } from './read-token.ts'
import {
  errorCodeOf,
  explainFailure,
  NotConnected,
  ResponseLost,
  responseFailure,
  TokenNeeded,
  Unauthorized,
} from './request-failures.ts'
import { readTokenEnd } from './token-end.ts'

/** How a command reaches the control API of a running server. */
interface ControlOptions {
  /** `http://127.0.0.1:8053` by default. */
  readonly api: string
  /** Origins of other servers of the fleet, in case `api` does not answer. */
  readonly fallbacks?: readonly string[]
  /** The token file. Default: the path that the server reports. */
  readonly tokenFile?: string | undefined
  /** PEM: authorities to trust instead of the system's. */
  readonly caFile?: string | undefined
}

interface RequestOptions extends CallOptions {
  readonly timeoutMs?: number
  /** For a GET that needs more than the role `read`. */
  readonly needsToken?: boolean
  /** For a POST that changes nothing. */
  readonly isReadOnly?: boolean
  /** For a request that cleans up after Ctrl-C. Others are cancelled by the signal of the surroundings, if they have none. */
  readonly ignoresCtrlC?: boolean
  /** Gives the name by which the user knows a file that the server refuses. */
  readonly nameFile?: (file: string) => string
}

/**
 * A client for the control API of a running server. With fallbacks it first asks which server is alive, and then sends all requests
 * to that one. It sends a change again only if the server has not taken it.
 */
export class ControlClient {
  /** Throws a CommandFailure, or the reason of the signal that has cancelled the request. */
  readonly call: ApiClient<RequestOptions>['call'] = createApiClient<RequestOptions>((request, options) =>
    this.send(request, options),
  ).call
  readonly #options: ControlOptions
  readonly #apis: readonly string[]
  #api: string
  #choice: Promise<void> | undefined
  /** The path that the server has reported. Asking for it costs a request. */
  #reportedTokenFile: string | undefined
  #lastToken = ''

  constructor(options: ControlOptions) {
    const { api, fallbacks = [] } = options
    const origin = readApiAddress(api)
    this.#apis = [api, ...new Set(fallbacks.filter((other) => other !== origin))]
    this.#api = api
    this.#options = options
    const exposure = options.tokenFile === undefined ? undefined : findExposure(options.tokenFile)
    if (exposure !== undefined) printNote(`warning: ${exposure.problem}; ${exposure.hint}`)
  }

  /** The URL of the server that gets the requests. Throws like `call`, if there are fallbacks and no server answers. */
  async server({ signal }: CallOptions = surroundings()): Promise<string> {
    if (this.#apis.length > 1) this.#choice ??= this.#choose(signal)
    await this.#choice
    return this.#api
  }

  /** Lets the next request go to another server. Only for a verb whose requests do not depend on each other. */
  forgetServer(): void {
    this.#choice = undefined
    this.#reportedTokenFile = undefined
  }

  /** A client for each of the servers, the one in use first. */
  split(): readonly { readonly api: string; readonly client: ControlClient }[] {
    if (this.#apis.length === 1) return [{ api: this.#api, client: this }]
    return [...new Set([this.#api, ...this.#apis])].map((api) => ({
      api: readApiAddress(api),
      client: new ControlClient({ ...this.#options, api, fallbacks: [] }),
    }))
  }

  /** The time that the token of the last request has left, if it says so. Otherwise Infinity. */
  tokenEndsInMs(): number {
    return readTokenEnd(this.#lastToken) - Date.now()
  }

  async #choose(signal: AbortSignal | undefined): Promise<void> {
    const probe = (api: string, done: AbortSignal): Promise<unknown> =>
      this.#request(api, { method: 'GET', path: '/livez' }, undefined, {
        signal: AbortSignal.any(signal ? [signal, done] : [done]),
      })
    const { api, skipped } = await chooseServer(this.#apis, probe).finally(() => signal?.throwIfAborted())
    if (api !== this.#api) printNote([...skipped, `using the server at ${new URL(api).host}`].join('; '))
    this.#api = api
  }

  /** Whether the server may be on another machine, with other files. */
  async isRemote(): Promise<boolean> {
    const host = new URL(await this.server()).hostname.replace(/^\[|\]$/g, '')
    const found = await lookup(host, { all: true }).catch(() => [])
    const own = Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address))
    return !found.some((resolved) => isLoopback(resolved) || own.includes(resolved.address))
  }

  /**
   * The transport of `call`. Without `tokenFile`, it uses the token of the server, if that runs on this machine. A GET is first sent
   * without it, because the server may be open to readers, and names the file when it refuses.
   */
  async send(request: ApiRequest, options: RequestOptions): Promise<unknown> {
    const signal = options.ignoresCtrlC ? undefined : (options.signal ?? surroundings().signal)
    const api = await this.server({ signal })
    const isReadOnly = options.isReadOnly ?? request.method === 'GET'
    const sendWith = (credential: Credential | undefined): Promise<unknown> => {
      this.#lastToken = credential?.token ?? this.#lastToken
      const send = (): Promise<unknown> =>
        this.#request(credential?.api ?? api, request, credential?.token, { ...options, signal })
      return outlastRestart(send, isReadOnly, signal)
    }
    const { tokenFile } = this.#options
    if (tokenFile === undefined) {
      const needsToken = request.method !== 'GET' || options.needsToken === true
      const known = this.#readReportedToken(api)
      const found = known ?? (needsToken ? requireServerToken(await this.#askTokenFile(api, signal), api) : undefined)
      return sendWith(found).catch((error: unknown) => {
        if (!(error instanceof TokenNeeded) || error.tokenFile === undefined) throw error
        this.#reportedTokenFile = error.tokenFile
        return sendWith(requireServerToken(error.tokenFile, api))
      })
    }
    const token = readGivenToken(tokenFile)
    return sendWith({ api, token }).catch((error: unknown) => {
      // Another program may have renewed the file meanwhile. A pipe is empty the second time.
      const renewed = error instanceof Unauthorized ? (unlessFailing(() => readGivenToken(tokenFile)) ?? '') : ''
      if (renewed === '' || renewed === token) throw error
      return sendWith({ api, token: renewed })
    })
  }

  /** Checked for each request: the server may have stopped, and another program may have its port. */
  #readReportedToken(api: string): Credential | undefined {
    const file = this.#reportedTokenFile
    return file === undefined ? undefined : unlessFailing(() => readServerToken(file, api))
  }

  async #askTokenFile(api: string, signal: AbortSignal | undefined): Promise<string> {
    const request = { method: 'GET', path: '/api/v1/status?endpoints=off' } as const
    const ask = (): Promise<unknown> => this.#request(api, request, undefined, { signal })
    const { tokenFile } = (await outlastRestart(ask, true, signal).catch((error: unknown) => {
      if (error instanceof TokenNeeded) return error
      throw error
    })) as { readonly tokenFile?: unknown }
    if (typeof tokenFile !== 'string') throw new TokenNeeded(new URL(api).host, undefined)
    this.#reportedTokenFile = tokenFile
    return tokenFile
  }

  async #request(
    api: string,
    { method, path, body }: ApiRequest,
    token: string | undefined,
    { signal, timeoutMs = TIMEOUT_MS, nameFile = (file) => file }: RequestOptions,
  ): Promise<unknown> {
    const headers: Record<string, string> = { accept: 'application/json', prefer: EARLY_HEADERS }
    if (body !== undefined) headers['content-type'] = 'application/json'
    if (token !== undefined) headers['authorization'] = `Bearer ${token}`
    const url = new URL(path, api)
    const timeout = AbortSignal.timeout(timeoutMs)
    let outcome: Outcome
    let hasConnected = false
    try {
      const ending = signal ? AbortSignal.any([signal, timeout]) : timeout
      const response = await this.#open(url, { method, headers, signal: ending }, body, () => {
        hasConnected = true
      })
      outcome = await readOutcome(response)
    } catch (error) {
      if (error instanceof CommandFailure) throw error
      signal?.throwIfAborted()
      // Reading `timeout` here also keeps it alive: `AbortSignal.any` holds it only weakly.
      const message = timeout.aborted
        ? `the server at ${url.host} did not answer within ${timeoutMs / 1000} s: it is busy or stuck; check its log`
        : explainFailure(error as Error, url)
      const cause = timeout.aborted ? `no response within ${timeoutMs / 1000} s` : errorCodeOf(error as Error)
      throw hasConnected ? new ResponseLost(message, url.host, cause) : new NotConnected(message, ExitCode.unreachable)
    }
    const { status, text } = outcome
    const answer = readJson(text) as Partial<ErrorBody>
    if (status >= 200 && status < 300) return answer
    if (GATEWAY_FAILURES.includes(status) && answer.detail === undefined) {
      const cause = `a proxy answered with status ${status}`
      throw new ResponseLost(`${cause}: it got no response from the server; check the logs of both`, url.host, cause)
    }
    const problems = (answer.problems ?? []).map((problem) => ({ ...problem, file: nameFile(problem.file) }))
    for (const { file, line, column, message, hint } of problems) {
      printNote(`${file}:${line}:${column}: ${message}${hint === undefined ? '' : ` (${hint})`}`)
    }
    if (status === 401 && this.#options.tokenFile === undefined) throw new TokenNeeded(url.host, answer.tokenFile)
    throw responseFailure(status, status === 401 ? this.#explainRefusal(answer.detail) : answer.detail, problems)
  }

  /** A proxy that checks tokens does not say what is wrong. */
  #explainRefusal(detail = 'a proxy has refused the token, which may have expired (status 401)'): string {
    const agoMs = -this.tokenEndsInMs()
    const what = agoMs >= 0 ? `the token expired ${formatAge(agoMs)} ago` : detail
    return `${what}: put a valid token into ${this.#options.tokenFile}`
  }

  /** Does not use `fetch`, which cannot trust a private authority. */
  #open(url: URL, options: HttpOptions, body: unknown, onConnect: () => void): Promise<IncomingMessage> {
    const { caFile } = this.#options
    const trust = caFile === undefined ? {} : { ca: readAuthorities(caFile) }
    // With NODE_USE_ENV_PROXY, the global agent would give the token for a server on this machine to the proxy.
    const direct = isLoopbackUrl(url) ? { agent: false } : {}
    allowDistantHosts()
    return new Promise((resolve, reject) => {
      // An import of these modules would also load undici, which takes a fifth of the time of a short command.
      const sent = process
        .getBuiltinModule(url.protocol === 'https:' ? 'node:https' : 'node:http')
        .request(url, { ...options, timeout: TIMEOUT_MS, ...trust, ...direct }, resolve)
      sent.once('error', reject)
      sent.once('socket', (socket) => (socket.connecting ? socket.once('connect', onConnect) : onConnect()))
      // A request may take minutes, but a server that is there takes the connection at once.
      sent.once('timeout', () => sent.socket?.connecting && sent.destroy(new Error('ETIMEDOUT')))
      sent.end(body === undefined ? undefined : JSON.stringify(body))
    })
  }
}

function unlessFailing<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}

/** Bad Gateway and Gateway Timeout: the server may have got the request. */
const GATEWAY_FAILURES = [502, 504]

function readAuthorities(file: string): string {
  try {
    return readText(file)
  } catch (error) {
    throw new CommandFailure(`cannot read the CA certificates in ${file}: ${(error as Error).message}`)
  }
}

interface Outcome {
  readonly status: number
  readonly text: string
}

async function readOutcome(response: IncomingMessage): Promise<Outcome> {
  const chunks: Buffer[] = []
  for await (const chunk of response) chunks.push(chunk as Buffer)
  const text = Buffer.concat(chunks).toString()
  // No route has this status of its own, and a proxy may drop the header that explains it.
  if (response.statusCode !== 202) return { status: response.statusCode ?? 0, text }
  const outcome = readLateOutcome(text)
  if (outcome === undefined) throw new Error('the response ended before its outcome')
  return outcome
}

/** An empty object if the text is not JSON. */
function readJson(text: string): unknown {
  try {
    // JSON has only these two spellings of a line break, and a simulation has a million texts without one.
    return /\\(?:n|u000a)/i.test(text) ? withForeignTexts(JSON.parse(text)) : JSON.parse(text)
  } catch {
    return {}
  }
}

const TIMEOUT_MS = 10_000
