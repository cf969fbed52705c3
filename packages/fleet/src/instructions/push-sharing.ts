import type { ProbeTarget, Push } from '@windrose/health'
import type { PeerEntry, Replicator } from '@windrose/store'
import { readServerBody } from '../entries/server-body.ts'
import { onceEach } from '../once-each.ts'
import type { ProblemClock } from '../problems/problems.ts'
import type { EndpointIndex } from '../verdicts/endpoint-index.ts'
import type { Pushes } from './pushes.ts'

/** Exchanges the states that targets have pushed with the other servers. */
export class PushSharing {
  readonly #pushes: Pushes
  readonly #replicator: Pick<Replicator, 'publishPart'>
  readonly #clock: ProblemClock
  readonly #isUnread = onceEach()
  #hasUnsent = false

  constructor(pushes: Pushes, replicator: Pick<Replicator, 'publishPart'>, clock: ProblemClock) {
    this.#pushes = pushes
    this.#replicator = replicator
    this.#clock = clock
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
    this.#replicator.publishPart('pushes', this.#pushes.published(endpointIndex, this.#clock.now()), isUrgent)
  }

  /** Adds the pushes that another server has sent. True if any push is new. */
  receive({ parts, body, receivedAt }: PeerEntry): boolean {
    const part = parts.get('pushes')
    // The age of an entry is known only after its writer was seen to write again.
    if (part === undefined || !Number.isFinite(receivedAt) || !this.#isUnread(part)) return false
    return this.#pushes.receive(part.body, readServerBody(body).lived, receivedAt)
  }
}
