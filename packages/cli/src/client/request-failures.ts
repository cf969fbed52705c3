import type { PeerCertificate } from 'node:tls'
import type { ProblemBody } from '@windrose/api'
import { isLoopback } from '@windrose/ip'
import { CommandFailure, ExitCode } from '@windrose/terminal'

/** The failure for a token that is wrong, expired or revoked. */
export class Unauthorized extends CommandFailure {}

/** The failure for a request that had no token, or one that the command has found by itself. */
export class TokenNeeded extends CommandFailure {
  /** The path of its own token, if the server names it. */
  readonly tokenFile: string | undefined

  constructor(host: string, tokenFile: unknown) {
    super(`${host} needs a token, also for reading: ${TOKEN_ADVICE}`, ExitCode.unreachable)
    this.tokenFile = typeof tokenFile === 'string' ? tokenFile : undefined
  }
}

/** Tells the user how to give the command a token. */
export const TOKEN_ADVICE =
  'name its file with --token-file or WINDROSE_TOKEN_FILE. An administrator makes one with "windrose keys token NAME --role read", or --role operate for changes'

/** The failure for a known token whose role is not enough. */
export class Forbidden extends CommandFailure {}

/** The failure for a route that the server does not know, or for something that the request names. */
export class NotFound extends CommandFailure {}

/** The failure for a connection that broke or stayed silent. The server may have carried the request out. */
export class ResponseLost extends CommandFailure {
  /** The server and the cause, without advice. */
  readonly summary: string
  readonly isReset: boolean

  constructor(message: string, host: string, cause: string) {
    super(message, ExitCode.unreachable)
    this.summary = `lost contact with the server at ${host} (${cause})`
    this.isReset = cause === 'ECONNRESET'
  }
}

/** The failure for a server that is starting or stopping, and has not taken the request. */
export class NotReady extends CommandFailure {}

/** The failure for a request that has not left this machine. */
export class NotConnected extends CommandFailure {}

/** The failure for a configuration with errors, which have been printed. */
export class FilesRefused extends CommandFailure {
  readonly problems: readonly ProblemBody[]

  constructor(message: string, problems: readonly ProblemBody[]) {
    super(message)
    this.problems = problems
  }
}

/** Returns a field of a response. Throws a CommandFailure if the server is too old to send it. `what` is what the field tells. */
export function requireField<T>(field: T | undefined, what: string): T {
  if (field !== undefined) return field
  throw new CommandFailure(`the server is too old to tell ${what}: upgrade that server`)
}

/** The failure for a response that is no success. */
export function responseFailure(
  status: number,
  detail: string = `the server answered with status ${status}`,
  problems: readonly ProblemBody[] = [],
): CommandFailure {
  if (status === 401) return new Unauthorized(detail)
  if (status === 403) return new Forbidden(detail)
  if (status === 404) return new NotFound(detail)
  if (status === 422) return new FilesRefused(detail, problems)
  if (status !== 503) return new CommandFailure(detail)
  return new (detail.startsWith(NOT_READY) ? NotReady : CommandFailure)(detail, ExitCode.unreachable)
}

/** Only the text distinguishes this 503 from those after which a change may go on. */
const NOT_READY = 'this server is starting or stopping'

/** The code of an error of the system, or else its message. */
export function errorCodeOf({ code, message }: NodeJS.ErrnoException): string {
  return code ?? message
}

/** Says why a server cannot be reached, and what to do. */
export function explainFailure(error: Error, { protocol, host, hostname }: URL): string {
  const reason = errorCodeOf(error)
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
  const isHere = hostname === 'localhost' || isLoopback({ address: hostname.replace(/^\[|\]$/g, '') })
  const advice = isHere ? 'start one with "windrose serve"' : 'check that it runs and that its port is open'
  return `no server at ${host} (${reason}): ${advice}, or name another with --api URL`
}
