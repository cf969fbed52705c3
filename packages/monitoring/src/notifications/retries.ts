import { MAIL_MS_MAX } from '@windrose/core'
import type { OpenGroup } from './open-group.ts'
import type { TrackedProblem } from './tracked-problems.ts'

/** This server's attempts to notify one receiver about one group. Times are in milliseconds of LivedClock. */
export class Retries {
  isSending = false
  /** The keys of the groups that the mail on its way is about. */
  mailing: readonly string[] = []
  /** Failed attempts since the last change, and the time of the next. */
  failures = 0
  nextAt = 0
  /** Whether one of them has failed after a long time. The other servers should not wait for the next. */
  hasStalled = false
  /** When a notification that says how things stand last got through. */
  sentAt: number = Number.NEGATIVE_INFINITY
  /** Since when the end may be sent. */
  overSince: number = Number.POSITIVE_INFINITY
  /** The id of the last incident that this server saw end. */
  endedId: string | undefined
  #due: ReadonlySet<TrackedProblem> = new Set()
  /** Since when another server is sending a mail about the group. */
  #awaitedSince: number | undefined

  get isRetrying(): boolean {
    return this.failures > 0 && Number.isFinite(this.nextAt) && (this.#due.size > 0 || Number.isFinite(this.overSince))
  }

  /** More news, or the end, is tried at once. */
  follow(isOver: boolean, due: readonly TrackedProblem[], { last }: OpenGroup, now: number): void {
    const hasEnded = isOver && this.overSince > now
    if (hasEnded || due.some((problem) => !this.#due.has(problem)))
      Object.assign(this, { failures: 0, nextAt: 0, hasStalled: false })
    if (hasEnded) this.endedId = last?.id
    this.overSince = isOver ? Math.min(this.overSince, now) : Number.POSITIVE_INFINITY
    this.#due = new Set(due)
  }

  /** Whether to wait for the mail of another server. That lasts no longer than a mail can take. */
  awaitsMail(isMailedElsewhere: boolean, now: number): boolean {
    this.#awaitedSince = isMailedElsewhere ? (this.#awaitedSince ?? now) : undefined
    return this.#awaitedSince !== undefined && now - this.#awaitedSince <= MAIL_MS_MAX
  }
}
