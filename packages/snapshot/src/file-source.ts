import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import type { FileContents } from '@windrose/config'
import { type Log, type Source, Value, watchFiles } from '@windrose/system'
import type { Compiled, CompiledZones, CompileRefusal, Compiler, ServedConfiguration } from './compile/compiled.ts'
import { DraftFiles } from './draft-files.ts'
import { logProblems, type ReloadFailure, type ReloadOutcome, type ReloadTrigger } from './reload-outcome.ts'
import { changedAtStart } from './restart-needed.ts'

/**
 * The compiled configuration, zones and client maps. They change after a reload, when a database file is replaced, and when
 * another source has new content for a zone file.
 *
 * One thread compiles at a time, and waiting requests of the same kind are merged. If compiling fails, the old value stays, and
 * the log and status show the reason.
 */
export class FileSource extends Value<Compiled> {
  readonly #options: FileSourceOptions
  /** The configuration at the start of the process. Some changes to it need a restart. */
  readonly #started: ServedConfiguration
  readonly #drafts: DraftFiles
  readonly #counts = { config: { success: 0, failure: 0 }, geo: { success: 0, failure: 0 } }
  #loadedAt: number
  #lastFailure: ReloadFailure | undefined
  #lastRenewalFailure: ReloadFailure | undefined
  #lastGeoFailure: ReloadFailure | undefined
  #last: Promise<unknown> = Promise.resolve()
  readonly #waiting = new Map<string, Promise<unknown>>()
  readonly #stopWatching: () => void
  #keysTimer: NodeJS.Timeout | undefined
  #draftsTimer: NodeJS.Timeout | undefined
  /** The most drafts that are compiled together. */
  #draftsAtOnce = Number.POSITIVE_INFINITY

