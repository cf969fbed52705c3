import { type Name, nameKey, Rtype, readName } from '@windrose/dns'
import { ACME_SERVICE } from '@windrose/nameserver'
import type { SteeredName } from '@windrose/zone'
import { type Compilation, reportError } from '../compilation.ts'
import type { ZoneSettings } from '../schema/zone.ts'
import { asciiName } from '../values/ascii-host.ts'
import { refuseNameSlip } from '../warnings/names.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { positionOf } from '../yaml/source-document.ts'

/** The entry of `acme` that stands for every name of the zone. */
export const EVERY_NAME = '**'

/** The `_acme-challenge` names that a zone lists, each once. `every` is what all others become, if it lists EVERY_NAME. */
export function compileChallenges(
  compilation: Compilation,
  { path, apex, settings }: { path: DocumentPath; apex: Name; settings: ZoneSettings },
): { readonly listed: readonly SteeredName[]; readonly every: Omit<SteeredName, 'owner'> | undefined } {
  const names = new Map<string, SteeredName>()
  let every: Omit<SteeredName, 'owner'> | undefined
  for (const [i, text] of settings.acme.entries()) {
    const at = [...path, 'acme', i]
    const owner = readChallengeName(text, apex)
    const position = positionOf(compilation.document, at, 'value')
    const challenge = { service: ACME_SERVICE, answers: [Rtype.TXT], position }
    if (text === EVERY_NAME) every = challenge
    else if ('problem' in owner) reportError(compilation, at, `not a name: ${owner.problem}`)
    else {
      refuseNameSlip(compilation, { path: at }, { text, name: owner, apex })
      names.set(nameKey(owner), { ...challenge, owner })
    }
  }
  return { listed: [...names.values()], every }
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
