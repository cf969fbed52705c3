import type { Server } from '@windrose/core'
import type { Override } from '@windrose/overrides'
import { within } from '@windrose/system'
import { provePresent, withPresentLoad } from './prove-present.ts'

/** The longest wait for a proof. The response to a drain must come before its client gives up. */
const WAIT_MS = 5000

/** Warns of each guarantee that does not hold with this override, whether it is already in force or not. Never rejects. */
export async function warnOfGuarantees(
  server: Pick<Server, 'served' | 'fleet' | 'host'>,
  override: Override,
  signal?: AbortSignal,
): Promise<readonly string[]> {
  if (server.served.current.compiled.configuration.guarantees === undefined) return []
  const others = server.fleet.overrides.inForce.filter(({ id }) => id !== override.id)
  const proving = provePresent(server, [...others, override], signal)
  const proofs = (await within(server.host.clock, WAIT_MS, proving)) ?? `it takes more than ${WAIT_MS / 1000} s`
  if (typeof proofs === 'string') return [`guarantees not proven with this override: ${proofs}`]
  return withPresentLoad(server, proofs, override).flatMap(({ name, result, message }) =>
    result === 'broken' ? [`${name} is broken with this override: ${message}`] : [],
  )
}
