import type { PeerCertificate } from 'node:tls'
import { EXPIRY_CONCERN_DAYS } from '@windrose/health'
import { printFirst } from '@windrose/text'

export interface CertificateResult {
  /** Set if the certificate is not valid for the name. */
  readonly problem: string | undefined
  /** Set if the certificate is valid but expires soon. */
  readonly concern: string | undefined
}

/** What a certificate is checked against. */
interface CertificateDemand {
  /** The error code of the verification; undefined if it succeeded. */
  readonly error: string | undefined
  /** The name that the certificate must be valid for. */
  readonly name: string
  /** If the certificate expires in fewer days, this is reported. Default: two weeks, at most a third of its lifetime. */
  readonly minDaysLeft: number | undefined
}

export function checkCertificate(
  certificate: Pick<PeerCertificate, 'valid_from' | 'valid_to' | 'subject' | 'subjectaltname'>,
  { error, name, minDaysLeft }: CertificateDemand,
  timeMs: number,
): CertificateResult {
  const expiresAt = Date.parse(certificate.valid_to)
  if (error !== undefined) return { problem: explain(certificate, error, name, timeMs), concern: undefined }
  const usualMs = Math.min(EXPIRY_CONCERN_DAYS * DAY_MS, (expiresAt - Date.parse(certificate.valid_from)) / 3)
  const soon = expiresAt - timeMs < (minDaysLeft === undefined ? usualMs : minDaysLeft * DAY_MS)
  return { problem: undefined, concern: soon ? `certificate expires on ${printDay(expiresAt)}` : undefined }
}

const DAY_MS = 24 * 3600 * 1000

function explain(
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
        ? `certificate expired on ${printDay(expiresAt)}`
        : 'a CA certificate in the chain has expired'
    }
    case 'CERT_NOT_YET_VALID':
      return `certificate is not valid before ${printDay(Date.parse(certificate.valid_from))}`
    case 'ERR_TLS_CERT_ALTNAME_INVALID':
      return `certificate is for ${printNames(certificate)}, not ${name}`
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
function printNames(certificate: Pick<PeerCertificate, 'subject' | 'subjectaltname'>): string {
  const names = (certificate.subjectaltname ?? '').split(', ').flatMap((entry) => {
    const [, name] = /^(?:DNS|IP Address):(.+)$/.exec(entry) ?? []
    return name === undefined ? [] : [name]
  })
  if (names.length === 0) return String(certificate.subject?.CN ?? 'no name')
  return printFirst(names, 3)
}

/** `2026-05-03`, in UTC. */
export function printDay(timeMs: number): string {
  return new Date(timeMs).toISOString().slice(0, 10)
}
