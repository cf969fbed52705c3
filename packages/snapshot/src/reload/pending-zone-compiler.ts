import type { FileContents } from '@windrose/config'
import { type Cancel, within } from '@windrose/system'
import type { LoadContext } from './compile-queue.ts'
import type { PendingZones } from './pending-zones.ts'
import { logProblems } from './reload-outcome.ts'

/** Serves pending zones, which are new contents for zone files from other sources, and tries refused ones again. */
export class PendingZoneCompiler {
  readonly #context: LoadContext
  readonly #pendingZones: PendingZones
  #cancelRetry: Cancel | undefined
  /** The most zones that are compiled together. */
  #maxAtOnce = Number.POSITIVE_INFINITY

  constructor(context: LoadContext, pendingZones: PendingZones) {
    this.#context = context
    this.#pendingZones = pendingZones
    pendingZones.follow(() => void this.compilePending())
  }

  /** Zones that are served, but are not on the disk. */
  get unsaved(): FileContents {
    return this.#pendingZones.unsaved
  }

  /** Whether this text was refused. */
  isRefused(file: string, text: Uint8Array): boolean {
    return this.#pendingZones.isRefused(file, text)
  }

  /** Compiles the zones with all pending ones. Resolves when each is served and saved, or refused. */
  async compilePending(): Promise<void> {
    // Each compilation takes its own turn, so that a reload waits for one at most.
    while (this.#pendingZones.pending.size > 0) await this.#context.queue.inTurn('zones', () => this.#compileSome())
    await this.#pendingZones.saved
  }

  /** Saves the `restored` zones again. The new configuration may also accept zones that the old one refused. */
  afterReload(restored: FileContents): void {
    this.#pendingZones.accept(restored)
    this.#retry()
  }

  /** Resolves when the served zones are saved. Does not wait for a disk that hangs. */
  async saved(): Promise<void> {
    await within(this.#context.clock, SAVING_MS, this.#pendingZones.saved)
  }

  /** A pending zone can end the compile thread, for example because it is too large. It is then searched by halves. */
  async #compileSome(): Promise<void> {
    const { files, log, clock } = this.#context
    const batch = new Map([...this.#pendingZones.pending].slice(0, this.#maxAtOnce))
    if (batch.size === 0) return
    const prepared = await files.prepareZones(batch)
    if (!('refusal' in prepared)) {
      this.#maxAtOnce = Number.POSITIVE_INFINITY
      const known = new Set(files.current.warnings.map(({ message }) => message))
      logProblems(
        log,
        prepared.warnings.filter(({ message }) => !known.has(message)),
      )
      files.serveZones(prepared)
      this.#pendingZones.accept(batch)
      log.info({ component: 'config', event: 'zones_updated', files: [...batch.keys()] }, 'zones updated')
    } else if (prepared.thread === 'ended' && batch.size > 1) {
      this.#maxAtOnce = batch.size >> 1
    } else if (prepared.thread === undefined) {
      this.#pendingZones.refuse(batch, prepared, files.current.contents, clock.wallMs())
    } else {
      const [afterMs, time] = prepared.thread === 'ended' ? [HOUR_MS, 'an hour'] : [MINUTE_MS, 'a minute']
      const refusal = `${prepared.refusal}; trying again in ${time}`
      this.#pendingZones.refuse(batch, { refusal, problems: [] }, files.current.contents, clock.wallMs())
      this.#retryAfter(afterMs)
    }
  }

  /** Compiles refused zones again after this time, or earlier if that is already planned. */
  #retryAfter(afterMs: number): void {
    if (this.#cancelRetry !== undefined && afterMs > MINUTE_MS) return
    this.#cancelRetry?.()
    this.#cancelRetry = this.#context.clock.after(afterMs, () => {
      this.#cancelRetry = undefined
      this.#retry()
    })
  }

  #retry(): void {
    this.#pendingZones.retry()
    void this.compilePending()
  }
}

const MINUTE_MS = 60_000
const HOUR_MS = 3_600_000
/** How long a stop waits for the disk. */
const SAVING_MS = 5000
