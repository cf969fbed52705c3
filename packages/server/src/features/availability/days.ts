import type { Log } from '@windrose/system'
import { printFirst } from '@windrose/text'
import type { ServiceChoice } from '../../core/choose-services.ts'
import { dayOf, type TimeRange } from '../history/history-files.ts'
import type { DayFiles } from './day-files.ts'
import { SETTLED_MS } from './losses.ts'
import { addTally, DAY_MS, newTally, type Row, startOfDay } from './tally.ts'

/** A day that is still counted, or not written yet. */
interface OpenDay {
  rows: Map<string, Row>
  /** Until the file is loaded, `rows` has only the counts of this process, and must not replace the file. */
  isLoaded: boolean
  isSaved: boolean
}

/** What a reader has not got. */
export interface Gaps {
  readonly notes: readonly string[]
  /** The disk has failed, so a later read may find more. */
  readonly isTemporary: boolean
}

/** These limit the memory while the disk fails, and while names come and go. */
const OPEN_DAYS_MAX = 7
const ROWS_MAX = 100_000

/** The rows of all days, from memory and from files. A file is always replaced as a whole, so a repeated write counts nothing twice. */
export class Days {
  /** Grows whenever the counting moves to another day. In between, the totals of all other days stay the same. */
  moves = 0
  readonly #files: DayFiles
  readonly #log: Log
  readonly #open = new Map<number, OpenDay>()
  #counted: number | undefined
  #saving: Promise<void> = Promise.resolve()
  #isFailing = false

  constructor(files: DayFiles, log: Log) {
    this.#files = files
    this.#log = log
  }

  add(day: number, row: Row): void {
    if (day !== this.#counted) this.moves++
    this.#counted = day
    const open = this.#open.get(day) ?? { rows: new Map(), isLoaded: false, isSaved: false }
    this.#open.set(day, open)
    if (this.#open.size > OPEN_DAYS_MAX) this.#open.delete(this.#open.keys().next().value!)
    addRow(open.rows, row)
    open.isSaved = false
  }

  /** Lets `change` edit each row in memory that has losses. */
  editLosses(change: (row: Row) => void): void {
    for (const open of this.#open.values()) {
      for (const row of open.rows.values()) {
        if (row.tally.losses.length === 0) continue
        change(row)
        open.isSaved = false
      }
    }
  }

  /** Calls `visit` with the rows of each day that the range touches, oldest first. A service may have several rows on a day. */
  async read(
    { from, to, signal }: TimeRange,
    isWanted: ServiceChoice,
    visit: (rows: readonly Row[], day: number) => unknown,
  ): Promise<Gaps> {
    let failure: Error | undefined
    const fail = (error: Error): readonly never[] => {
      failure = error
      return []
    }
    const first = startOfDay(from)
    // The dashboard polls the present day, which needs no disk.
    const known = first === startOfDay(to) ? [first] : await this.#files.list().catch(fail)
    const damaged: string[] = []
    for (const day of [...new Set([...known, ...this.#open.keys()])].sort((a, b) => a - b)) {
      if (day < first || day > to) continue
      signal?.throwIfAborted()
      const open = this.#open.get(day)
      const saved = open?.isLoaded ? [] : await this.#files.read(day, isWanted).catch(fail)
      const own = [...(open?.rows.values() ?? [])].filter(({ service }) => isWanted(service))
      if (saved === 'damaged') damaged.push(dayOf(day))
      // A save may have loaded the file meanwhile.
      await visit(saved === 'damaged' || open?.isLoaded ? own : [...saved, ...own], day)
    }
    const notes = [
      damaged.length > 0 && `The history of ${printFirst(damaged, 3)} is damaged, and counts as time without data.`,
      failure !== undefined && `Some days cannot be read, and count as time without data: ${failure.message}.`,
    ]
    return { notes: notes.filter((note) => note !== false), isTemporary: failure !== undefined }
  }

  /** Resolves when everything is written, or cannot be written. */
  save(now: number): Promise<void> {
    this.#saving = this.#saving.then(() => this.#saveAll(now))
    return this.#saving
  }

  async #saveAll(now: number): Promise<void> {
    let failure: Error | undefined
    for (const [day, open] of this.#open) {
      try {
        if (!open.isLoaded) await this.#load(day, open)
        if (!open.isSaved) {
          open.isSaved = true
          await this.#files.write(day, open.rows.values())
        }
        if (open.isSaved && (now < day || now > day + DAY_MS + SETTLED_MS)) this.#open.delete(day)
      } catch (error) {
        open.isSaved = false
        failure = error as Error
      }
    }
    if (failure !== undefined && !this.#isFailing) {
      const message = `availability not written: ${failure.message}; up to ${OPEN_DAYS_MAX} days are kept in memory`
      this.#log.warn({ event: 'history_not_written', folder: this.#files.folder }, message)
    }
    this.#isFailing = failure !== undefined
  }

  async #load(day: number, open: OpenDay): Promise<void> {
    const saved = await this.#files.read(day, () => true)
    if (saved === 'damaged') {
      const file = this.#files.fileOf(day)
      this.#log.warn({ event: 'state_unreadable', file }, `state file ${file} ignored: it is damaged`)
    } else {
      // The rows are copied, because a reader may hold them together with those of the file.
      const rows = new Map<string, Row>()
      for (const row of [...saved, ...open.rows.values()]) addRow(rows, row)
      open.rows = rows
    }
    open.isLoaded = true
    // An old file that cannot be removed must not stop new ones.
    await this.#files.prune(day).catch(() => undefined)
  }
}

function addRow(rows: Map<string, Row>, { service, team, tally }: Row): void {
  const key = team === null ? service : `${service} ${team}`
  if (!rows.has(key) && rows.size < ROWS_MAX) rows.set(key, { service, team, tally: newTally() })
  const sum = rows.get(key)
  if (sum !== undefined) addTally(sum.tally, tally)
}
