import { join } from 'node:path'
import type { Server } from '@windrose/core'
import { isDamage } from '@windrose/core'
import { TimeSlice } from '@windrose/system'

/** An event, stored as a line of JSON. */
export interface HistoryLine {
  readonly kind: string
  /** Epoch milliseconds. */
  readonly at: number
}

/** Times in epoch milliseconds, both included. */
export interface TimeRange {
  readonly from: number
  readonly to: number
  /** Ends a long read of this range, which then rejects with its reason. */
  readonly signal?: AbortSignal | undefined
}

/**
 * The events of at least the last week: one file per day (UTC), with a line for each event. Lines are only appended, in the
 * background. Damaged lines are skipped, and reported.
 */
export class HistoryFiles {
  readonly #server: Pick<Server, 'host' | 'log' | 'damage'>
  readonly #folder: string
  readonly #dayOctets: number
  /** Lines that are not written yet, by day. */
  #waiting = new Map<string, string[]>()
  #writing: Promise<void> = Promise.resolve()
  #isScheduled = false
  /** Sizes in octets of the files that this process has appended to. */
  readonly #sizes = new Map<string, number>()
  #isFailing = false
  readonly #followers: ((line: HistoryLine) => unknown)[] = []
  /** The days whose files this process has searched for damage. */
  readonly #checked = new Set<string>()
  readonly #warnings = new Set<string>()

  /** `dayOctets` is the largest size of a file. */
  constructor(server: Pick<Server, 'host' | 'log' | 'damage'>, folder: string, dayOctets: number = DAY_OCTETS) {
    this.#server = server
    this.#dayOctets = dayOctets
    this.#folder = folder
  }

  /** Calls `onAdded` with each new line of a kind. */
  follow<Line extends HistoryLine>(kind: Line['kind'], onAdded: (line: Line) => void): void {
    this.#followers.push((line) => line.kind === kind && onAdded(line as Line))
  }

