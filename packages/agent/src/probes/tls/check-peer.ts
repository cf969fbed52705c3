import type { X509Certificate } from 'node:crypto'
import { checkServerIdentity, type TLSSocket } from 'node:tls'
import { NOT_BEFORE_MS } from '@windrose/health'
import { type CertificateResult, checkCertificate } from './certificate.ts'
import { validityOfChain } from './certificate-chain.ts'
import { checkDates, type DatesResult, isClockWrong, type ProberClock, UNKNOWN_DATES } from './certificate-dates.ts'

interface PeerDemand {
  /** The name that the certificate must be valid for. */
  readonly name: string
  readonly minDaysLeft: number | undefined
  readonly authorities: () => readonly X509Certificate[]
}

/** A certificate whose dates the prober's clock cannot decide. */
export interface DoubtedDates {
  /** Whether a reply with the right `Date` would make the certificate valid. */
  readonly isExcusable: boolean
  /** Takes the `Date` of the reply in epoch milliseconds, or NaN. */
  readonly checkAgainst: (replyMs: number) => DatesResult
}

/** Judges the certificate of a server after the handshake. */
export function checkPeer(socket: TLSSocket, demand: PeerDemand, clock: ProberClock): CertificateResult | DoubtedDates {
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
