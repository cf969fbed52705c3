import { type Name, Rtype, readName } from '@windrose/dns'
import { WHOAMI_SERVICE } from '@windrose/nameserver'
import type { Service } from '@windrose/steering'
import { serviceOfId } from '@windrose/text'
import type { SteeredName } from '@windrose/zone'
import { type Compilation, isLeftOut, reportAtKey, reportError } from '../compilation.ts'
import type { ZoneSettings } from '../schema/zone.ts'
import { explainNoService } from '../services/draft-service.ts'
import { asciiName } from '../values/ascii-host.ts'
import { refuseNameSlip } from '../values/name-slips.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { entriesInOrder, positionOf } from '../yaml/source-document.ts'

/** A steered name and where the file steers it. */
export interface SteeredKey extends SteeredName {
  readonly path: DocumentPath
}

/** The names under `steer` of a zone. `byName` has all services. */
export function compileSteeredNames(
  compilation: Compilation,
  { path, apex, settings }: { readonly path: DocumentPath; readonly apex: Name; readonly settings: ZoneSettings },
  byName: ReadonlyMap<string, Service>,
): SteeredKey[] {
  const steerPath = [...path, 'steer']
  return entriesInOrder(compilation.document, steerPath, settings.steer).flatMap(([text, serviceName]) => {
    const namePath = [...steerPath, text]
    const { problem, ...steering } = steeringBy(compilation, byName, serviceName)
    if (problem !== undefined) reportError(compilation, namePath, problem.message, problem.hint)
    const owner = readName(asciiName(text), apex)
    if ('problem' in owner) {
      reportAtKey(compilation, { severity: 'error', path: namePath, message: `not a name: ${owner.problem}` })
      return []
    }
    const at = { path: namePath, at: { path: namePath, part: 'key' } } as const
    refuseNameSlip(compilation, at, { text, name: owner, apex })
    return [{ owner, ...steering, position: positionOf(compilation.document, namePath, 'key'), path: namePath }]
  })
}

/** What answers a name that is steered to `web`, `web/fra` or `whoami`. The service is -1 if there is none. */
export function steeringBy(
  compilation: Compilation,
  byName: ReadonlyMap<string, Service>,
  reference: string,
): Pick<SteeredName, 'service' | 'answers'> & { readonly problem?: ReturnType<typeof explainNoService> } {
  if (reference === 'whoami') return { service: WHOAMI_SERVICE, answers: [Rtype.A, Rtype.AAAA, Rtype.TXT] }
  const service = byName.get(reference)?.index ?? -1
  if (service >= 0 || isLeftOut(compilation, 'services', serviceOfId(reference))) return { service }
  return { service, problem: explainNoService(byName, reference) }
}
