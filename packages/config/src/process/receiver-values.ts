import { X509Certificate } from 'node:crypto'

/** What a file of a receiver holds. A problem never quotes the text, which may be a secret. */
export type ReceiverValue = { readonly value: string } | { readonly problem: string }

/** Reads the URL that notices are posted to. */
export function readReceiverUrl(text: string): ReceiverValue {
  const url = URL.parse(text.trim())
  return url !== null && /^https?:$/.test(url.protocol)
    ? { value: url.href }
    : { problem: 'invalid URL: expected http:// or https://' }
}

/** Reads the `routing_key` of PagerDuty's Events API v2. */
export function readRoutingKey(text: string): ReceiverValue {
  const value = text.trim()
  return /^[!-~]{32}$/.test(value)
    ? { value }
    : { problem: 'invalid routing key: expected only the 32 characters of an integration key for Events API v2' }
}

/** Reads certificates in PEM (RFC 7468). Node.js would take any text, and then trust nobody. */
export function readAuthorities(text: string): ReceiverValue {
  const blocks = [...text.matchAll(/-----BEGIN CERTIFICATE-----([^-]+)-----END CERTIFICATE-----/g)]
  const value = blocks.map(([, base64]) => printCertificate(base64!)).join('')
  return value === ''
    ? { problem: 'no valid certificate: expected PEM, with "-----BEGIN CERTIFICATE-----"' }
    : { value }
}

function printCertificate(base64: string): string {
  try {
    return new X509Certificate(Buffer.from(base64, 'base64')).toString()
  } catch {
    // One damaged certificate must not take the others of a bundle with it.
    return ''
  }
}
