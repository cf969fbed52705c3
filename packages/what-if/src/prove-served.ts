import type { Configuration } from '@windrose/config'
import { type GuaranteeProof, proveGuarantees } from '@windrose/guarantees'
import type { Override } from '@windrose/overrides'
import type { ClientMap } from '@windrose/steering'
import { allUp, underOverrides } from './verdict-tables.ts'

/** Asks whether the guarantees hold for what a server serves: with its client maps, the endpoints of sources, and overrides. */
export interface ProofTask {
  readonly kind: 'prove'
  readonly configuration: Configuration
  readonly maps: readonly ClientMap[]
  readonly overrides: readonly Override[]
}

/** Proves the guarantees for what a server serves. Verdicts of checks play no part: failures are what a guarantee is about. */
export function proveServed({ configuration, maps, overrides }: ProofTask): {
  readonly proofs: readonly GuaranteeProof[]
} {
  const health = underOverrides(allUp(configuration), overrides.map(inFull), Date.now())
  return { proofs: proveGuarantees(configuration, maps, { health }) }
}

/**
 * An override without its share and its times. A guarantee is about every client at every time, so each override counts in full and now.
 */
export function inFull({ id, target, action, reason, author, createdAt }: Override): Override {
  return { id, target, action, reason, author, createdAt }
}
