import type { ServiceChoice } from '@windrose/core'
import { type TimeRange, utcDayOf } from '@windrose/history'
import { type Clock, type Log, TimeSlice } from '@windrose/system'
import { formatFirst } from '@windrose/text'
import { addBlock, type BlockRow, SLOT_MS, slotOf, sumBlocks, type TimeBlock } from './blocks.ts'
import type { DayFiles } from './day-files.ts'
import { SETTLED_MS, thinLosses } from './losses.ts'
import { type AvailabilityTally, countedMsOf, DAY_MS, type ServiceDay, startOfDay } from './tally.ts'

/** The rows of a day, by `rowKey`. */
type Rows = Map<string, BlockRow>

/** A day that is still counted, or not written yet. */
interface OpenDay {
  readonly rows: Rows
  /** The end of the first slot that this process has counted, in milliseconds of the day. */
  readonly openedAt: number
  /** Until the file is loaded, `rows` has only the counts of this process, and must not replace the file. */
  isLoaded: boolean
  isSaved: boolean
}

/** Combines the rows of one service with those of another server. Undefined if they stay as they are. */
type Combine = (own: readonly BlockRow[], other: readonly BlockRow[]) => readonly BlockRow[] | undefined

/** Notes on the data that is missing from a report of availability. */
export interface Gaps {
  readonly notes: readonly string[]
  /** Whether the disk has failed, so a later read may find more. */
  readonly isTemporary: boolean
}

/** These limit the memory while the disk fails, and while names come and go. */
const OPEN_DAYS_MAX = 7
const ROWS_MAX = 100_000

/**
 * The availability of all services on all days, from memory and from files. A file is always replaced as a whole, so a repeated write
 * counts nothing twice.
 */
export class AvailabilityDays {
  /** Grows whenever the counting moves to another day, or another day changes. In between, the totals of those days stay the same. */
  moves = 0
  /** The days that have changed, or were found damaged. The index of the days removes them from here. */
  readonly changed: Set<number> = new Set()
  readonly files: DayFiles
  readonly #log: Log
  readonly #clock: Pick<Clock, 'monotonicMs' | 'sleep'>
  readonly #open = new Map<number, OpenDay>()
  #counted: number | undefined
  /** Whatever loads or writes a day waits here for its turn. */
  #queue: Promise<unknown> = Promise.resolve()
  #isFailing = false

  constructor(files: DayFiles, log: Log, clock: Pick<Clock, 'monotonicMs' | 'sleep'>) {
    this.files = files
    this.#log = log
    this.#clock = clock
  }