  add<Line extends HistoryLine>(line: Line): void {
    for (const onAdded of this.#followers) onAdded(line)
    const day = utcDayOf(line.at)
    const lines = this.#waiting.get(day) ?? []
    const text = JSON.stringify(line)
    // Limits the memory if the disk hangs for minutes.
    if (lines.length < WAITING_MAX * shareOf(text)) lines.push(text)
    else this.#warnFull(day, text)
    this.#waiting.set(day, lines)
    if (this.#isScheduled) return
    this.#isScheduled = true
    this.#writing = this.#writing.then(() => this.#write())
  }

  /** Reads events newest first, including all that were added before the call. */
  async *read<Line extends HistoryLine>(kind: Line['kind'], { from, to, signal }: TimeRange): AsyncGenerator<Line> {
    const { clock } = this.#server.host
    await this.#writing
    const slice = new TimeSlice(clock, signal)
    const start = `{"kind":${JSON.stringify(kind)},`
    for (const day of (await this.#days()).reverse()) {
      if (day < utcDayOf(from) || day > utcDayOf(to)) continue
      for (const text of linesBackwards(await this.#readDay(day), start)) {
        if (slice.isOver) await slice.next()
        const line = readLine<Line>(text)
        if (line !== undefined && line.at >= from && line.at <= to) yield line
      }
    }
  }

  /** The newest events of a kind, newest first. */
  async newest<Line extends HistoryLine>(
    kind: Line['kind'],
    range: TimeRange,
    limit: number,
  ): Promise<readonly Line[]> {
    const lines: Line[] = []
    for await (const line of this.read<Line>(kind, range)) if (lines.push(line) >= limit) break
    return lines
  }

  /** Whether a day since this time has run out of room, so that events may be missing. */
  async isFullSince(timeMs: number): Promise<boolean> {
    await this.#writing
    const days = (await this.#days()).filter((day) => day >= utcDayOf(timeMs))
    const { disk } = this.#server.host
    const files = await Promise.all(days.map((day) => disk.stat(this.#fileOf(day)).catch(() => undefined)))
    return files.some((file) => file !== undefined && file.size > 0.98 * this.#dayOctets)
  }

  /** Resolves when everything is written, or cannot be written. */
  async flush(): Promise<void> {
    await this.#writing
  }

  /** Reads the file of a day; empty if it cannot be read. */
  async #readDay(day: string): Promise<Buffer> {
    const { host, damage } = this.#server
    const file = this.#fileOf(day)
    try {
      const octets = await host.disk.read(file)
      if (!this.#checked.has(day) && DAMAGED.test(octets.toString('latin1')))
        damage.report(file, 'it has invalid lines')
      this.#checked.add(day)
      return octets
    } catch (error) {
      if (isDamage(error)) damage.report(file, (error as Error).message)
      return Buffer.alloc(0)
    }
  }

  async #write(): Promise<void> {
    this.#isScheduled = false
    const waiting = this.#waiting
    this.#waiting = new Map()
    try {
      for (const [day, lines] of waiting) await this.#append(day, lines)
      this.#isFailing = false
    } catch (error) {
      if (!this.#isFailing) {
        const message = `history not written: ${(error as Error).message}; new changes are not recorded`
        this.#server.log.warn({ event: 'history_not_written', folder: this.#folder }, message)
      }
      this.#isFailing = true
    }
  }

  async #append(day: string, lines: readonly string[]): Promise<void> {
    if (!this.#sizes.has(day)) await this.#begin(day)
    const size = this.#sizes.get(day)!
    let text = ''
    for (const line of lines) {
      if (size + text.length + line.length < this.#dayOctets * shareOf(line)) text += `${line}\n`
      else this.#warnFull(day, line)
    }
    if (text === '') return
    const { disk } = this.#server.host
    await disk.append(this.#fileOf(day), text)
    this.#sizes.set(day, size + text.length)
    if (lines.some((line) => DURABLE.test(line))) await disk.flush(this.#fileOf(day))
  }

  /** Logs once a day that verdict changes are missing, and once that others are. */
  #warnFull(day: string, line: string): void {
    const missing = line.startsWith(TRANSITION) ? 'verdict changes' : 'events'
    const message = `history of ${day} is full: some ${missing} are missing`
    if (this.#warnings.has(message)) return
    this.#warnings.add(message)
    this.#server.log.warn({ event: 'history_full', folder: this.#folder }, message)
  }

  /** On a new day and after a start: makes room, and completes a line that a crash cut off. */
  async #begin(day: string): Promise<void> {
    const { disk } = this.#server.host
    await disk.makePrivateFolder(this.#folder)
    await this.#makeRoom(day)
    const file = this.#fileOf(day)
    await disk.append(file, '')
    const { size } = await disk.stat(file)
    if (size > 0) await disk.append(file, '\n')
    this.#sizes.set(day, size)
  }

  /**
   * Deletes the oldest files until the others are within the limits. It counts instead of comparing dates, so a wrong clock takes only
   * the room of what it writes. The week up to `today` stays, however many files of later days a wrong clock has left.
   */
  async #makeRoom(today: string): Promise<void> {
    const { disk } = this.#server.host
    const others = (await this.#days()).filter((day) => day !== today)
    const sizes = await Promise.all(others.map(async (day) => (await disk.stat(this.#fileOf(day))).size))
    const week = others.filter((day) => day < today).slice(-7)
    let count = others.length
    let octets = sizes.reduce((sum, size) => sum + size, 0)
    for (const [i, day] of others.entries()) {
      if (count < FILES_MAX && octets <= (FULL_FILES_MAX - 1) * this.#dayOctets) return
      if (week.includes(day)) continue
      await disk.remove(this.#fileOf(day))
      this.#sizes.delete(day)
      count--
      octets -= sizes[i]!
    }
  }

  async #days(): Promise<string[]> {
    const names = await this.#server.host.disk.list(this.#folder).catch(() => [])
    return names.flatMap((name) => /^(\d{4}-\d\d-\d\d)\.jsonl$/.exec(name)?.[1] ?? []).sort()
  }

  #fileOf(day: string): string {
    return join(this.#folder, `${day}.jsonl`)
  }
}

/** The time that the history shows unless somebody asks for more. */
export const WEEK_MS: number = 7 * 86_400_000
const FILES_MAX = 100
/** The most full files that are kept. A week touches eight, and the rest is room for a wrong clock. */
const FULL_FILES_MAX = 10
const DAY_OCTETS = 4 * 1024 * 1024
/** The most lines that wait for the disk: about as many as a file has room for. */
const WAITING_MAX = 30_000
const TRANSITION = '{"kind":"transition",'

/** A zero octet, or a line that does not begin as an event does. A line that a crash has cut short is no damage. */
const DAMAGED = /\0|(?:^|\n)[^{\n]/

/** The lines that are flushed to the disk. A server that had lost them with its power would never send the end of a page. */
const DURABLE = /^\{"kind":"told",/

/** The date of a time in UTC, which names the file of that day. */
export function utcDayOf(timeMs: number): string {
  return new Date(Math.max(0, Math.min(timeMs, 8e15))).toISOString().slice(0, 10)
}

/**
 * The share of a day's room that lines of this kind may fill. An outage of thousands of endpoints must leave room for problems,
 * overrides and reloads: about 20,000 changes of verdicts fit.
 */
function shareOf(line: string): number {
  return line.startsWith(TRANSITION) ? 0.75 : 1
}

/** The lines with this start, last first. Others are not decoded: after an outage, nearly all lines are changes of verdicts. */
function* linesBackwards(file: Buffer, start: string): Generator<string> {
  for (let at = file.lastIndexOf(start); at >= 0; at = at === 0 ? -1 : file.lastIndexOf(start, at - 1)) {
    if (at > 0 && file[at - 1] !== NEWLINE) continue
    const end = file.indexOf(NEWLINE, at)
    yield file.toString('utf8', at, end < 0 ? file.length : end)
  }
}

const NEWLINE = 0x0a

function readLine<Line extends HistoryLine>(text: string): Line | undefined {
  try {
    return JSON.parse(text) as Line
  } catch {
    return undefined
  }
}
