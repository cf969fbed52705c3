import { joinLists } from './edits.ts'
import { holdDropped } from './grace.ts'
import { inheritLastResort, lapse, startLease } from './leases.ts'
import { inheritSince, mayHaveEarlierSince, withEarlierSince } from './seniority.ts'
import { isLaterList, type SourceList } from './source-list.ts'
import { plainStanding, type Sight, type Standing } from './standing.ts'

interface Receiver {
  /** `VANTAGE/NAME` of this server. */
  readonly id: string
  readonly graceMs: number
  readonly wallMs: number
}

/** The standing of a list after another version or copy of it has arrived. The same object if that changes nothing. */
export function receiveList(
  before: Standing | undefined,
  sent: SourceList,
  receiver: Receiver,
  sight: Sight,
): Standing {
  if (before === undefined) return begin(undefined, sent, receiver, sight)
  const known = before.list
  if (sent.at === known.at && sent.server === known.server) {
    const list = withEarlierSince(known, sent)
    const copy = list === known ? before : { ...before, list }
    return sent.hasLapsed && !list.hasLapsed ? lapse(copy, sight) : copy
  }
  const isEdited = (sent.edits ?? known.edits) !== undefined
  const later = isEdited ? joinLists(known, sent, receiver.id) : isLaterList(sent, known) ? sent : known
  if (later === known) return before
  return begin(before, isInForce(before) ? inheritSince(later, known) : later, receiver, sight)
}

function isInForce(standing: Standing | undefined): boolean {
  return standing !== undefined && standing.listed.length + standing.held.length > 0
}

function begin(before: Standing | undefined, list: SourceList, receiver: Receiver, sight: Sight): Standing {
  const isByWall = list.writtenAt === undefined && !isInForce(before)
  const next = startLease(plainStanding(list, sight.now), isByWall, receiver.wallMs)
  if (!list.hasLapsed) return { ...next, held: holdDropped(before, next, receiver, sight) }
  if (before === undefined || !isInForce(before))
    return { ...next, held: inheritLastResort(list, sight.now, receiver.wallMs) }
  // This server has missed a renewal, and hears only of its end.
  const addresses = new Set(list.endpoints.map(({ address }) => address))
  return lapse({ ...next, listed: before.listed.filter(({ address }) => addresses.has(address)) }, sight)
}

/** Whether `receiveList` may change anything. Cheap, and safe for a list that is not checked. */
export function mayBeNews(sent: SourceList, known: SourceList): boolean {
  if (sent.at !== known.at || sent.server !== known.server)
    return typeof sent.at !== 'number' || sent.at >= known.at || sent.edits !== undefined || known.edits !== undefined
  return (sent.hasLapsed === true && !known.hasLapsed) || mayHaveEarlierSince(sent, known)
}
