import type { ProbeTarget, Push } from '@windrose/health'
import { readServerBody } from '../entries/server-body.ts'
import type { SharedPart, Sharing } from '../entries/shared-parts.ts'
import type { ProblemClock } from '../problems/problems.ts'
import type { EndpointIndex } from '../verdicts/endpoint-index.ts'
import type { Pushes } from './pushes.ts'

/** Exchanges the states that targets have pushed with the other servers. */
export class PushSharing {
  readonly #pushes: Pushes
  readonly #part: SharedPart<unknown>
  readonly #clock: ProblemClock
  #hasUnsent = false

  /** `onReceived` is called when another server has sent a new push. */
  constructor(pushes: Pushes, parts: Sharing, clock: ProblemClock, onReceived: () => void) {
    this.#pushes = pushes
    this.#clock = clock
    this.#part = parts.share('pushes', {
      read: (body) => body,
      // The age of an entry is known only after its writer was seen to write again.
      isReady: ({ receivedAt }) => Number.isFinite(receivedAt),
      onReceived: (published, { body, receivedAt }) => {
        if (pushes.receive(published, readServerBody(body).lived, receivedAt)) onReceived()
      },
    })
  }

  /** Whether a target has pushed since the last `publish`. */
  get hasUnsent(): boolean {
    return this.#hasUnsent
  }

  /** Records a push to this server. False if it only repeats a state that still counts. */
  add({ id, check }: ProbeTarget, push: Omit<Push, 'takenAt'>): boolean {
    const now = this.#clock.now()
    const before = this.#pushes.of(id)
    this.#pushes.push(id, { ...push, takenAt: now }, this.#clock.timeMs())
    this.#hasUnsent = true
    return !(before?.status === push.status && check.type === 'push' && now - before.takenAt < check.ttlMs)
  }

  publish(endpointIndex: EndpointIndex, isUrgent: boolean): void {
    this.#hasUnsent = false
    this.#part.publish(this.#pushes.published(endpointIndex, this.#clock.now()), isUrgent)
  }
}
