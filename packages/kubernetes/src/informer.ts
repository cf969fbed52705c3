import { setTimeout as pause } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import type { Log } from '@windrose/system'
import { describeConnectionError } from '@windrose/system'
import { printableText } from '@windrose/text'
import { type ClusterApi, ClusterRefusal, hasStatus, retryAfterMs } from './cluster-api.ts'
import { pathsOf, WATCHED_KINDS, type WatchedKind } from './kinds.ts'
import type { Manifest } from './manifest.ts'
import { type ClusterObject, readObject } from './objects.ts'
import type { ControllerTimes } from './times.ts'

interface Parts {
  readonly api: ClusterApi
  readonly times: ControllerTimes
  readonly log: Log
  readonly signal: AbortSignal
  /** Called when `objects` or `problem` has changed. */
  readonly onChange: () => void
}

/** Follows the objects of one kind: lists them in pages, watches them, and lists them again after any failure. */
export class Informer {
  readonly kind: WatchedKind
  /** Undefined for all. */
  readonly namespace: string | undefined
  /** `services`, or `services in shop`. */
  readonly label: string
  /** By UID. A list replaces them only when it is complete. */
  objects: Map<string, ClusterObject> = new Map()
  /** Why `objects` may be out of date; undefined while they are current. */
  problem: string | undefined = 'not listed yet'
  /** Why the controller works without this kind: the cluster lacks it, or the role does. */
  lack: 'absent' | 'forbidden' | undefined
  failures = 0
  readonly #parts: Parts
  #hasWarned = false
  /** The API server has forbidden this kind, and has allowed another since. */
  #expectsDenial = false
  /** When the watch was requested that the API server has not accepted yet. */
  #openingSince: number | undefined

  constructor(kind: WatchedKind, namespace: string | undefined, parts: Parts) {
    const { plural } = WATCHED_KINDS[kind]
    this.kind = kind
    this.namespace = namespace
    this.label = namespace === undefined ? plural : `${plural} in ${namespace}`
    this.#parts = parts
  }

  /** Whether `objects` are known to be current. The usual moment between two watches does not count against it. */
  get isConfirmed(): boolean {
    const waitedMs = this.#openingSince === undefined ? 0 : performance.now() - this.#openingSince
    return this.problem === undefined && waitedMs <= this.#parts.times.retryMs
  }

  /** Resolves when the signal has ended it. */
  async run(): Promise<void> {
    const { signal, times } = this.#parts
    for (let backoffMs = times.retryMs; !signal.aborted;) {
      const startedAt = performance.now()
      let waitMs = times.absentMs
      try {
        await this.#followIfAllowed()
      } catch (error) {
        if (signal.aborted) return
        this.#fail(error as Error)
        if (performance.now() - startedAt > times.retryMaxMs) backoffMs = times.retryMs
        waitMs = Math.max(retryAfterMs(error), backoffMs * (0.5 + Math.random() / 2))
        backoffMs = Math.min(2 * backoffMs, times.retryMaxMs)
      }
      await pause(waitMs, undefined, { signal }).catch(() => undefined)
    }
  }

