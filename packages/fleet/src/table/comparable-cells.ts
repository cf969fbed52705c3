import { cellResult, cellVerdict, DISPUTED, DRAINED, FORCED, Verdict } from '@windrose/steering'
import type { EndpointIndex } from './endpoint-index.ts'

type Endpoints = EndpointIndex['configuration']['endpoints']

/**
 * The cells that all servers of one revision have in common: those of the global view without the addresses of aliases. Resolvers
 * give each server other addresses, which is no disagreement. The verdict of the alias itself is among the cells.
 * Endpoints of sources are left out too: their rows depend on the order in which they came.
 */
export function comparableCells({ configuration: { endpoints }, table: { health } }: EndpointIndex): Uint32Array {
  return health.cells.subarray(0, countConfigured(endpoints))
}

/**
 * What servers compare of a cell: its verdict, drained, forced, and one bit that qualifies an endpoint that is not up. A flapping
 * one always has that bit. Servers compare these numbers during an upgrade too, so they must not change.
 */
export function comparedBits(cell: number): number {
  const verdict = cellVerdict(cell)
  const isUp = cellResult(cell) === Verdict.up
  const qualifier = isUp ? 0 : verdict === Verdict.flapping ? DISPUTED : cell & DISPUTED
  return verdict | (cell & (DRAINED | FORCED)) | qualifier
}

/** The endpoints of the configuration come first, and there may be a hundred thousand. */
function countConfigured(endpoints: Endpoints): number {
  let [low, high] = [0, endpoints.length]
  while (low < high) {
    const middle = (low + high) >> 1
    const { addressOf, source } = endpoints[middle]!.endpoint
    if (addressOf === undefined && source === undefined) low = middle + 1
    else high = middle
  }
  return low
}
