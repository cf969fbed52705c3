import { KINDS } from '@windrose/api'
import type { Configuration, NotifyTarget } from '@windrose/config'
import type { Server } from '@windrose/core'
import { lacksContact, type Problem } from '@windrose/fleet'
import { maxOf } from '@windrose/system'
import type { Incident } from '../incidents/incident.ts'
import type { Delivery } from './compose-notification.ts'
import type { Courier } from './courier.ts'
import { type Belief, type Evidence, hasNoAddress } from './evidence.ts'
import type { Firing } from './firing.ts'
import { receiverFormatOf } from './formats/formats.ts'
import { type Group, groupOf, isAlarm, readGroup } from './groups.ts'
import { writeIds } from './log-entries.ts'
import type { NotificationLog } from './notification-log.ts'
import { endOf, OpenGroup, type Update } from './open-group.ts'
import { findSharing, isMinor, isShared, type Pending, pageAfterOf } from './page-after.ts'
import { Retries } from './retries.ts'
import { receives, viewIncident } from './scopes.ts'
import { DEADLINE_MS, type Sender } from './sender.ts'
import { recordsOf, type TrackedProblem, TrackedProblems } from './tracked-problems.ts'

/** The parts of the notifier that serve all receivers. */
export interface Shared {
  readonly server: Pick<Server, 'id' | 'served' | 'fleet'>
  readonly evidence: Evidence
  readonly log: NotificationLog
  readonly courier: Courier
  readonly firing: Firing
}

/** The facts of one poll. */
export interface Moment {
  readonly sender: Sender
  readonly configuration: Configuration
  readonly timeMs: number
  /** The time since the last poll. */
  readonly elapsedMs: number
  /** By id. */
  readonly present: ReadonlyMap<string, readonly Problem[]>
  /** The latest of each site. */
  readonly incidents: ReadonlyMap<string, Incident>
}

/** Decides what this server sends to one receiver, and when. */
export class Outbox {
  readonly receiver: string
  readonly #shared: Shared
  readonly #tracked = new TrackedProblems()
  /** By the name of the group. */
  #retries: ReadonlyMap<string, Retries> = new Map()

  constructor(receiver: string, shared: Shared) {
    this.receiver = receiver
    this.#shared = shared
  }

  get isRetrying(): boolean {
    return this.#retries.values().some(({ isRetrying }) => isRetrying)
  }

