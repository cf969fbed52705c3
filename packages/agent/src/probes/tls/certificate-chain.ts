import { X509Certificate } from 'node:crypto'
import type { DetailedPeerCertificate } from 'node:tls'
import type { Authority } from './authorities.ts'
import type { CertificateTerm } from './certificate.ts'
import type { Validity } from './certificate-dates.ts'

/** Finds the chain of a server's certificate. Node does not show the one that OpenSSL has verified, so it is built again. */
export class CertificateChains {
  readonly #readAuthorities: () => readonly Authority[]
  #authorities: readonly Authority[] | undefined
  /**
   * A cache of terms, by the fingerprints of the certificates. Parsing them and checking signatures would double the cost of a handshake.
   */
  readonly #terms = new Map<string, readonly CertificateTerm[]>()

  constructor(readAuthorities: () => readonly Authority[]) {
    this.#readAuthorities = readAuthorities
  }

  /** The terms of the server's certificate and of its issuers. Without a trusted issuer, these are the ones that the server sent. */
  termsOf(leaf: DetailedPeerCertificate): readonly CertificateTerm[] {
    const sent = listSent(leaf)
    const key = sent.map(({ fingerprint256 }) => fingerprint256).join()
    let terms = this.#terms.get(key)
    if (terms === undefined) {
      terms = this.#build(leaf).chain.map(termOf)
      if (this.#terms.size >= REMEMBERED_MAX) this.#terms.clear()
      this.#terms.set(key, terms)
    }
    return terms
  }

  /**
   * When the chain to a trusted authority is valid. Undefined if there is no such chain, or if it has name constraints or trust
   * settings, which are not checked here.
   *
   * OpenSSL reports only its last objection and looks at dates last, so a wrong date hides an unknown authority. Node cannot make it
   * verify at another time.
   */
  validityOf(leaf: DetailedPeerCertificate): Validity | undefined {
    if (leaf.ext_key_usage?.includes(SERVER_AUTH) === false) return undefined
    const { chain, anchor } = this.#build(leaf)
    if (anchor === undefined || anchor.hasTrustSettings) return undefined
    if (chain.some(({ raw, ca }, i) => raw.includes(NAME_CONSTRAINTS) || (i > 0 && !ca))) return undefined
    const terms = chain.map(termOf)
    const from = Math.max(...terms.map((term) => term.from))
    const to = Math.min(...terms.map((term) => term.to))
    return from <= to ? { from, to } : undefined
  }

  #build(leaf: DetailedPeerCertificate): ReturnType<typeof buildChain> {
    this.#authorities ??= this.#readAuthorities()
    return buildChain(readSentCertificates(leaf), this.#authorities)
  }
}

/**
 * Builds the chain from the sent certificates to a trusted authority. Like OpenSSL, takes a trusted issuer before one that was sent, and
 * stops there. So an unused cross-signature is left out.
 */
export function buildChain(
  sent: readonly X509Certificate[],
  authorities: readonly Authority[],
): { chain: X509Certificate[]; anchor: Authority | undefined } {
  const chain: X509Certificate[] = []
  for (const certificate of sent) {
    const below = chain.at(-1)
    if (below !== undefined && !hasIssued(certificate, below)) break
    chain.push(certificate)
    // A file may have an authority twice, as it was and renewed. OpenSSL takes the one that is valid.
    const [anchor] = authorities
      .filter((authority) => hasIssued(authority.certificate, certificate))
      .sort((a, b) => Date.parse(b.certificate.validTo) - Date.parse(a.certificate.validTo))
    if (anchor !== undefined)
      return { chain: anchor.certificate.raw.equals(certificate.raw) ? chain : [...chain, anchor.certificate], anchor }
  }
  // If only the server's own certificate is trusted, OpenSSL ignores all above it.
  const anchor = authorities.find(({ certificate }) => chain[0]?.raw.equals(certificate.raw))
  return { chain: anchor === undefined ? chain : chain.slice(0, 1), anchor }
}

/** The certificate of a server, followed by its issuers. */
export function readSentCertificates(leaf: DetailedPeerCertificate): X509Certificate[] {
  return listSent(leaf).map(({ raw }) => new X509Certificate(raw))
}

const CHAIN_LIMIT = 10
const REMEMBERED_MAX = 10_000
/** RFC 5280 section 4.2.1.12. */
const SERVER_AUTH = '1.3.6.1.5.5.7.3.1'
/** The object identifier 2.5.29.30 in DER (RFC 5280 section 4.2.1.10). */
const NAME_CONSTRAINTS = Buffer.from('0603551d1e', 'hex')

/** Node links each certificate to its issuer, in whatever order they were sent, and a root to itself. */
function listSent(leaf: DetailedPeerCertificate): DetailedPeerCertificate[] {
  const sent: DetailedPeerCertificate[] = []
  for (
    let certificate = leaf;
    certificate?.raw && !sent.includes(certificate) && sent.length < CHAIN_LIMIT;
    certificate = certificate.issuerCertificate
  )
    sent.push(certificate)
  return sent
}

function hasIssued(issuer: X509Certificate, certificate: X509Certificate): boolean {
  // This is false for an issuer whose key OpenSSL cannot read, so `publicKey` does not throw.
  return certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey)
}

/** The common name of a certificate, or its whole subject if it has none. */
export function commonNameOf({ subject = '' }: X509Certificate): string {
  return /^CN=(.*)$/m.exec(subject)?.[1] ?? subject
}

function termOf(certificate: X509Certificate, position: number): CertificateTerm {
  const authority = position === 0 ? undefined : commonNameOf(certificate)
  return { from: Date.parse(certificate.validFrom), to: Date.parse(certificate.validTo), authority }
}
