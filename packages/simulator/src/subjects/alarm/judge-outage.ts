import { BEAT_MS } from '@windrose/system'
import type { Contacts } from '../../evidence/contacts.ts'
import {
  type ArrivedNotice,
  type NoticedHarm,
  noticesOf,
  openPages,
  RANK_MS,
  ranksBefore,
  topicOf,
} from '../../evidence/notice.ts'
import { readServerStatus } from '../../evidence/truth.ts'
import { formatTimelineTime } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { broken, brokenBy, type Exception, KEPT } from '../../ruling.ts'
import { FLEET } from '../../world/faults.ts'
import type { World } from '../../world/world.ts'
import type { ProbeEvidence } from './probe-evidence.ts'
import type { WatchedClient, WatchedService } from './watched-service.ts'

/** One server gives a client dead answers without a break, can see that, and reaches the receiver. */
interface Witness {
  readonly since: number
  readonly exception: Exception | false
  /** When the results of the probes have reached it. */
  seenAt: number
  hasNote: boolean
  hasError: boolean
}

/**
 * Judges that dead answers to one client are paged (A5, A7 and A8). One server that sees them is enough, whatever happens to the rest of
 * the fleet.
 */
export class OutageJudge {
  readonly client: WatchedClient
  readonly #world: World
  readonly #service: WatchedService
  readonly #evidence: ProbeEvidence
  readonly #contacts: Contacts
  readonly #witnesses = new Map<ServerMachine, Witness>()
  /** For how long each server has given the client a passing address, as far as its disk can remember. */
  readonly #servedMs = new Map<ServerMachine, number>()
  /** The rulings that the present outage has had, so that it counts once. */
  readonly #ruled = new Set<string>()
  #page: ArrivedNotice | undefined
  #pagedAt = Number.NEGATIVE_INFINITY

  constructor(
    world: World,
    service: WatchedService,
    client: WatchedClient,
    evidence: ProbeEvidence,
    contacts: Contacts,
  ) {
    this.#world = world
    this.#service = service
    this.client = client
    this.#evidence = evidence
    this.#contacts = contacts
  }

