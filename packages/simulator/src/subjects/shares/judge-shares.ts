import type { StatusBody } from '@windrose/api'
import { type ArrivedNotice, namesService, noticesOf, openPages, RANK_MS } from '../../evidence/notice.ts'
import { readServerStatus } from '../../evidence/truth.ts'
import { formatTimelineTime, type SimulatedHistory } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { broken, brokenBy, KEPT } from '../../ruling.ts'
import type { World } from '../../world/world.ts'
import type { Estimates } from './estimates.ts'
import { CHECKS, FAILS_AT, repairedAt, type Staged } from './scene.ts'
import type { Users } from './users.ts'

/** A service with its true share, and with what the servers make of it. */
export interface Observed extends Staged {
  readonly users: Users
  readonly estimates: Estimates
}

/** The problems of the servers that respond. */
type Problems = ReadonlyMap<ServerMachine, StatusBody['problems']>

/** Adds the judges of A9. The services must be all that the history has, because they share an alert. */
export function judgeShares(history: SimulatedHistory, services: readonly Observed[]): void {
  const judges = services.map((service) => new ShareJudge(service, repairedAt(history)))
  history.judges.push(async (world) => {
    const { now } = world.timeline
    if (now === repairedAt(history)) for (const service of services) judgeEstimate(world, service)
    if (now < FAILS_AT || now % EVERY_MS !== 0) return
    const problems = new Map<ServerMachine, StatusBody['problems']>()
    for (const server of world.servers) {
      const status = await readServerStatus(world, server)
      if (status !== undefined) problems.set(server, status.problems)
    }
    for (const judge of judges) judge.judge(world, problems)
    if (now < repairedAt(history) + resolvedMs()) return
    const open = openPages(world).findLast(({ kind }) => kind === KIND)
    world.rule('A9 resolved', brokenBy(open && `all is repaired, but nobody has ended "${open.text}"`))
  })
}

/** Probes are a sample, so the estimate may be off by five points and three standard deviations of one vantage. */
function judgeEstimate(world: World, { name, users, estimates, intervalMs, checkMs }: Observed): void {
  const forMs = world.timeline.now - FAILS_AT
  const truth = users.failedShare(FAILS_AT, world.timeline.now)
  const tolerance = 0.05 + 3 * Math.sqrt((truth * (1 - truth) * intervalMs) / forMs)
  for (const [server, { share, coveredMs }] of estimates.all) {
    const hasGap = Math.abs(forMs - coveredMs) > START_MS + checkMs
    const gap = `${server} has an estimate of ${name} for ${formatTimelineTime(coveredMs)} of ${formatTimelineTime(forMs)}`
    const error = `${formatShare(truth)} of the requests to ${name} failed, but ${server} estimates ${formatShare(share)}`
    world.rule('A9 estimate', brokenBy(hasGap ? gap : Math.abs(share - truth) > tolerance && error))
  }
}

/** What people are told about one service, against what its users got. It has none of the alarm's windows and timers. */
class ShareJudge {
  readonly #service: Observed
  readonly #repairedAt: number
  /** When each server last had an error that says that users fail. */
  readonly #errorAt = new Map<ServerMachine, number>()
  /** When a page that says so was last open. */
  #pagedAt = 0
  /** The open pages that say so, and whose problem has lasted at their senders ever since. */
  #standing: readonly ArrivedNotice[] = []
  #judged = 0

  constructor(service: Observed, repairedAt: number) {
    this.#service = service
    this.#repairedAt = repairedAt
  }

