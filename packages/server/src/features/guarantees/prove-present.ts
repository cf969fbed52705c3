import { stateBeforeLoss } from '@windrose/fleet'
import { type GuaranteeProof, underPresentLoad } from '@windrose/guarantees'
import type { Override } from '@windrose/health'
import type { Server } from '../../core/server.ts'

/** Proves the guarantees for what is served now, in the what-if thread. Returns the reason if that fails. */
export async function provePresent(
  { served, host }: Pick<Server, 'served' | 'host'>,
  overrides: readonly Override[],
  signal: AbortSignal | undefined,
): Promise<readonly GuaranteeProof[] | string> {
  const { configuration, geography } = served.current.compiled
  if (configuration.guarantees === undefined) return []
  try {
    const task = { kind: 'prove', configuration, maps: geography.maps, overrides } as const
    const result = await host.whatIf.run(task, undefined, signal)
    if ('proofs' in result) return result.proofs
    return 'unavailable' in result ? result.unavailable : 'problem' in result ? result.problem : result.refusal
  } catch (error) {
    return (error as Error).message
  }
}

/** The proofs, with `survives` held against the present load. */
export function withPresentLoad(
  { fleet, served }: Pick<Server, 'fleet' | 'served'>,
  proofs: readonly GuaranteeProof[],
): readonly GuaranteeProof[] {
  if (proofs.every(({ rooms }) => rooms.length === 0)) return proofs
  const { configuration, geography } = served.current.compiled
  return underPresentLoad(proofs, configuration, stateBeforeLoss(fleet, geography.maps))
}
