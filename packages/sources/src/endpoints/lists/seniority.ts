import { hasMissed, type SourceList } from './source-list.ts'

/*
 * If several sources list an address, it belongs to the one that has listed it longest. `SourceList.since` has those times.
 */

/**
 * Copies the times of the `known` version into a later one whose writer did not know that version.
 * Otherwise a source that repeats its list there would lose its addresses to later sources.
 */
export function inheritSince(list: SourceList, known: SourceList | undefined): SourceList {
  if (known?.since === undefined) return list
  return hasMissed(list, known) ? withEarlierSince(list, known) : list
}

/** A list with the earlier of both times for each address. The same object if none is earlier. */
export function withEarlierSince(list: SourceList, other: SourceList): SourceList {
  const times = new Map(other.endpoints.map(({ address }, i) => [address, other.since?.[i]]))
  const since = list.endpoints.map(({ address }, i) => {
    const own = list.since?.[i]
    const known = times.get(address)
    return own === undefined || known === undefined ? (own ?? known ?? 0) : Math.min(own, known)
  })
  return since.every((time, i) => time === (list.since?.[i] ?? 0)) ? list : { ...list, since }
}

/** Whether another server's copy of the `known` version may have inherited times. Cheap, and safe for a copy that is not validated yet. */
export function mayHaveEarlierSince({ since }: SourceList, known: SourceList): boolean {
  return Array.isArray(since) && since.some((time, i) => known.since === undefined || time < known.since[i]!)
}
