import type { EndpointHealth } from '@windrose/steering'
import { cellVerdict, isDrained } from '@windrose/steering'
import type { EndpointIndex } from './endpoint-index.ts'

type Endpoints = EndpointIndex['configuration']['endpoints']

/**
 * Returns the bits of an endpoint's health that servers compare: its verdict, drained, forced, and one bit that qualifies an endpoint that
 * is not up. A flapping one always has that bit. Servers compare these numbers during an upgrade too, so they must not change.
 */
export function comparedBits(cell: EndpointHealth): number {
  const isQualified =
    (cell.state === 'down' && (cell.isFlapping || cell.isDisputed)) ||
    (cell.state === 'unknown' && (cell.isFlapping || cell.isStale))
  return cellVerdict(cell) | (isDrained(cell) ? 4 : 0) | (cell.isForced ? 8 : 0) | (isQualified ? 32 : 0)
}

/**
 * The number of rows that all servers of one revision have in common. These come first, and there may be a hundred thousand.
 *
 * The addresses of aliases are left out: resolvers give each server other ones, which is no disagreement. The alias itself has one of
 * these rows. Endpoints of sources are left out too, because their rows depend on the order in which they came.
 */
export function countComparable(endpoints: Endpoints): number {
  let low = 0
  let high = endpoints.length
  while (low < high) {
    const middle = (low + high) >> 1
    const { addressOf, source } = endpoints[middle]!.endpoint
    if (addressOf === undefined && source === undefined) low = middle + 1
    else high = middle
  }
  return low
}
