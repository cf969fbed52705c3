import {
  goneFrom,
  type ProbeTarget,
  PUSH_STATUSES,
  type Push,
  type PushStatus,
  stateOfPush,
  TargetState,
} from '@windrose/health'
import type { Clocks } from '@windrose/system'
import * as z from 'zod'
import { fieldsOf } from '../replication/entries/fields-of.ts'
import { AMOUNT } from '../replication/entries/foreign-data.ts'
import type { PartSharing, SharedPart } from '../replication/entries/part-sharing.ts'
import { readServerBody } from '../replication/entries/server-body.ts'
import { EQUAL_CLOCKS_MS } from '../replication/instructions/peer-uptimes.ts'
import { isVoting, type Peer } from '../replication/peers.ts'
import type { EndpointIndex } from '../table/endpoint-index.ts'
import type { KnownVerdicts } from '../table/known-verdicts.ts'
import { CATCH_UP_MS, type Contact } from './contact.ts'

/** The form in which servers exchange pushes and keep them on disk; ages are in milliseconds. */
export type SavedPushes = Readonly<
  Record<string, readonly [PushStatus, reason: string, ageMs: number, count: number, server?: string]>
>

/**
 * A push with its position in the order of all pushes. The highest `count` is the newest push. It grows with every push of a target, on any
 * server, whatever their clocks show. It is at least the time of day in milliseconds, which puts pushes in order that servers received
 * while they could not reach each other.
 */
interface CountedPush extends Push {
  readonly count: number
  /** The server that received it, as `vantage/name`. */
  readonly server: string | undefined
  /** Whether since its end, that server has been heard, or the target is down anyway. */
  isOver?: boolean
  /** The next push may be late until then, because that server was lost. In milliseconds of LivedClock. */
  excusedUntil?: number
  /** When another push first arrived during this cut, which shows that pushes still reach this server. In milliseconds of LivedClock. */
  outlivedAt?: number
  /** The highest count of the pushes that were older by their age. Servers with other clocks may take such a push for the latest. */
  rivalCount?: number
}

/** How the pushes of another server have arrived. */
interface Delivery {
  /** A push that names no server is taken to have been received by this one. */
  readonly sender: string | undefined
  /** The time of day here when LivedClock was at 0, in epoch milliseconds. */
  readonly epochMs: number
}

const NO_DELIVERY: Delivery = { sender: undefined, epochMs: Number.POSITIVE_INFINITY }

/**
 * The last push of each target, to any server. It counts for its whole time, even if the server that received it is gone. After
 * that the target is down, unless its next push may be missing only because that server is lost: then it has no result.
 */
export class Pushes {
  /** By id of the probe target. */
  readonly #last = new Map<string, CountedPush>()
  /** Targets without a push whose endpoint has a verdict: since when both are so. */
  readonly #awaitedSince = new Map<string, number>()
  /** By target: its server. */
  readonly #stranded = new Map<string, string>()
  /** The targets whose next push this server may have missed during its last cut. */
  readonly #missed = new Set<string>()
  /** The last push that this server has received itself. */
  #received: CountedPush | undefined
  #hasUnsent = false

  /** Whether there is something that the other servers need to know, since the last call of `published`. */
  get hasUnsent(): boolean {
    return this.#hasUnsent
  }

  /** Records a push that this server received at the time of day `timeMs`, in epoch milliseconds. */
  push(target: string, push: Push, timeMs: number, server?: string): void {
    const last = this.#last.get(target)
    // A count that is ahead of the time keeps running, so that it overtakes the pushes that this server has lost in a crash.
    const next = last === undefined ? 0 : last.count + Math.max(1, COUNT_PACE * (push.takenAt - last.takenAt))
    const count = Math.floor(Math.max(next, timeMs, (last?.rivalCount ?? 0) + 1))
    this.#received = { ...push, count, server }
    this.#last.set(target, this.#received)
    this.#hasUnsent = true
  }

  /**
   * Adds pushes that another server received, or this one before its restart. `readAt` is in milliseconds of LivedClock. True if
   * any push is new.
   */
  merge(saved: unknown, readAt: number, { sender, epochMs }: Delivery = NO_DELIVERY): boolean {
    let hasChanged = false
    // Without zod: each server may send thousands at every beat, and a schema takes several times as long.
    for (const [target, fields] of Object.entries(fieldsOf(saved))) {
      const [word, reason, ageMs, count, named] = Array.isArray(fields) ? (fields as unknown[]) : []
      const status = PUSH_STATUSES.find((known) => known === word)
      if (status === undefined || typeof reason !== 'string' || !isCount(ageMs) || !isCount(count)) continue
      const known = this.#last.get(target)
      const push = {
        status,
        reason,
        takenAt: readAt - ageMs,
        count,
        server: typeof named === 'string' ? named : sender,
      }
      if (known !== undefined && !isLater(push, known, epochMs)) {
        if (count > (known.rivalCount ?? known.count)) known.rivalCount = count
        // A server that has lost its disk, and whose clock is behind, must learn the count that its next push has to beat.
        if (push.takenAt > known.takenAt && count < known.count - EQUAL_CLOCKS_MS) this.#hasUnsent = true
        continue
      }
      this.#last.set(target, push)
      hasChanged = true
    }
    return hasChanged
  }

