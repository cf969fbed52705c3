import { createHash, randomUUID } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import type { Log } from '@windrose/system'
import { printableText, printFirst } from '@windrose/text'
import { type ClusterApi, ClusterRefusal } from './cluster-api.ts'
import { type ClusterObject, KINDS } from './objects.ts'
import type { ObjectPlan } from './plan-lists.ts'
import type { ControllerTimes } from './times.ts'

interface Parts {
  readonly api: ClusterApi
  readonly times: ControllerTimes
  readonly log: Log
  readonly signal: AbortSignal
}

interface Entry extends ObjectOutcome {
  readonly object: ClusterObject
  /** Whether this process has seen another outcome of the object before. */
  readonly isChange: boolean
  hasFailed?: boolean
}

/** Writes an Event when the outcome of an object changes. The rate is limited, and only the latest one of each object waits. */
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
      latest.set(uid, { ...outcome, object, isChange: known !== undefined })
      this.#routine.delete(uid)
      ;(isStart && !isWarning(outcome) ? this.#routine : this.#urgent).add(uid)
      if (!isWarning(outcome)) continue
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
      await this.#write(this.#latest.get(uid)!)
      await pause(times.eventMs, undefined, { signal }).catch(() => undefined)
    }
    this.#isWriting = false
  }

  async #write(entry: Entry): Promise<void> {
    const { api, signal, times, log } = this.#parts
    const path = `/api/v1/namespaces/${entry.object.namespace}/events`
    const create = (salt: string): Promise<unknown> =>
      api.request(path, { signal, silenceMs: times.requestMs }, composeEvent(entry, salt))
    const exists = (error: unknown): boolean => error instanceof ClusterRefusal && error.status === 409
    entry.hasFailed = false
    try {
      // The name follows from the message, so a restart repeats no Event. An outcome that returns needs another name.
      await create('').catch((error) =>
        exists(error) && entry.isChange ? create(randomUUID()) : Promise.reject(error),
      )
      this.counts.success++
      this.#isFailing = false
    } catch (error) {
      if (signal.aborted || exists(error)) return
      const reason = (error as Error).message
      if (!this.#isFailing) log.warn({ event: 'event_not_written', reason }, `cannot write Events: ${reason}`)
      this.counts.failure++
      this.#isFailing = true
      entry.hasFailed = true
    }
  }
}

function isWarning({ reason }: ObjectOutcome): boolean {
  return reason === 'Refused' || reason === 'Invalid'
}

function composeEvent(entry: Entry, salt: string): object {
  const { object, reason, message } = entry
  const { kind, namespace, name, uid } = object
  const hash = createHash('sha256').update(`${uid} ${salt} ${message}`).digest('hex').slice(0, 16)
  const time = new Date().toISOString()
  return {
    metadata: { namespace, name: `${name.slice(0, 200).replace(/[.-]+$/, '')}.${hash}` },
    involvedObject: { apiVersion: KINDS[kind].apiVersion, kind, namespace, name, uid },
    type: isWarning(entry) ? 'Warning' : 'Normal',
    reason,
    message,
    source: { component: 'windrose' },
    firstTimestamp: time,
    lastTimestamp: time,
    count: 1,
  }
}

/** What has become of an object: the content of its Event. */
export interface ObjectOutcome {
  readonly reason: 'Published' | 'NoAddress' | 'Refused' | 'Invalid'
  /** One printable line that fits into an Event. */
  readonly message: string
}

/** Undefined while the outcome is open. The reason is the worst of what has happened, and the message has all of it. */
export function outcomeOf(
  { object, hosts, addresses, lack, isPending }: ObjectPlan,
  refused: ReadonlyMap<string, string>,
  site: string,
): ObjectOutcome | undefined {
  if (isPending) return undefined
  const offered = addresses.length === 0 ? [] : hosts
  const refusals = offered.flatMap((host) => (refused.has(host) ? `${host} refused: ${refused.get(host)}` : []))
  const published = offered.filter((host) => !refused.has(host))
  const weight = object.weight === 1 ? '' : ` with weight ${object.weight}`
  const parts = [
    ...object.problems,
    ...refusals,
    ...(lack === undefined ? [] : [lack]),
    ...(published.length === 0
      ? []
      : [`${printFirst(published, NAMED)} published at site ${site}${weight}: ${printFirst(addresses, NAMED)}`]),
  ]
  const failure = object.problems.length > 0 ? 'Invalid' : refusals.length > 0 ? 'Refused' : undefined
  return {
    reason: failure ?? (published.length === 0 ? 'NoAddress' : 'Published'),
    message: printableText(parts.join('; '), 1000),
  }
}

const NAMED = 8
