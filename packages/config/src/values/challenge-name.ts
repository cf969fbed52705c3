import type { Name } from '@windrose/dns'
import { readName } from '@windrose/dns'
import { asciiName } from './ascii-host.ts'

/**
 * Where a certificate authority looks for the TXT record of a name (RFC 8555 section 8.4): `_acme-challenge.www.example.com.` for
 * `www.example.com`. A wildcard shares it with the name above, and that name itself may be given.
 */
export function readChallengeName(text: string, origin: Name): Name | { readonly problem: string } {
  const name = asciiName(text)
    .replace(/^_acme-challenge(\.|$)/i, '')
    .replace(/^\*(\.|$)/, '')
  return readName(name === '' || name === '@' ? '_acme-challenge' : `_acme-challenge.${name}`, origin)
}