  /** The keys of the groups that a mail on its way is about. */
  get mailing(): readonly string[] {
    return [...this.#retries.values()].flatMap(({ mailing }) => mailing)
  }

  /** Sends what is due. Returns the keys of the groups in which this server sees something wrong, each with its list of problems. */
  step(target: NotifyTarget, moment: Moment): readonly (readonly [string, string])[] {
    const { log, firing, evidence } = this.#shared
    const { sender, present, configuration } = moment
    const read = (name: string): OpenGroup => new OpenGroup(this.receiver, name, log, this.#tracked, sender.now)
    const opened = new Map(log.listOpen(this.receiver).flatMap((name) => (readGroup(name) ? [[name, read(name)]] : [])))
    const audience = {
      receives: (problem: Problem) => receives(target, problem, configuration),
      isPerson: (target.pageAfterMs ?? 0) > 0,
      // The alarm of a server that hears no other has a subject. It must not rely on what the others may resolve meanwhile.
      isReliable: (key: string, { kind, subject }: Problem) =>
        !isAlarm({ kind }) ||
        subject === '' ||
        sender.aloneMs < ALONE_MS ||
        !(key.endsWith(':') || log.isOpenElsewhere(key)),
    }
    const told = new Map([...opened.values()].flatMap((open) => open.listTold()))
    const news = Map.groupBy(this.#tracked.compare(present, told, audience, sender.now, moment.timeMs), ({ news }) =>
      groupOf(news[0]!),
    )
    const seen: [string, string][] = []
    const groups = [...new Set([...news.keys(), ...opened.keys()])].map((name): Pending => {
      const group = readGroup(name)!
      const open = opened.get(name) ?? read(name)
      const elsewhere = firing.findElsewhere(open.key, name)
      const held = open.review(elsewhere, evidence, moment)
      const incident = group.kind === 'site_down' ? viewIncident(target, name, open, moment) : undefined
      const ongoing = incident?.upAt === undefined ? incident : undefined
      const due = findDue(group, news.get(name) ?? [], moment)
      const ids = [...held, ...due].map(({ id }) => id)
      if (ids.length > 0 || ongoing) seen.push([open.key, writeIds(ids, name)])
      const belief = due.length === 0 ? SURE : evidence.weigh(recordsOf(due), ongoing, sender)
      return { group, open, ongoing, due, belief, firesElsewhere: elsewhere !== undefined }
    })
    const sending = this.#retries.entries().filter(([, { isSending }]) => isSending)
    this.#retries = new Map([
      ...sending,
      ...groups.map(({ open: { name } }) => [name, this.#retries.get(name) ?? new Retries()] as const),
    ])
    for (const pending of groups)
      if (KINDS[pending.group.kind].sentTo !== 'none') this.#stepGroup(target, pending, groups, moment)
    return seen
  }

  #stepGroup(target: NotifyTarget, pending: Pending, groups: readonly Pending[], moment: Moment): void {
    const { server, log, firing, courier, evidence } = this.#shared
    const { group, open, ongoing, due, belief, firesElsewhere } = pending
    const { now, contact, rank, vantage, isOnlyServer, isInMinority } = moment.sender
    const { keepsAlerts, mergesAlerts, repeatMs } = receiverFormatOf(target)
    const retries = this.#retries.get(open.name)!
    if (retries.isSending) return
    const isAboutSender = group.kind === 'cut_off' && group.subject === server.id
    // A server without contact speaks only of itself. Until the beats of the others arrive, it knows neither its rank nor what they have sent.
    const mayJudge = isAboutSender || !(lacksContact(contact) || contact.awaitsPeers)
    const turnMs = mergesAlerts || isAboutSender ? 0 : rank * RANK_MS

    // The majority that a server does not hear may not reach its site either, and relies on the page of that site.
    const mayLookDown = isInMinority && !isOnlyServer && group.kind === 'site_down' && group.subject === vantage
    const lasting = open.updates.filter(({ problems }) => endOf(problems) > now)
    const isOver =
      mayJudge &&
      open.last !== undefined &&
      lasting.length === 0 &&
      due.length === 0 &&
      ongoing === undefined &&
      !firesElsewhere &&
      !mayLookDown
    retries.follow(isOver, due, open, now)
    const isFree = !retries.awaitsMail(firing.isMailedElsewhere(open.key), now) && now >= retries.nextAt
    const deliver = (more: Pick<Delivery, 'purpose'> & Partial<Delivery>): void => {
      const isHere = ({ problems }: Update): boolean => problems.some((problem) => problem.isFiring(now))
      // A server repeats only what it agrees with: otherwise it would fire the alert that another has just ended.
      const repeated = open.accepted.filter((update) => isHere(update) || (ongoing && !open.accepted.some(isHere)))
      const incidents = (site: string): Incident | undefined => viewIncident(target, site, open, moment)
      if (more.purpose !== 'repeat' || repeated.length > 0)
        courier.deliver({
          target,
          group,
          open,
          retries,
          incidents,
          repeated,
          news: [],
          ending: [],
          seenFrom: [],
          ...more,
        })
    }

    if (mayJudge && due.length > 0 && this.#isReady(target, pending, groups, moment) && isFree) {
      // Servers that send at once might choose different groups for one shared page.
      const waitMs = pageAfterOf(target, group) > 0 ? rank * RANK_MS : turnMs
      if (maxOf(due.map(({ readyMs }) => readyMs)) >= waitMs) {
        const seenFrom =
          KINDS[group.kind].severity !== 'page'
            ? []
            : now < belief.sureAt && belief.seenFrom.length === 0
              ? [vantage]
              : belief.seenFrom
        const isTicket = isMinor(target, recordsOf(due), open)
        deliver({
          purpose: 'news',
          news: [...due, ...(isTicket ? [] : findSharing(target, pending, groups, now))],
          seenFrom,
          isTicket,
        })
        return
      }
      for (const problem of due) problem.readyMs += moment.elapsedMs
    }
    // A server often returns with its site. Another one that has not heard it yet sends the same end, and reports that by HEARD_MS.
    if (isOver && isFree && now >= Math.max(retries.overSince + turnMs, isOnlyServer ? 0 : HEARD_MS))
      deliver({ purpose: 'end' })
    if (isOver || !isFree) return
    // The last updates end with their group, whose notification says how it has ended. News comes first, so that there is no gap.
    const mayEnd = mayJudge && (!isInMinority || open.last?.isOwn === true)
    const endedAt = mayEnd && lasting.length > 0 && due.length === 0 ? now - CALM_MS : Number.NEGATIVE_INFINITY
    const ending = open.updates.filter(({ problems }) => endOf(problems) <= endedAt - (keepsAlerts ? turnMs : 0))
    if (keepsAlerts && ending.length > 0) {
      deliver({ purpose: 'resolve', ending })
      return
    }
    const amended = open.without(ending, endedAt)
    if (amended !== undefined || ending.length > 0)
      log.amend(
        open.key,
        amended,
        ending.map(({ update }) => update),
      )
    // If no other server can, one without contact keeps the open alerts alive.
    else if (
      (mayJudge || isOnlyServer) &&
      now >= Math.max(retries.sentAt, mergesAlerts ? 0 : lastToldAt(open)) + repeatMs
    ) {
      const own = lasting
        .flatMap(({ problems }) => problems.flatMap(({ records }) => records))
        .filter((problem) => groupOf(problem) === open.name)
      const isDoubted = own.length > 0 && KINDS[group.kind].severity === 'page'
      deliver({
        purpose: 'repeat',
        seenFrom: isDoubted ? evidence.weigh(own, ongoing, moment.sender).seenFrom : [],
      })
    }
  }

  /** Whether the news of a group has waited long enough, but for the turns of the other servers. */
  #isReady(
    target: NotifyTarget,
    { group, open, ongoing, due, belief }: Pending,
    groups: readonly Pending[],
    { sender: { now } }: Moment,
  ): boolean {
    const records = recordsOf(due)
    if (due.some(({ isSending }) => isSending)) return false
    const dueMs = maxOf(due.map((problem) => problem.dueMs))
    const hasMoves =
      group.kind !== 'site_down' || ongoing?.services.every(({ moved, now }) => moved !== undefined || now === 'over')
    const isWorse = hasNoAddress(records) && !open.accepted.some(({ noAddress }) => noAddress)
    const isSure =
      now >= Math.max(belief.sureAt, isWorse ? 0 : lastToldAt(open) + UPDATE_MS) && (hasMoves || dueMs >= MOVES_MS)
    if (!isSure && dueMs < DEADLINE_MS) return false
    const pageAfterMs = pageAfterOf(target, group)
    // A wait for failback lasts until a person acts, however soon the pool recovers.
    if (pageAfterMs === 0 || records.some(({ impact }) => impact?.awaitsFailback)) return true
    const felt = due.filter(({ news }) => !news[0]!.impact?.isIdle)
    // A page begins with the worst problem, so it waits for the group that has it (A2).
    const givesWay = (other: Pending): boolean =>
      isShared(other.group) &&
      now >= other.belief.sureAt &&
      this.#retries.get(other.open.name)!.failures === 0 &&
      hasNoAddress(recordsOf(other.due))
    return (
      maxOf((felt.length > 0 ? felt : due).map((problem) => problem.dueMs)) >= pageAfterMs &&
      (hasNoAddress(records) || !groups.some(givesWay))
    )
  }
}

