import type { Incident } from '../incidents/incident.ts'
import type { Notice } from './compose-notice.ts'
import type { SentNotice } from './sent-notices.ts'

export function statusOf({ upAt }: Incident): Notice['status'] {
  return upAt === undefined ? 'down' : 'up'
}

/**
 * Compares what this server knows about one topic with what was sent to one receiver. Every change that the server sees is
 * pending until the receiver has got it, from any server. So servers that disagree do not contradict each other again and again.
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
  #isPending = false
  /** If the change is that the incident got worse: how many services had failed before. */
  #grewFrom: number | undefined
  /** Since when this server sees nothing wrong, although the entry of this version is a "down". */
  #unended: { readonly version: number; readonly since: number } | undefined
  /** The version of a "down" whose end was never delivered. It does not stand for the next incident. */
  #outdated: number | undefined

  get isPending(): boolean {
    return this.#isPending
  }

  /** `isOld`: the incident ended long before this process saw it. Then it is pending only if the receiver was told of this very one. */
  see(incident: Incident | undefined, sent: SentNotice | undefined, now: number, isOld: boolean): void {
    this.#followUnended(incident, sent, now)
    if (incident === undefined) return
    const before = this.#incident
    this.#incident = incident
    const isSame = before?.id === incident.id && statusOf(before) === statusOf(incident)
    if (!isSame || before.worseAt !== incident.worseAt) {
      this.#grewFrom = isSame ? before.services.length : undefined
      this.#isPending = before !== undefined || !isOld || sent?.id === incident.id
      this.changedAt = now
      this.failures = 0
      this.nextAt = 0
    }
    if (this.#isPending && this.#covers(sent, incident)) this.#isPending = false
  }

  /** The receiver has accepted the notice of the last change. */
  settle(): void {
    this.#isPending = false
  }

  /** Whether the entry is about the incident that this server follows. */
  isOpen(sent: SentNotice | undefined): sent is SentNotice {
    return sent?.status === 'down' && sent.at !== this.#outdated
  }

  #covers(sent: SentNotice | undefined, { upAt, worseAt, services }: Incident): boolean {
    if (upAt !== undefined) return sent?.status !== 'down'
    if (!this.isOpen(sent)) return false
    if (this.#grewFrom === undefined) return true
    // A pool that loses its last endpoint adds no service, so only the time shows whether the notice has that.
    if (sent.services === undefined || services.length === this.#grewFrom) return sent.at >= worseAt - CLOCKS_MS
    return sent.services > this.#grewFrom
  }

  #followUnended(incident: Incident | undefined, sent: SentNotice | undefined, now: number): void {
    if (sent?.status !== 'down' || (incident !== undefined && incident.upAt === undefined)) this.#unended = undefined
    else if (this.#unended?.version !== sent.at) this.#unended = { version: sent.at, since: now }
    else if (now - this.#unended.since >= UNENDED_MS) this.#outdated = sent.at
  }
}

/**
 * Release b7b9a8c8 records only when it sent a notice. It may have seen the failure earlier, and clocks differ a little. This can go
 * with the support of that release.
 */
const CLOCKS_MS = 10_000
/** All servers have given up sending the end by then. */
const UNENDED_MS = 600_000
