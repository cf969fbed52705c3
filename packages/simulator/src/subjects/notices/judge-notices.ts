import type { StatusBody } from '@windrose/api'
import { parsePoolId } from '@windrose/text'
import { Contacts } from '../../evidence/contacts.ts'
import {
  type ArrivedNotice,
  hasRoutineCause,
  noticesOf,
  OF_ANSWERS,
  PAGED_MS,
  RANK_MS,
  topicOf,
} from '../../evidence/notice.ts'
import { onlyEpisode, quietMs, readServerStatus, SETTLE_MS } from '../../evidence/truth.ts'
import { observerOf, type SimulatedHistory } from '../../history.ts'
import type { FleetLayout } from '../../layout.ts'
import { broken, brokenBy, type Exception, KEPT, type Ruling } from '../../ruling.ts'
import { type FaultKind, FLEET } from '../../world/faults.ts'
import { read } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { judgeMinority } from './judge-minority.ts'
import { judgeCutOff, judgeOnce, mayBeCutOff } from './judge-once.ts'
import { judgeTruth } from './judge-truth.ts'

/** Judges promises S8, H17 and A7, for the notices about the services of all subjects: each is true, is sent once, and gets its end. */
export class NoticeJudge {
  readonly #history: SimulatedHistory
  readonly #contacts: Contacts
  /** By kind and subject, the oldest first. */
  readonly #topics = new Map<string, readonly ArrivedNotice[]>()
  /** By topic: when its problem last lasted. */
  readonly #lastedAt = new Map<string, number>()
  /** The status of the sender of each notice. */
  readonly #senders: Promise<StatusBody | undefined>[] = []
  #judged = 0

  constructor(history: SimulatedHistory) {
    this.#history = history
    this.#contacts = observerOf(history, Contacts)
    history.preparations.push((world) => {
      world.outside.onNotice = ({ from }) =>
        this.#senders.push(world.timeline.hold(readServerStatus(world, world.server(from.name))))
    })
  }

