import type { History } from '../../history.ts'
import { broken, brokenBy, type Exception, KEPT, type Ruling } from '../../ruling.ts'
import { type FaultKind, FLEET } from '../../world/faults.ts'
import type { Layout } from '../../world/layout.ts'
import { read } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { onlyEpisode, quietMs, SETTLE_MS, statusOf } from '../health/truth.ts'
import { judgeCutOff, judgeOnce } from './judge-once.ts'
import { judgeTruth } from './judge-truth.ts'
import { hasRoutineCause, type Notice, PAGED_MS, RANK_MS } from './notice.ts'

/** S8 and H17, for the notices about the services of all subjects: each is true, is sent once, and gets its end. */
export class NoticeJudge {
  readonly #history: History
  /** By kind and subject, the oldest first. */
  readonly #topics = new Map<string, readonly Notice[]>()
  #judged = 0

  constructor(history: History) {
    this.#history = history
  }

  readonly judge = async (world: World): Promise<void> => {
    const exception = world.outside.isMisconfigured && 'EH9'
    for (const { body, ...arrival } of world.outside.notices.slice(this.#judged)) {
      this.#judged++
      const notice = { ...body, ...arrival } as Notice
      const topic = `${notice.kind} ${notice.subject}`
      const before = this.#topics.get(topic) ?? []
      this.#topics.set(topic, [...before, notice])
      const sender = await statusOf(world, world.server(notice.from.name))
      const breaks = (why: string): Ruling => broken(`${notice.from.name} sends "${notice.text}", but ${why}`)
      const sample = { world, history: this.#history, notice, before, sender, breaks }
      if (notice.kind !== 'cut_off') world.rule('H17 cut off', judgeCutOff(sample))
      world.rule(notice.kind === 'site_down' ? `S8 ${notice.status}` : 'S8 problem', exception || judgeTruth(sample))
      world.rule('H17', exception || judgeOnce(sample))
    }
    if (world.timeline.now % EVERY_MS !== 0) return
    this.#judgeMissing(world, exception)
    if (world.network.faults.length > 0 || quietMs(world) < endedMs(world.layout)) return
    for (const notices of this.#topics.values())
      world.rule('S8 end', exception || (await this.#judgeEnd(world, notices)))
  }

  /** A2, for the fault of a whole site. A6: blocked control servers excuse nothing. */
  #judgeMissing(world: World, exception: Exception | false): void {
    const episodes = world.network.episodes.filter(({ fault }) => fault.kind !== 'control')
    const line = world.network.has('control', FLEET) ? 'A6' : 'A2 site'
    for (const { fault, from, to } of episodes) {
      const [wanted, overdueMs] = [WANTED[fault.kind], world.timeline.now - from - PAGED_MS]
      if (wanted === undefined || to - from < PAGED_MS || overdueMs < 0 || overdueMs >= EVERY_MS) continue
      const flaw = !this.#topics.has(`${wanted} ${fault.at}`) && `nobody has sent a notice of ${wanted} for ${fault.at}`
      world.rule(line, exception || (episodes.length > 1 ? 'EH4' : brokenBy(flaw)))
    }
  }

  /** Call it when all faults have long been repaired. */
  async #judgeEnd(world: World, notices: readonly Notice[]): Promise<Ruling> {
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
const WANTED: Partial<Record<FaultKind, Notice['kind']>> = {
  burn: 'site_down',
  dead: 'site_down',
  unprobed: 'endpoints_unconfirmed',
}

/** The end of an incident is sent within this time after its repair, even by the last server. */
export function endedMs({ servers }: Layout): number {
  return SETTLE_MS + RANK_MS * (servers.length - 1)
}

/** Whether some server has had an incident at a site in the last `ms`: one goes on while its endpoints flap. */
async function isRecent(world: World, site: string, ms: number): Promise<boolean> {
  for (const server of world.servers) {
    const incidents = (await read(world, server, 'GET /api/v1/incidents'))?.body.incidents ?? []
    const since = world.network.wallMs(server.member) - ms
    if (incidents.some((one) => one.site === site && (one.upAt === null || Date.parse(one.upAt) > since))) return true
  }
  return false
}
