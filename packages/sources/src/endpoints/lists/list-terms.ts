import { leaseOf } from './leases.ts'
import { hasEndpoints, type ListState } from './list-state.ts'
import { type SourceList, timeAfter } from './source-list.ts'

/** What a new version of a list asks of this server. Durations are in milliseconds from now. */
export interface ListTerms {
  /** Undefined if it has no lease. */
  readonly leaseMs: number | undefined
  /** How long to hold an endpoint that the list has with this `heldUntil`. */
  readonly holdMs: (heldUntil: number) => number
  /** The other endpoints that it drops get no grace period. */
  readonly isForced: boolean
}

/** The terms of a version that replaces `before`. `wallMs` is the time of day here. */
export function readTerms(list: SourceList, before: ListState | undefined, wallMs: number): ListTerms {
  const isUnknown = list.mayHaveLapsed === true && (before === undefined || !hasEndpoints(before))
  return {
    leaseMs: isUnknown ? leaseLeftAt(list, wallMs) : leaseOf(list),
    // A new server may get the version long after it was written.
    holdMs: (until) => Math.min(timeAfter(list, until), before ? Number.POSITIVE_INFINITY : until - wallMs),
    isForced: before !== undefined && wasForcedSince(before.list, list),
  }
}

function wasForcedSince(before: SourceList, { at, forcedAt, edits }: SourceList): boolean {
  // Edits name the addresses that the versions in between removed, so only this version matters.
  if (edits !== undefined) return forcedAt === at
  return forcedAt !== undefined && forcedAt > before.at
}

/** The terms of a saved list if it is unknown when this server saw it. Only the time of day can then tell whether its lease runs. */
export function readTermsByTimeOfDay(list: SourceList, wallMs: number): ListTerms {
  const leaseMs = leaseLeftAt(list, wallMs)
  const terms = { ...readTerms(list, undefined, wallMs), leaseMs }
  return leaseMs !== undefined && leaseMs <= 0 ? { ...terms, holdMs: () => 0 } : terms
}

function leaseLeftAt({ expiresAt }: SourceList, wallMs: number): number | undefined {
  return expiresAt === undefined ? undefined : expiresAt - wallMs
}
