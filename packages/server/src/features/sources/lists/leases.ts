import type { ListedEndpoint, SourceList } from './source-list.ts'

/*
 * Where leases and grace periods end. Nothing is written then: each server computes the end from the list, by its own clock.
 * `SourceRegistry.endLeases` applies it in each step of the fleet. Times are in epoch milliseconds.
 */

/** The endpoints of a list that count at this time. */
export function presentEndpoints(list: SourceList | undefined, timeMs: number): readonly ListedEndpoint[] {
  if (list === undefined || (list.expiresAt ?? Number.POSITIVE_INFINITY) <= timeMs) return []
  return list.endpoints.filter(({ heldUntil = Number.POSITIVE_INFINITY }) => heldUntil > timeMs)
}

/** When time alone next changes the `present` endpoints of a list; Infinity if never. */
export function nextEnd(
  { expiresAt = Number.POSITIVE_INFINITY }: SourceList,
  present: readonly ListedEndpoint[],
): number {
  return present.reduce((first, { heldUntil = first }) => Math.min(first, heldUntil), expiresAt)
}
