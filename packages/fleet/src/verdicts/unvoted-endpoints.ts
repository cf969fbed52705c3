import { detectionMs, isStale, TargetState } from '@windrose/health'
import { addMs, BEAT_MS, type LivedTime, LONG_AGO, maxOf, minOf, NO_END, SILENCE_MS } from '@windrose/system'
import { type EndpointIndex, type IndexedEndpoint, stateOn } from '../table/endpoint-index.ts'
import type { EndpointRecord } from './records/endpoint-record.ts'
import type { VerdictInputs } from './write-table.ts'

/** The longest wait for a vote that has just ended. Verdicts are renewed with the beats, so a whole silence would often last a beat longer. */
export const GRACE_MS: number = SILENCE_MS - BEAT_MS / 2

/** The endpoints on which nobody votes, and when their verdicts become stale. */
export class UnvotedEndpoints {
  /** The ids of endpoints on which nobody has voted for too long, by index. */
  readonly stale: Map<number, string> = new Map()
  /** When the endpoints that have lost their votes lately become stale. */
  #nextStaleAt = LONG_AGO

  note(endpoint: IndexedEndpoint, record: EndpointRecord, { states, now }: VerdictInputs): void {
    const { index, id } = endpoint
    const { memory } = record
    const hasVote = stateOn(endpoint, states[0]!) !== TargetState.none
    if (!hasVote && isStale(memory, now)) this.stale.set(index, id)
    else this.stale.delete(index)
    if (hasVote || memory.verdict === TargetState.none) record.unvotedSince = undefined
    else record.unvotedSince ??= now
  }

  /**
   * When the verdict of an endpoint without a vote becomes stale. After a start, a reload or a cut, a vote takes a whole check. A
   * vote that has just ended took long to do so: a peer must be silent, or fail to run the check `fall` times.
   */
  staleAt(
    endpoint: IndexedEndpoint,
    { targets }: EndpointIndex,
    before: VerdictInputs | undefined,
    now: LivedTime,
  ): LivedTime {
    const checks = endpoint.counting.map((i) => targets[i]!.check)
    if (checks.length === 0) return NO_END
    if (
      before === undefined ||
      before.contact.phase === 'blind' ||
      stateOn(endpoint, before.states[0]!) === TargetState.none
    ) {
      return addMs(now, SILENCE_MS + maxOf(checks.map((check) => (check.initialDelayMs ?? 0) + detectionMs(check))))
    }
    // A push has ended, and its server has not been heard since. That server is lost after a silence.
    const waitsMs = checks.map((check) => (check.type === 'push' ? SILENCE_MS : Math.min(detectionMs(check), GRACE_MS)))
    const at = addMs(now, minOf(waitsMs))
    // One cause ends the votes on many endpoints one after the other. They become stale together, or the last would get all clients.
    if (this.#nextStaleAt <= now || at < this.#nextStaleAt) this.#nextStaleAt = at
    return this.#nextStaleAt
  }
}
