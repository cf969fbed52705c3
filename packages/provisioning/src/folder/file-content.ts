import { isUtf8 } from 'node:buffer'
import { hash } from 'node:crypto'
import { decodeText, isUtf16 } from '@windrose/system'

/* Git and editors on Windows give the files of a folder CRLF and a byte order mark. */

/** The SHA-256 hash of a file. That of a text does not depend on its line ends or its encoding. */
export function fileDigest(content: Uint8Array): string {
  return hashOctets(asPlainText(content))
}

/** The SHA-256 of these octets as they are, in hexadecimal. */
export function hashOctets(content: Uint8Array): string {
  return hash('sha256', content, 'hex')
}

/** What to install at a path below /etc. Redis, systemd, OpenSSL and the kernel need plain text; all other files stay as they are. */
export function installable(path: string, content: Uint8Array, isExecutable: boolean): Uint8Array {
  const needsPlainText = isExecutable || !path.startsWith('windrose/') || /\.(crt|key|pem|password)$/.test(path)
  return needsPlainText ? asPlainText(content) : content
}

function asPlainText(content: Uint8Array): Uint8Array {
  // Random octets can begin like UTF-16.
  const isText = isUtf16(content) ? /^[ -~]{4}/.test(decodeText(content)) : isUtf8(content) && !content.includes(0)
  return isText ? Buffer.from(decodeText(content)) : content
}