  /** The pushes in the form for other servers, with the time of this server's LivedClock. */
  published(endpointIndex: EndpointIndex, now: number): object {
    this.#hasUnsent = false
    return { lived: Math.round(now), last: this.save(endpointIndex, now) }
  }

  /**
   * Adds the pushes of another server. `livedMs` is the time of that server's LivedClock in its beat, and `receivedAt` when this
   * server read that beat: together they give the age of the pushes.
   */
  receive(published: unknown, livedMs: number, receivedAt: number, delivery?: Delivery): boolean {
    const { lived, last } = SENT_PUSHES.parse(fieldsOf(published))
    return this.merge(last, receivedAt - Math.max(0, livedMs - lived), delivery)
  }

  of(target: string): Push | undefined {
    return this.#last.get(target)
  }

  /** Forgets the targets that are no longer watched. If one comes back, it has its whole ttl for the first push again. */
  forgetGone(before: EndpointIndex, endpointIndex: EndpointIndex): void {
    for (const id of goneFrom(before.list, endpointIndex.list)) {
      this.#last.delete(id)
      this.#awaitedSince.delete(id)
    }
  }

  /** Finds out which pushes have ended only because their server is lost, or this one was cut off. Call it at every step, before `overlay`. */
  hear(endpointIndex: EndpointIndex, peers: readonly Peer[], now: number, { lastCut }: Contact): void {
    const { pushing } = endpointIndex
    this.#stranded.clear()
    this.#missed.clear()
    if (pushing.length === 0) return
    const wasCut = peers.length > 0 && now - lastCut.to < CATCH_UP_MS
    const servers = new Map(peers.flatMap((peer) => (peer.kind === 'server' ? [[nameOf(peer), peer]] : [])))
    for (const { position, id, ttlMs } of pushing) {
      const push = this.#last.get(id)
      if (push === undefined || push.status === 'critical') continue
      const hasEnded = now - push.takenAt >= ttlMs
      if (wasCut && hasEnded && this.#isHidden(push, sitesOf(endpointIndex, position), lastCut)) this.#missed.add(id)
      const server = servers.get(push.server ?? '')
      if (server === undefined || push.isOver) continue
      // A server that returns gives its targets as long to find it again as it was away, up to a ttl.
      if (!server.isAlive) push.excusedUntil = now + Math.min(ttlMs, server.ageMs, server.knownMs)
      if (!hasEnded) continue
      const isHeard = isVoting(server) && now - server.ageMs >= Math.max(push.takenAt + ttlMs, push.excusedUntil ?? 0)
      // An endpoint at the site of a lost server is most likely lost with it.
      push.isOver = isHeard || sitesOf(endpointIndex, position).includes(server.vantage)
      if (!push.isOver) this.#stranded.set(id, push.server!)
    }
  }

  /** The server that received the last push of a target, if that push has ended and the server has not been heard since. */
  strandedAt(target: string): string | undefined {
    return this.#stranded.get(target)
  }

  /**
   * Replaces the results of peers with the pushed states, because nobody probes targets that push. If an endpoint has a
   * verdict without a push, the first push has to come within the ttl: otherwise the verdict could stay for ever.
   */
  overlay(
    endpointIndex: EndpointIndex,
    states: Uint8Array,
    now: number,
    verdicts: Pick<KnownVerdicts, 'memoryOf'>,
  ): Uint8Array {
    const { pushing, endpointsOf } = endpointIndex
    if (pushing.length === 0) return states
    const laid = states.slice()
    for (const { position, id, ttlMs } of pushing) {
      const push = this.#last.get(id)
      if (push === undefined && !this.#awaitedSince.has(id)) {
        const isKnown = endpointsOf[position]!.some(
          (endpoint) => verdicts.memoryOf(endpoint.id).verdict !== TargetState.none,
        )
        if (isKnown) this.#awaitedSince.set(id, now)
      }
      const isLate = push === undefined && now - (this.#awaitedSince.get(id) ?? now) >= ttlMs
      // A push that this server has missed while it was cut off is no failure, and must not make its endpoint flap.
      const isMissed =
        this.#missed.has(id) &&
        endpointsOf[position]!.some((endpoint) => verdicts.memoryOf(endpoint.id).verdict === TargetState.up)
      laid[position] = isLate
        ? TargetState.down
        : stateOfPush(isMissed || this.#stranded.has(id) ? undefined : push, ttlMs, now)
    }
    return laid
  }

  /**
   * Whether a cut may have hidden the next push of a target. A cut hides nothing between an endpoint and the server at its own site, as
   * long as other pushes arrive there. But the first push to arrive may also be the first sign of a repair, so the cut must go on for a
   * while after it.
   */
  #isHidden(push: CountedPush, sites: readonly string[], cut: Contact['lastCut']): boolean {
    const { server, takenAt = Number.NEGATIVE_INFINITY } = this.#received ?? {}
    const isLocal = push.server === server && sites.some((site) => server?.startsWith(`${site}/`))
    if (isLocal && takenAt > Math.max(cut.from, push.takenAt)) push.outlivedAt ??= takenAt
    return push.outlivedAt === undefined || cut.to - push.outlivedAt < CATCH_UP_MS
  }

  save({ targets }: EndpointIndex, now: number): SavedPushes {
    return Object.fromEntries(
      targets.flatMap(({ id }) => {
        const push = this.#last.get(id)
        if (push === undefined) return []
        const saved = [push.status, push.reason, Math.max(0, Math.round(now - push.takenAt)), push.count] as const
        return [[id, push.server === undefined ? saved : [...saved, push.server]]]
      }),
    )
  }
}

/**
 * Whether a push is later than the known one. A count from a clock that was ahead would beat all pushes to a server that has never seen it,
 * until that time has come. So between such a count and a right one, the ages decide. Otherwise they do not, because a saved push looks
 * younger than it is.
 */
function isLater(push: CountedPush, known: CountedPush, epochMs: number): boolean {
  if (push.count === known.count) return push.status < known.status
  const isAhead = ({ count, takenAt }: CountedPush): boolean => count > epochMs + takenAt + EQUAL_CLOCKS_MS
  const timeOf = ({ count, takenAt }: CountedPush): number => Math.min(count, epochMs + takenAt)
  return isAhead(push) === isAhead(known) ? push.count > known.count : timeOf(push) > timeOf(known)
}

function sitesOf({ usersOf, configuration: { sites, endpoints } }: EndpointIndex, position: number): readonly string[] {
  return usersOf[position]!.flatMap(({ index }) => sites[endpoints[index]!.site]?.name ?? [])
}

/** Slightly slower than the time, so that the time catches up with a count that is ahead. */
const COUNT_PACE = 0.9

const SENT_PUSHES = z.object({ lived: AMOUNT.catch(0), last: z.unknown().optional() })

type Named = Pick<Peer, 'vantage' | 'name'>

function nameOf({ vantage, name }: Named): string {
  return `${vantage}/${name}`
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}

/** Exchanges the states that targets have pushed with the other servers. */
export class PushSharing {
  readonly #pushes: Pushes
  readonly #part: SharedPart<unknown>
  readonly #clock: Clocks
  readonly #self: string

  /** `onReceived` is called when another server has sent a new push. */
  constructor(pushes: Pushes, parts: PartSharing, clock: Clocks, self: Named, onReceived: () => void) {
    this.#pushes = pushes
    this.#clock = clock
    this.#self = nameOf(self)
    this.#part = parts.share('pushes', {
      read: (body) => body,
      // The age of an entry is known only after its writer was seen to write again. A later process has another clock.
      isReady: ({ receivedAt, incarnation }, part) => Number.isFinite(receivedAt) && part.incarnation === incarnation,
      onReceived: (published, sender) => {
        const delivery = { sender: nameOf(sender), epochMs: clock.timeMs() - clock.now() }
        if (pushes.receive(published, readServerBody(sender.body).lived, sender.receivedAt, delivery)) onReceived()
      },
    })
  }

  /** Records a push to this server. False if it only repeats a state that still counts. */
  add({ id, check }: ProbeTarget, push: Omit<Push, 'takenAt'>): boolean {
    const now = this.#clock.now()
    const before = this.#pushes.of(id)
    this.#pushes.push(id, { ...push, takenAt: now }, this.#clock.timeMs(), this.#self)
    return !(before?.status === push.status && check.type === 'push' && now - before.takenAt < check.ttlMs)
  }

  publish(endpointIndex: EndpointIndex, isUrgent: boolean): void {
    this.#part.publish(this.#pushes.published(endpointIndex, this.#clock.now()), isUrgent)
  }
}
