import { mayUseTls, type ProbeResult, type ProbeTarget, RENEWALS_PER_SECOND } from '@windrose/health'
import type { Cancel, Timing } from '@windrose/system'
import type { ScheduleEntry } from './entry.ts'
import type { TargetOwner } from './owner-counts.ts'
import { PoolQueue } from './pool-queue.ts'

/** The handshakes that wait for the origins of a site. Each counts with the timeouts that it could cause in a minute. */
interface Site {
  /** Those of targets that are down, from the start of their probes. */
  paced: number
  /** All others, from the moment at which they have a connection. */
  others: number
  /** How many of the paced ones have been answered. */
  answers: number
  /** The room of the paced ones. It is more than `ROOM` while handshakes spend their time on the way, and not in a queue. */
  room: number
  /** The shortest paced handshake since the site last had none. */
  fastestMs: number
  readonly waiting: PoolQueue<() => void>
}

/** What `HandshakeLimit` needs to know of one probe. */
export interface HandshakeWatch {
  readonly onConnect: () => void
  readonly onHandshake: () => void
  readonly onEnd: (result: ProbeResult | undefined) => void
}

/**
 * Lets the origin set the pace of the TLS handshakes that can wait: those of targets that are down, renewals, and quick samples.
 * Endpoints often share a TLS front, such as an ingress, that carries their kept connections but not a handshake for each probe. After
 * one stall, such a front would work only for probes that have given up, and never catch up.
 *
 * So few of these handshakes run at each site. An origin that answers gets them as fast as it answers, and one that does not gets far
 * fewer than at rest. Targets that are down have room of their own, so endpoints that hang take nothing from those that work.
 * A distant origin is slow too, but more handshakes at a time make it no slower. So it gets more room, until they do.
 */
export class HandshakeLimit {
  readonly #sites = new Map<string | undefined, Site>()
  readonly #clock: Timing

  constructor(clock: Timing) {
    this.#clock = clock
  }

  /** Whether the probe of a target that is down may begin. */
  hasRoom({ site }: ProbeTarget): boolean {
    const { paced, room } = this.#siteOf(site)
    return paced < room
  }

  /** Whether a renewal or a quick sample may begin. The room that waiting targets have earned may be a queue, so it is taken from these. */
  hasSpareRoom({ site, check }: ProbeTarget): boolean {
    if (!mayUseTls(check)) return true
    const { others, paced } = this.#siteOf(site)
    return others === 0 || others + Math.max(paced, ROOM) < 2 * ROOM
  }

  /** For a target without room: calls `start` when it is its turn. Owners and their pools take turns. */
  wait(
    { target: { site, owner, pool = '' }, reached, startedAt, unpacedAt }: ScheduleEntry,
    start: () => void,
  ): Cancel {
    const { waiting } = this.#siteOf(site)
    const outlook = reached === 'handshake' ? 'answers' : startedAt - unpacedAt < LATELY_MS ? 'hangs lately' : 'hangs'
    waiting.add(start, groupOf(owner, outlook), pool)
    return () => waiting.delete(start)
  }

