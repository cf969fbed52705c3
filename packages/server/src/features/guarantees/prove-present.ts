import { type GuaranteeProof, underLoad } from '@windrose/guarantees'
import type { Override } from '@windrose/health'
import type { Server } from '../../core/server.ts'

export type ProvingParts = Pick<Server, 'served' | 'fleet' | 'host'>

/** Proves the guarantees for what is served now, in the what-if thread. Returns the reason if that fails. */
export async function provePresent(
  { served, host }: ProvingParts,
  overrides: readonly Override[],
): Promise<readonly GuaranteeProof[] | string> {
  const { configuration, geography } = served.current.compiled
  if (configuration.guarantees === undefined) return []
  try {
    const result = await host.whatIf.run({ kind: 'prove', configuration, maps: geography.maps, overrides })
    if ('proofs' in result) return result.proofs
    return 'unavailable' in result ? result.unavailable : 'problem' in result ? result.problem : result.refusal
  } catch (error) {
    return (error as Error).message
  }
}

/** The proofs, with `survives` held against the load that the sites of each service have now. */
export function underPresentLoad(
  { fleet }: ProvingParts,
  proofs: readonly GuaranteeProof[],
): readonly GuaranteeProof[] {
  if (proofs.every(({ rooms }) => rooms.length === 0)) return proofs
  const loads = new Map(fleet.capacity.sites(fleet.endpointIndex).map(({ site, load }) => [site, load ?? 0]))
  return proofs.map((proof) =>
    underLoad(proof, ({ sites }) => sites.reduce((sum, site) => sum + (loads.get(site) ?? 0), 0)),
  )
}
