import type { Source } from '@windrose/system'
import { formatFirst } from '@windrose/text'
import type { Compiled } from '../compile/compiled.ts'
import type { PendingZones } from './pending-zones.ts'
import type { ReloadFailure } from './reload-outcome.ts'
import { changedAtStart } from './restart-keys.ts'

/** How often the configuration and the geo databases were loaded, and how often that failed. */
export interface ReloadCounts {
  readonly config: { readonly success: number; readonly failure: number }
  readonly geo: { readonly success: number; readonly failure: number }
}

/** The outcomes of loading files, for the status and the metrics. */
export class LoadStatus {
  readonly #files: Source<Compiled>
  readonly #pendingZones: Pick<PendingZones, 'failure'>
  readonly #now: () => number
  /** The configuration at the start of the process. */
  readonly #started: Compiled['configuration']
  readonly #counts = { config: { success: 0, failure: 0 }, geo: { success: 0, failure: 0 } }
  readonly #startedAt: number
  #loadedAt: number
  #reloadFailure: ReloadFailure | undefined
  #renewalFailure: ReloadFailure | undefined
  #geoFailure: ReloadFailure | undefined
  #reloading = 0

  /** `now` gives epoch milliseconds. */
  constructor(files: Source<Compiled>, pendingZones: Pick<PendingZones, 'failure'>, now: () => number) {
    this.#files = files
    this.#pendingZones = pendingZones
    this.#now = now
    this.#started = files.current.configuration
    this.#startedAt = this.#loadedAt = now()
    const refused = files.current.start?.refused
    this.#reloadFailure = refused && { at: now(), message: refused.refusal, problems: refused.problems }
  }

  /** Epoch milliseconds of the last load of the configuration. */
  get loadedAt(): number {
    return this.#loadedAt
  }

  /** Set if the last reload failed, the last renewal of keys and serials, or the newest transfer of a zone, or if keys are held. */
  get lastFailure(): ReloadFailure | undefined {
    return this.#reloadFailure ?? this.#renewalFailure ?? this.#pendingZones.failure ?? this.#heldKeys
  }

  /** Why the files on the disk may not be the ones that are served; undefined if they were read and taken. */
  get reload(): 'running' | 'refused' | undefined {
    return this.#reloading > 0 ? 'running' : this.#reloadFailure && 'refused'
  }

  /** Counts a reload as running until it has ended. */
  whileReloading<Outcome>(reload: Promise<Outcome>): Promise<Outcome> {
    this.#reloading++
    return reload.finally(() => this.#reloading--)
  }

  /** Like a refused reload, held keys leave something on the disk that is not served. */
  get #heldKeys(): ReloadFailure | undefined {
    const zones = [...(this.#files.current.kept.heldKeys ?? [])].flatMap(([apex, { keys }]) =>
      keys.length > 0 ? apex : [],
    )
    if (zones.length === 0) return undefined
    const why =
      'the configuration or its key files drop it, and the DS records that were last seen in the parent zone name it'
    const message = `${formatFirst(zones, 3)} is still signed with its former key: ${why}; "windrose reload" asks the parent again`
    return { at: this.#startedAt, message, problems: [] }
  }

  /** Set if the present databases cannot be used. */
  get lastGeoFailure(): ReloadFailure | undefined {
    return this.#geoFailure
  }

  get counts(): ReloadCounts {
    return this.#counts
  }

  /** Configuration keys whose new values need a restart. */
  get restartNeeded(): readonly string[] {
    return changedAtStart(this.#started, this.#files.current.configuration)
  }

  /** A reload that succeeds has also renewed the zones and read the databases. */
  noteReload(failure?: ReloadFailure): void {
    this.#counts.config[failure === undefined ? 'success' : 'failure']++
    this.#reloadFailure = failure
    if (failure !== undefined) return
    this.#loadedAt = this.#now()
    this.#renewalFailure = undefined
    this.#geoFailure = undefined
  }

  noteRenewal(failure?: ReloadFailure): void {
    this.#renewalFailure = failure
  }

  noteGeo(failure?: ReloadFailure): void {
    this.#counts.geo[failure === undefined ? 'success' : 'failure']++
    this.#geoFailure = failure
  }
}
