import { isAscii, isUtf8 } from 'node:buffer'
import { type Hash, hash } from 'node:crypto'
import { statSync } from 'node:fs'
import { decodeKeepingOctets, decodeText, escapeOctets } from '@windrose/system'

/** The octets of a file. What is made of them is filled in when it is first needed, and holds as long as they do. */
export interface FileContent {
  readonly octets: Uint8Array
  /** As `stampOf` gave it before the file was read. */
  readonly stamp?: string | undefined
  digest?: string
}

/**
 * Tells a file from its later states without reading it. Undefined if it has changed just now: clocks of file systems are coarse,
 * so it could change again and keep its stamp.
 */
export function stampOf(path: string): string | undefined {
  try {
    const { dev, ino, size, mtimeMs, ctimeMs } = statSync(path)
    return Math.abs(Date.now() - ctimeMs) < SETTLED_MS ? undefined : `${dev} ${ino} ${size} ${mtimeMs} ${ctimeMs}`
  } catch {
    return undefined
  }
}

const SETTLED_MS = 2000

/** The SHA-256 of a file. It is computed once. */
export function contentDigest(content: FileContent): string {
  content.digest ??= hash('sha256', content.octets, 'base64url')
  return content.digest
}

/** The text of a file that is not a master file. */
export function fileTextOf(octets: Uint8Array): string {
  return decodeText(octets)
}

/** The text of a master file. Octets that are not UTF-8 are served as they are, as in BIND. */
export function masterTextOf(octets: Uint8Array): string {
  return decodeKeepingOctets(octets)
}

/** What the hash of a revision takes for the text of a file. */
function rawTextOf(octets: Uint8Array): string {
  return isUtf8(octets) ? UTF_8.decode(octets) : escapeOctets(octets)
}

/** Adds the length of a text and the text to the hash of a revision. Revisions are stored under it, so it must never change. */
export function hashText(hash: Hash, content: Uint8Array | string): void {
  const text = typeof content === 'string' || isAscii(content) ? content : rawTextOf(content)
  hash.update(`${text.length}\n`).update(text)
}

const UTF_8 = new TextDecoder('utf-8')
