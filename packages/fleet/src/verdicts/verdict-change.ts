import type { EndpointHealth, Verdict } from '@windrose/steering'
import { cellVerdict, presentResult } from '@windrose/steering'
import type { IndexedEndpoint } from '../table/endpoint-index.ts'

/**
 * A change of an endpoint's global verdict. Both are `flapping` if only its present result has turned, and `down` if it has turned
 * between passive and dead.
 */
export interface VerdictChange {
  readonly endpoint: IndexedEndpoint
  readonly from: Verdict
  readonly to: Verdict
  readonly wasPassive?: true
  readonly isPassive?: true
}

/** Compares two cells of an endpoint. Undefined if they have the same result and verdict. */
export function findChange(
  endpoint: IndexedEndpoint,
  before: EndpointHealth,
  after: EndpointHealth,
): VerdictChange | undefined {
  const from = cellVerdict(before)
  const to = cellVerdict(after)
  const wasPassive = before.state === 'passive'
  const isPassive = after.state === 'passive'
  if (from === to && presentResult(before) === presentResult(after) && wasPassive === isPassive) return undefined
  return { endpoint, from, to, ...(wasPassive && { wasPassive }), ...(isPassive && { isPassive }) }
}