  judge(world: World, problems: Problems): void {
    const { name, isQuiet } = this.#service
    const { now } = world.timeline
    const open = openPages(world).filter((page) => tellsOfErrors(page, name))
    if (open.length > 0) this.#pagedAt = now
    for (const [server, all] of problems) {
      const errors = all.filter(({ subject, level }) => subject === name && level === 'error')
      if (errors.some(({ kind }) => kind === KIND || kind === 'answers_failing')) this.#errorAt.set(server, now)
      const flaw = errors.some(({ kind }) => kind === KIND) && `${server.name} has the error ${KIND} for ${name}`
      if (isQuiet) world.rule('A9 quiet', brokenBy(flaw))
      else if (now >= this.#repairedAt + endedMs(this.#service.intervalMs))
        world.rule('A9 ends', brokenBy(flaw && `${flaw}, long after the repair`))
    }
    this.#standing = this.#standing.filter(
      (page) => open.some(({ at }) => at === page.at) && this.#lasts(page, problems.get(world.server(page.from.name))),
    )
    for (const notice of noticesOf(world).slice(this.#judged))
      if (tellsOfErrors(notice, name)) this.#judgePage(world, notice)
    this.#judged = world.outside.notices.length
    if (!isQuiet && now <= this.#repairedAt) this.#judgeSilence(world, problems)
  }

  #lasts(page: ArrivedNotice, problems: StatusBody['problems'] = []): boolean {
    const wanted = page.kind === 'site_down' ? 'answers_failing' : page.kind
    return problems.some(({ kind, subject }) => kind === wanted && subject?.split('/')[0] === this.#service.name)
  }

  #judgePage(world: World, page: ArrivedNotice): void {
    const { name, users, isQuiet } = this.#service
    const earlier = this.#standing
    this.#standing = [...earlier, page]
    const news = page.harms.filter(({ service, isNew }) => service === name && isNew)
    if (page.kind !== KIND || news.length === 0) return
    const sends = `${page.from.name} sends "${page.text}", but`
    const worst = Math.max(...world.layout.sites.map((site) => users.failedShare(page.at - CAUSE_MS, page.at, site)))
    if (isQuiet) world.rule('A9 quiet', broken(`${sends} ${name} needs no page`))
    world.rule('A9 true', brokenBy(worst <= NOISE && `${sends} only ${formatShare(worst)} of ${name} failed`))
    const hasSameClients = ({ harms }: ArrivedNotice): boolean =>
      news.every(({ clients }) => harms.some((harm) => harm.service === name && harm.clients === clients))
    const rival = earlier.find((page) => page.kind === 'pool_unreliable' || hasSameClients(page))
    world.rule('A9 once', brokenBy(rival && `${sends} for ${name} the receiver has "${rival.text}"`))
  }

  #judgeSilence(world: World, problems: Problems): void {
    const { name, users, intervalMs, checkMs, ttlSeconds = 30 } = this.#service
    const { now } = world.timeline
    for (const { share, probes, mayPause } of HIGH) {
      const from = now - probes * intervalMs
      // What fails in the first TTL may be a failover.
      if (from < FAILS_AT + checkMs + 1000 * ttlSeconds || users.lastingShare(from, now) < share) continue
      const fails = `over ${formatShare(share)} of the requests to ${name} have failed since ${formatTimelineTime(from)}, but`
      const since = mayPause ? from : now
      for (const server of problems.keys()) {
        const silent = now - server.readyAt < START_MS ? 'EH3' : broken(`${fails} ${server.name} has no error`)
        world.rule('A9 status', (this.#errorAt.get(server) ?? 0) >= since ? KEPT : silent)
      }
      world.rule('A9 page', brokenBy(this.#pagedAt < since - 2 * RANK_MS && `${fails} no open page says so`))
    }
  }
}

/** Whether a notice says that users of a service get errors. That a pool is down does not say so. */
export function tellsOfErrors(notice: ArrivedNotice, name: string): boolean {
  const { status, kind, harms } = notice
  if (status !== 'down') return false
  if (kind === 'site_down') return harms.some((harm) => harm.service === name && harm.kind === 'no_address')
  return [KIND, 'answers_failing', 'pool_unreliable'].includes(kind) && namesService(notice, name)
}

/** The error is gone so long after the repair. */
function endedMs(intervalMs: number): number {
  return ENDED_MS + CALM_PROBES * intervalMs
}

/** Returns the time after a repair within which the alert is resolved, even by the last server. No scene with a slower check pages. */
export function resolvedMs(): number {
  return endedMs(CHECKS.plain.intervalMs) + 2 * RANK_MS
}

/** Formats a share as a percentage: `12.5 %`. */
export function formatShare(share: number): string {
  return `${(100 * share).toFixed(1)} %`
}

const KIND = 'requests_failing'
/**
 * Chance is no excuse once a share has lasted for so many probes of each vantage. Near the threshold, a lucky stretch of probes may
 * still end the alarm for a while.
 */
const HIGH = [
  { share: 0.45, probes: 42, mayPause: false },
  { share: 0.25, probes: 90, mayPause: false },
  { share: 0.14, probes: 260, mayPause: true },
]
/** A page is false if no more than this has failed in the time before it. */
const NOISE = 0.02
const CAUSE_MS = 600_000
/** A server that restarts has heard the others by then. */
const START_MS = 45_000
const ENDED_MS = 180_000
const CALM_PROBES = 36
const EVERY_MS = 10_000
