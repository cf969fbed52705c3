import { readEarlierContent } from '@windrose/migrations'
import { leaseOf } from './leases.ts'
import { hasEndpoints, type ListState } from './list-state.ts'
import { type ListedContent, type SourceList, timeAfter } from './source-list.ts'

/*
 * Translates a list on receipt, so that the rules for leases and grace periods need not know which release wrote it. The list
 * itself stays as it came, because this server passes it on, also to servers of release 0.2.0.
 */

/** What a new version of a list asks of this server. Durations are in milliseconds from now. */
export interface ListTerms {
  /** Undefined if it has no lease. */
  readonly leaseMs: number | undefined
  /** How long to hold an endpoint that the list has with this `heldUntil`. */
  readonly holdMs: (heldUntil: number) => number
  /** Which of the other endpoints that it drops can get a grace period. */
  readonly graceFor: 'all' | 'standby' | 'none'
}

/** The terms of a version that replaces `before`. `wallMs` is the time of day here. */
export function readTerms(list: SourceList, before: ListState | undefined, wallMs: number): ListTerms {
  const isFromRelease020 = list.writtenAt === undefined
  if (isFromRelease020) return readTermsOfRelease020(list, before, wallMs)
  return {
    leaseMs: leaseOf(list),
    // A new server may get the version long after it was written.
    holdMs: (until) => Math.min(timeAfter(list, until), before ? Number.POSITIVE_INFINITY : until - wallMs),
    graceFor: before !== undefined && wasForcedSince(before.list, list) ? 'none' : 'all',
  }
}

function wasForcedSince(before: SourceList, { at, forcedAt, edits }: SourceList): boolean {
  // Edits name the addresses that the versions in between removed, so only this version matters.
  if (edits !== undefined) return forcedAt === at
  return forcedAt !== undefined && forcedAt > before.at
}

function readTermsOfRelease020(list: SourceList, before: ListState | undefined, wallMs: number): ListTerms {
  return {
    // It does not mark lapsed lists, so only the time of day can tell whether an unknown lease still runs.
    leaseMs: before !== undefined && hasEndpoints(before) ? leaseOf(list) : leaseLeftAt(list, wallMs),
    holdMs: (until) => (before ? timeAfter(list, until) : until - wallMs),
    // It does not say whether a removal was forced. It drops standby endpoints only because it does not know them.
    graceFor: 'standby',
  }
}

/** The terms of a list in a journal of release 0.2.0, which does not say when the server saw the list. */
export function readSavedTermsOfRelease020(list: SourceList, wallMs: number): ListTerms {
  const leaseMs = leaseLeftAt(list, wallMs)
  const terms = { ...readTerms(list, undefined, wallMs), leaseMs }
  return leaseMs !== undefined && leaseMs <= 0 ? { ...terms, holdMs: () => 0 } : terms
}

function leaseLeftAt({ expiresAt }: SourceList, wallMs: number): number | undefined {
  return expiresAt === undefined ? undefined : expiresAt - wallMs
}

/** The file that a list was read from. Release 0.2.0 has it only in the author. */
export function contentOf(list: SourceList): ListedContent | undefined {
  return list.content ?? readEarlierContent(list.author)
}
