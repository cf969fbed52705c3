import type { Fault } from './faults.ts'
import type { Received } from './outside.ts'
import { SITES, type WorldKind } from './world.ts'

/** One fault as it really was. Times are in milliseconds of the monotonic clock. */
export interface Episode {
  readonly kind: WorldKind
  readonly fault: Fault
  readonly site: number
  readonly beganAt: number
  readonly overAt: number
}

export interface NoticeCounts {
  readonly notices: number
  /** Notices that are false or repeated. */
  readonly wrongNotices: number
  /** Notices of a failure that arrived after the repair. */
  readonly pagesAfterRepair: number
}

/** A notice may be on its way at the moment of the repair. */
const TRAVEL_MS = 1000

/** Holds the notices since the previous fault was over against what happened. `note` gets each wrong one. */
export function countNotices(
  notices: readonly Received[],
  episode: Episode,
  note: (what: string) => void,
): NoticeCounts {
  const latest = new Map<string, Received['status']>()
  let wrongNotices = 0
  for (const notice of notices) {
    const sender = mayEachSend(episode) || notice.seenFrom.length > 0 ? notice.from : ''
    const topic = `${notice.kind} ${notice.subject} ${sender}`
    const flaw = isTrue(notice, episode) ? latest.get(topic) === notice.status && 'repeated' : 'false'
    latest.set(topic, notice.status)
    if (flaw === false) continue
    wrongNotices++
    note(`${flaw} notice from ${notice.from}: ${notice.text}`)
  }
  const pages = notices.filter(({ status, at }) => status === 'down' && at > episode.overAt + TRAVEL_MS)
  return { notices: notices.length, wrongNotices, pagesAfterRepair: pages.length }
}

function isTrue({ kind, subject, status, seenFrom, at }: Received, { fault, site, beganAt, overAt }: Episode): boolean {
  const isAboutSite = subject.split('/')[0] === SITES[site]
  const actual = fault.figure === 'unconfirmed' ? 'endpoints_unconfirmed' : fault.loses && 'site_down'
  const isActual = isAboutSite && kind === actual
  if (status === 'up') return !isActual || at >= overAt
  if (at < beganAt || at > overAt + TRAVEL_MS) return false
  const isCut = fault.drops !== undefined
  return isActual || (isCut && (kind === 'cut_off' ? isAboutSite : seenFrom.length > 0))
}

/** Servers without a store in common cannot know what the others have sent. */
function mayEachSend({ kind: { stores }, fault, site }: Episode): boolean {
  return stores === 0 || (stores === 1 && site === 0 && fault.loses)
}