  /** Call it when a probe begins that needs a new connection. `isPaced`: it is one of those that ask `hasRoom`. */
  watch(entry: ScheduleEntry, isPaced: boolean): HandshakeWatch | undefined {
    const { target } = entry
    if (!mayUseTls(target.check)) return undefined
    const site = this.#siteOf(target.site)
    const kind = isPaced ? 'paced' : 'others'
    let reached: ScheduleEntry['reached'] = 'nothing'
    let weight = 0
    const startedAt = this.#clock.monotonicMs()
    const weigh = (isWaiting: boolean): void => {
      if (isPaced && !isWaiting && weight > 0)
        resize(site, target, this.#clock.monotonicMs() - startedAt, reached === 'handshake')
      site[kind] -= weight
      weight = isWaiting ? weightOf(target) : 0
      site[kind] += weight
      if (isPaced && !isWaiting) this.#admit(site, reached === 'handshake' ? target : undefined)
    }
    if (isPaced) weigh(true)
    else entry.unpacedAt = entry.startedAt
    return {
      onConnect: () => {
        reached = 'connection'
        weigh(true)
      },
      onHandshake: () => {
        reached = 'handshake'
        weigh(false)
      },
      onEnd: (result) => {
        const isQuick =
          reached === 'connection' && result !== undefined && result.durationMs < target.check.timeoutMs / 4
        if (result !== undefined && result.outcome !== 'inconclusive') entry.reached = isQuick ? 'handshake' : reached
        weigh(false)
      },
    }
  }

  /**
   * Handshakes that hang hold their room for long. So one that is `answered` leaves its room to a target that will probably answer too:
   * one of its pool, which usually returns as a whole, or one that has answered before. Now and then the room goes in turn all the
   * same, or targets that keep answering with errors would never give it up.
   */
  #admit(site: Site, answered: ProbeTarget | undefined): void {
    const { waiting } = site
    if (answered !== undefined && site.paced < site.room && ++site.answers % ANSWERS_IN_A_ROW !== 0) {
      const { owner, pool = '' } = answered
      const firstOf = (outlook: Outlook, ofPool?: string): (() => void) | undefined => {
        const [first] = waiting.itemsOf(groupOf(owner, outlook), ofPool)
        return first
      }
      while (site.paced < site.room) {
        const next = firstOf('hangs lately', pool) ?? firstOf('hangs', pool) ?? firstOf('answers')
        if (next === undefined) break
        waiting.delete(next)
        next()
      }
    }
    while (waiting.groupCount > 0 && site.paced < site.room) waiting.take()()
    if (site.paced === 0) Object.assign(site, AT_REST)
  }

  #siteOf(name: string | undefined): Site {
    return this.#sites.getOrInsertComputed(name, () => ({
      paced: 0,
      others: 0,
      answers: 0,
      ...AT_REST,
      waiting: new PoolQueue(),
    }))
  }
}

function weightOf({ check }: ProbeTarget): number {
  return Math.ceil(60_000 / check.timeoutMs)
}

/**
 * Adapts the room to a paced handshake that has ended after `ms`, as TCP Vegas adapts its window. What a handshake takes beyond the
 * fastest one, it has spent in a queue. The room at most doubles in the time of one handshake, and so does that time. Therefore only
 * one that took less than half of its timeout adds room.
 */
function resize(site: Site, target: ProbeTarget, ms: number, isAnswered: boolean): void {
  const { timeoutMs } = target.check
  if (isAnswered) site.fastestMs = Math.min(site.fastestMs, ms)
  const isPrompt = isAnswered && ms < Math.min(site.fastestMs + QUEUED_SHARE * timeoutMs, timeoutMs / 2)
  if (!isPrompt) site.room = Math.max(ROOM, isAnswered ? site.room - weightOf(target) : site.room / 2)
  else if (site.waiting.groupCount > 0 && ms > NEAR_SHARE * timeoutMs) site.room += weightOf(target)
}

/** A handshake that has waited for this share of its timeout shows a queue. Less may be jitter. */
const QUEUED_SHARE = 1 / 8
/** Faster handshakes return 150 endpoints a second in the usual room. More would only go to those that hang. */
const NEAR_SHARE = 1 / 32

/**
 * How a target's last handshakes went. These kinds take turns, so an endpoint that restarts does not wait behind all that have hung for
 * days.
 */
type Outlook = 'answers' | 'hangs lately' | 'hangs'

function groupOf(owner: TargetOwner, outlook: Outlook): string {
  return `${owner ?? ''} ${outlook}`
}

const LATELY_MS = 120_000
const ANSWERS_IN_A_ROW = 16

/**
 * The room for the handshakes of one site. Both kinds together are as many handshakes as the renewals cause in half a timeout. So a front
 * that carries the renewals answers each before it is late (`Doubts`). With the default timeout, that is 12 of each kind.
 */
const ROOM: number = 0.95 * 60 * (RENEWALS_PER_SECOND / 4)

const AT_REST: Pick<Site, 'room' | 'fastestMs'> = { room: ROOM, fastestMs: Number.POSITIVE_INFINITY }
