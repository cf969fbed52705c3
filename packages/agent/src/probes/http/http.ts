import {
  DEFAULT_PORTS,
  type HttpCheck,
  type HttpRequestCheck,
  type HttpsCheck,
  type StatusRange,
} from '@windrose/health'
import { printableText } from '@windrose/text'
import { readLoadFigure } from '../../load/read-load-figure.ts'
import type { Attempt } from '../attempt.ts'
import { succeedWith } from '../connection.ts'
import { matchPassive, matchPattern } from '../match-pattern.ts'
import type { Probing } from '../probing.ts'
import { reuseConnection } from '../reusable-connection.ts'
import { acceptDates, type Connection, tlsRequestOf } from '../tls/connection.ts'
import { type HttpHead, type HttpRequest, hostOf } from './exchange.ts'
import { exchangeHttp1 } from './http1-exchange.ts'
import { exchangeHttp2 } from './http2.ts'

/** Sends the check's request and checks the response, after following redirects. */
export function probeHttp(probing: Probing, check: HttpCheck | HttpsCheck): void {
  ask(probing, check, firstRequest(probing, check), check.redirects ?? 0)
}

/** Each redirect uses a new connection to the same address. */
function ask(probing: Probing, check: HttpCheck | HttpsCheck, request: HttpRequest, redirectsLeft: number): void {
  const { attempt } = probing
  const alpn = check.version === '2' ? 'h2' : undefined
  const tls =
    check.type === 'https' ? { readsDate: true, ...tlsRequestOf(check, request.host, probing, alpn) } : undefined
  reuseConnection(probing, check, tls, (connection, keep) => {
    const { socket, dates } = connection
    let { concern } = connection
    let head: HttpHead
    const exchange = check.version === '2' ? exchangeHttp2 : exchangeHttp1
    exchange(attempt, socket, request, {
      bodyLimit: check.bodyLimit,
      keep,
      onHead: (received) => {
        head = received
        attempt.isRateLimited = head.status === TOO_MANY_REQUESTS
        if (dates !== undefined) {
          const checked = dates.checkAgainst(Date.parse(headerText(head, 'date') ?? ''))
          if (!acceptDates(attempt, checked)) return false
          concern = { text: checked.reason }
        }
        // A connection can be kept only after the whole response, also a failing one.
        if (keep !== undefined || isIn(head.status, wantedStatuses(check)) || mayBePassive(check, head)) return true
        followOrFail(probing, check, { request, head, redirectsLeft })
        return false
      },
      onBody: (body) => {
        if (mayBePassive(check, head) && matchPassive(attempt, check.passiveWhen!, body)) {
          // A standby of Vault responds with 429, and does not ask for fewer requests by that.
          attempt.isRateLimited = false
          succeedWith(attempt, `status ${head.status}, passive`, { concern }, { isPassive: true })
        } else if (isIn(head.status, wantedStatuses(check))) checkResponse(probing, check, { head, body, concern })
        else if (!attempt.isOver) followOrFail(probing, check, { request, head, redirectsLeft })
      },
    })
  })
}

function mayBePassive({ passiveWhen }: HttpRequestCheck, { status }: HttpHead): boolean {
  return passiveWhen !== undefined && (passiveWhen.status === undefined || isIn(status, passiveWhen.status))
}

/** RFC 6585 section 4. */
const TOO_MANY_REQUESTS = 429

interface UnwantedAnswer {
  readonly request: HttpRequest
  readonly head: HttpHead
  readonly redirectsLeft: number
}

function followOrFail(probing: Probing, check: HttpCheck | HttpsCheck, answer: UnwantedAnswer): void {
  const { request, head, redirectsLeft } = answer
  const { status } = head
  const redirect = redirectOf(request, status, headerText(head, 'location'), check.port)
  if (redirect !== undefined && 'request' in redirect && redirectsLeft > 0) {
    // Start the next connection only after this one is closed.
    setImmediate(() => ask(probing, check, redirect.request, redirectsLeft - 1))
    return
  }
  const wanted = wantedStatuses(check).map(printRange).join(', ')
  const reason = `status ${status}, expected ${wanted}${redirectNote(check, status, redirect)}`
  if (status >= 500) probing.attempt.failByServerError(reason)
  else probing.attempt.fail(reason)
}

function redirectNote(
  { redirects = 0 }: HttpCheck | HttpsCheck,
  status: number,
  redirect: ReturnType<typeof redirectOf>,
): string {
  if (redirects === 0) return status >= 300 && status <= 399 ? ' (redirects are not followed)' : ''
  if (redirect === undefined) return ''
  return 'refusal' in redirect ? ` (${redirect.refusal})` : ` (more than ${redirects} redirects)`
}

