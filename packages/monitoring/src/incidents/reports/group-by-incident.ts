import { groupOverlapping } from '../overlapping.ts'
import type { ServerRecord } from './build-report.ts'

/**
 * Groups the records of several servers by incident, oldest first. Records belong together if they have the same site, and their times
 * overlap or they have the same id.
 */
export function groupByIncident(all: readonly ServerRecord[]): readonly (readonly ServerRecord[])[] {
  const sorted = [...all].sort((a, b) => a.downAt - b.downAt || (a.key < b.key ? -1 : 1))
  return [...Map.groupBy(sorted, ({ site, isClockWrong }) => `${site} ${isClockWrong}`).values()].flatMap((ofSite) => {
    // An id finds only one report, so all records with that id must be in it.
    const byId = Map.groupBy(ofSite, ({ id }) => id)
    return groupOverlapping(ofSite, (record) => [byId.get(record.id)![0]!.downAt, lastTimeOf(record)]).map(markLate)
  })
}

/** A server that returns during an incident may take the rest for an incident of its own. Only the other records show that. */
function markLate(group: readonly ServerRecord[]): readonly ServerRecord[] {
  return group.map((record) => (record.watchingSince > group[0]!.downAt ? { ...record, isWhole: false } : record))
}

/** The record of a lost server may break off before the others have their verdict, but the incident did not end there. */
function lastTimeOf({ isLive, upAt, sureUntil }: ServerRecord): number {
  if (isLive) return Number.POSITIVE_INFINITY
  return upAt === undefined ? sureUntil + LATER_MS : sureUntil
}

/** Other servers may notice a failure this much later. */
const LATER_MS = 10_000