  /** Returns only if the controller has to work without this kind. */
  async #followIfAllowed(): Promise<void> {
    const { api, signal, times, log } = this.#parts
    const { kind, label } = this
    const { withoutRight } = WATCHED_KINDS[kind]
    try {
      await this.#follow()
    } catch (error) {
      // A right that is taken away must not withdraw names.
      const isUsed = this.objects.values().some((object) => object.listeners || object.publication?.state !== 'ignored')
      const isNeeded = withoutRight === undefined || (kind !== 'EndpointSlice' && isUsed)
      if (isNeeded || !hasStatus(error, 403)) throw error
      if (!this.#expectsDenial) {
        // An API server that has just started forbids everything, until it has read the roles.
        await api.request(`${pathsOf('Service', this.namespace)[0]}?limit=1`, { signal, silenceMs: times.requestMs })
        this.#expectsDenial = true
        return this.#followIfAllowed()
      }
      if (this.lack !== 'forbidden') {
        const fields = { event: 'watch_forbidden', kind, reason: (error as Error).message }
        log.warn(fields, `watch of ${label} forbidden, so ${withoutRight}: let the role list and watch them`)
      }
      this.#settle('forbidden')
    }
  }

  /** Returns only if the cluster lacks this kind. */
  async #follow(): Promise<void> {
    for (const path of pathsOf(this.kind, this.namespace)) {
      let version = await this.#list(path)
      while (version !== undefined) version = await this.#watch(path, version)
    }
    this.#settle('absent')
  }

  /** Returns the resource version of the list; undefined if the cluster does not serve the path. */
  async #list(path: string): Promise<string | undefined> {
    const { api, signal, times } = this.#parts
    const objects = new Map<string, ClusterObject>()
    let metadata: Page['metadata'] | undefined
    const endAt = performance.now() + times.listMs
    try {
      do {
        if (metadata !== undefined && performance.now() > endAt) {
          throw new Error(`the list did not end within ${times.listMs / 1000} s`)
        }
        const query = new URLSearchParams({ limit: `${PAGE_SIZE}`, continue: metadata?.continue ?? '' })
        const page = await api.request<Page>(`${path}?${query}`, { signal, silenceMs: times.requestMs })
        if (!page?.metadata?.resourceVersion || page.items === undefined) throw new Error('the answer is not a list')
        for (const manifest of page.items ?? []) {
          const object = readObject(this.kind, manifest, this.objects.get(manifest.metadata.uid))
          if (object !== undefined) objects.set(object.uid, object)
        }
        metadata = page.metadata
      } while (metadata.continue)
    } catch (error) {
      if (hasStatus(error, 404) && metadata === undefined && WATCHED_KINDS[this.kind].isOptional) return undefined
      throw error
    }
    this.objects = objects
    // A list that cannot be watched is out of date at once, so the watch declares it current.
    this.problem ??= 'not watched yet'
    return metadata.resourceVersion
  }

  /** Returns the resource version at which the server has ended the watch. */
  async #watch(path: string, from: string): Promise<string> {
    const { api, signal, times, onChange } = this.#parts
    const query = new URLSearchParams({
      watch: 'true',
      allowWatchBookmarks: 'true',
      resourceVersion: from,
      // The server ends even an idle watch after this time. A longer silence means that the watch hangs.
      timeoutSeconds: `${Math.ceil(times.watchMs / 1000)}`,
    })
    const startedAt = performance.now()
    const bounds = { signal, silenceMs: times.watchMs + times.requestMs }
    this.#openingSince = startedAt
    const events = await api.watch<WatchEvent>(`${path}?${query}`, bounds).finally(() => {
      this.#openingSince = undefined
    })
    this.#settle(undefined)
    let version = from
    for await (const event of events) {
      if (event.type === 'ERROR') {
        const { code, message, details } = event.object
        throw new ClusterRefusal(code, message, details?.retryAfterSeconds)
      }
      const { uid, resourceVersion } = event.object.metadata
      version = resourceVersion
      if (event.type === 'BOOKMARK') continue
      const before = this.objects.get(uid)
      const object = event.type === 'DELETED' ? undefined : readObject(this.kind, event.object, before)
      if (isDeepStrictEqual(object, before)) continue
      if (object === undefined) this.objects.delete(uid)
      else this.objects.set(uid, object)
      onChange()
    }
    // A proxy that ends every watch at once must not cause a busy loop.
    if (performance.now() - startedAt < times.retryMs) await pause(times.retryMs, undefined, { signal })
    return version
  }

  /** Declares `objects` current. */
  #settle(lack: Informer['lack']): void {
    const { log, onChange } = this.#parts
    this.#expectsDenial = lack === 'forbidden'
    if (this.problem === undefined && this.lack === lack) return
    if (this.#hasWarned && lack !== 'forbidden') {
      log.info({ event: 'watch_restored', kind: this.kind }, `watch of ${this.label} restored`)
    }
    if (lack !== undefined) this.objects.clear()
    this.#hasWarned = lack === 'forbidden'
    this.lack = lack
    this.problem = undefined
    onChange()
  }

  #fail(error: Error & { readonly code?: string }): void {
    const { log } = this.#parts
    const reason = printableText(describeConnectionError(error), 500)
    const fields = { kind: this.kind, reason }
    if (hasStatus(error, 410)) {
      log.info({ event: 'watch_expired', ...fields }, `watch of ${this.label} expired, listing again`)
    } else if (reason !== this.problem) {
      log.warn({ event: 'watch_failed', ...fields }, `watch of ${this.label} failed, sending nothing: ${reason}`)
      this.#hasWarned = true
    }
    this.problem = reason
    this.#expectsDenial = false
    this.failures++
  }
}

const PAGE_SIZE = 250

interface Page {
  readonly metadata: { readonly resourceVersion: string; readonly continue?: string }
  readonly items?: readonly Manifest[] | null
}

type WatchEvent =
  | { readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK'; readonly object: Manifest }
  | { readonly type: 'ERROR'; readonly object: Failure }

interface Failure {
  readonly code: number
  readonly message: string
  readonly details?: { readonly retryAfterSeconds?: number }
}