interface WantedAnswer {
  readonly head: HttpHead
  readonly body: Buffer
  readonly concern: Connection['concern']
}

function checkResponse(
  { attempt }: Probing,
  check: HttpCheck | HttpsCheck,
  { head, body, concern }: WantedAnswer,
): void {
  const status = `status ${head.status}`
  const header = (name: string) => headerText(head, name)
  const missed = missedExpectation(attempt, check, header, body)
  if (missed !== undefined) {
    attempt.fail(`${status}, but ${missed}`)
    return
  }
  const isDegraded = check.degradedStatus !== undefined && isIn(head.status, check.degradedStatus)
  const isCut = body.length >= check.bodyLimit
  const load = check.load === undefined ? undefined : readLoadFigure(check.load, { header, body, isCut })
  succeedWith(attempt, status, { concern }, { degraded: isDegraded, ...(load && { load }) })
}

function firstRequest(probing: Probing, check: HttpCheck | HttpsCheck): HttpRequest {
  // Headers of the check replace default headers, whatever their case.
  const { host, ...own } = Object.fromEntries(
    Object.entries(check.headers).map(([name, value]) => [name.toLowerCase(), value]),
  )
  const withPort = (name: string): string => hostOf(name, check.port, DEFAULT_PORTS[check.type])
  return {
    method: check.method,
    scheme: check.type,
    host: host ?? (probing.host ? withPort(probing.host) : (check.host ?? withPort(probing.name))),
    path: check.path,
    headers: { accept: '*/*', 'user-agent': 'windrose-agent', ...authorizationOf(probing, check), ...own },
    body: check.body,
  }
}

/** RFC 7617 and RFC 6750. */
function authorizationOf({ surroundings }: Probing, { auth }: HttpCheck | HttpsCheck): { authorization?: string } {
  if (auth === undefined) return {}
  const secret = surroundings.localFiles.secretOf(auth.scheme === 'bearer' ? auth.tokenFile : auth.passwordFile)
  if (auth.scheme === 'bearer') return { authorization: `Bearer ${secret}` }
  return { authorization: `Basic ${Buffer.from(`${auth.user}:${secret}`).toString('base64')}` }
}

function headerText({ headers }: HttpHead, name: string): string | undefined {
  const value = headers[name]
  return Array.isArray(value) ? value.join(', ') : value?.toString()
}

function wantedStatuses({ expectStatus, degradedStatus = [] }: HttpCheck | HttpsCheck): readonly StatusRange[] {
  return [...expectStatus, ...degradedStatus]
}

function isIn(status: number, ranges: readonly StatusRange[]): boolean {
  return ranges.some(([from, to]) => from <= status && status <= to)
}

function printRange([from, to]: StatusRange): string {
  return from === to ? `${from}` : `${from}-${to}`
}

/**
 * The first expectation that a response with an accepted status does not meet; undefined if it meets all. Ends the attempt if a
 * pattern takes too long.
 */
function missedExpectation(
  attempt: Attempt,
  { expectHeaders = [], expectBody, expectBodyMatches, bodyLimit }: HttpRequestCheck,
  headerText: (name: string) => string | undefined,
  body: Buffer,
): string | undefined {
  for (const { name, absent = false, equals, matches } of expectHeaders) {
    const header = `the header ${name}`
    const value = headerText(name.toLowerCase())
    if (absent !== (value === undefined)) return `${header} is ${absent ? 'present' : 'missing'}`
    if (value === undefined) continue
    if (equals !== undefined && value !== equals) return `${header} is not as expected`
    if (matches !== undefined && !matchPattern(attempt, matches, value, header)) return `${header} does not match`
  }
  const encoding = headerText('content-encoding') ?? ''
  const part = body.length < bodyLimit ? 'the body' : `the first ${bodyLimit} bytes of the body`
  const where = encoding === '' ? part : `${part}, which is encoded as ${encoding}`
  if (expectBody !== undefined && !body.includes(expectBody)) return `the expected text is not in ${where}`
  if (expectBodyMatches === undefined) return undefined
  const isMatch = matchPattern(attempt, expectBodyMatches, body.toString('utf8'), 'the body')
  return isMatch ? undefined : `the pattern does not match in ${where}`
}

/** The request that follows a redirect, or why the redirect is not followed. */
type Redirect = { readonly request: HttpRequest } | { readonly refusal: string }

/**
 * The next request after a response with a redirect status (RFC 9110 section 15.4); undefined for other statuses, or without a
 * Location header.
 *
 * It goes to the address and port of the check, whatever host the redirect names. Redirects to another scheme or port are not
 * followed, because the result would reveal nothing about this endpoint.
 */
function redirectOf(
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
