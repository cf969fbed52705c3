import { X509Certificate } from 'node:crypto'

/** A certificate that a check trusts. */
export interface Authority {
  readonly certificate: X509Certificate
  /** The block as it was written, with its trust settings. */
  readonly pem: string
  /** Whether it is a TRUSTED CERTIFICATE of OpenSSL, which can allow or forbid purposes. */
  readonly hasTrustSettings: boolean
}

/** Reads the certificates of a PEM file (RFC 7468), under each label that OpenSSL knows. Skips all other text. */
export function readPemAuthorities(text: string): Authority[] {
  return [...text.matchAll(BLOCK)].flatMap(([pem, label]) => {
    try {
      return { certificate: new X509Certificate(pem), pem, hasTrustSettings: label === 'TRUSTED CERTIFICATE' }
    } catch {
      // One damaged certificate must not take the others of a bundle with it.
      return []
    }
  })
}

const BLOCK = /-----BEGIN ((?:TRUSTED |X509 )?CERTIFICATE)-----[^-]+-----END \1-----/g

/**
 * Leaves out cross-signatures that form a circle, if their authority is also there as a root. Undefined if a circle remains.
 * Node follows the issuers in its store until it finds a root, so a circle would hang the thread (seen with 20.20 and 24.24).
 */
export function withoutCircles(authorities: readonly Authority[]): readonly Authority[] | undefined {
  const roots = authorities.filter(isRoot).map(({ certificate }) => certificate)
  const hasRoot = ({ certificate }: Authority): boolean =>
    roots.some((root) => root.subject === certificate.subject && root.publicKey.equals(certificate.publicKey))
  const needless = new Set(findCircling(authorities).filter(hasRoot))
  const kept = authorities.filter((authority) => !needless.has(authority))
  return findCircling(kept).length === 0 ? kept : undefined
}

function isRoot({ certificate }: Authority): boolean {
  return certificate.checkIssued(certificate)
}

/** The authorities from which issuers can be followed without end. */
function findCircling(authorities: readonly Authority[]): readonly Authority[] {
  for (let left = authorities.filter((authority) => !isRoot(authority)); ;) {
    const bySubject = Map.groupBy(left, ({ certificate }) => certificate.subject)
    const issued = left.filter(({ certificate }) =>
      bySubject.get(certificate.issuer)?.some((issuer) => certificate.checkIssued(issuer.certificate)),
    )
    if (issued.length === left.length) return left
    left = issued
  }
}
