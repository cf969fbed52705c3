import type { Server } from '@windrose/core'
import { stateBeforeLoss } from '@windrose/fleet'
import { type GuaranteeProof, underPresentLoad } from '@windrose/guarantees'
import type { Override } from '@windrose/overrides'
import { inFull, underOverrides } from '@windrose/what-if'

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

/** Returns the proofs of the guarantees, with `survives` held against the present load. `coming` need not be in force yet. */
export function withPresentLoad(
  { fleet, served, host }: Pick<Server, 'fleet' | 'served' | 'host'>,
  proofs: readonly GuaranteeProof[],
  coming?: Override,
): readonly GuaranteeProof[] {
  if (proofs.every(({ rooms }) => rooms.length === 0)) return proofs
  const { configuration, geography } = served.current.compiled
  const state = stateBeforeLoss(fleet, geography.maps)
  const health =
    coming === undefined
      ? state.health
      : underOverrides({ configuration, health: state.health }, [inFull(coming)], host.clock.wallMs())
  return underPresentLoad(proofs, configuration, { ...state, health })
}
