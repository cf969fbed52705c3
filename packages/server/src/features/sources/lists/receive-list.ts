import { joinLists } from './edits.ts'
import { holdDropped } from './grace.ts'
import { inheritLastResort, lapse, startLease } from './leases.ts'
import { type HealthView, initialState, type ListState } from './list-state.ts'
import { inheritSince, mayHaveEarlierSince, withEarlierSince } from './seniority.ts'
import { isLaterList, type SourceList } from './source-list.ts'

interface Receiver {
  /** `VANTAGE/NAME` of this server. */
  readonly id: string
  readonly graceMs: number
  readonly wallMs: number
}

/** The state of a list after another version or copy of it has arrived. The same object if that changes nothing. */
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
    return sent.hasLapsed && !list.hasLapsed ? lapse(copy, health) : copy
  }
  const isEdited = (sent.edits ?? known.edits) !== undefined
  const later = isEdited ? joinLists(known, sent, receiver.id) : isLaterList(sent, known) ? sent : known
  if (later === known) return before
  return begin(before, isInForce(before) ? inheritSince(later, known) : later, receiver, health)
}

function isInForce(state: ListState | undefined): boolean {
  return state !== undefined && state.listed.length + state.held.length > 0
}

function begin(before: ListState | undefined, list: SourceList, receiver: Receiver, health: HealthView): ListState {
  const isByWall = list.writtenAt === undefined && !isInForce(before)
  const next = startLease(initialState(list, health.now), isByWall, receiver.wallMs)
  if (!list.hasLapsed) return { ...next, held: holdDropped(before, next, receiver, health) }
  if (before === undefined || !isInForce(before))
    return { ...next, held: inheritLastResort(list, health.now, receiver.wallMs) }
  // This server has missed a renewal, and hears only of its end.
  const addresses = new Set(list.endpoints.map(({ address }) => address))
  return lapse({ ...next, listed: before.listed.filter(({ address }) => addresses.has(address)) }, health)
}

/** Whether `receiveList` may change anything. Cheap, and safe for a list that is not checked. */
export function mayBeNews(sent: SourceList, known: SourceList): boolean {
  if (sent.at !== known.at || sent.server !== known.server)
    return typeof sent.at !== 'number' || sent.at >= known.at || sent.edits !== undefined || known.edits !== undefined
  return (sent.hasLapsed === true && !known.hasLapsed) || mayHaveEarlierSince(sent, known)
}
