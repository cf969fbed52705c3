import { setMaxListeners } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import type { Log } from '@windrose/system'
import { type ClusterApi, hasStatus, retryAfterMs } from './cluster-api.ts'
import { EventRecorder } from './event-recorder.ts'
import { Informer } from './informer.ts'
import { WATCHED_KINDS, type WatchedKind } from './kinds.ts'
import { LoadBalancerNames, type NameLookup } from './load-balancer-names.ts'
import { type ObjectOutcome, objectOutcomeOf } from './outcome.ts'
import { planLists } from './plan-lists.ts'
import { ListSender, type Recipient } from './sender.ts'
import { CONTROLLER_TIMES, type ControllerTimes } from './times.ts'

interface Parts {
  readonly api: ClusterApi
  /** All namespaces, if empty. */
  readonly namespaces: readonly string[]
  readonly site: string
  readonly source: string
  readonly recipients: readonly Recipient[]
  readonly resolve: NameLookup
  readonly log: Log
  readonly times?: ControllerTimes
}

/** The figures for metrics. */
export interface ControllerStats {
  readonly watches: readonly Pick<Informer, 'kind' | 'problem' | 'lack' | 'failures'>[]
  readonly outcomes: readonly ObjectOutcome[]
  readonly requests: Readonly<Record<'success' | 'failure', number>>
  readonly events: Readonly<Record<'success' | 'failure', number>>
  readonly unresolvedNames: number
  /** When a server last took the lists, in epoch milliseconds; 0 before. */
  readonly sentAt: number
}

/**
 * Keeps the lists of one source equal to the annotated objects of a cluster. It sends all lists at each change and once a minute,
 * but only while it sees the whole cluster: otherwise the servers keep the last lists, and report their age.
 */
export class Controller {
  readonly #parts: Required<Parts>
  readonly #abort = new AbortController()
  readonly #informers: readonly Informer[]
  readonly #names: LoadBalancerNames
  readonly #sender: ListSender
  readonly #recorder: EventRecorder
  readonly #ended: Promise<unknown>
  /** The names that each object last published, by uid. */
  #formerHosts: ReadonlyMap<string, readonly string[]> = new Map()
  #hasChanged = false
  #wake = (): void => undefined
  /** The lists that the servers have, as JSON. */
  #sent: string | undefined
  /** The API server does not want to be asked for a sign of life before this time. */
  #askAt = 0

  /** Starts at once. */
  constructor(given: Parts) {
    this.#parts = { times: CONTROLLER_TIMES, ...given }
    const onChange = (): void => {
      this.#hasChanged = true
      this.#wake()
    }
    const parts = { ...this.#parts, signal: this.#abort.signal, onChange }
    setMaxListeners(0, parts.signal)
    const namespaces = given.namespaces.length === 0 ? [undefined] : [...new Set(given.namespaces)]
    const kinds = Object.keys(WATCHED_KINDS) as WatchedKind[]
    this.#informers = kinds.flatMap((kind) => namespaces.map((namespace) => new Informer(kind, namespace, parts)))
    this.#names = new LoadBalancerNames(parts)
    this.#sender = new ListSender(given)
    this.#recorder = new EventRecorder(parts)
    this.#ended = Promise.all([this.#run(), ...this.#informers.map((informer) => informer.run())])
  }

  /** Why the servers may lack the present state of the cluster; empty if they have it. */
  whatIsMissing(): readonly string[] {
    const { problem } = this.#sender
    return [
      ...this.#informers.flatMap(({ label, problem }) => (problem === undefined ? [] : `${label}: ${problem}`)),
      ...(problem === undefined ? [] : [`a server: ${problem}`]),
    ]
  }

  stats(): ControllerStats {
    const { requests, sentAt } = this.#sender
    const { outcomes, counts: events } = this.#recorder
    return { watches: this.#informers, outcomes, requests, events, sentAt, unresolvedNames: this.#names.failing }
  }

  /** The lists stay on the servers, so that a restart takes no endpoint away. */
  async stop(): Promise<void> {
    this.#abort.abort()
    this.#wake()
    await this.#ended
  }

  async #run(): Promise<void> {
    const { times } = this.#parts
    const { signal } = this.#abort
    let backoffMs = times.retryMs
    let renewAt = performance.now() + times.renewMs
    while (!signal.aborted) {
      await this.#untilChange(renewAt - performance.now())
      await pause(times.mergeMs)
      const isDue = performance.now() >= renewAt
      this.#hasChanged = false
      const result = await this.#publish(isDue)
      if (result === 'failed') {
        await pause(backoffMs, undefined, { signal }).catch(() => undefined)
        backoffMs = Math.min(2 * backoffMs, times.retryMaxMs)
        this.#hasChanged = true
      } else if (result === 'sent') {
        backoffMs = times.retryMs
        renewAt = performance.now() + times.renewMs
      } else if (isDue) renewAt = performance.now() + times.retryMs
    }
  }

  async #untilChange(withinMs: number): Promise<void> {
    if (this.#hasChanged) return
    let timer: NodeJS.Timeout | undefined
    await new Promise<void>((resolve) => {
      this.#wake = resolve
      timer = setTimeout(resolve, Math.max(0, withinMs))
    })
    clearTimeout(timer)
  }

  async #publish(isDue: boolean): Promise<'sent' | 'failed' | 'skipped'> {
    const { signal } = this.#abort
    if (signal.aborted || this.#informers.some(({ problem }) => problem !== undefined)) return 'skipped'
    const all = this.#informers.flatMap(({ objects }) => [...objects.values()])
    const slices = this.#informers.filter(({ kind, lack }) => kind === 'EndpointSlice' && lack === undefined)
    const watched = new Set(slices.map(({ namespace }) => namespace))
    const seesSlices = (namespace: string): boolean => watched.has(undefined) || watched.has(namespace)
    const { lists, objects } = this.#names.follow((resolved) => planLists(all, resolved, seesSlices, this.#formerHosts))
    this.#formerHosts = new Map(
      objects.map(({ object: { uid }, hosts }) => [uid, hosts.length > 0 ? hosts : (this.#formerHosts.get(uid) ?? [])]),
    )
    const text = JSON.stringify(lists)
    const isRepeated = text === this.#sent
    const mustSend = isDue || !isRepeated || this.#sender.problem !== undefined
    if (mustSend) {
      if (isRepeated && !(await this.#isClusterThere())) return 'failed'
      // That answer may have taken long, and it says nothing about a watch that is still waiting for its own.
      if (isRepeated && !this.#informers.every(({ isConfirmed }) => isConfirmed)) return 'failed'
      // A request that fails may still have arrived.
      if (!isRepeated) this.#sent = undefined
      if (!(await this.#sender.send(lists, signal))) return 'failed'
      this.#sent = text
    }
    this.#recorder.record(
      objects.map((plan) => [plan.object, objectOutcomeOf(plan, this.#sender.refused, this.#parts.site)]),
    )
    return mustSend ? 'sent' : 'skipped'
  }

  /** An idle watch looks like one whose server has vanished, so a renewal needs a sign of life. */
  async #isClusterThere(): Promise<boolean> {
    const { api, times } = this.#parts
    if (performance.now() < this.#askAt) return false
    try {
      await api.request('/version', { signal: this.#abort.signal, silenceMs: times.requestMs })
      return true
    } catch (error) {
      this.#askAt = performance.now() + retryAfterMs(error)
      // Some clusters forbid even this path.
      return hasStatus(error, 403)
    }
  }
}
