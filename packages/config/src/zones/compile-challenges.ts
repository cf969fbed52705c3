import { type Name, nameKey, Rtype } from '@windrose/dns'
import { ACME_SERVICE } from '@windrose/nameserver'
import type { SteeredName } from '@windrose/zone'
import { type Compilation, reportError } from '../compilation.ts'
import type { ZoneSettings } from '../schema/zone.ts'
import { readChallengeName } from '../values/challenge-name.ts'
import { refuseNameSlip } from '../values/name-slips.ts'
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
