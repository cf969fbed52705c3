import http, { type IncomingMessage } from 'node:http'
import https from 'node:https'
import type { PeerCertificate } from 'node:tls'
import type { ErrorBody, ProblemBody } from '@windrose/api'
import { findExposure } from '@windrose/config'
import { readText } from '@windrose/system'
import { CommandFailure, ExitCode } from '../exit-code.ts'
import { say, withForeignTexts } from '../output.ts'
import { readServerToken } from './read-server-token.ts'

/** How a command reaches the control API of a running server. */
interface ControlOptions {
  /** `http://127.0.0.1:8053` by default. */
  readonly api: string
  /** The token file. Default: the path that the server reports. */
  readonly tokenFile?: string | undefined
  /** PEM: authorities to trust instead of the system's. */
  readonly caFile?: string | undefined
}

/** The token is known, and its role is not enough. */
export class Forbidden extends CommandFailure {}

/** A configuration has errors, which have been printed. */
export class FilesRefused extends CommandFailure {
  readonly problems: readonly ProblemBody[]

  constructor(message: string, problems: readonly ProblemBody[]) {
    super(message)
    this.problems = problems
  }
}

interface RequestOptions {
  readonly token?: string
  readonly timeoutMs: number
  readonly nameFile?: ((file: string) => string) | undefined
}

/** A client for the control API of a running server. */
export class ControlClient {
  readonly #options: ControlOptions

  constructor(options: ControlOptions) {
    const { api } = options
    if (!/^https?:$/.test(URL.parse(api)?.protocol ?? '')) {
      const message = `invalid API address "${api.replace(/[^/]*@/, '***@')}": expected a URL, such as https://ns1.example.com:8053`
      throw new CommandFailure(message, ExitCode.usage)
    }
    this.#options = options
    const exposure = options.tokenFile === undefined ? undefined : findExposure(options.tokenFile)
    if (exposure !== undefined) say(`warning: ${exposure.problem}; ${exposure.hint}`)
  }

  /** Sends the token only if one was given: other machines need it even for reading. */
  async get<T>(path: string, timeoutMs: number = TIMEOUT_MS): Promise<T> {
    const token = this.#options.tokenFile === undefined ? {} : { token: await this.#token() }
    return this.#request<T>('GET', path, undefined, { ...token, timeoutMs })
  }

  /**
   * Sends a request that changes something or takes long, with the server's token. `nameFile` gives the name by which the user
   * knows a file that the server refuses.
   */
  async send<T>(
    method: 'POST' | 'PUT' | 'DELETE',
    path: string,
    body?: unknown,
    timeoutMs: number = TIMEOUT_MS,
    nameFile?: (file: string) => string,
  ): Promise<T> {
    return this.#request<T>(method, path, body, { token: await this.#token(), timeoutMs, nameFile })
  }

