import type { Incident, SentNotices } from '@windrose/fleet'
import type { Notice } from './compose-notice.ts'

export type SentEntry = SentNotices[string]

export function statusOf({ upAt }: Incident): Notice['status'] {
  return upAt === undefined ? 'down' : 'up'
}

/**
 * Compares what this server knows about one topic with what one receiver was told. Every change that the server sees is news
 * until the receiver has heard it, from any server. So servers that disagree do not contradict each other again and again.
 *
 * `now` is always in milliseconds of LivedClock.
 */
export class Topic {
  /** When this server saw the last change. */
  changedAt = 0
  /** Failed attempts since then. */
  failures = 0
  nextAt = 0
  isSending = false
  #incident: Incident | undefined
  #isRecent = false
  /** If the change is that more services failed: how many had failed before. */
  #grewFrom: number | undefined
  /** Since when this server sees nothing wrong, although the entry of this version says "down". */
  #unended: { readonly version: number; readonly since: number } | undefined
  /** The version of a "down" whose end was never delivered. It does not stand for the next incident. */
  #outdated: number | undefined

  get isRecent(): boolean {
    return this.#isRecent
  }

  /** `isOld`: the incident ended long before this process saw it. */
  see(incident: Incident | undefined, told: SentEntry | undefined, now: number, isOld: boolean): void {
    this.#followUnended(incident, told, now)
    if (incident === undefined) return
    const before = this.#incident
    this.#incident = incident
    const isSame = before?.id === incident.id && statusOf(before) === statusOf(incident)
    if (!isSame || before.worseAt !== incident.worseAt) {
      this.#grewFrom = isSame ? before.services.length : undefined
      this.#isRecent = before !== undefined || !isOld
      this.changedAt = now
      this.failures = 0
      this.nextAt = 0
    }
    if (this.#isRecent && this.#covers(told, incident)) this.#isRecent = false
  }

  /** The receiver has accepted the notice of the last change. */
  settle(): void {
    this.#isRecent = false
  }

  /** Whether the entry is about the incident that this server follows. */
  isOpen(told: SentEntry | undefined): told is SentEntry {
    return told?.status === 'down' && told.at !== this.#outdated
  }

  #covers(told: SentEntry | undefined, { upAt, worseAt }: Incident): boolean {
    if (upAt !== undefined) return told?.status !== 'down'
    if (!this.isOpen(told)) return false
    if (this.#grewFrom === undefined) return true
    return told.services === undefined ? told.at >= worseAt - CLOCKS_MS : told.services > this.#grewFrom
  }

  #followUnended(incident: Incident | undefined, told: SentEntry | undefined, now: number): void {
    if (told?.status !== 'down' || (incident !== undefined && incident.upAt === undefined)) this.#unended = undefined
    else if (this.#unended?.version !== told.at) this.#unended = { version: told.at, since: now }
    else if (now - this.#unended.since >= UNENDED_MS) this.#outdated = told.at
  }
}

/** Release b7b9a8c8 records only when it sent a notice. It may have seen the failure earlier, and clocks differ a little. */
const CLOCKS_MS = 10_000
/** All servers have given up sending the end by then. */
const UNENDED_MS = 600_000
