import { BEAT_MS } from '@windrose/system'
import { type ArrivedNotice, noticesOf, openPages, RANK_MS, unreachedIn } from '../../evidence/notice.ts'
import { formatTimelineTime } from '../../history.ts'
import { broken, KEPT, type Ruling } from '../../ruling.ts'
import type { FaultKind } from '../../world/faults.ts'
import type { World } from '../../world/world.ts'
import type { ActualHarm } from './harms.ts'

/** Judges promise A2: each harm is paged in time, whatever else is open. */
export function pageJudge(harms: readonly ActualHarm[]): (world: World, isOver: boolean) => void {
  const done = new Set<ActualHarm>()
  return (world, isOver) => {
    for (const harm of harms) {
      if (done.has(harm)) continue
      const ruling = judgeHarm(world, harm)
      if (ruling === 'pending' && !isOver) continue
      done.add(harm)
      // The history may end before the page is due.
      world.rule('A2', ruling === 'pending' ? 'EA1' : ruling)
    }
  }
}

const PAGE_MS = 30_000
/** With the slowest check of the simulator, a server waits so long after a start or a repair. */
const REPAIR_MS = 45_000

/** The exceptions are those of docs/specification/promises.md: EA1 a page that is late for a reason, EA2 a short outage, EA3 flapping. */
function judgeHarm(world: World, harm: ActualHarm): Ruling | 'pending' {
  const { now } = world.timeline
  const notices = noticesOf(world)
  const pages = notices.filter((notice) => reportsHarm(notice, harm))
  const page = pages.find(({ at }) => at >= harm.wellAt)
  if (page !== undefined) return page.at - harm.seenAt > PAGE_MS ? 'EA1' : KEPT
  const open = openPages(world).filter((notice) => reportsHarm(notice, harm))
  if (open.some(({ text }) => text.includes('flapping'))) return 'EA3'
  // A6: a minority sends one page for a site, whatever else fails there.
  if (open.some(({ kind }) => kind === 'isolated')) return KEPT
  if (harm.lastSeenAt < now) return now - harm.seenAt > PAGE_MS ? 'EA1' : 'EA2'
  if (now < deadlineOf(world, harm)) return 'pending'
  return broken(`${harm.name} has been down since ${formatTimelineTime(harm.seenAt)}, and no page says so`)
}

function reportsHarm(notice: ArrivedNotice, { service, pool }: ActualHarm): boolean {
  const { kind, status, subject, incident, harms } = notice
  if ((kind !== 'site_down' && kind !== 'isolated') || status !== 'down') return false
  if (pool === undefined) return harms.some((harm) => harm.service === service && harm.kind === 'no_address')
  if (kind === 'isolated') return unreachedIn(notice).includes(pool.site)
  return (
    subject === pool.site &&
    incident.services.some((affected) => affected.service === service && affected.now === undefined)
  )
}

/** EA1: a fault may keep the first senders from sending. A start or a repair makes all wait, but not beyond the deadline. */
function deadlineOf({ network, layout, timeline }: World, { seenAt }: ActualHarm): number {
  const faults = network.episodes.filter(
    ({ fault: { kind }, to }) => kind !== 'dead' && kind !== 'sick' && to > seenAt - REPAIR_MS,
  )
  const ofServers = faults.filter(({ fault }) => !layout.agents.some(({ name }) => name === fault.at))
  const lastEnd = (some: typeof faults): number => Math.max(...some.flatMap(({ to }) => (to > timeline.now ? [] : to)))
  const watchedSince = Math.max(seenAt, lastEnd(ofServers.filter(({ fault }) => INTERRUPTIONS.includes(fault.kind))))
  const dueAt = Math.min(Math.max(seenAt, lastEnd(faults) + REPAIR_MS) + PAGE_MS, watchedSince + DEADLINE_MS + BEAT_MS)
  return dueAt + (ofServers.length === 0 ? 0 : (layout.servers.length - 1) * RANK_MS)
}

const DEADLINE_MS = 130_000
/** The deadline does not run while a server is off, paused or cut off. */
const INTERRUPTIONS: readonly FaultKind[] = [
  'burn',
  'killed',
  'stopped',
  'wiped',
  'restored',
  'starved',
  'cut',
  'filter',
  'uplink',
]
