import type { Socket } from 'node:net'
import {
  DEFAULT_PORTS,
  type HttpCheck,
  type HttpRequestCheck,
  type HttpsCheck,
  type StatusRange,
  type TlsOptions,
} from '@windrose/health'
import { readLoadFigure } from '../../load/read-load-figure.ts'
import type { ProbeAttempt } from '../attempt.ts'
import { succeedWith } from '../connection.ts'
import { matchPassive, matchPattern } from '../match-pattern.ts'
import type { Probing } from '../probing.ts'
import { type KeepConnection, reuseConnection } from '../reusable-connection.ts'
import { acceptDates, type Connection, tlsRequestOf } from '../tls/connection.ts'
import { formatAuthority, type HttpHead, type HttpRequest } from './exchange.ts'
import { exchangeHttp1 } from './http1-exchange.ts'
import { exchangeHttp2 } from './http2.ts'
import { countAllowedRedirects, type Redirect, type RedirectHop, readRedirect, sharesConnection } from './redirect.ts'

/** Sends the check's request and checks the response, after following redirects. */
export function probeHttp(probing: Probing, check: HttpCheck | HttpsCheck): void {
  connect(probing, check, { request: firstRequest(probing, check), port: check.port, count: 0 })
}

/** An open connection of a probe. */
interface Link {
  readonly connection: Connection
  /** Present if the next probe wants the connection. */
  readonly keep: KeepConnection | undefined
}

/**
 * The settings of TLS after a redirect. An `http` check has no settings for TLS, so after a redirect to https it is as strict as a browser.
 */
const VERIFIED: TlsOptions = { verify: true }

function connect(probing: Probing, check: HttpCheck | HttpsCheck, hop: RedirectHop): void {
  const { request, port } = hop
  const alpn = check.version === '2' ? 'h2' : undefined
  const options = check.type === 'https' ? check : VERIFIED
  const tls =
    request.scheme === 'https' ? { readsDate: true, ...tlsRequestOf(options, request.host, probing, alpn) } : undefined
  reuseConnection(probing, port === check.port ? check : { ...check, port }, tls, (connection, keep) =>
    ask(probing, check, hop, { connection, keep }),
  )
}

function ask(probing: Probing, check: HttpCheck | HttpsCheck, hop: RedirectHop, link: Link): void {
  const { attempt } = probing
  const { socket, dates } = link.connection
  let { concern } = link.connection
  let head: HttpHead
  let redirect: Redirect | undefined
  let isOpen = false
  const exchange = check.version === '2' ? exchangeHttp2 : exchangeHttp1
  const noteOpen = (): void => {
    isOpen = true
  }
  exchange(attempt, socket, hop.request, {
    bodyLimit: check.bodyLimit,
    keep: link.keep !== undefined || hop.count < countAllowedRedirects(check) ? noteOpen : undefined,
    onLost: () => attempt.mayReconnect && reconnect(probing, check, hop, socket),
    onHead: (received) => {
      head = received
      attempt.mayReconnect = false
      attempt.isRateLimited = head.status === TOO_MANY_REQUESTS
      attempt.showsLife = head.status < 500
      if (dates !== undefined) {
        const checked = dates.checkAgainst(Date.parse(headerText(head, 'date') ?? ''))
        if (!acceptDates(attempt, checked)) return false
        concern = { text: checked.reason }
      }
      if (isIn(head.status, wantedStatuses(check))) return true
      redirect = readRedirect(check, hop, head.status, headerText(head, 'location'))
      if (mayBePassive(check, head) || (redirect !== undefined && 'foreignHost' in redirect)) return true
      const next = findNext(redirect)
      // A connection can be used again only after the whole response, also a failing one.
      if (next === undefined ? link.keep !== undefined : sharesConnection(hop, next)) return true
      if (next === undefined) failByStatus(attempt, check, head.status, redirect)
      else reconnect(probing, check, next, socket)
      return false
    },
    onBody: (body) => {
      const isPassive = mayBePassive(check, head) && matchPassive(attempt, check.passiveWhen!, body)
      if (attempt.isOver) return
      const next = isPassive ? undefined : findNext(redirect)
      if (next !== undefined && isOpen && sharesConnection(hop, next)) return askAgain(probing, check, next, link)
      if (next !== undefined) return reconnect(probing, check, next, socket)
      if (isOpen) link.keep?.()
      if (isPassive) {
        // A standby of Vault responds with 429, and does not ask for fewer requests by that.
        attempt.isRateLimited = false
        succeedWith(attempt, `status ${head.status}, passive`, { concern }, { isPassive: true })
      } else if (redirect !== undefined && 'foreignHost' in redirect)
        checkResponse(probing, check, { head, body, concern, foreignHost: redirect.foreignHost })
      else if (isIn(head.status, wantedStatuses(check))) checkResponse(probing, check, { head, body, concern })
      else failByStatus(attempt, check, head.status, redirect)
    },
  })
}