  readonly judge = async (world: World): Promise<void> => {
    const exception = world.outside.isMisconfigured && 'EH9'
    for (const notice of noticesOf(world).slice(this.#judged)) {
      const topic = topicOf(notice)
      const before = this.#topics.get(topic) ?? []
      this.#topics.set(topic, [...before, notice])
      const sender = (await this.#senders[this.#judged++])!
      const breaks = (why: string): Ruling => broken(`${notice.from.name} sends "${notice.text}", but ${why}`)
      const sample = { world, history: this.#history, notice, before, sender, breaks }
      if (notice.kind !== 'cut_off' && mayBeCutOff(sample)) world.rule('H17 cut off', judgeCutOff(sample))
      if (notice.status === 'down' && (notice.kind === 'isolated' || notice.kind === 'site_down'))
        world.rule('A6 minority', exception || judgeMinority(sample, this.#contacts))
      // The judges of the alarm know the answers, and test its messages.
      if (notice.kind !== 'answers_failing' && notice.kind !== 'isolated')
        world.rule(notice.kind === 'site_down' ? `S8 ${notice.status}` : 'S8 problem', exception || judgeTruth(sample))
      world.rule('H17', exception || judgeOnce(sample))
    }
    if (world.timeline.now % EVERY_MS !== 0) return
    this.#judgeMissing(world, exception)
    const isRepaired = world.network.faults.length === 0 && quietMs(world) >= endedMs(world.layout)
    for (const [topic, notices] of this.#topics) {
      if (await hasProblem(world, notices.at(-1)!)) this.#lastedAt.set(topic, world.timeline.now)
      const lastedAt = Math.max(this.#lastedAt.get(topic) ?? 0, deadListedAt(world, notices.at(-1)!))
      if (isRepaired && world.timeline.now - lastedAt >= endedMs(world.layout))
        world.rule('A7', exception || (await this.#judgeEnd(world, notices)))
    }
  }

  /** A2, for the fault of a whole site. A6: blocked control servers excuse nothing. */
  #judgeMissing(world: World, exception: Exception | false): void {
    const episodes = world.network.episodes.filter(({ fault }) => fault.kind !== 'control')
    const line = world.network.has('control', FLEET) ? 'A6' : 'A2 site'
    for (const { fault, from, to } of episodes) {
      const wanted = WANTED[fault.kind]
      const overdueMs = world.timeline.now - from - PAGED_MS
      if (wanted === undefined || to - from < PAGED_MS || overdueMs < 0 || overdueMs >= EVERY_MS) continue
      const isSent = this.#topics.has(`${wanted} ${fault.at}`)
      const flaw = !isSent && `nobody has sent a notice of ${wanted} for ${fault.at}`
      world.rule(line, exception || (episodes.length > 1 ? 'EH4' : brokenBy(flaw)))
    }
  }

  /** Call it when all faults have long been repaired. */
  async #judgeEnd(world: World, notices: readonly ArrivedNotice[]): Promise<Ruling> {
    const last = notices.at(-1)!
    if (last.status === 'up') return KEPT
    const ofSite = [...this.#topics.values()].flat().filter(({ subject }) => subject === last.subject)
    if (ofSite.some(({ text }) => text.includes('flapping'))) return 'EA3'
    // A server that loses its disk, or is off for a week, forgets what it alone has reported.
    const isForgotten = world.network.episodes.some(
      ({ fault: { kind, at, skewMs = 0 }, to }) =>
        to > last.at &&
        (kind === 'days' ? skewMs >= WEEK_MS : (kind === 'wiped' || kind === 'restored') && at === last.from.name),
    )
    if (isForgotten) return 'EH10'
    const mayLast = onlyEpisode(world) === undefined || hasRoutineCause(world, this.#history, notices)
    if (mayLast && (await isRecent(world, last.subject, endedMs(world.layout)))) return 'EC3'
    return broken(`all is repaired, but nobody has ended "${last.text}"`)
  }
}

const EVERY_MS = 2000
const WEEK_MS = 7 * 86_400_000
const WANTED: Partial<Record<FaultKind, ArrivedNotice['kind']>> = {
  burn: 'site_down',
  dead: 'site_down',
  unprobed: 'endpoints_unconfirmed',
}

/** Returns the time after a repair within which the end of its incident is sent, even by the last server. */
export function endedMs({ servers }: FleetLayout): number {
  return SETTLE_MS + RANK_MS * (servers.length - 1)
}

/** Whether some server has had an incident at a site in the last `ms`: one goes on while its endpoints flap. */
async function isRecent(world: World, site: string, ms: number): Promise<boolean> {
  for (const server of world.servers) {
    const incidents = (await read(world, server, 'GET /api/v1/incidents'))?.body.incidents ?? []
    const since = world.network.wallMs(server.member) - ms
    if (
      incidents.some(
        (incident) => incident.site === site && (incident.upAt === null || Date.parse(incident.upAt) > since),
      )
    )
      return true
  }
  return false
}

/** The last time that a source listed only dead addresses for one of this page's pools. */
function deadListedAt({ outside }: World, { kind, status, subject, incident }: ArrivedNotice): number {
  const services = kind === 'site_down' && status === 'down' ? incident.services : []
  return Math.max(0, ...services.map(({ service }) => outside.deadListedAt.get(`${service}/${subject}`) ?? 0))
}

/**
 * Whether a server still has the problem of an open notice. The page of a site lasts while one of its pools awaits failback. Other judges test
 * whether `status` is right about that.
 */
async function hasProblem(world: World, { kind, status, subject: site, text }: ArrivedNotice): Promise<boolean> {
  const isCause = (problem: StatusBody['problems'][number]): boolean => {
    if (kind !== 'site_down' || problem.kind !== 'awaits_failback') return problem.kind === kind
    const held = parsePoolId(problem.subject).site
    return held === site || text.includes(`site ${held} `)
  }
  for (const server of status === 'down' && [...OF_ANSWERS, 'site_down', 'awaits_failback'].includes(kind)
    ? world.servers
    : [])
    if ((await readServerStatus(world, server))?.problems.some(isCause)) return true
  return false
}
