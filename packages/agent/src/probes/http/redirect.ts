import { isIP } from 'node:net'
import { DEFAULT_PORTS, type HttpRequestCheck } from '@windrose/health'
import { printableText } from '@windrose/text'
import type { HttpRequest } from './exchange.ts'

/** One request of a probe. It always goes to the endpoint's address, whatever host it names. */
export interface RedirectHop {
  readonly request: HttpRequest
  readonly port: number
  /** How many redirects have led to it. */
  readonly count: number
}

/** What a probe makes of a redirect: the next request, a host outside the site, or why it does not follow. */
export type Redirect = { readonly next: RedirectHop } | { readonly foreignHost: string } | { readonly refusal: string }

/** How many redirects a check follows. */
export function countAllowedRedirects({ redirects = 0, followsSite }: HttpRequestCheck): number {
  return followsSite ? SITE_REDIRECTS_MAX : redirects
}

const SITE_REDIRECTS_MAX = 10

/**
 * Reads a response with a redirect status (RFC 9110 section 15.4). Undefined for other statuses, or without a Location header.
 *
 * With a number of `redirects`, the probe keeps its scheme and port, and asks for any host there. With `followsSite`, it goes where
 * users go within the site, and leaves other hosts alone: a login provider says nothing about this endpoint.
 */
export function readRedirect(
  check: HttpRequestCheck,
  { request, port, count }: RedirectHop,
  status: number,
  location: string | undefined,
): Redirect | undefined {
  if (!REDIRECT_STATUSES.has(status) || location === undefined) return undefined
  const asked = URL.parse(baseOf(request))
  const url = URL.parse(location, baseOf(request))
  if (asked === null || url === null) return { refusal: 'the redirect cannot be read' }
  const mayMove = check.followsSite === true && /^https?:$/.test(url.protocol)
  if (mayMove && isForeign(url, asked)) return { foreignHost: printableText(url.hostname, HOST_MAX) }
  // An application behind a TLS proxy often writes "http". The proxy would only send the probe back.
  if (mayMove && request.scheme === 'https' && url.port === '') url.protocol = 'https:'
  const scheme = mayMove && url.protocol === 'https:' ? 'https' : request.scheme
  if (url.protocol !== `${scheme}:`)
    return { refusal: `the redirect leads to ${printableText(url.protocol.slice(0, -1))} and is not followed` }
  // A server behind a port mapping uses the port that its users see.
  const nextPort = url.origin === asked.origin ? port : Number(url.port || DEFAULT_PORTS[scheme])
  if (nextPort !== port && (!mayMove || nextPort === 0))
    return { refusal: `the redirect leads to port ${nextPort} and is not followed` }
  if (count >= countAllowedRedirects(check)) return { refusal: `more than ${count} redirects` }
  const target = { scheme, host: url.host, path: `${url.pathname}${url.search}`, headers: headersFor(request, url) }
  return { next: { request: { ...rewriteMethod(request, status), ...target }, port: nextPort, count: count + 1 } }
}

const HOST_MAX = 253

/**
 * Whether a redirect leaves the site. A site has its name with and without `www`. A probe that has asked for an address learns the name
 * from the redirect.
 */
function isForeign(url: URL, asked: URL): boolean {
  const [name, askedName] = [url, asked].map(({ hostname }) => hostname.replace(/^www\.|\.$|[[\]]/g, ''))
  return name !== askedName && isIP(askedName!) === 0
}

/** Whether one connection can carry both requests. A TLS connection is good only for the name of its handshake. */
export function sharesConnection(first: RedirectHop, second: RedirectHop): boolean {
  if (first.port !== second.port || first.request.scheme !== second.request.scheme) return false
  const [name, nextName] = [first, second].map(({ request }) => new URL(baseOf(request)).hostname)
  return first.request.scheme === 'http' || name === nextName
}

const REDIRECT_STATUSES: ReadonlySet<number> = new Set([301, 302, 303, 307, 308])

function baseOf({ scheme, host, path }: HttpRequest): string {
  return `${scheme}://${host}${path}`
}

/** The request that follows a redirect. 303 changes every method except HEAD to GET. 301 and 302 do so for POST, as in browsers. */
function rewriteMethod(request: HttpRequest, status: number): HttpRequest {
  const { method } = request
  const becomesGet = status === 303 ? method !== 'HEAD' : (status === 301 || status === 302) && method === 'POST'
  return becomesGet ? { ...request, method: 'GET', body: undefined } : request
}

/** Removes credentials if the redirect names another host than the check. */
function headersFor(request: HttpRequest, url: URL): Readonly<Record<string, string>> {
  if (url.host === new URL(baseOf(request)).host) return request.headers
  const { authorization: _, ...headers } = request.headers
  return headers
}
