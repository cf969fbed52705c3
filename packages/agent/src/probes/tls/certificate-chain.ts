import { X509Certificate } from 'node:crypto'
import type { DetailedPeerCertificate } from 'node:tls'
import type { Validity } from './certificate-dates.ts'

/**
 * Follows the signatures from a server's certificate to a trusted authority, and returns when that chain is valid. Undefined if
 * there is no such chain, or if it has name constraints, which are not checked here.
 *
 * OpenSSL reports only its last objection and looks at dates last, so a wrong date hides an unknown authority. Node cannot make it
 * verify at another time.
 */
export function validityOfChain(
  leaf: DetailedPeerCertificate,
  authorities: readonly X509Certificate[],
): Validity | undefined {
  if (leaf.ext_key_usage?.includes(SERVER_AUTH) === false) return undefined
  const chain: X509Certificate[] = []
  for (let sent = leaf; sent !== undefined && chain.length < CHAIN_LIMIT; sent = sent.issuerCertificate) {
    const certificate = new X509Certificate(sent.raw)
    const below = chain.at(-1)
    if (below !== undefined && !hasIssued(certificate, below)) return undefined
    chain.push(certificate)
    const root = authorities.find((one) => one.raw.equals(certificate.raw) || hasIssued(one, certificate))
    if (root !== undefined) return validityOf([...chain, root])
  }
  return undefined
}

export function parseCertificates(pem: string): X509Certificate[] {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []
  return blocks.flatMap((block) => {
    try {
      return [new X509Certificate(block)]
    } catch {
      // OpenSSL does not trust a damaged certificate either.
      return []
    }
  })
}

const CHAIN_LIMIT = 10
/** RFC 5280 section 4.2.1.12. */
const SERVER_AUTH = '1.3.6.1.5.5.7.3.1'
/** The object identifier 2.5.29.30 in DER (RFC 5280 section 4.2.1.10). */
const NAME_CONSTRAINTS = Buffer.from('0603551d1e', 'hex')

function hasIssued(issuer: X509Certificate, certificate: X509Certificate): boolean {
  return issuer.ca && certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey)
}

function validityOf(chain: readonly X509Certificate[]): Validity | undefined {
  if (chain.some(({ raw }) => raw.includes(NAME_CONSTRAINTS))) return undefined
  const from = Math.max(...chain.map(({ validFrom }) => Date.parse(validFrom)))
  const to = Math.min(...chain.map(({ validTo }) => Date.parse(validTo)))
  return from <= to ? { from, to } : undefined
}