  get state(): 'quiet' | 'waiting' | 'paged' {
    if (this.#ruled.has(KEPT)) return 'paged'
    return this.#witnesses.values().some(({ exception }) => !exception) ? 'waiting' : 'quiet'
  }

  forget(server: ServerMachine): void {
    this.#servedMs.delete(server)
  }

  /** `answer` is undefined if the server gives none. */
  observe(server: ServerMachine, answer: readonly string[] | undefined, elapsedMs: number): void {
    const evidence = this.#evidence
    const { timeline, network } = this.#world
    const isPassing = (address: string): boolean =>
      !evidence.mayFail(server, address) && network.probe(server.member, address) === 'success'
    if (answer?.some(isPassing)) this.#servedMs.set(server, (this.#servedMs.get(server) ?? 0) + elapsedMs)
    if (!evidence.isSteady(server) || !answer?.every((address) => evidence.isFailing(server, address))) {
      this.#witnesses.delete(server)
      return
    }
    const exception = this.#excuse(server, answer)
    if (this.#witnesses.get(server)?.exception !== exception)
      this.#witnesses.set(server, { since: timeline.now, exception, seenAt: 0, hasNote: false, hasError: false })
    const witness = this.#witnesses.get(server)!
    const lateMs =
      (answer.every((address) => evidence.hasReached(server, address)) ? 0 : UNREACHED_MS) +
      (network.has('control', FLEET) ? BLOCKED_MS : 0)
    witness.seenAt = Math.max(witness.seenAt, witness.since + this.#service.checkMs + TRANSPORT_MS + lateMs)
    witness.hasNote ||= answer.length === 0
  }

  /** Call it after all servers have been observed. */
  async judge(): Promise<void> {
    const { now } = this.#world.timeline
    if (this.#witnesses.size === 0) {
      this.#ruled.clear()
      this.#page = undefined
      return
    }
    const before = this.#page
    this.#page = openPages(this.#world).findLast(({ harms }) => harms.some(this.#isOwn))
    if (this.#page !== undefined) this.#pagedAt = now
    for (const [server, witness] of this.#witnesses) {
      if (now >= witness.seenAt && !witness.hasNote) await this.#judgeNote(server, witness)
      if (now < witness.seenAt + BEYOND_MS) continue
      if (!witness.exception && !witness.hasError) await this.#judgeError(server, witness)
      if (!witness.exception && before?.kind === 'answers_failing') this.#judgeEnd(server, witness, before)
      this.#judgePage(server, witness)
    }
  }

  #excuse(server: ServerMachine, answer: readonly string[]): Exception | false {
    if (answer.length === 0 && this.#service.mayBeEmpty(this.client)) return 'EA7'
    if ((this.#servedMs.get(server) ?? 0) < SAVED_MS) return 'EA6'
    return this.#service.isAnnounced(this.#world, server) !== false && 'EA8'
  }

  readonly #isOwn = ({ kind, service, clients }: NoticedHarm): boolean =>
    kind === 'no_address' &&
    service === this.#service.name &&
    !clients.includes(this.client.family === 'ipv4' ? 'over IPv6' : 'over IPv4') &&
    (this.client.site === this.#service.fenced || !clients.includes(' in '))

  async #judgeNote(server: ServerMachine, witness: Witness): Promise<void> {
    const { notes = [] } = (await readServerStatus(this.#world, server))!
    witness.hasNote = notes.some(({ kind, service }) => kind === 'failing_addresses' && service === this.#service.name)
    this.#world.rule('A8', brokenBy(!witness.hasNote && `${this.#format(server, witness)}, and status has no note`))
  }

  async #judgeError(server: ServerMachine, witness: Witness): Promise<void> {
    const { problems } = (await readServerStatus(this.#world, server))!
    witness.hasError = problems.some(
      ({ kind, level, subject }) => kind === 'answers_failing' && level === 'error' && subject === this.#service.name,
    )
    const flaw = !witness.hasError && `${this.#format(server, witness)}, and status has no error`
    this.#world.rule('A5 status', brokenBy(flaw))
  }

  /** A7: no server that hears the witness resolves its page. The page of a lone server may give way to another open one. */
  #judgeEnd(server: ServerMachine, witness: Witness, page: ArrivedNotice): void {
    const world = this.#world
    const end = noticesOf(world).find(
      (notice) => topicOf(notice) === topicOf(page) && notice.status === 'up' && notice.at > page.at,
    )
    if (end === undefined || (this.#isOfLoneServer(page) && this.#page !== undefined)) world.rule('A7 lasting', KEPT)
    else if (this.#contacts.between(world.server(end.from.name), server).sureMs > 0)
      world.rule('A7 lasting', broken(`${this.#format(server, witness)}, but ${end.from.name} resolves the page`))
    else if (this.#aloneSince(server) === undefined) {
      world.rule('A7 lasting', 'EH10')
      this.#witnesses.delete(server)
    }
  }

  /** Whether a notice of the alarm has a vantage as its subject, as those of a server that hears no other. */
  #isOfLoneServer({ subject }: ArrivedNotice): boolean {
    return this.#world.layout.sites.includes(subject)
  }

  /** Since when a server has surely heard no other one. Undefined if it may hear one. */
  #aloneSince(server: ServerMachine): number | undefined {
    const { servers, timeline } = this.#world
    const contacts = servers.flatMap((other) => (other === server ? [] : this.#contacts.between(server, other)))
    if (!contacts.every(({ isLost }) => isLost)) return undefined
    return timeline.now - Math.min(...contacts.map(({ lostMs }) => lostMs))
  }

  #judgePage(server: ServerMachine, witness: Witness): void {
    const world = this.#world
    const ruling = witness.exception || (this.#page && KEPT)
    if (ruling === undefined && world.timeline.now > this.#deadlineOf(server, witness))
      world.rule('A5', broken(`${this.#format(server, witness)}, and no open page says so`))
    if (ruling === undefined || this.#ruled.has(ruling)) return
    this.#ruled.add(ruling)
    world.rule(ruling === KEPT && this.#page!.kind !== 'answers_failing' ? 'A5 by incident' : 'A5', ruling)
  }

  /**
   * A witness leaves a pause after the last message, and waits for the servers that rank before it. If it lost all others before its
   * alarm fired, they cannot know that it needs their page, so it has ALONE_MS to replace one that has ended.
   */
  #deadlineOf(server: ServerMachine, { since, seenAt }: Witness): number {
    const { servers, network } = this.#world
    const aloneAt = this.#aloneSince(server) ?? Number.POSITIVE_INFINITY
    const replacedAt = this.#pagedAt >= since && aloneAt < seenAt + BEYOND_MS ? aloneAt + ALONE_MS + TRANSPORT_MS : 0
    const dueAt = Math.max(seenAt + BEYOND_MS, this.#pagedAt + TRANSPORT_MS, replacedAt)
    const ahead = servers.filter(
      (other) => ranksBefore(other.member, server.member) || !network.reachesControl(server.member),
    )
    const heard = ahead.filter((other) => other !== server && !this.#contacts.between(server, other).isLost)
    const turnMs = heard.length * RANK_MS
    const last = noticesOf(this.#world)
      .filter((notice) => !this.#isOfLoneServer(notice) || notice.subject === server.member.site)
      .findLast(({ kind, at }) => kind === 'answers_failing' && at <= dueAt + turnMs)
    return Math.max(dueAt, (last?.at ?? 0) + UPDATE_MS + TRANSPORT_MS) + turnMs + BEAT_MS
  }

  #format({ name }: ServerMachine, { since }: Witness): string {
    const { site, family } = this.client
    return `${name} has given clients of ${this.#service.name} at ${site} dead answers for ${family} since ${formatTimelineTime(since)}`
  }
}

/** How long answers must fail beyond the check time before a page is due. */
export const BEYOND_MS = 30_000
/** A result is written, read and looked at, each within a beat. */
const TRANSPORT_MS = 3 * BEAT_MS
/** The failure of an address that was never reached is no vote, and travels with the details. */
const UNREACHED_MS = 12_000
/** A6: a server that fails the connectivity test waits so long for votes before it goes by its own results. */
const BLOCKED_MS = 16_000
const UPDATE_MS = 20_000
/** A server that has heard no other one for so long pages in the name of its own vantage. */
const ALONE_MS = 45_000
/** A server has seen an address pass, and has written that to its disk. */
const SAVED_MS = 12_000
