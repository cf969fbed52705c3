import { BEAT_MS, SILENCE_MS } from '@windrose/system'
import { BAD_STORE } from '../../evidence/connectivity.ts'
import {
  type ArrivedNotice,
  hasAlias,
  type NoticedHarm,
  type NoticeSample,
  owningService,
  ranksBefore,
  topicOf,
  unreachedIn,
} from '../../evidence/notice.ts'
import { hadSeveralFaults, membersOf, SETTLE_MS } from '../../evidence/truth.ts'
import { KEPT, type Ruling } from '../../ruling.ts'
import { type FaultKind, LOSE_DISK } from '../../world/faults.ts'
import type { Network } from '../../world/network.ts'

/** Judges promise H17: a notice has something that the receiver was not told. Each notice is a sample, also the first of its topic. */
export function judgeOnce(sample: NoticeSample): Ruling {
  const { world, notice, before, breaks } = sample
  const last = before.at(-1)
  // A7: an attempt needs its end too, since its sender cannot know that it was lost.
  const endsAttempt = world.outside.lostNotices.some(
    ({ body }) => topicOf(body as ArrivedNotice) === topicOf(notice) && (body as ArrivedNotice).status === 'down',
  )
  if (notice.status === 'up' && endsAttempt && before.at(-2)?.status !== 'up') return KEPT
  if (notice.status === 'up' && last === undefined) return breaks('nobody has sent the beginning')
  const rival = last?.status === notice.status ? last : notice
  const faults = world.network.faultsWithin(world.timeline.now - rival.at + SETTLE_MS)
  if (hadSeveralFaults(world, rival.at, notice.at) && faults.some(({ kind }) => HIDE_SENT.includes(kind))) return 'EH4'
  if (rival === notice) return KEPT
  if (!rival.isAnswered || endsWithLateWitness(sample, rival)) return 'EH10'
  // A server that dies before it has the receiver's response sends the notice again.
  const { startedAt } = world.server(rival.from.name).process!
  const diedAt = world.network.episodes.flatMap(({ fault: { kind, at }, from }) =>
    (kind === 'burn' && at === rival.from.site) || (DEATHS.includes(kind) && at === rival.from.name) ? from : [],
  )
  if ([startedAt, ...diedAt].some((at) => Math.abs(at - rival.at) < RESPONSE_MS)) return 'EH10'
  // Servers without a common store may each send one. They need a moment to hear each other again.
  const sharesStore = (state: Network): boolean =>
    world.layout.stores.some(
      (store) =>
        !state.has('frozen', store.name) && [notice, rival].every(({ from }) => state.reachesStore(from, store)),
    )
  if (rival.from !== notice.from && !world.network.statesSince(rival.at - SILENCE_MS).every(sharesStore)) return 'EH10'
  const isTold = ({ kind, clients }: NoticedHarm): boolean =>
    rival.harms.some((harm) => harm.clients === clients && (harm.kind === kind || kind === 'partial'))
  const hasNews = notice.harms.some((harm) => !isTold(harm) || (harm.isNew && hasReturned(sample, harm, rival.at)))
  if (hasNews || hasNewsInText(sample, rival)) return KEPT
  const isInterrupted = notice.harms.some((harm) => harm.isNew && wasInterrupted(sample, harm, rival.at))
  return isInterrupted ? 'EH10' : breaks(`${rival.from.name} has sent that before`)
}

/** A new endpoint, or a new address of an alias, ends "no healthy address" until its first probe fails. */
function wasInterrupted({ world, history }: NoticeSample, { kind, service }: NoticedHarm, toldAt: number): boolean {
  if (kind !== 'no_address') return false
  if (hasAlias(history, service))
    return world.calledDown.entries().some(([id, at]) => at > toldAt && id.startsWith(`${service}/`))
  return world.layout.sites.some((site) => (world.joinedAt.get(owningService(history, service, site)) ?? 0) > toldAt)
}

/** The turn of a sole witness that ranks third or later may come just as another server takes its alert for abandoned. */
function endsWithLateWitness({ world, notice, before }: NoticeSample, rival: ArrivedNotice): boolean {
  if (notice.status !== 'up' || notice.from === rival.from || notice.at - rival.at >= RESPONSE_MS) return false
  const pages = openIn(before.slice(0, -1))
  if (pages.length === 0) return false
  return [notice.from, rival.from].some(
    (witness) =>
      pages.every(({ from, seenFrom }) => from === witness && seenFrom.join() === witness.site) &&
      world.layout.servers.filter((server) => ranksBefore(server, witness)).length >= 2,
  )
}

