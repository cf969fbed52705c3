import { isIP } from 'node:net'
import { checkServerIdentity, type PeerCertificate } from 'node:tls'
import { EXPIRY_CONCERN_DAYS } from '@windrose/health'
import { formatFirst, printableText } from '@windrose/text'

/** The time during which one certificate of a chain is valid, in epoch milliseconds. */
export interface CertificateTerm {
  readonly from: number
  readonly to: number
  /** The name of a CA certificate; undefined for the server's own. */
  readonly authority: string | undefined
}

/**
 * Checks that a certificate is for a name, like `checkServerIdentity`. As in curl, a certificate without alternative names may have an
 * address as its common name.
 */
export function checkCertificateName(name: string, certificate: PeerCertificate): Error | undefined {
  const isOwnAddress = isIP(name) !== 0 && certificate.subjectaltname === undefined && certificate.subject?.CN === name
  return isOwnAddress ? undefined : checkServerIdentity(name, certificate)
}

/**
 * A warning about the first certificate of a chain to expire, of those with fewer than `minDaysLeft`. The default is two weeks, at
 * most a sixth of each certificate's lifetime: programs renew when a third or a fifth is left, so by then a renewal is overdue.
 */
export function findExpiry(
  terms: readonly CertificateTerm[],
  minDaysLeft: number | undefined,
  timeMs: number,
): string | undefined {
  if (minDaysLeft === 0) return undefined
  const marginMs = ({ from, to }: CertificateTerm): number =>
    minDaysLeft === undefined ? Math.min(EXPIRY_CONCERN_DAYS * DAY_MS, (to - from) / 6) : minDaysLeft * DAY_MS
  const [first] = terms.filter((term) => term.to - timeMs < marginMs(term)).sort((a, b) => a.to - b.to)
  if (first === undefined) return undefined
  const which = first.authority === undefined ? 'certificate' : `CA certificate "${printableText(first.authority, 64)}"`
  return `${which} ${first.to < timeMs ? 'expired' : 'expires'} on ${formatUtcDay(first.to)}`
}

const DAY_MS = 24 * 3600 * 1000

/** Why a certificate is not valid for the name. `error` is the code of OpenSSL or of the name check. */
export function explainCertificateError(
  certificate: Pick<PeerCertificate, 'valid_from' | 'valid_to' | 'subject' | 'subjectaltname'>,
  error: string,
  name: string,
  timeMs: number,
): string {
  switch (error) {
    case 'CERT_HAS_EXPIRED': {
      // The error code does not show which certificate of the chain has expired.
      const expiresAt = Date.parse(certificate.valid_to)
      return expiresAt <= timeMs
        ? `certificate expired on ${formatUtcDay(expiresAt)}`
        : 'a CA certificate in the chain has expired'
    }
    case 'CERT_NOT_YET_VALID':
      return `certificate is not valid before ${formatUtcDay(Date.parse(certificate.valid_from))}`
    case 'ERR_TLS_CERT_ALTNAME_INVALID':
      return `certificate is for ${formatNames(certificate)}, not ${name}`
    case 'DEPTH_ZERO_SELF_SIGNED_CERT':
      return 'certificate is self-signed'
    case 'SELF_SIGNED_CERT_IN_CHAIN':
    case 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY':
      return 'certificate is signed by an unknown authority'
    case 'UNABLE_TO_VERIFY_LEAF_SIGNATURE':
      return 'certificate is signed by an unknown authority, or the server omits an intermediate certificate'
    default:
      return `certificate refused: ${error.toLowerCase().replaceAll('_', ' ')}`
  }
}

/** The names in a certificate, at most three, because some have hundreds. */
function formatNames(certificate: Pick<PeerCertificate, 'subject' | 'subjectaltname'>): string {
  const names = (certificate.subjectaltname ?? '').split(', ').flatMap((entry) => {
    const [, name] = /^(?:DNS|IP Address):(.+)$/.exec(entry) ?? []
    return name === undefined ? [] : [name]
  })
  if (names.length === 0) return String(certificate.subject?.CN ?? 'no name')
  return formatFirst(names, 3)
}

/** Formats a time as its day in UTC: `2026-05-03`. */
export function formatUtcDay(timeMs: number): string {
  return new Date(timeMs).toISOString().slice(0, 10)
}
