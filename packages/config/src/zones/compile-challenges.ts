import { type Name, nameKey, Rtype, readName } from '@windrose/dns'
import { ACME_SERVICE } from '@windrose/nameserver'
import type { SteeredName } from '@windrose/zone'
import { type Compilation, reportError } from '../compilation.ts'
import type { ZoneSettings } from '../schema/zone.ts'
import { asciiName } from '../values/ascii-host.ts'
import { refuseNameSlip } from '../warnings/names.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { positionOf } from '../yaml/source-document.ts'

/** The `_acme-challenge` names of a zone, each once. */
export function compileChallenges(
  compilation: Compilation,
  { path, apex, settings }: { path: DocumentPath; apex: Name; settings: ZoneSettings },
): readonly SteeredName[] {
  const names = new Map<string, SteeredName>()
  for (const [i, text] of settings.acme.entries()) {
    const at = [...path, 'acme', i]
    const owner = readChallengeName(text, apex)
    if ('problem' in owner) reportError(compilation, at, `not a name: ${owner.problem}`)
    else {
      refuseNameSlip(compilation, { path: at }, { text, name: owner, apex })
      const position = positionOf(compilation.document, at, 'value')
      names.set(nameKey(owner), { owner, service: ACME_SERVICE, answers: [Rtype.TXT], position })
    }
  }
  return [...names.values()]
}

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
