import type { X509Certificate } from 'node:crypto'
import { isIP, type Socket } from 'node:net'
import { checkServerIdentity, connect, type TLSSocket } from 'node:tls'
import { NOT_BEFORE_MS, type TlsOptions } from '@windrose/health'
import type { Attempt } from '../attempt.ts'
import { endWithError, isHangUp } from '../error-reason.ts'
import type { Probing } from '../probing.ts'
import { type CertificateResult, checkCertificate } from './certificate.ts'
import { validityOfChain } from './certificate-chain.ts'
import { checkDates, type DatesResult, isClockWrong, type ProberClock, UNKNOWN_DATES } from './certificate-dates.ts'

/** A connection on which application data can be sent. */
export interface Connection {
  readonly socket: Socket
  /** A warning about the certificate, for example that it expires soon. */
  readonly concern: string | undefined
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
    if (!lower.writable) return void attempt.fail(HUNG_UP)
    shakeHands(probing, lower, request, (connection) => {
      onDone?.()
      onOpen(connection)
    })
  }
  if (surroundings.handshakes === undefined) begin()
  else surroundings.handshakes.enter(attempt, probing.site ?? '', begin)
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
  const socket = connect({
    socket: lower,
    // SNI allows only names, no addresses (RFC 6066 section 3).
    ...(isIP(name) === 0 ? { servername: name } : {}),
    ...(alpn === undefined ? {} : { ALPNProtocols: [alpn] }),
    secureContext: trusted.context,
    checkServerIdentity: (_, certificate) => checkServerIdentity(name, certificate),
    // The certificate is checked below, where the reason can be reported in full.
    rejectUnauthorized: false,
  })
  attempt.hold(socket)
  let handshaken = false
  socket.on('error', (error) => {
    if (!handshaken && isHangUp(error)) attempt.fail(HUNG_UP)
    else endWithError(attempt, error)
  })
  const open = (findings: Omit<Connection, 'socket'>) => {
    if (alpn !== undefined && socket.alpnProtocol !== alpn) attempt.fail(`the server does not offer ${alpn} by ALPN`)
    else onOpen({ socket, ...findings })
  }
  const finish = () => {
    if (attempt.isOver) return
    const demand = { name, minDaysLeft: request.options.minDaysLeft, authorities: trusted.authorities }
    const clock = { timeMs: surroundings.now(), isDoubted: surroundings.isClockDoubted?.() ?? false }
    const result = request.options.verify ? checkPeer(socket, demand, clock) : NOT_VERIFIED
    if ('problem' in result) {
      if (result.problem === undefined) open({ concern: result.concern })
      else attempt.fail(result.problem)
    } else if (request.readsDate && result.isExcusable) open({ concern: undefined, dates: result })
    else {
      const dates = result.checkAgainst(Number.NaN)
      if (acceptDates(attempt, dates)) open({ concern: dates.reason })
    }
  }
  socket.once('secureConnect', () => {
    handshaken = true
    // Node crashes if the underlying socket is destroyed during the last event of the handshake (seen with 20.20).
    setImmediate(finish)
  })
}

/** Ends the probe unless the dates are good enough. Returns whether it goes on. */
export function acceptDates(attempt: Attempt, { outcome, reason }: DatesResult): boolean {
  if (outcome === 'failure') attempt.fail(reason)
  else if (outcome === 'inconclusive') attempt.giveUp(reason)
  return outcome === 'success'
}

const NOT_VERIFIED: CertificateResult = { problem: undefined, concern: undefined }

/** Removes the port and the brackets from a Host header: `www.example.org:8443`, `[::1]:8443`. */
function withoutPort(host: string): string {
  return host.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1')
}

interface PeerDemand {
  /** The name that the certificate must be valid for. */
  readonly name: string
  readonly minDaysLeft: number | undefined
  readonly authorities: () => readonly X509Certificate[]
}

/** A certificate whose dates the prober's clock cannot decide. */
interface DoubtedDates {
  /** Whether a reply with the right `Date` would make the certificate valid. */
  readonly isExcusable: boolean
  /** Takes the `Date` of the reply in epoch milliseconds, or NaN. */
  readonly checkAgainst: (replyMs: number) => DatesResult
}

/** Evaluates the certificate of a server after the handshake. */
function checkPeer(socket: TLSSocket, demand: PeerDemand, clock: ProberClock): CertificateResult | DoubtedDates {
  const { name, minDaysLeft } = demand
  // Declared as an Error, but it is the code of OpenSSL or of the name check.
  const error = socket.authorized ? undefined : String(socket.authorizationError)
  const isAboutDates = error === 'CERT_HAS_EXPIRED' || error === 'CERT_NOT_YET_VALID'
  const certificate = socket.getPeerCertificate(isAboutDates)
  const checkAs = (code: string | undefined, timeMs = clock.timeMs) =>
    checkCertificate(certificate, { error: code, name, minDaysLeft }, timeMs)
  // A clock that is behind does not bring back a certificate that had expired when this program was made.
  if (Date.parse(certificate.valid_to) < NOT_BEFORE_MS) return checkAs('CERT_HAS_EXPIRED', NOT_BEFORE_MS)
  if (!isAboutDates || (error === 'CERT_HAS_EXPIRED' && !isClockWrong(clock))) return checkAs(error)
  // Node compares the names only if OpenSSL has no objection.
  if (checkServerIdentity(name, certificate) !== undefined) return checkAs('ERR_TLS_CERT_ALTNAME_INVALID')
  const validity = validityOfChain(socket.getPeerCertificate(true), demand.authorities())
  if (validity === undefined)
    return isClockWrong(clock) ? { isExcusable: false, checkAgainst: () => UNKNOWN_DATES } : checkAs(error)
  const checkAgainst = (replyMs: number) => checkDates(validity, clock, replyMs)
  return { isExcusable: checkAgainst(validity.to).outcome === 'success', checkAgainst }
}