/** The notices of a topic since its last end. */
function openIn(notices: readonly ArrivedNotice[]): readonly ArrivedNotice[] {
  return notices.slice(notices.findLastIndex(({ status }) => status === 'up') + 1)
}

/** Some kinds name their sites, pools or endpoints only in the text. */
function hasNewsInText({ world, notice, before }: NoticeSample, rival: ArrivedNotice): boolean {
  if (notice.kind.endsWith('_endpoints_answered')) return notice.text !== rival.text
  const open = openIn(before)
  if (notice.kind === 'pool_unreliable' && notice.status === 'down') {
    // EC8: the pools of one site share a page for ten minutes.
    const told = open.filter(({ at }) => notice.at - at < SHARED_MS)
    const sites = notice.text.match(/\/\S+ is unreliable/g) ?? []
    return sites.some((site) => !told.some(({ text }) => text.includes(site)))
  }
  // A pool that fails after the others of its site is news. The text names one of the new pools.
  const pool = /cannot reach .+? (\(\S+: )/.exec(notice.text)?.[1]
  const isLater = notice.at - rival.at > SILENCE_MS
  if (pool !== undefined && isLater && !open.some(({ text }) => text.includes(pool))) return true
  return unreachedIn(notice).some((site) => {
    const told = open.findLast((page) => unreachedIn(page).includes(site))
    return (
      told === undefined || world.calledUpAt.entries().some(([id, at]) => at >= told.at && id.includes(`/${site}/`))
    )
  })
}

/** Harm that was over and has returned is news again. Clients may have had an address at any site meanwhile. */
function hasReturned(
  { world, history, notice }: NoticeSample,
  { kind, service }: NoticedHarm,
  toldAt: number,
): boolean {
  const sites = kind === 'no_address' ? world.layout.sites : [notice.subject]
  const pools = sites.map((site) => `${owningService(history, service, site)}/${site}/`)
  const isOwn = (id: string): boolean => pools.some((pool) => id.startsWith(pool))
  if (world.calledUpAt.entries().some(([id, at]) => at >= toldAt && isOwn(id))) return true
  // No server logs the turns of an endpoint that is flapping.
  const since = toldAt - RISE_MS
  const wasRepaired = world.network.episodes.some(({ to }) => to >= since && to <= notice.at)
  const states = world.network.statesSince(toldAt - BEAT_MS)
  const mayHaveRisen = (address: string): boolean =>
    (wasRepaired || world.network.origins.mayHaveRecovered(address, since)) &&
    states.some((state) => membersOf(world).some((member) => state.probe(member, address) === 'success'))
  return world.calledFlapping.values().some((id) => isOwn(id) && mayHaveRisen(id.split('/').at(-1)!))
}

/** Whether the sender may have failed its connectivity test lately. */
export function mayBeCutOff({ world, notice }: NoticeSample): boolean {
  return world.network.statesSince(notice.at - SETTLE_MS).some((state) => !state.reachesControl(notice.from))
}

/** Judges promise H17: a server that is cut off sends nothing but that, unless it hears another site. */
export function judgeCutOff({ world, notice, sender, breaks }: NoticeSample): Ruling {
  const cut = sender.problems.find(({ kind }) => kind === 'cut_off')
  const wasCut = cut !== undefined && Date.parse(sender.now) - Date.parse(cut.since) > world.timeline.now - notice.at
  const others = membersOf(world).filter(({ site }) => site !== notice.from.site)
  const hears = (state: Network): boolean =>
    others.some((other) =>
      world.layout.stores.some((store) => [notice.from, other].every((server) => state.reachesStore(server, store))),
    )
  const mayHear = world.network.statesSince(notice.at - SILENCE_MS - BEAT_MS).some(hears)
  return wasCut && !mayHear ? breaks('it is cut off') : KEPT
}

/** Several failures excuse a repetition only if one of them can lose, delay or reorder the record of what was sent. */
const HIDE_SENT: readonly FaultKind[] = [...LOSE_DISK, ...BAD_STORE, 'old', 'starved', 'clock', 'days']
const DEATHS: readonly FaultKind[] = ['killed', 'wiped', 'restored']
/** The way to the receiver and back, and a write to the disk. */
const RESPONSE_MS = 500
/** The slowest check of the simulator has followed a recovery by then. */
const RISE_MS = 15_000
const SHARED_MS = 600_000
