import { X509Certificate } from 'node:crypto'

/** What a file of a receiver holds. A problem never quotes the text, which may be a secret. */
export type ReceiverValue = { readonly value: string } | { readonly problem: string }

/** Reads the URL that notifications are posted to. */
export function readReceiverUrl(text: string): ReceiverValue {
  const url = URL.parse(text.trim())
  if (url !== null && /^https?:$/.test(url.protocol)) return { value: url.href }
  const hint = /^smtps?:$/.test(url?.protocol ?? '') ? '; a mail server needs "url" and "format: email"' : ''
  return { problem: `invalid URL: expected http:// or https://${hint}` }
}

/** Reads the URL of a mail server. */
export function readMailServer(text: string): ReceiverValue {
  const url = URL.parse(text.trim())
  if (url?.username || url?.password) return { problem: 'the URL has a login: move it to "auth"' }
  return url !== null && url.port !== '0' && /^smtps?:\/\/([\w.-]+|\[.+\])(:\d+)?\/?$/.test(url.href)
    ? { value: url.href }
    : { problem: 'invalid mail server: expected smtp:// or smtps:// with a host, and perhaps a port' }
}

/** Reads a file with a URL. The parser of URLs would join two lines, and take a comment as a part of the path. */
export function readUrlFile(text: string): ReceiverValue {
  // Lines of comments may follow the URL.
  const bare = text.replace(/(?<=[\r\n])#.*/g, '')
  return findInnerSpace(bare, 'URL') ?? readReceiverUrl(bare)
}

function findInnerSpace(text: string, what: string): ReceiverValue | undefined {
  const [before] = /^\s*\S+\s+(?=\S)/.exec(text) ?? []
  if (before === undefined) return undefined
  const line = before.split(/\r\n?|\n/).length
  return {
    problem: `invalid ${what}: more text follows white space in line ${line}; keep only one ${what} in the file, without comments`,
  }
}

/** Reads the `routing_key` of PagerDuty's Events API v2. */
export function readRoutingKey(text: string): ReceiverValue {
  const value = text.trim()
  if (/^[!-~]{32}$/.test(value)) return { value }
  return (
    findInnerSpace(text, 'routing key') ?? {
      problem: 'invalid routing key: expected only the 32 characters of an integration key for Events API v2',
    }
  )
}

/** Reads the value of a header (RFC 9110 5.5). `fetch` would quote an invalid one in its error. */
export function readHeaderValue(text: string): ReceiverValue {
  return readLine(text, 'header', /^[\t -~]+$/, 'one line of printable ASCII')
}

/** Reads a bearer token. Some services use more characters than RFC 6750 2.1 allows. */
export function readBearerToken(text: string): ReceiverValue {
  return readLine(text, 'token', /^[!-~]+$/, 'only the token in printable ASCII, without "Bearer", spaces or comments')
}

/** Reads a password for basic authentication (RFC 7617 2). */
export function readPassword(text: string): ReceiverValue {
  return readLine(text, 'password', /^[^\p{Cc}\uFFFD]+$/u, 'one line of UTF-8')
}

function readLine(text: string, what: string, pattern: RegExp, expected: string): ReceiverValue {
  const value = text.trim()
  if (value.length > LINE_MAX) return { problem: `invalid ${what}: expected at most ${LINE_MAX} characters` }
  return pattern.test(value) ? { value } : { problem: `invalid ${what}: expected ${expected}` }
}

const LINE_MAX = 16_384

/** Reads certificates in PEM (RFC 7468). Node.js would take any text, and then trust nobody. */
export function readReceiverAuthorities(text: string): ReceiverValue {
  const blocks = [...text.matchAll(/-----BEGIN CERTIFICATE-----([^-]+)-----END CERTIFICATE-----/g)]
  const value = blocks.map(([, base64]) => formatCertificate(base64!)).join('')
  return value === ''
    ? { problem: 'no valid certificate: expected PEM, with "-----BEGIN CERTIFICATE-----"' }
    : { value }
}

function formatCertificate(base64: string): string {
  try {
    return new X509Certificate(Buffer.from(base64, 'base64')).toString()
  } catch {
    // One damaged certificate must not take the others of a bundle with it.
    return ''
  }
}
