import type { Log, StateFile } from '@windrose/system'
import { allowDiskError, DAYS_KEPT } from '../day-files.ts'
import type { ShareRecorder } from '../share-recorder.ts'
import { DAY_MS } from '../tally.ts'
import { type DayCoverage, findCoverage, readCoverages, serializeCoverages } from './coverage.ts'

/** For this long a day with gaps keeps its blocks. Servers that can meet have met by then. */
const BLOCKS_KEPT_MS = 7 * DAY_MS

/** The coverage of each day. A state file has that of the past days, so that a start need not read a year of files. */
export class DayIndex {
  /** The time up to which `coverages` are counted, in epoch milliseconds. */
  until = 0
  readonly coverages: Map<number, DayCoverage> = new Map()
  readonly #recorder: ShareRecorder
  readonly #file: StateFile
  /** It is read at the start, because a later read would stop the thread if the disk hangs. */
  readonly #saved: ReadonlyMap<number, DayCoverage>
  #isLoaded = false

  constructor(recorder: ShareRecorder, file: StateFile, log: Log) {
    this.#recorder = recorder
    this.#file = file
    this.#saved = readCoverages(file.load(log)?.['days'], 2 * DAYS_KEPT)
  }

  /** The milliseconds of a day that have passed at `until`. */
  elapsedOf(day: number): number {
    return Math.min(DAY_MS, this.until - day)
  }

  /** Follows the changes of the history. A day for which the disk fails is tried again at the next call. */
  async refresh(signal: AbortSignal): Promise<void> {
    if (!this.#isLoaded) await this.#load().catch(allowDiskError)
    const { days, slot, measuring } = this.#recorder
    this.until = slot
    let hasChanged = false
    for (const day of [...days.changed]) {
      if (day > slot || signal.aborted) continue
      const elapsedMs = this.elapsedOf(day)
      const found = await days.inspect(day, (rows) => findCoverage(rows, elapsedMs, measuring)).catch(allowDiskError)
      if (found === undefined) continue
      this.coverages.set(day, found)
      if (elapsedMs < DAY_MS) continue
      days.changed.delete(day)
      hasChanged = true
    }
    for (const [day, { gaps }] of this.coverages) {
      if (signal.aborted) return
      if (gaps > 0 && day + DAY_MS < slot - BLOCKS_KEPT_MS) await days.dropBlocks(day).catch(allowDiskError)
    }
    if (!hasChanged) return
    // The oldest files are deleted as new days come.
    const kept = await days.files.list().catch(allowDiskError)
    for (const day of this.coverages.keys()) if (day < (kept?.[0] ?? 0)) this.coverages.delete(day)
    const past = [...this.coverages].filter(([day]) => day + DAY_MS <= slot)
    if (!signal.aborted) await this.#file.save(() => ({ days: serializeCoverages(past) })).catch(allowDiskError)
  }

  async #load(): Promise<void> {
    const { days } = this.#recorder
    const all = await days.files.list()
    for (const day of all) {
      // A process that was killed just after midnight has saved this index, but not the end of the day.
      const coverage = all.slice(-2).includes(day) ? undefined : this.#saved.get(day)
      if (coverage === undefined) days.changed.add(day)
      else this.coverages.set(day, coverage)
    }
    this.#isLoaded = true
  }
}