const SURE: Belief = { sureAt: 0, seenFrom: [] }

/** When this server learnt of the last notification of a group. */
function lastToldAt({ accepted }: OpenGroup): number {
  return maxOf(accepted.at(-1)?.problems.map(({ toldAt }) => toldAt) ?? [])
}

/**
 * The news of a group that has lasted for the delay of its kind, with what would follow soon. It does not age while the server lacks
 * contact: a repair would otherwise send outdated problems at once, as overdue.
 */
function findDue(
  { kind }: Group,
  news: readonly TrackedProblem[],
  { sender: { now, contact }, elapsedMs }: Moment,
): readonly TrackedProblem[] {
  const { delayMs, togetherMs = 0, sentTo } = KINDS[kind]
  const lasted = (ms: number): readonly TrackedProblem[] => news.filter(({ newSince }) => now - newSince! >= ms)
  if (sentTo === 'none') return news
  const due = lasted(delayMs).length === 0 ? [] : lasted(delayMs - togetherMs)
  for (const problem of lacksContact(contact) ? [] : due) problem.dueMs += Math.min(elapsedMs, now - problem.newSince!)
  return due
}

/** How long a server delays a notification for each server that ranks before it, and so should send first. */
const RANK_MS = 30_000
/** The others resolve nothing that a server has seen until it has been silent for ABANDONED_MS. This is shorter, so there is no gap. */
const ALONE_MS = 45_000
const HEARD_MS = 6000
/** The services of a site that dies fail one after the other. This much time lies between the notifications about them. */
const UPDATE_MS = 20_000
/** Where the clients went is known a moment after a site goes down. */
const MOVES_MS = 5000
/** By then a site that recovers as a whole has sent its one end. */
const CALM_MS = 10_000
