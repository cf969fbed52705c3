import { setTimeout as pause } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import type { Log } from '@windrose/system'
import { printableText } from '@windrose/text'
import { type ClusterApi, ClusterRefusal } from './cluster-api.ts'
import { type ClusterObject, KINDS, type Manifest, readObject, type WatchedKind } from './objects.ts'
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
  /** `services`, or `services in shop`. */
  readonly label: string
  /** By UID. A list replaces them only when it is complete. */
  objects: Map<string, ClusterObject> = new Map()
  /** Why `objects` may be out of date; undefined while they are current. */
  problem: string | undefined = 'not listed yet'
  failures = 0
  readonly #path: string
  readonly #parts: Parts
  #hasWarned = false

  /** Without a namespace, it follows all. */
  constructor(kind: WatchedKind, namespace: string | undefined, parts: Parts) {
    const { apiVersion, plural } = KINDS[kind]
    const scope = namespace === undefined ? '' : `/namespaces/${namespace}`
    this.kind = kind
    this.label = namespace === undefined ? plural : `${plural} in ${namespace}`
    this.#path = `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}${scope}/${plural}`
    this.#parts = parts
  }

  /** Resolves when the signal has ended it. */
  async run(): Promise<void> {
    const { signal, times } = this.#parts
    for (let backoffMs = times.retryMs; !signal.aborted; ) {
      const startedAt = performance.now()
      let waitMs = times.absentMs
      try {
        let version = await this.#list()
        while (version !== undefined) version = await this.#watch(version)
      } catch (error) {
        if (signal.aborted) return
        this.#fail(error as Error)
        if (performance.now() - startedAt > times.retryMaxMs) backoffMs = times.retryMs
        waitMs = backoffMs * (0.5 + Math.random() / 2)
        backoffMs = Math.min(2 * backoffMs, times.retryMaxMs)
      }
      await pause(waitMs, undefined, { signal }).catch(() => undefined)
    }
  }

  /** Returns the resource version of the list; undefined if the cluster lacks the kind. */
  async #list(): Promise<string | undefined> {
    const { api, signal, times } = this.#parts
    const objects = new Map<string, ClusterObject>()
    let metadata: Page['metadata'] | undefined
    try {
      do {
        const query = new URLSearchParams({ limit: `${PAGE_SIZE}`, continue: metadata?.continue ?? '' })
        const page = await api.request<Page>(`${this.#path}?${query}`, { signal, silenceMs: times.requestMs })
        if (!page?.metadata?.resourceVersion || page.items === undefined) throw new Error('the answer is not a list')
        for (const manifest of page.items ?? []) {
          const object = readObject(this.kind, manifest, this.objects.get(manifest.metadata.uid))
          if (object !== undefined) objects.set(object.uid, object)
        }
        metadata = page.metadata
      } while (metadata.continue)
    } catch (error) {
      const isAbsent = error instanceof ClusterRefusal && error.status === 404 && metadata === undefined
      if (!isAbsent || !KINDS[this.kind].isOptional) throw error
      if (this.problem === undefined) return undefined
    }
    this.objects = objects
    // A list that cannot be watched is out of date at once, so the watch declares it current.
    if (metadata === undefined) this.#recover()
    else this.problem ??= 'not watched yet'
    return metadata?.resourceVersion
  }

  /** Returns the resource version at which the server has ended the watch. */
  async #watch(from: string): Promise<string> {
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
    const events = await api.watch<WatchEvent>(`${this.#path}?${query}`, bounds)
    if (this.problem !== undefined) this.#recover()
    let version = from
    for await (const event of events) {
      if (event.type === 'ERROR') throw new ClusterRefusal(event.object.code, event.object.message)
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

  #recover(): void {
    const { log, onChange } = this.#parts
    if (this.#hasWarned) log.info({ event: 'watch_restored', kind: this.kind }, `watch of ${this.label} restored`)
    this.#hasWarned = false
    this.problem = undefined
    onChange()
  }

  #fail(error: Error & { readonly code?: string }): void {
    const { log } = this.#parts
    const reason = printableText(error.message || `${error.code}`, 500)
    const fields = { kind: this.kind, reason }
    if (error instanceof ClusterRefusal && error.status === 410) {
      log.info({ event: 'watch_expired', ...fields }, `watch of ${this.label} expired, listing again`)
    } else if (reason !== this.problem) {
      log.warn({ event: 'watch_failed', ...fields }, `watch of ${this.label} failed, sending nothing: ${reason}`)
      this.#hasWarned = true
    }
    this.problem = reason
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
  | { readonly type: 'ERROR'; readonly object: { readonly code: number; readonly message: string } }
