import { randomBytes } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import type { Log } from '@windrose/system'
import { type ClusterApi, retryAfterMs } from './cluster-api.ts'
import type { ClusterObject } from './objects.ts'
import { isRefusal, type ObjectOutcome } from './outcome.ts'
import type { ControllerTimes } from './times.ts'

interface Parts {
  readonly api: ClusterApi
  readonly times: ControllerTimes
  readonly log: Log
  readonly signal: AbortSignal
}

interface Entry extends ObjectOutcome {
  readonly object: ClusterObject
  hasFailed?: boolean
}

/**
 * Writes an Event when the outcome of an object changes, and after a start: the controller cannot read which one is the newest. The
 * rate is limited, and only the latest one of each object waits.
 */
export class EventRecorder {
  readonly counts: { success: number; failure: number } = { success: 0, failure: 0 }
  readonly #parts: Parts
  #latest = new Map<string, Entry>()
  /** UIDs. Warnings and changes pass the many first successes after a start. */
  readonly #urgent = new Set<string>()
  readonly #routine = new Set<string>()
  #isWriting = false
  #isFailing = false

  constructor(parts: Parts) {
    this.#parts = parts
  }

  /** The last outcome of each object. */
  get outcomes(): readonly ObjectOutcome[] {
    return [...this.#latest.values()]
  }

  /** Takes the outcomes of all objects, and forgets the other objects. Events that could not be written get another try. */
  record(all: readonly (readonly [ClusterObject, ObjectOutcome | undefined])[]): void {
    const latest = new Map<string, Entry>()
    const isStart = this.#latest.size === 0
    for (const [object, outcome] of all) {
      const { uid, kind, namespace, name } = object
      const known = this.#latest.get(uid)
      if (outcome === undefined || outcome.message === known?.message) {
        if (known !== undefined) latest.set(uid, known)
        if (known?.hasFailed) this.#routine.add(uid)
        continue
      }
      latest.set(uid, { ...outcome, object })
      this.#routine.delete(uid)
      ;(isStart && !isWarning(outcome) ? this.#routine : this.#urgent).add(uid)
      if (!isRefusal(outcome)) continue
      const fields = { event: 'object_refused', kind, namespace, name, reason: outcome.message }
      this.#parts.log.warn(fields, `${kind} ${namespace}/${name}: ${outcome.message}`)
    }
    this.#latest = latest
    for (const queue of [this.#urgent, this.#routine]) for (const uid of queue) if (!latest.has(uid)) queue.delete(uid)
    if (!this.#isWriting) void this.#writeAll()
  }

  async #writeAll(): Promise<void> {
    const { signal, times } = this.#parts
    this.#isWriting = true
    while (!signal.aborted) {
      const [uid] = this.#urgent.size > 0 ? this.#urgent : this.#routine
      if (uid === undefined) break
      this.#urgent.delete(uid)
      this.#routine.delete(uid)
      const waitMs = await this.#write(this.#latest.get(uid)!)
      await pause(Math.max(times.eventMs, waitMs), undefined, { signal }).catch(() => undefined)
    }
    this.#isWriting = false
  }

  /** Resolves with the pause that the API server asks for. */
  async #write(entry: Entry): Promise<number> {
    const { api, signal, times, log } = this.#parts
    const path = `/api/v1/namespaces/${entry.object.namespace}/events`
    entry.hasFailed = false
    try {
      await api.request(path, { signal, silenceMs: times.requestMs }, composeEvent(entry))
      this.counts.success++
      this.#isFailing = false
      return 0
    } catch (error) {
      if (signal.aborted) return 0
      const reason = (error as Error).message
      if (!this.#isFailing) log.warn({ event: 'event_not_written', reason }, `cannot write Events: ${reason}`)
      this.counts.failure++
      this.#isFailing = true
      entry.hasFailed = true
      return retryAfterMs(error)
    }
  }
}

function isWarning(outcome: ObjectOutcome): boolean {
  return isRefusal(outcome) || outcome.reason === 'NotReady'
}

function composeEvent(entry: Entry): object {
  const { object, reason, message } = entry
  const { apiVersion, kind, namespace, name, uid } = object
  const time = new Date()
  // The API server keeps whole seconds, and lists by name. So the name orders the Events of one second.
  const suffix = time.getTime().toString(16) + randomBytes(3).toString('hex')
  return {
    metadata: { namespace, name: `${name.slice(0, 200).replace(/[.-]+$/, '')}.${suffix}` },
    involvedObject: { apiVersion, kind, namespace, name, uid },
    type: isWarning(entry) ? 'Warning' : 'Normal',
    reason,
    message,
    source: { component: 'windrose' },
    firstTimestamp: time,
    lastTimestamp: time,
    count: 1,
  }
}
