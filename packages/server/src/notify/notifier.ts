import { createHash } from 'node:crypto'
import type { NotifyTarget } from '@windrose/config'
import type { Incident, Told } from '@windrose/fleet'
import type { Logger } from '../log.ts'
import type { Notice } from './compose-notice.ts'

export interface Fellows {
  /** Number of servers that try to send before this one. */
  readonly rank: number
  /** The messages that each other server has sent. */
  readonly told: readonly Told[]
}

interface Sources {
  readonly targets: () => readonly NotifyTarget[]
  readonly fellows: () => Fellows
  /** Saves the sent messages for the next start, and sends the list to the other servers. */
  readonly publish: (told: Told) => void
  readonly compose: (incident: Incident) => Notice
  readonly send: (target: NotifyTarget, notice: Notice) => Promise<void>
  readonly log: Logger
  /** Epoch milliseconds. */
  readonly now: () => number
}

interface Attempts {
  readonly incident: string
  readonly worseAt: number
  readonly status: Notice['status']
  readonly failures: number
  readonly nextAt: number
}

/**
 * Notifies people of incidents. All servers watch. The first one by name sends the message; if none was sent within half a
 * minute, the next server does. So no message is lost with a site.
 */
export class Notifier {
  readonly #sources: Sources
  readonly #attempts = new Map<string, Attempts>()
  readonly counts: { sent: number; failed: number } = { sent: 0, failed: 0 }
  #told: Told = {}

  constructor(sources: Sources) {
    this.#sources = sources
  }

  /** Adds messages that were sent before a restart, or by another server. */
  learn(told: Told): void {
    const news = Object.entries(told).filter(([key, { at }]) => at > (this.#told[key]?.at ?? 0))
    if (news.length === 0) return
    this.#told = { ...this.#told, ...Object.fromEntries(news) }
    this.#sources.publish(this.#told)
  }

  /** Call it at every beat. The newest incident of each site must come first. */
  look(incidents: readonly Incident[]): void {
    const targets = this.#sources.targets()
    if (targets.length === 0) return
    const { rank, told } = this.#sources.fellows()
    for (const one of told) this.learn(one)
    const now = this.#sources.now()
    const latest = new Map<string, Incident>()
    for (const incident of incidents) if (!latest.has(incident.site)) latest.set(incident.site, incident)
    for (const target of targets) {
      for (const [site, incident] of latest) {
        const key = `${nameOf(target)}/${site}`
        const status = incident.upAt === undefined ? 'down' : 'up'
        if (lastToldOf(this.#told[key], incident) === status) continue
        const since = incident.upAt ?? incident.worseAt
        // Too old to report: a server that was away must not send old news.
        if (now - since > NEWS_MS || now - since < rank * TURN_MS + (isComputed(incident) ? 0 : COMPUTING_MS)) continue
        void this.#try(key, target, incident)
      }
    }
  }

  async #try(key: string, target: NotifyTarget, incident: Incident): Promise<void> {
    const { compose, send, log, now } = this.#sources
    const notice = compose(incident)
    const { status, text } = notice
    const last = this.#attempts.get(key)
    const { id, worseAt } = incident
    const known = last?.incident === id && last.worseAt === worseAt && last.status === status ? last : undefined
    const failures = known?.failures ?? 0
    if (failures === MOST_FAILURES || (known !== undefined && now() < known.nextAt)) return
    const attempt = { incident: id, worseAt, status, failures }
    // No other attempt while this one is running.
    this.#attempts.set(key, { ...attempt, nextAt: Number.POSITIVE_INFINITY })
    const fields = { target: printTarget(target), incident: incident.id, status }
    try {
      await send(target, notice)
      this.#attempts.delete(key)
      // Use a later time than the known one, even if the clock of another server is ahead. Otherwise the message would be sent
      // again at every beat.
      this.learn({ [key]: { status, at: Math.max(now(), (this.#told[key]?.at ?? 0) + 1) } })
      this.counts.sent++
      log.info({ event: 'notification_sent', ...fields }, `notification sent to ${fields.target}: ${text}`)
    } catch (error) {
      this.#attempts.set(key, { ...attempt, failures: failures + 1, nextAt: now() + FIRST_DELAY_MS * 2 ** failures })
      this.counts.failed++
      const isLast = failures + 1 === MOST_FAILURES
      const next = isLast ? 'given up' : `next try in ${(FIRST_DELAY_MS * 2 ** failures) / 1000} s`
      const message = `notification to ${fields.target} failed, ${next}: ${(error as Error).message}`
      log[isLast ? 'error' : 'warn']({ event: 'notification_failed', ...fields }, message)
    }
  }
}

/** A "down" from long before the incident belongs to an earlier one, whose end could not be delivered. */
function lastToldOf(told: Told[string] | undefined, { downAt, worseAt, upAt }: Incident): Notice['status'] {
  if (told === undefined || told.at < downAt - NEWS_MS) return 'up'
  // The message does not name the services that failed later.
  if (upAt === undefined && worseAt > downAt && told.at < worseAt - CLOCKS_MS) return 'up'
  return told.status
}

/** Whether it is known where the clients went. That takes a moment after a site goes down. */
function isComputed({ services, upAt }: Incident): boolean {
  return upAt !== undefined || services.every(({ moved }) => moved !== undefined)
}

/** A name that is equal on all servers with the same target. */
function nameOf(target: NotifyTarget): string {
  return createHash('sha256').update(JSON.stringify(target)).digest('hex').slice(0, 8)
}

/** A URL may contain a secret, so print only its host. */
function printTarget(target: NotifyTarget): string {
  if (target.kind === 'command') return target.command
  return target.urlFile ?? URL.parse(target.url!)?.host ?? ''
}

const NEWS_MS = 600_000
const TURN_MS = 30_000
const COMPUTING_MS = 5000
/** Another server may notice a failure earlier, and clocks differ a little. */
const CLOCKS_MS = 10_000
const FIRST_DELAY_MS = 5000
const MOST_FAILURES = 7
