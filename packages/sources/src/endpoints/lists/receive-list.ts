import { joinLists } from './edits.ts'
import { holdDropped } from './grace.ts'
import type { HealthView } from './health-view.ts'
import { inheritReserve } from './last-resort.ts'
import { stepLease } from './leases.ts'
import { hasEndpoints, initialState, type ListState } from './list-state.ts'
import { type ListTerms, readTerms } from './list-terms.ts'
import { inheritSince, mayHaveEarlierSince, withEarlierSince } from './seniority.ts'
import { isLaterList, type SourceList } from './source-list.ts'

interface Receiver {
  /** `VANTAGE/NAME` of this server. */
  readonly id: string
  readonly graceMs: number
  readonly wallMs: number
}

/**
 * The state of a list after another version or copy of it has arrived; the same object if that changes nothing. The last writer
 * wins: for the whole list, or for each address if the list has `edits`.
 */
export function receiveList(
  before: ListState | undefined,
  sent: SourceList,
  receiver: Receiver,
  health: HealthView,
): ListState {
  if (before === undefined) return begin(undefined, sent, receiver, health)
  const known = before.list
  if (sent.at === known.at && sent.server === known.server) {
    const list = withEarlierSince(known, sent)
    const copy = list === known ? before : { ...before, list }
    return sent.hasLapsed && !list.hasLapsed ? stepLease(copy, { kind: 'lapse' }, health) : copy
  }
  const isEdited = (sent.edits ?? known.edits) !== undefined
  const later = isEdited ? joinLists(known, sent, receiver.id) : isLaterList(sent, known) ? sent : known
  if (later === known) return before
  return begin(before, hasEndpoints(before) ? inheritSince(later, known) : later, receiver, health)
}

function begin(before: ListState | undefined, list: SourceList, receiver: Receiver, health: HealthView): ListState {
  const { graceMs, wallMs } = receiver
  if (!list.hasLapsed) return startVersion(before, list, { ...readTerms(list, before, wallMs), graceMs }, health)
  const lapsed = initialState(list, health.now)
  if (before === undefined || !hasEndpoints(before))
    return { ...lapsed, held: inheritReserve(list, health.now, wallMs) }
  // This server has missed a renewal, and hears only of its end.
  const addresses = new Set(list.endpoints.map(({ address }) => address))
  const listed = before.listed.filter(({ address }) => addresses.has(address))
  return stepLease({ ...lapsed, listed }, { kind: 'lapse' }, health)
}

/** Starts the lease and the grace periods of a new version. */
export function startVersion(
  before: ListState | undefined,
  list: SourceList,
  terms: ListTerms & { readonly graceMs: number },
  health: HealthView,
): ListState {
  const next = stepLease(initialState(list, health.now), { kind: 'start', leftMs: terms.leaseMs }, health)
  return { ...next, held: holdDropped(before, next, terms, health) }
}

/** Whether `receiveList` may change anything. Cheap, and safe for a list that is not validated yet. */
export function mayBeNews(sent: SourceList, known: SourceList): boolean {
  if (sent.at !== known.at || sent.server !== known.server)
    return typeof sent.at !== 'number' || sent.at >= known.at || sent.edits !== undefined || known.edits !== undefined
  return (sent.hasLapsed === true && !known.hasLapsed) || mayHaveEarlierSince(sent, known)
}
