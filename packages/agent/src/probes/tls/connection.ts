import { isIP, type Socket } from 'node:net'
import { connect, type DetailedPeerCertificate, type PeerCertificate, type TLSSocket } from 'node:tls'
import type { TlsOptions } from '@windrose/health'
import { NOT_BEFORE_MS } from '@windrose/system'
import type { ProbeAttempt } from '../attempt.ts'
import { endWithError, isHangUp } from '../error-reason.ts'
import type { ProbeSurroundings, Probing } from '../probing.ts'
import { type CertificateTerm, checkCertificateName, explainCertificateError, findExpiry } from './certificate.ts'
import type { CertificateChains } from './certificate-chain.ts'
import {
  checkCertificateDates,
  type DatesResult,
  isClockWrong,
  type ProberClock,
  UNKNOWN_DATES,
} from './certificate-dates.ts'

/** A connection on which application data can be sent. */
export interface Connection {
  readonly socket: Socket
  /** A warning about the certificate, for example that it expires soon. It follows the clock while the connection is kept. */
  readonly concern: { readonly text: string; readonly isExpiring?: true } | undefined
  /** Set if the certificate is valid only if the `Date` of the reply confirms it. */
  readonly dates?: DoubtedDates
}

/** The TLS settings of a probe. */
export interface TlsRequest {
  readonly options: TlsOptions
  /** The name that the certificate must be valid for, also sent as SNI. */
  readonly name: string
  /** The only application protocol to accept (RFC 7301). */
  readonly alpn?: string | undefined
  /** Whether the caller evaluates `Connection.dates` by the `Date` of the reply. */
  readonly readsDate?: boolean
}

/**
 * The TLS settings of a check. The name is the configured server name, otherwise that of the Host header, otherwise the
 * endpoint's.
 */
export function tlsRequestOf(
  options: TlsOptions,
  host: string | undefined,
  probing: Probing,
  alpn?: string,
): TlsRequest {
  return { options, name: options.serverName ?? (host === undefined ? probing.name : withoutPort(host)), alpn }
}

/**
 * Does the TLS handshake on an open connection and checks the certificate. `onOpen` is called once, or never if the probe ends
 * earlier.
 */
export function startTls(
  probing: Probing,
  lower: Socket,
  request: TlsRequest,
  onOpen: (connection: Connection) => void,
): void {
  const { attempt, surroundings } = probing
  const begin = (onDone?: () => void): void => {
    if (!lower.writable) return void attempt.fail(HUNG_UP, 'closed')
    shakeHands(probing, lower, request, (connection) => {
      onDone?.()
      probing.onHandshake?.()
      onOpen(connection)
    })
  }
  if (surroundings.handshakes === undefined) begin()
  else surroundings.handshakes.enter(attempt, probing, begin)
}

const HUNG_UP = 'connection closed during the TLS handshake'

function shakeHands(
  probing: Probing,
  lower: Socket,
  request: TlsRequest,
  onOpen: (connection: Connection) => void,
): void {
  const { attempt, surroundings } = probing
  const { name, alpn } = request
  const trusted = surroundings.trust(request.options)
  if ('problem' in trusted) {
    attempt.giveUp(trusted.problem)
    return
  }
  attempt.waitingFor = 'no TLS handshake'
  const seen: Seen = { chain: undefined }
  const socket = connect({
    socket: lower,
    // SNI allows only names, no addresses (RFC 6066 section 3).
    ...(isIP(name) === 0 ? { servername: name } : {}),
    ...(alpn === undefined ? {} : { ALPNProtocols: [alpn] }),
    secureContext: trusted.context,
    checkServerIdentity: checkIdentity(name, seen),
    // The certificate is checked below, where the reason can be reported in full.
    rejectUnauthorized: false,
  })
  attempt.hold(socket)
  let handshaken = false
  attempt.onError(socket, (error) => {
    if (!handshaken && isHangUp(error)) attempt.fail(HUNG_UP, 'closed')
    else endWithError(attempt, error)
  })
  const open = (connection: Connection) => {
    if (alpn !== undefined && socket.alpnProtocol !== alpn) attempt.fail(`the server does not offer ${alpn} by ALPN`)
    else onOpen(connection)
  }
  const finish = () => {
    if (attempt.isOver) return
    const { verify, minDaysLeft } = request.options
    const clock = { timeMs: surroundings.now(), isDoubted: surroundings.isClockDoubted?.() ?? false }
    const readChain = () => seen.chain ?? socket.getPeerCertificate(true)
    // The default of `min_days_left` would degrade endpoints whose operators have chosen to ignore the certificate.
    const readUnverified = () => ({ terms: minDaysLeft ? trusted.chains.termsOf(readChain()) : [] })
    const result = verify ? checkPeer(socket, readChain(), name, trusted.chains, clock) : readUnverified()
    // A kept connection would hold the chain in memory.
    seen.chain = undefined
    if ('problem' in result) attempt.fail(result.problem)
    else if ('terms' in result) open(withExpiry(socket, result.terms, minDaysLeft, surroundings))
    else if (request.readsDate && result.isExcusable) open({ socket, concern: undefined, dates: result })
    else {
      const dates = result.checkAgainst(Number.NaN)
      if (acceptDates(attempt, dates)) open({ socket, concern: { text: dates.reason } })
    }
  }
  socket.once('secureConnect', () => {
    handshaken = true
    // Node crashes if the underlying socket is destroyed during the last event of the handshake (seen with 20.20).
    setImmediate(finish)
  })
}

