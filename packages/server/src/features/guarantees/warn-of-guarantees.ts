import { setTimeout as sleep } from 'node:timers/promises'
import type { Override } from '@windrose/health'
import { type ProvingParts, provePresent, underPresentLoad } from './prove-present.ts'

/** The response to a drain must come before its client gives up. */
const WAIT_MS = 5000

/** Warns of each guarantee that does not hold with this override, whether it is already in force or not. Never rejects. */
export async function warnOfGuarantees(parts: ProvingParts, override: Override): Promise<readonly string[]> {
  if (parts.served.current.compiled.configuration.guarantees === undefined) return []
  const others = parts.fleet.overrides.inForce.filter(({ id }) => id !== override.id)
  const late = sleep(WAIT_MS, `it takes more than ${WAIT_MS / 1000} s`, { ref: false })
  const proofs = await Promise.race([provePresent(parts, [...others, override]), late])
  if (typeof proofs === 'string') return [`guarantees not proven with this override: ${proofs}`]
  return underPresentLoad(parts, proofs).flatMap(({ name, result, message }) =>
    result === 'broken' ? [`${name} is broken with this override: ${message}`] : [],
  )
}
