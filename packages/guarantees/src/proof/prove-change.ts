import type { Configuration, Guarantee } from '@windrose/config'
import type { ClientMap } from '@windrose/steering'
import { ClientFinder } from './clients.ts'
import type { GuaranteeProof } from './proof.ts'
import { proveGuarantees } from './prove.ts'

/** A configuration as its files give it, with its client maps. */
export interface ProvenFiles {
  readonly configuration: Configuration
  readonly maps: readonly ClientMap[]
}

/**
 * Proves the guarantees after a change. A service that broke the same guarantee before does not count against the change (T9):
 * a rollback or a new geo database can break one, and unrelated changes must still be possible then.
 */
export function proveChange(before: ProvenFiles | undefined, after: ProvenFiles): readonly GuaranteeProof[] {
  const known = new Map<Guarantee, ReadonlySet<string>>()
  let clients: ClientFinder | undefined
  const excuse = (guarantee: Guarantee, service: string): string | undefined => {
    if (before !== undefined && !known.has(guarantee)) {
      const findClients = (): ClientFinder => {
        clients ??= new ClientFinder(before.configuration, before.maps)
        return clients
      }
      known.set(guarantee, findBreakers(before, guarantee, findClients))
    }
    return known.get(guarantee)?.has(service) ? 'it breaks this guarantee, as it did before this change' : undefined
  }
  return proveGuarantees(after.configuration, after.maps, { excuse })
}

/** The services that break a guarantee in these files; none if the files do not have it. */
function findBreakers(
  { configuration, maps }: ProvenFiles,
  guarantee: Guarantee,
  findClients: () => ClientFinder,
): ReadonlySet<string> {
  const same = configuration.guarantees?.find((candidate) => guaranteeKey(candidate) === guaranteeKey(guarantee))
  const services = new Set<string>()
  const excuse = (_: Guarantee, service: string): undefined => void services.add(service)
  if (same !== undefined) proveGuarantees({ ...configuration, guarantees: [same] }, maps, { excuse, findClients })
  return services
}

/**
 * A key that identifies a guarantee across changes. The name would not do, because it is a position in a list. The text alone would miss a
 * named area that has changed.
 */
function guaranteeKey({ team, text, clients }: Guarantee): string {
  return JSON.stringify([team, text, clients])
}
