import { X509Certificate } from 'node:crypto'
import { getCACertificates, setDefaultCACertificates } from 'node:tls'

let isDone = false

/**
 * Adds the root authorities of this machine, such as a company's own, to those that this thread trusts by default. Node.js knows only
 * its own list. The first call reads the machine's files, and later ones do nothing.
 */
export function trustMachineAuthorities(): void {
  if (isDone) return
  isDone = true
  const known = getCACertificates('default')
  const seen = new Set(known.map(withoutSpace))
  const added = [...new Set(getCACertificates('system'))].filter((pem) => !seen.has(withoutSpace(pem)) && isRoot(pem))
  if (added.length > 0) setDefaultCACertificates([...known, ...added])
}

function withoutSpace(pem: string): string {
  return pem.replace(/\s/g, '')
}

/** Authorities that sign each other in a circle would hang the thread, because Node.js follows issuers until it finds a root. */
function isRoot(pem: string): boolean {
  const certificate = new X509Certificate(pem)
  return certificate.checkIssued(certificate)
}