  async #token(): Promise<string> {
    const { tokenFile } = this.#options
    const file = tokenFile ?? (await this.get<{ tokenFile: string }>('/api/v1/status?endpoints=off')).tokenFile
    let token: string | undefined
    try {
      token = tokenFile === undefined ? readServerToken(file) : readText(file)
    } catch (error) {
      const why = (error as NodeJS.ErrnoException).code ?? (error as Error).message
      const advice =
        why === 'ENOENT'
          ? 'check the path; a server whose disk was full writes its token when there is room'
          : 'run this as the user that the server runs as, or name a copy with --token-file'
      throw new CommandFailure(`cannot read the token ${file} (${why}): ${advice}`, ExitCode.unreachable)
    }
    if (token !== undefined) return token.trim()
    throw new CommandFailure(
      `the program at ${new URL(this.#options.api).origin} names the token ${file}, but no running server has locked that directory. ` +
        'If it is your server, started in a container, add --token-file with the path of its token',
      ExitCode.unreachable,
    )
  }

  async #request<T>(
    method: string,
    path: string,
    body: unknown,
    { token, timeoutMs, nameFile = (file) => file }: RequestOptions,
  ): Promise<T> {
    const headers: Record<string, string> = { accept: 'application/json' }
    if (body !== undefined) headers['content-type'] = 'application/json'
    if (token !== undefined) headers['authorization'] = `Bearer ${token}`
    const url = new URL(path, this.#options.api)
    let response: IncomingMessage
    let text: string
    try {
      response = await this.#send(url, method, headers, body, timeoutMs)
      text = await readBody(response)
    } catch (error) {
      if (error instanceof CommandFailure) throw error
      throw new CommandFailure(explainFailure(error as Error, url, timeoutMs), ExitCode.unreachable)
    }
    const { statusCode: status = 0 } = response
    const answer = readJson(text) as T & Partial<ErrorBody>
    if (status >= 200 && status < 300) return answer
    const problems = (answer.problems ?? []).map((problem) => ({ ...problem, file: nameFile(problem.file) }))
    for (const { file, line, column, message, hint } of problems) {
      say(`${file}:${line}:${column}: ${message}${hint === undefined ? '' : ` (${hint})`}`)
    }
    if (status === 401 && this.#options.tokenFile === undefined) {
      throw new CommandFailure(`${url.host} needs a token: name its file with --token-file`, ExitCode.unreachable)
    }
    const code = status === 503 ? ExitCode.unreachable : ExitCode.refused
    const detail = answer.detail ?? `the server answered with status ${status}`
    if (status === 422) throw new FilesRefused(detail, problems)
    throw status === 403 ? new Forbidden(detail, code) : new CommandFailure(detail, code)
  }

  /** Does not use `fetch`, which cannot trust a private authority. */
  #send(
    url: URL,
    method: string,
    headers: Readonly<Record<string, string>>,
    body: unknown,
    timeoutMs: number,
  ): Promise<IncomingMessage> {
    const { caFile } = this.#options
    const signal = AbortSignal.timeout(timeoutMs)
    const trust = caFile === undefined ? {} : { ca: readAuthorities(caFile) }
    return new Promise((resolve, reject) => {
      const sent = (url.protocol === 'https:' ? https : http).request(
        url,
        { method, headers, signal, ...trust },
        resolve,
      )
      sent.once('error', reject)
      sent.end(body === undefined ? undefined : JSON.stringify(body))
    })
  }
}

function readAuthorities(file: string): string {
  try {
    return readText(file)
  } catch (error) {
    throw new CommandFailure(`cannot read the CA certificates in ${file}: ${(error as Error).message}`)
  }
}

async function readBody(response: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = []
  for await (const chunk of response) chunks.push(chunk as Buffer)
  return Buffer.concat(chunks).toString()
}

/** An empty object if the text is not JSON. */
function readJson(text: string): unknown {
  try {
    return withForeignTexts(JSON.parse(text))
  } catch {
    return {}
  }
}

const TIMEOUT_MS = 10_000

function explainFailure(error: Error, { protocol, host }: URL, timeoutMs: number): string {
  if (error.name === 'AbortError') {
    return `the server at ${host} did not answer within ${timeoutMs / 1000} s: it is busy or stuck; check its log`
  }
  const reason = (error as NodeJS.ErrnoException).code ?? error.message
  if (reason === 'ERR_TLS_CERT_ALTNAME_INVALID') {
    const names = (error as { cert?: PeerCertificate }).cert?.subjectaltname
    return `the certificate of ${host} is for ${names ?? 'another name'}: use a name of the certificate in --api`
  }
  if (/CERT|SELF_SIGNED|ISSUER|ALTNAME|VERIFY/.test(reason)) {
    return `the certificate of ${host} is not trusted (${reason}): pass its CA certificate with --ca-file`
  }
  if (protocol === 'http:' && reason === 'ECONNRESET') {
    return `${host} closed the connection (${reason}): if it uses HTTPS, name it with --api https://${host}`
  }
  if (protocol === 'https:' && /^EPROTO$|^ERR_SSL_/.test(reason)) {
    return `${host} does not answer in HTTPS (${reason}): name it with --api http://${host}`
  }
  return `no server at ${host} (${reason}): start one with "windrose serve", or name another with --api URL`
}
