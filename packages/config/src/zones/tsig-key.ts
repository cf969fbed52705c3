import { isName, readName } from '@windrose/dns'
import type { TsigKey } from '@windrose/nameserver'

/** The algorithms of RFC 8945 6, but MD5, which must not be used. SHA-1 must be implemented. */
const ALGORITHMS: ReadonlySet<string> = new Set([
  'hmac-sha1',
  'hmac-sha224',
  'hmac-sha256',
  'hmac-sha384',
  'hmac-sha512',
])

/** With padding, and at least one octet. */
const SECRET = /\bsecret\s+"?((?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{4}|[A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{2}==))"?\s*;/

/**
 * Reads a key as `tsig-keygen` prints it, in the format of BIND's configuration: `key "NAME" { algorithm ...; secret "..."; };`.
 */
export function readTsigKey(text: string): TsigKey | { readonly problem: string } {
  // A secret may contain "//", which begins a comment only outside quotes.
  const bare = text.replace(/("[^"]*")|\/\*[\s\S]*?\*\/|(?:\/\/|#).*$/gm, '$1')
  const [, quoted, plain, body] = /^\s*key\s+(?:"([^"]+)"|([^\s{"]+))\s*\{([^}]*)\}\s*;?\s*$/.exec(bare) ?? []
  if (body === undefined) return { problem: 'is not a key as "windrose keys tsig NAME" prints it' }
  const name = readName(`${(quoted ?? plain)!.toLowerCase().replace(/\.$/, '')}.`)
  if (!isName(name)) return { problem: `has an invalid key name: ${name.problem}` }
  const algorithm = /\balgorithm\s+"?([\w-]+)"?\s*;/.exec(body)?.[1]?.toLowerCase() ?? ''
  if (!ALGORITHMS.has(algorithm)) {
    return { problem: `has the algorithm "${algorithm}"; expected one of ${[...ALGORITHMS].join(', ')}` }
  }
  const secret = SECRET.exec(body)?.[1]
  if (secret === undefined) return { problem: 'has no secret in base64' }
  return { name, algorithm, secret: Uint8Array.from(Buffer.from(secret, 'base64')) }
}