interface Seen {
  chain: DetailedPeerCertificate | undefined
}

/** Makes the callback that checks the server's name. The socket keeps this function, so it must not be made where the probe is in scope. */
function checkIdentity(name: string, seen: Seen): (host: string, certificate: PeerCertificate) => Error | undefined {
  return (_, certificate) => {
    // Node passes the whole chain, and reading it again would take up to a millisecond.
    seen.chain = certificate as DetailedPeerCertificate
    return checkCertificateName(name, certificate)
  }
}

/** Ends the probe unless the dates are good enough. Returns whether it goes on. */
export function acceptDates(attempt: ProbeAttempt, { outcome, reason }: DatesResult): boolean {
  if (outcome === 'failure') attempt.fail(reason)
  else if (outcome === 'inconclusive') attempt.giveUp(reason)
  return outcome === 'success'
}

function withExpiry(
  socket: Socket,
  terms: readonly CertificateTerm[],
  minDaysLeft: number | undefined,
  surroundings: ProbeSurroundings,
): Connection {
  return {
    socket,
    get concern() {
      const text = findExpiry(terms, minDaysLeft, surroundings.now())
      return text === undefined ? undefined : { text, isExpiring: true as const }
    },
  }
}

/** Removes the port and the brackets from a Host header: `www.example.org:8443`, `[::1]:8443`. */
function withoutPort(host: string): string {
  return host.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1')
}

/** A certificate whose dates the prober's clock cannot decide. */
interface DoubtedDates {
  /** Whether a reply with the right `Date` would make the certificate valid. */
  readonly isExcusable: boolean
  /** Takes the `Date` of the reply in epoch milliseconds, or NaN. */
  readonly checkAgainst: (replyMs: number) => DatesResult
}

type PeerResult = { readonly terms: readonly CertificateTerm[] } | { readonly problem: string } | DoubtedDates

/** Evaluates the certificate of a server after the handshake. No probe resumes a session, so the server has sent its chain. */
function checkPeer(
  socket: TLSSocket,
  certificate: DetailedPeerCertificate,
  name: string,
  chains: CertificateChains,
  clock: ProberClock,
): PeerResult {
  const refuse = (code: string, timeMs = clock.timeMs) => ({
    problem: explainCertificateError(certificate, code, name, timeMs),
  })
  // A clock that is behind does not bring back a certificate that had expired when this program was made.
  if (Date.parse(certificate.valid_to) < NOT_BEFORE_MS) return refuse('CERT_HAS_EXPIRED', NOT_BEFORE_MS)
  // Of two copies of an intermediate, Node shows the first. If that has expired, OpenSSL has used the other.
  if (socket.authorized)
    return { terms: chains.termsOf(certificate).filter(({ to }, i) => i === 0 || to >= clock.timeMs) }
  // Declared as an Error, but it is the code of OpenSSL or of the name check.
  const error = String(socket.authorizationError)
  // With a `ca` file, OpenSSL has no code of its own for a certificate that came without its issuer.
  if (error === 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY' && certificate.issuerCertificate === undefined)
    return refuse('UNABLE_TO_VERIFY_LEAF_SIGNATURE')
  if (error !== 'CERT_NOT_YET_VALID' && !(error === 'CERT_HAS_EXPIRED' && isClockWrong(clock))) return refuse(error)
  // Node compares the names only if OpenSSL has no objection.
  if (checkCertificateName(name, certificate) !== undefined) return refuse('ERR_TLS_CERT_ALTNAME_INVALID')
  const validity = chains.validityOf(certificate)
  if (validity === undefined)
    return isClockWrong(clock) ? { isExcusable: false, checkAgainst: () => UNKNOWN_DATES } : refuse(error)
  const checkAgainst = (replyMs: number) => checkCertificateDates(validity, clock, replyMs)
  return { isExcusable: checkAgainst(validity.to).outcome === 'success', checkAgainst }
}
