import { type Contact, lacksContact } from '@windrose/fleet'
import { type LivedTime, maxOf } from '@windrose/system'

/**
 * The state of this server that decides whether it may send a notice. All times in this file are in milliseconds since it started
 * (LivedClock).
 */
export interface NoticeSender {
  readonly now: LivedTime
  readonly contact: Pick<Contact, 'phase' | 'awaitsPeers' | 'lastCut' | 'votingSince'>
  readonly vantage: string
  /** The number of servers that try to send before this one. */
  readonly rank: number
  readonly isOnlyServer: boolean
  /** Whether it hears fewer than half of the vantages. */
  readonly isInMinority: boolean
  /** For so long after a start or a repair, verdicts may still describe the time before. */
  readonly recoveryMs: number
}

/** The news about one alert that one receiver has not got yet. */
export interface NoticeDraft {
  /** The alert says that this server fails its connectivity test. */
  readonly isAboutSender: boolean
  /** The alert says that a site is down. */
  readonly isAboutSite: boolean
  /** Whether the receiver merges what it gets, as Alertmanager does. */
  readonly isMerged: boolean
  readonly change: NewHarm | { readonly kind: 'end'; readonly since: number } | undefined
  /** Whether the receiver is due to get the last notice again. */
  readonly needsRepetition: boolean
}

/** A failure that a receiver has not been told of yet. */
export interface NewHarm {
  readonly kind: 'harm'
  readonly since: number
  /** For a receiver with `page_after`: when the harm will have lasted long enough. No deadline shortens that. */
  readonly dueAt?: number
  /** When the last notice of the same incident was sent; -Infinity if there is none. */
  readonly toldAt: number
  /** Whether it is known where the clients went. */
  readonly hasMoves: boolean
  readonly grounds: Grounds
}

/** The evidence on which a server believes in a new failure. */
export interface Grounds {
  /**
   *   agreed     most places see it, or no place contradicts it
   *   disputed   another place sees the endpoints up, or may have a newer list of them
   *   outdated   the verdict has outlasted its votes
   *   problem    it is a problem that this server has found, on which nobody votes
   */
  readonly kind: 'agreed' | 'disputed' | 'outdated' | 'problem'
  /** The places that see it, if they are half of all places or fewer. */
  readonly seenFrom: readonly string[]
  /** Whether the previous process opened the incident. */
  readonly isRecalled?: boolean
  /** Present if the endpoints were removed, and none is down. */
  readonly removedAt?: number
}

/** How a notice is sent. */
export interface Sending {
  /** False for a repetition. */
  readonly isNews: boolean
  /** The places that a page of new harm speaks for. */
  readonly seenFrom?: readonly string[]
}

/** Decides what a server sends to a receiver now. Undefined if it sends nothing. */
export function sendNow(draft: NoticeDraft, sender: NoticeSender): Sending | undefined {
  const { change, isAboutSender } = draft
  const { now, contact } = sender
  const repetition = draft.needsRepetition ? { isNews: false } : undefined
  // A server without contact speaks only of itself. It keeps open alerts alive if no other server can.
  if (!isAboutSender && lacksContact(contact)) return sender.isOnlyServer ? repetition : undefined
  // Until the beats of the others arrive, it knows neither its rank nor what they have sent.
  if (!isAboutSender && contact.awaitsPeers) return undefined
  if (change === undefined) return repetition

  // Servers that send at once might choose different topics for one shared page.
  const isMerged = draft.isMerged && (change.kind === 'end' || change.dueAt === undefined)
  const turnMs = isMerged || isAboutSender ? 0 : sender.rank * RANK_MS
  if (change.kind === 'end' && !sender.isOnlyServer && now < HEARD_MS) return repetition
  if (change.kind === 'end') return now >= change.since + turnMs ? { isNews: true } : repetition

  // A minority cannot tell a dead site from a broken link. It sends `isolated` instead.
  if (draft.isAboutSite && sender.isInMinority) return repetition
  const { since, dueAt = since, toldAt, hasMoves, grounds } = change
  const sureAt = isAboutSender ? since : whenSure(grounds, sender)
  const readyAt = Math.max(sureAt, toldAt + UPDATE_MS, since + (hasMoves ? 0 : MOVES_MS))
  if (now < Math.max(dueAt, Math.min(readyAt, since + DEADLINE_MS)) + turnMs) return repetition
  const speaksForItself = now < sureAt && grounds.seenFrom.length === 0
  return { isNews: true, seenFrom: speaksForItself ? [sender.vantage] : grounds.seenFrom }
}

/**
 * Returns the earliest time to page a new failure: when each reason to suspect a false alarm has expired. None can hold a page beyond its
 * deadline.
 */
export function whenSure({ kind, isRecalled, removedAt }: Grounds, { contact, recoveryMs }: NoticeSender): number {
  const { lastCut, votingSince } = contact
  return Math.max(
    kind === 'outdated' ? Number.POSITIVE_INFINITY : 0,
    // A process that has just begun to vote may still report the fault that kept it away.
    kind === 'disputed' ? maxOf([lastCut.to, ...votingSince.values()]) + recoveryMs : 0,
    kind === 'problem' ? lastCut.to + recoveryMs : 0,
    // The harm may have ended while this server was stopped.
    isRecalled ? recoveryMs : 0,
    removedAt === undefined ? 0 : removedAt + UNDO_MS,
  )
}

/** The longest time from seeing a failure until the first server sends its page (EA1). */
export const DEADLINE_MS = 130_000
/** How long a server delays a notice for each server that ranks before it, and so should send first. */
export const RANK_MS = 30_000
/** A server often returns with its site. Another one that has not heard it yet sends the same end, and reports that by this time. */
const HEARD_MS = 6000
/** The services of a site that dies fail one after the other. This much time lies between the messages about them. */
const UPDATE_MS = 20_000
/** Where the clients went is known a moment after a site goes down. */
const MOVES_MS = 5000
/** A rollout that has removed the last healthy endpoints is usually undone by then. */
const UNDO_MS = 15_000
