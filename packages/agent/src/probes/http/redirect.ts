import { printableText } from '@windrose/text'
import type { HttpRequest } from './exchange.ts'

/** The request that follows a redirect, or why the redirect is not followed. */
type Redirect = { readonly request: HttpRequest } | { readonly refusal: string }

/**
 * The next request after a response with a redirect status (RFC 9110 section 15.4); undefined for other statuses, or without a
 * Location header.
 *
 * It goes to the address and port of the check, whatever host the redirect names. Redirects to another scheme or port are not
 * followed, because the result would say nothing about this endpoint.
 */
export function redirectOf(
  request: HttpRequest,
  status: number,
  location: string | undefined,
  port: number,
): Redirect | undefined {
  if (!REDIRECT_STATUSES.has(status) || location === undefined) return undefined
  const url = URL.canParse(location, baseOf(request)) ? new URL(location, baseOf(request)) : undefined
  if (url === undefined) return { refusal: 'the redirect cannot be read' }
  if (url.protocol !== `${request.scheme}:`)
    return { refusal: `the redirect leads to ${printableText(url.protocol.slice(0, -1))} and is not followed` }
  const leadsTo = url.port === '' ? DEFAULT_PORTS[request.scheme] : Number(url.port)
  // A server behind a port mapping uses the port that its users see.
  const sameAsAsked = url.host === new URL(baseOf(request)).host
  if (leadsTo !== port && !sameAsAsked) return { refusal: `the redirect leads to port ${leadsTo} and is not followed` }
  return {
    request: {
      ...rewriteMethod(request, status),
      host: url.host,
      path: `${url.pathname}${url.search}`,
      headers: headersFor(request, url),
    },
  }
}

const REDIRECT_STATUSES: ReadonlySet<number> = new Set([301, 302, 303, 307, 308])

const DEFAULT_PORTS = { http: 80, https: 443 }

function baseOf({ scheme, host, path }: HttpRequest): string {
  return `${scheme}://${host}${path}`
}

/** 303 changes every method except HEAD to GET. 301 and 302 do so for POST, as in browsers. */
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