function findNext(redirect: Redirect | undefined): RedirectHop | undefined {
  return redirect !== undefined && 'next' in redirect ? redirect.next : undefined
}

/** Follows a redirect on the same connection. A simple HTTP/1 server may close that without saying so, and then gets a new one. */
function askAgain(probing: Probing, check: HttpCheck | HttpsCheck, hop: RedirectHop, link: Link): void {
  probing.attempt.showsLife = false
  probing.attempt.mayReconnect = check.version !== '2'
  ask(probing, check, hop, link)
}

/** Follows a redirect on a new connection. The next probe cannot begin there, so it is not kept. */
function reconnect(probing: Probing, check: HttpCheck | HttpsCheck, hop: RedirectHop, old: Socket): void {
  const { attempt } = probing
  attempt.showsLife = false
  attempt.mayReconnect = false
  old.destroy()
  // Start the next connection only after this one is closed.
  setImmediate(() => attempt.isOver || connect({ ...probing, reuse: undefined }, check, hop))
}

function mayBePassive({ passiveWhen }: HttpRequestCheck, { status }: HttpHead): boolean {
  return passiveWhen !== undefined && (passiveWhen.status === undefined || isIn(status, passiveWhen.status))
}

/** RFC 6585 section 4. */
const TOO_MANY_REQUESTS = 429

function failByStatus(
  attempt: ProbeAttempt,
  check: HttpCheck | HttpsCheck,
  status: number,
  redirect: Redirect | undefined,
): void {
  const wanted = wantedStatuses(check).map(formatRange).join(', ')
  const reason = `status ${status}, expected ${wanted}${redirectNote(check, status, redirect)}`
  if (status >= 500) attempt.failByServerError(reason, status)
  else attempt.fail(reason)
}

function redirectNote(check: HttpCheck | HttpsCheck, status: number, redirect: Redirect | undefined): string {
  if (countAllowedRedirects(check) === 0) return status >= 300 && status <= 399 ? ' (redirects are not followed)' : ''
  return redirect !== undefined && 'refusal' in redirect ? ` (${redirect.refusal})` : ''
}

interface WantedAnswer {
  readonly head: HttpHead
  readonly body: Buffer
  readonly concern: Connection['concern']
  /** Of a redirect that passes: where it leads. */
  readonly foreignHost?: string
}

function checkResponse(
  { attempt }: Probing,
  check: HttpCheck | HttpsCheck,
  { head, body, concern, foreignHost }: WantedAnswer,
): void {
  const status = `status ${head.status}${foreignHost === undefined ? '' : ` to ${foreignHost}`}`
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
  const withPort = (name: string): string => formatAuthority(name, check.port, DEFAULT_PORTS[check.type])
  return {
    method: check.method,
    scheme: check.type,
    host: host ?? (probing.host ? withPort(probing.host) : (check.host ?? withPort(probing.name))),
    path: check.path,
    headers: { accept: '*/*', 'user-agent': 'windrose-agent', ...authorizationOf(probing, check), ...own },
    body: check.body,
  }
}

/** The Authorization header of a check (RFC 7617 and RFC 6750). */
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

function formatRange([from, to]: StatusRange): string {
  return from === to ? `${from}` : `${from}-${to}`
}

/**
 * The first expectation that a response with an accepted status does not meet; undefined if it meets all. Ends the attempt if a
 * pattern takes too long.
 */
function missedExpectation(
  attempt: ProbeAttempt,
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