  /** Adds counts to the slot that begins at this time, in epoch milliseconds. */
  add(slot: number, { service, team, tally }: ServiceDay): void {
    const day = startOfDay(slot)
    const from = slot - day
    const to = slot - day + SLOT_MS
    if (day !== this.#counted) this.moves++
    this.#counted = day
    const open = this.#open.getOrInsertComputed(day, () => ({
      rows: new Map(),
      openedAt: to,
      isLoaded: false,
      isSaved: false,
    }))
    if (this.#open.size > OPEN_DAYS_MAX) this.#open.delete(this.#open.keys().next().value!)
    addRow(open.rows, { service, team, blocks: [{ from, to, tally }] })
    open.isSaved = false
    this.changed.add(day)
  }

  /** Lets `change` edit the tallies with losses, of each row in memory. */
  editLosses(change: (service: string, tallies: readonly AvailabilityTally[]) => void): void {
    for (const open of this.#open.values()) {
      for (const { service, blocks } of open.rows.values()) {
        if (!blocks.some(hasLosses)) continue
        change(
          service,
          blocks.filter(hasLosses).map(({ tally }) => tally),
        )
        open.isSaved = false
      }
    }
  }

  /** Calls `visit` with the rows of each day that the range touches, oldest first. A service may have several rows on a day. */
  async read(
    { from, to, signal }: TimeRange,
    isWanted: ServiceChoice,
    visit: (rows: readonly ServiceDay[], day: number) => unknown,
  ): Promise<Gaps> {
    let failure: Error | undefined
    const fail = (error: Error): readonly never[] => {
      failure = error
      return []
    }
    const first = startOfDay(from)
    // The dashboard polls the present day, which needs no disk.
    const known = first === startOfDay(to) ? [first] : await this.files.list().catch(fail)
    const damaged: string[] = []
    for (const day of [...new Set([...known, ...this.#open.keys()])].sort((a, b) => a - b)) {
      if (day < first || day > to) continue
      signal?.throwIfAborted()
      const open = this.#open.get(day)
      const saved = open?.isLoaded ? [] : await this.files.read(day, isWanted).catch(fail)
      const own = [...(open?.rows.values() ?? [])]
        .filter(({ service }) => isWanted(service))
        .map(({ service, team, blocks }) => ({ service, team, tally: sumBlocks(blocks) }))
      if (saved === 'damaged') {
        damaged.push(utcDayOf(day))
        this.changed.add(day)
      }
      // A save may have loaded the file meanwhile.
      await visit(saved === 'damaged' || open?.isLoaded ? own : [...saved, ...own], day)
    }
    const notes = [
      damaged.length > 0 && `The history of ${formatFirst(damaged, 3)} is damaged, and counts as time without data.`,
      failure !== undefined && `Some days cannot be read, and count as time without data: ${failure.message}.`,
    ]
    return { notes: notes.filter((note) => note !== false), isTemporary: failure !== undefined }
  }

  /** Resolves when everything is written, or cannot be written. */
  save(now: number): Promise<void> {
    return this.#inTurn(() => this.#saveAll(now))
  }

  /** What `read` finds in the rows of a day. This method and the next three reject if the disk fails. */
  inspect<Found>(day: number, read: (rows: readonly BlockRow[]) => Found): Promise<Found> {
    return this.#inTurn(async () => read([...(await this.#rowsOf(day)).values()]))
  }

  /** The file of a day, with the latest counts. Undefined if there is none, or it is damaged. */
  pack(day: number): Promise<Uint8Array | undefined> {
    return this.#inTurn(async () => {
      if (this.#open.has(day)) return this.files.pack(day, (await this.#rowsOf(day)).values())
      if ((await this.files.read(day, () => false)) !== 'damaged') return this.files.readPacked(day)
      // The index then stops offering the day.
      this.changed.add(day)
      return undefined
    })
  }

  /** Combines a day with the rows of another server, service by service. */
  merge(day: number, others: readonly BlockRow[], combine: Combine): Promise<void> {
    return this.#change(day, async (rows) => {
      const owned = Map.groupBy([...rows.values()], ({ service }) => service)
      const slice = new TimeSlice(this.#clock)
      let hasChanged = false
      for (const [service, other] of Map.groupBy(others, (row) => row.service)) {
        if (slice.isOver) await slice.next()
        const own = owned.get(service) ?? []
        const combined = combine(own, other)
        if (combined === undefined) continue
        for (const row of own) rows.delete(rowKey(row))
        for (const row of combined) addRow(rows, row)
        hasChanged = true
      }
      return hasChanged
    })
  }

  /** Makes each row of a day one block, which saves room. From then on another server can only replace it as a whole. */
  dropBlocks(day: number): Promise<void> {
    return this.#change(day, (rows) => {
      for (const [key, row] of rows)
        rows.set(key, { ...row, blocks: [{ from: 0, to: DAY_MS, tally: sumBlocks(row.blocks) }] })
      return rows.size > 0
    })
  }

  #inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#queue.then(work)
    this.#queue = result.catch(() => undefined)
    return result
  }

  /** `edit` returns whether it has changed anything. A day that is not counted is written at once, and takes no memory afterwards. */
  #change(day: number, edit: (rows: Rows) => boolean | Promise<boolean>): Promise<void> {
    return this.#inTurn(async () => {
      const open = this.#open.get(day)
      const rows = await this.#rowsOf(day)
      this.changed.add(day)
      if (!(await edit(rows))) return
      if (open === undefined) {
        for (const { blocks } of rows.values()) for (const { tally } of blocks) tally.losses = thinLosses(tally.losses)
        await this.files.write(day, rows.values())
      } else open.isSaved = false
      if (day !== this.#counted) this.moves++
    })
  }

  async #rowsOf(day: number): Promise<Rows> {
    const open = this.#open.get(day)
    if (open === undefined) {
      const rows: Rows = new Map()
      for (const row of await this.#readFile(day)) addRow(rows, row)
      return rows
    }
    if (!open.isLoaded) await this.#load(day, open)
    return open.rows
  }

  async #saveAll(now: number): Promise<void> {
    let failure: Error | undefined
    for (const [day, open] of this.#open) {
      try {
        if (!open.isLoaded) await this.#load(day, open)
        if (!open.isSaved) {
          open.isSaved = true
          await this.files.write(day, open.rows.values())
        }
        if (open.isSaved && (now < day || now > day + DAY_MS + SETTLED_MS)) this.#open.delete(day)
      } catch (error) {
        open.isSaved = false
        failure = error as Error
      }
    }
    if (failure !== undefined && !this.#isFailing) {
      const message = `availability not written: ${failure.message}; up to ${OPEN_DAYS_MAX} days are kept in memory`
      this.#log.warn({ event: 'history_not_written', folder: this.files.folder }, message)
    }
    this.#isFailing = failure !== undefined
  }

  async #load(day: number, open: OpenDay): Promise<void> {
    for (const row of await this.#readFile(day))
      addRow(open.rows, { ...row, blocks: row.blocks.map((block) => endBefore(block, open.openedAt)) })
    open.isLoaded = true
    // An old file that cannot be removed must not stop new ones.
    await this.files.prune(day).catch(() => undefined)
  }

  async #readFile(day: number): Promise<readonly BlockRow[]> {
    const saved = await this.files.readBlocks(day)
    if (saved !== 'damaged') return saved
    const file = this.files.fileOf(day)
    this.#log.warn({ event: 'state_unreadable', file }, `state file ${file} ignored: it is damaged`)
    return []
  }
}

/** A row without times is one block for the whole day. On a day that is still open, it ends where this process has begun. */
function endBefore(block: TimeBlock, openedAt: number): TimeBlock {
  if (block.to - block.from < DAY_MS) return block
  return { ...block, to: Math.min(DAY_MS, Math.max(openedAt, slotOf(countedMsOf(block.tally)) + SLOT_MS)) }
}

function hasLosses({ tally }: TimeBlock): boolean {
  return tally.losses.length > 0
}

function rowKey({ service, team }: BlockRow): string {
  return team === null ? service : `${service} ${team}`
}

function addRow(rows: Rows, row: BlockRow): void {
  const known = rows.get(rowKey(row))
  if (known !== undefined) for (const block of row.blocks) addBlock(known.blocks, block)
  else if (rows.size < ROWS_MAX) rows.set(rowKey(row), row)
}
