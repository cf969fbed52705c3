import type { PortCheck } from './every-check.ts'
import type { LoadField } from './load-figure.ts'
import type { TlsOptions } from './tls-options.ts'

/** An HTTP request and the expected answer. */
export interface HttpRequestCheck extends PortCheck {
  /** With TLS, HTTP/2 is negotiated by ALPN. Without TLS it is used directly (RFC 9113 section 3.3). Default: HTTP/1.1. */
  readonly version?: '2'
  readonly method: string
  /** Starts with a slash and includes the query string. */
  readonly path: string
  /** The Host header. Default: the target's address or name. */
  readonly host?: string
  readonly headers: Readonly<Record<string, string>>
  /** Sent as UTF-8. */
  readonly body?: string
  readonly auth?: HttpAuth
  /** The status must be in one of these ranges. */
  readonly expectStatus: readonly StatusRange[]
  /** A status in one of these ranges is also a success, but reported as degraded. */
  readonly degradedStatus?: readonly StatusRange[]
  /** Must occur, as UTF-8 octets, in the first `bodyLimit` octets of the body. */
  readonly expectBody?: string
  /** A regular expression that must match in the first `bodyLimit` octets of the body, read as UTF-8. */
  readonly expectBodyMatches?: string
  readonly expectHeaders?: readonly HeaderExpectation[]
  /** Maximum number of octets of the body to read before closing the connection. */
  readonly bodyLimit: number
  /** Maximum number of redirects to follow, always to the target's own address and port. Default: none. */
  readonly redirects?: number
  /** Where the answer reports the target's load. This never changes a verdict. Default: not read. */
  readonly load?: LoadField
}

/** First and last status, inclusive. */
export type StatusRange = readonly [from: number, to: number]

/** A header that must be present, optionally with this text or matching this regular expression, or that must be absent. */
export interface HeaderExpectation {
  readonly name: string
  readonly absent?: true
  readonly equals?: string
  readonly matches?: string
}

/** Credentials. Secrets stay in files on the agent's machine, because checks are published to all agents. */
export type HttpAuth =
  | { readonly scheme: 'basic'; readonly user: string; readonly passwordFile: string }
  | { readonly scheme: 'bearer'; readonly tokenFile: string }

export interface HttpCheck extends HttpRequestCheck {
  readonly type: 'http'
}

export interface HttpsCheck extends HttpRequestCheck, TlsOptions {
  readonly type: 'https'
}

/** Defaults for http and https checks. */
export const HTTP_DEFAULTS: {
  readonly method: string
  readonly path: string
  readonly expectStatus: readonly StatusRange[]
  readonly bodyLimit: number
} = { method: 'GET', path: '/', expectStatus: [[200, 299]], bodyLimit: 65_536 }
