import type { LoadField, PassiveBody, PortCheck } from './check.ts'
import type { TlsOptions } from './tls-options.ts'

/** An HTTP request and the expected answer. */
export interface HttpRequestCheck extends PortCheck {
  /** With TLS, HTTP/2 is negotiated by ALPN. Without TLS it is used directly (RFC 9113 section 3.3). Default: HTTP/1.1. */
  readonly version?: '2'
  readonly method: string
  /** The path to request. It starts with a slash, and includes the query string. */
  readonly path: string
  /** The Host header. Default: the target's address or name. */
  readonly host?: string
  /** The names to ask for, in order, until one passes. The id of a target does not cover them. See `OWN_HOST`. */
  readonly impliedHosts?: readonly string[]
  /**
   * The service whose application the check asks, if several share the address. Its `impliedHosts` begin with the names of that service,
   * and go on with those of its front. See `findFront`.
   */
  readonly application?: string
  /** Gives the applications of sources a front of their own, because the usual one is the target of a configured service. */
  readonly hasOwnFront?: true
  /** The first of `impliedHosts` is known to lead to the application, so only a rejection of that name lets the others count. */
  readonly isRouted?: true
  readonly headers: Readonly<Record<string, string>>
  /** The body of the request, which is sent as UTF-8. */
  readonly body?: string
  readonly auth?: HttpAuth
  /** The ranges that the status must be in. */
  readonly expectStatus: readonly StatusRange[]
  /** Set if the user has written `expectStatus`. Status 429 then passes or fails by it, and is no limit on the prober. */
  readonly isStatusWritten?: true
  /** A status in one of these ranges is also a success, but reported as degraded. */
  readonly degradedStatus?: readonly StatusRange[]
  /** A response that meets all these conditions shows that the target is alive, but passive. This comes before the expectations. */
  readonly passiveWhen?: PassiveBody & { readonly status?: readonly StatusRange[] }
  /** A text that must occur, as UTF-8 octets, in the first `bodyLimit` octets of the body. */
  readonly expectBody?: string
  /** A regular expression that must match in the first `bodyLimit` octets of the body, read as UTF-8. */
  readonly expectBodyMatches?: string
  readonly expectHeaders?: readonly HeaderExpectation[]
  /** Maximum number of octets of the body to read before closing the connection. */
  readonly bodyLimit: number
  /** Maximum number of redirects to follow, always to the target's own address and port. Default: none. */
  readonly redirects?: number
  /** In place of `redirects`: follows those within the site, also to https and other ports. A redirect to another host passes. */
  readonly followsSite?: true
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

/** An HTTP request without TLS. */
export interface HttpCheck extends HttpRequestCheck {
  readonly type: 'http'
}

/** An HTTP request over TLS. */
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