  constructor(options: FileSourceOptions, first: Compiled) {
    super(first)
    this.#options = options
    this.#started = first.configuration
    this.#loadedAt = options.now()
    this.#drafts = new DraftFiles(options.drafts ?? [], options.log)
    this.#drafts.follow(() => void this.compileDrafts())
    this.#stopWatching = watchFiles({
      files: () => this.current.geography.databases.map(({ file }) => file),
      intervalMs: DATABASE_LOOK_MS,
      onChange: () => void this.compileDatabases(),
    })
    this.follow(() => this.#awaitKeys())
    this.#awaitKeys()
  }

  /** Epoch milliseconds of the last load of the configuration. */
  get loadedAt(): number {
    return this.#loadedAt
  }

  /** Set if the last reload failed, the last renewal of keys and serials, or the newest transfer of a zone. */
  get lastFailure(): ReloadFailure | undefined {
    return this.#lastFailure ?? this.#lastRenewalFailure ?? this.#drafts.failure
  }

  /** Whether this new content of a file was refused. */
  isRefused(file: string, text: Uint8Array): boolean {
    return this.#drafts.isRefused(file, text)
  }

  /** Set if the present databases cannot be used. */
  get lastGeoFailure(): ReloadFailure | undefined {
    return this.#lastGeoFailure
  }

  get counts(): ReloadCounts {
    return this.#counts
  }

  /** Configuration keys whose new values need a restart. */
  get restartNeeded(): readonly string[] {
    return changedAtStart(this.#started, this.current.configuration)
  }

  /** Reads the configuration and all files that it refers to again. For a new learnt map it reads only that: others may be half edited. */
  reload(trigger: ReloadTrigger): Promise<ReloadOutcome> {
    return this.#inTurn(trigger === 'learnt' ? trigger : 'config', async () => {
      const { compiler, file, listen, log, now } = this.#options
      const { configuration, contents } = this.current
      const kept = trigger === 'learnt' ? [...contents].filter(([path]) => path !== configuration.geo.learnt?.file) : []
      const unsaved = new Map([...kept, ...this.#drafts.unsaved])
      let compiled = await compiler.everything({ file, listen, contents: unsaved })
      const lost = this.#findLost(compiled)
      if (lost.size > 0)
        compiled = await compiler.everything({ file, listen, contents: new Map([...lost, ...unsaved]) })
      if ('refusal' in compiled) return this.#refuse(compiled, trigger)
      const { geography } = compiled
      const before = this.current.configuration.revision
      this.#loadedAt = now()
      this.#lastFailure = undefined
      this.#lastRenewalFailure = undefined
      this.#lastGeoFailure = undefined
      this.#counts.config.success++
      this.set({ ...compiled, geography: { ...geography, maps: this.#keepMaps(geography.maps) } })
      const { revision } = compiled.configuration
      const { restartNeeded } = this
      log.info(
        { component: 'config', event: 'reloaded', trigger, revision, before },
        `reloaded: revision ${revision} is served`,
      )
      logProblems(log, compiled.warnings)
      if (restartNeeded.length > 0) {
        const message = `needs a restart to change: ${restartNeeded.join(', ')}`
        log.warn({ component: 'config', event: 'restart_needed', keys: restartNeeded }, message)
      }
      this.#drafts.accept(lost)
      this.#drafts.retry()
      void this.compileDrafts()
      return { reloaded: true, changed: revision !== before, warnings: compiled.warnings }
    })
  }

  /** The served copies of transferred zones that are missing or damaged on the disk. */
  #findLost(compiled: Compiled | CompileRefusal): FileContents {
    if ('refusal' in compiled) return new Map()
    const copies = new Set(compiled.configuration.transfers.map(({ file }) => file))
    return new Map([...this.current.contents].filter(([file]) => copies.has(file) && !compiled.contents.has(file)))
  }

  /** Compiles the client maps from the present databases, without reading other files. */
  compileDatabases(): Promise<boolean> {
    return this.#inTurn('geo', async () => {
      const { compiler, log, now } = this.#options
      const geography = await compiler.geography(this.current.configuration.geo)
      if ('refusal' in geography) {
        this.#counts.geo.failure++
        this.#lastGeoFailure = { at: now(), message: geography.refusal, problems: [] }
        const message = `${geography.refusal}; the client maps stay as they are`
        log.error({ component: 'geo', event: 'client_maps_not_rebuilt' }, message)
        return false
      }
      this.#counts.geo.success++
      this.#lastGeoFailure = undefined
      this.set({ ...this.current, geography })
      const files = geography.databases.map(({ file }) => file)
      log.info({ component: 'geo', event: 'client_maps_rebuilt', files }, 'client maps rebuilt')
      return true
    })
  }

  /**
   * Compiles the zones with all new drafts. Resolves when each is served and saved, or refused. Other files are used as they were
   * at the last reload, so that a file that an operator is editing is not served yet.
   */
  async compileDrafts(): Promise<void> {
    // Each compilation takes its own turn, so that a reload waits for one at most.
    while (this.#drafts.pending.size > 0) await this.#inTurn('drafts', () => this.#compileSomeDrafts())
    await this.#drafts.saved
  }

  /** A draft can end the compile thread, for example because it is too large. It is then searched by halves. */
  async #compileSomeDrafts(): Promise<void> {
    const { compiler, file, listen, log, now } = this.#options
    const news = new Map([...this.#drafts.pending].slice(0, this.#draftsAtOnce))
    if (news.size === 0) return
    const { contents: known, geography } = this.current
    const contents = new Map([...known, ...news])
    const compiled = await compiler.zones({ file, listen, contents }, geography)
    if (!('refusal' in compiled)) {
      this.#draftsAtOnce = Number.POSITIVE_INFINITY
      this.#takeZones(compiled)
      this.#drafts.accept(news)
      log.info({ component: 'config', event: 'zones_updated', files: [...news.keys()] }, 'zones updated')
    } else if (compiled.thread === 'ended' && news.size > 1) {
      this.#draftsAtOnce = news.size >> 1
    } else if (compiled.thread === undefined) {
      this.#drafts.refuse(news, compiled, known, now())
    } else {
      const [afterMs, time] = compiled.thread === 'ended' ? [HOUR_MS, 'an hour'] : [RETRY_MS, 'a minute']
      const refusal = `${compiled.refusal}; trying again in ${time}`
      this.#drafts.refuse(news, { refusal, problems: [] }, known, now())
      this.#retryDrafts(afterMs)
    }
  }

  /** Compiles refused drafts again after this time, or earlier if that is already planned. */
  #retryDrafts(afterMs: number): void {
    if (this.#draftsTimer !== undefined && afterMs > RETRY_MS) return
    clearTimeout(this.#draftsTimer)
    this.#draftsTimer = setTimeout(() => {
      this.#draftsTimer = undefined
      this.#drafts.retry()
      void this.compileDrafts()
    }, afterMs).unref()
  }

  /**
   * Compiles the zones again from the same files. This is needed when another DNSSEC key takes over, once a day for new
   * signatures for secondaries, and when another server has a higher serial.
   */
  async renewZones(): Promise<void> {
    await this.#inTurn('keys', async () => {
      const { compiler, file, listen, log, now } = this.#options
      const { contents, geography } = this.current
      const compiled = await compiler.zones({ file, listen, contents }, geography)
      if ('refusal' in compiled) {
        const message = `DNSSEC keys and serials not renewed: ${compiled.refusal}`
        this.#lastRenewalFailure = { at: now(), message, problems: compiled.problems }
        log.error({ component: 'config', event: 'zones_not_renewed' }, `${message}; the old ones are in use`)
        logProblems(log, compiled.problems)
      } else {
        this.#lastRenewalFailure = undefined
        this.#takeZones(compiled)
        log.info({ component: 'config', event: 'zones_renewed' }, 'DNSSEC keys and serials renewed')
      }
    })
    this.#awaitKeys(RETRY_MS)
  }

  #awaitKeys(leastMs = 0): void {
    clearTimeout(this.#keysTimer)
    const { changeAt = Number.POSITIVE_INFINITY } = this.current.keys ?? {}
    const waitMs = Math.max(leastMs, changeAt - this.#options.now() + SECOND_MS)
    if (waitMs === Number.POSITIVE_INFINITY) return
    // Wait an hour at most, then look again: timers are limited to 24 days, and the clock may be set meanwhile.
    const isLater = waitMs > HOUR_MS
    this.#keysTimer = setTimeout(
      () => (isLater ? this.#awaitKeys() : void this.renewZones()),
      Math.min(waitMs, HOUR_MS),
    )
    this.#keysTimer.unref()
  }

  #takeZones({ summaries, ...parts }: CompiledZones): void {
    const { configuration } = this.current
    this.set({ ...this.current, ...parts, configuration: { ...configuration, zones: summaries } })
  }

  /** Resolves when transferred zones are saved. Does not wait for a disk that hangs. */
  async stop(): Promise<void> {
    this.#stopWatching()
    clearTimeout(this.#keysTimer)
    clearTimeout(this.#draftsTimer)
    await Promise.race([this.#drafts.saved, sleep(SAVING_MS, undefined, { ref: false })])
  }

  /**
   * Returns the present maps if the new ones are equal. Answering threads would keep the old copy until their next garbage
   * collection, which is rare: after 60 reloads a small server uses 185 MB instead of 275.
   */
  #keepMaps(maps: Compiled['geography']['maps']): Compiled['geography']['maps'] {
    const present = this.current.geography.maps
    return isDeepStrictEqual(maps, present) ? present : maps
  }

  #refuse({ refusal, problems }: CompileRefusal, trigger: ReloadTrigger): ReloadOutcome {
    const { log, now } = this.#options
    const { revision } = this.current.configuration
    const failure = { at: now(), message: refusal, problems }
    this.#lastFailure = failure
    this.#counts.config.failure++
    log.error(
      { component: 'config', event: 'reload_failed', trigger, revision },
      `not reloaded: ${refusal}; still serving revision ${revision}`,
    )
    logProblems(log, problems)
    return { reloaded: false, failure }
  }

  /**
   * Runs one compilation at a time. At most one of each kind waits; further requests of that kind get its result. Compiling takes
   * a core for seconds, so the answering threads are told to leave room for it on machines with few cores.
   */
  #inTurn<Result>(
    kind: 'config' | 'learnt' | 'geo' | 'drafts' | 'keys',
    compile: () => Promise<Result>,
  ): Promise<Result> {
    const waiting = this.#waiting.get(kind) as Promise<Result> | undefined
    if (waiting !== undefined) return waiting
    const { yieldCpu } = this.#options
    const turn = this.#last.then(async () => {
      this.#waiting.delete(kind)
      yieldCpu(true)
      return compile().finally(() => yieldCpu(false))
    })
    this.#waiting.set(kind, turn)
    this.#last = turn.catch(() => undefined)
    return turn
  }
}

export interface FileSourceOptions {
  readonly compiler: Compiler
  readonly file: string
  /** From the command line: replaces `listen` in the file. */
  readonly listen: readonly string[] | undefined
  /**
   * New contents for files of the configuration, such as a transferred zone. They are saved to the file after they have compiled.
   * If they have errors they are refused, and the file stays as it was.
   */
  readonly drafts?: readonly Source<FileContents>[]
  /** Tells the answering threads that compiling starts (true) or has ended (false). */
  readonly yieldCpu: (isBusy: boolean) => void
  readonly log: Log
  /** Epoch milliseconds. */
  readonly now: () => number
}

export interface ReloadCounts {
  readonly config: { readonly success: number; readonly failure: number }
  readonly geo: { readonly success: number; readonly failure: number }
}

const SECOND_MS = 1000
const HOUR_MS = 3_600_000
const RETRY_MS = 60_000
/** How long a stop waits for the disk. */
const SAVING_MS = 5000

/** Databases change once a day at most. */
const DATABASE_LOOK_MS = 5000
