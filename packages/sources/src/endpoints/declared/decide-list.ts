import type { ListedEndpoint } from '../lists/source-list.ts'
import { endpointsDigest, type KnownListReading, type ListReading, mergeReadings } from './readings.ts'

/*
 * Whether a server writes what it reads in a file or an SRV name into the list of the fleet. All servers ask this, and may read
 * different things, so they write only changes and renewals. While one server still reads the list, another that finds nothing
 * does not empty it, and the file that another finds at its start does not change it: that file may come from an old image.
 */

/** The age at which a list that no server has renewed counts as failing. */
export const STALE_MS = 300_000

/** What this server reads. Only files have the two times, in epoch milliseconds. */
export interface OwnReading extends KnownListReading {
  readonly modifiedAt: number | undefined
  /** Since when the file has had these endpoints: writing the same ones again does not make it newer. */
  readonly contentAt: number | undefined
  /** Whether this process has seen no change of the source, not even a new write. */
  readonly isFirst: boolean
}

/** The version of the list that is in force. */
export interface CurrentVersion {
  /** `VANTAGE/NAME` of its writer. */
  readonly server: string
  readonly isOwn: boolean
  /** The time until it is stale; zero or less if it is. */
  readonly freshMs: number
  /** The `contentAt` of its writer, if that has read the same file. */
  readonly contentAt: number | undefined
}

/** What a server knows when it decides on the list of a file or an SRV name. */
export interface ListInputs {
  readonly own: OwnReading
  /** Whether the own reading has changed, or has come back after a failure, since the last decision. */
  readonly change: 'changed' | 'recovered' | undefined
  /** The readings of the other living servers, by `VANTAGE/NAME`. */
  readonly others: ReadonlyMap<string, ListReading>
  /** The endpoints of the list. */
  readonly listed: KnownListReading
  /** Undefined if the source has no list. */
  readonly current: CurrentVersion | undefined
}

/** What a server does with the list of a file or an SRV name. */
export type ListDecision =
  | { readonly action: 'keep' }
  /** Keep the list, and do not use the first reading of the file later either, when the server that contradicts it is away. */
  | { readonly action: 'overrule' }
  /** Keep the list, and report that the file is older although nobody renews the list. */
  | { readonly action: 'report' }
  /** `redate` also makes `contentAt` the time of the own reading. */
  | {
      readonly action: 'write' | 'redate'
      readonly endpoints: readonly ListedEndpoint[]
      readonly contentAt?: number | undefined
    }

const KEEP: ListDecision = { action: 'keep' }

/** Decides on the list of an SRV name. The readings of the servers are votes. */
export function decideSrvList(situation: ListInputs): ListDecision {
  const { own, listed, current } = situation
  const endpoints = countVotes(situation)
  if (endpoints === undefined) return KEEP
  const write: ListDecision = { action: 'write', endpoints }
  if (current === undefined) return endpoints.length > 0 ? write : KEEP
  const digest = endpoints === own.endpoints ? own.digest : endpointsDigest(endpoints)
  if (digest === listed.digest) return isRenewalDue(situation, current) ? write : KEEP
  return endpoints.length > 0 || mayEmpty(situation, current) ? write : KEEP
}

/** Decides on the list of a file. Of two contents, the later one wins. `isOverruled`: an earlier decision was `overrule`. */
export function decideFileList(situation: ListInputs, isOverruled: boolean, wallMs: number): ListDecision {
  const { own, listed, current } = situation
  const write = { action: 'write', endpoints: own.endpoints, contentAt: own.contentAt } as const
  const isEmpty = own.endpoints.length === 0
  if (current === undefined) return isEmpty ? KEEP : write
  if (own.digest === listed.digest) {
    const { contentAt = own.contentAt } = current
    // If the list kept its earlier time, a file that is older than this one could undo it.
    if (own.contentAt! > contentAt!) return write
    return isRenewalDue(situation, current) ? { ...write, contentAt } : KEEP
  }
  if (isEmpty && !mayEmpty(situation, current)) return KEEP
  if (own.isFirst && isEmpty) return write
  if (own.isFirst && (isOverruled || isStillRead(situation))) return { action: 'overrule' }
  return compareFileTimes(situation, current, wallMs)
}

function compareFileTimes({ own, change }: ListInputs, current: CurrentVersion, wallMs: number): ListDecision {
  const { endpoints, contentAt, modifiedAt } = own
  const { isOwn, contentAt: listAt } = current
  const isStale = current.freshMs <= 0
  const wins = listAt === undefined ? change === 'changed' || isOwn || isStale : contentAt! > listAt
  if (wins) return { action: 'write', endpoints, contentAt }
  if (listAt === undefined) return KEEP
  const wasTouched = isStale && modifiedAt! > listAt
  const isClockWrong = change === 'changed' && listAt > wallMs
  // If the list is its own, the file was replaced by an older one while this server was down.
  if (isOwn || wasTouched || isClockWrong)
    return { action: 'redate', endpoints, contentAt: Math.max(wallMs, listAt + 1) }
  return isStale ? { action: 'report' } : KEEP
}

/** The last writer renews first, so the others need not. */
function isRenewalDue({ change }: ListInputs, { isOwn, freshMs }: CurrentVersion): boolean {
  return change === 'recovered' || freshMs < (isOwn ? 0.6 : 0.3) * STALE_MS
}

/** A new server waits for the writer of the list, which may be the only server that can read the source. */
function mayEmpty(situation: ListInputs, { isOwn, server }: CurrentVersion): boolean {
  return !isStillRead(situation) && (!situation.own.isFirst || isOwn || situation.others.has(server))
}

function isStillRead({ others, listed }: ListInputs): boolean {
  return others.values().some(({ digest }) => digest === listed.digest)
}

/** Undefined for a moment after the list has changed, until the servers that agreed with the last one have shared their readings. */
function countVotes({ own, listed, others }: ListInputs): readonly ListedEndpoint[] | undefined {
  const differing = others.values().some(({ digest }) => digest !== own.digest)
  if (!differing) return own.endpoints
  const votes = [own, ...others.values()].map(
    ({ digest, endpoints }) => endpoints ?? [own, listed].find((reading) => reading.digest === digest)?.endpoints,
  )
  return votes.includes(undefined) ? undefined : mergeReadings(votes as (readonly ListedEndpoint[])[])
}
