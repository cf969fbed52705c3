import { join } from 'node:path'
import type { Host, ServiceChoice } from '@windrose/core'
import { utcDayOf } from '@windrose/history'
import { type DamageReporter, TimeSlice } from '@windrose/system'
import type { BlockRow } from './blocks.ts'
import { formatRow, readBlockRow, readRow, serviceOfLine } from './row-lines.ts'
import type { ServiceDay } from './tally.ts'

/** The number of days that are kept. Thirteen months have at most 397. */
export const DAYS_KEPT = 400
const UNPACKED_OCTETS_MAX = 256 * 1024 * 1024
const FOREIGN_OCTETS_MAX = 64 * 1024 * 1024

/**
 * Reads and writes the history of availability: one compressed file for each day, with a line for each service. The methods reject if the
 * disk fails.
 */
export class DayFiles {
  readonly folder: string
  readonly #host: Pick<Host, 'clock' | 'disk' | 'compression'>
  readonly #reportDamage: DamageReporter | undefined

  constructor(host: Pick<Host, 'clock' | 'disk' | 'compression'>, stateDir: string, reportDamage?: DamageReporter) {
    this.#host = host
    this.#reportDamage = reportDamage
    this.folder = join(stateDir, 'availability')
  }

  fileOf(day: number): string {
    return join(this.folder, `${utcDayOf(day)}.jsonl.gz`)
  }

  /** The days that have a file, oldest first. */
  async list(): Promise<readonly number[]> {
    const names = (await this.#host.disk.list(this.folder).catch(allowMissing)) ?? []
    const days = names.map((name) => Date.parse(/^(\d{4}-\d\d-\d\d)\.jsonl\.gz$/.exec(name)?.[1] ?? ''))
    return days.filter(Number.isFinite).sort((a, b) => a - b)
  }

  /** The sums of some services. A day without a file has no rows. */
  async read(day: number, isWanted: ServiceChoice): Promise<readonly ServiceDay[] | 'damaged'> {
    return this.#readOwn(day, isWanted, (line) => readRow(line, day))
  }

  /** All rows with their blocks. */
  async readBlocks(day: number): Promise<readonly BlockRow[] | 'damaged'> {
    return this.#readOwn(day, isAny, (line) => readBlockRow(line, day))
  }

  /** The same for the file of another server. */
  unpackForeign(packed: Uint8Array, day: number): Promise<readonly BlockRow[] | 'damaged'> {
    return this.#unpack(packed, FOREIGN_OCTETS_MAX, isAny, (line) => readBlockRow(line, day))
  }

  /** The compressed file of a day; undefined if it has none. */
  readPacked(day: number): Promise<Uint8Array | undefined> {
    return this.#host.disk.read(this.fileOf(day)).catch(allowMissing)
  }

  /** The content of a day's file. */
  async pack(day: number, rows: Iterable<BlockRow>): Promise<Uint8Array> {
    const slice = new TimeSlice(this.#host.clock)
    let text = ''
    for (const row of rows) {
      text += `${formatRow(row, day)}\n`
      if (slice.isOver) await slice.next()
    }
    return this.#host.compression.gzip(text)
  }

  async write(day: number, rows: Iterable<BlockRow>): Promise<void> {
    const packed = await this.pack(day, rows)
    await this.#host.disk.makePrivateFolder(this.folder)
    await this.#host.disk.replace(this.fileOf(day), packed, 0o600)
  }

  /**
   * Makes room for a day, and removes the drafts of killed processes. It counts files instead of comparing dates, so a clock that is
   * years ahead takes only the room of the days for which it runs.
   */
  async prune(day: number): Promise<void> {
    const { disk } = this.#host
    const earlier = (await this.list()).filter((stored) => stored < day)
    for (const old of earlier.slice(0, 1 - DAYS_KEPT)) await disk.remove(this.fileOf(old))
    for (const name of await disk.list(this.folder))
      if (name.includes('.jsonl.gz.new-')) await disk.remove(join(this.folder, name))
  }

  async #readOwn<Parsed>(
    day: number,
    isWanted: ServiceChoice,
    readLine: (line: string) => Parsed | undefined,
  ): Promise<readonly Parsed[] | 'damaged'> {
    const rows = await this.#unpack(await this.readPacked(day), UNPACKED_OCTETS_MAX, isWanted, readLine)
    if (rows === 'damaged') this.#reportDamage?.(this.fileOf(day), 'it cannot be unpacked')
    return rows
  }

  /** The checksum of gzip finds damage. */
  async #unpack<ParsedRow>(
    packed: Uint8Array | undefined,
    maxOctets: number,
    isWanted: ServiceChoice,
    readLine: (line: string) => ParsedRow | undefined,
  ): Promise<readonly ParsedRow[] | 'damaged'> {
    if (packed === undefined) return []
    const { clock, compression } = this.#host
    const text = await compression.gunzip(packed, maxOctets).then(String, () => '')
    if (text === '') return 'damaged'
    const rows = [] as ParsedRow[]
    const slice = new TimeSlice(clock)
    for (const line of text.trimEnd().split('\n')) {
      if (!isWanted(serviceOfLine(line))) continue
      const row = readLine(line)
      if (row === undefined) return 'damaged'
      rows.push(row)
      if (slice.isOver) await slice.next()
    }
    return rows
  }
}

function isAny(): boolean {
  return true
}

/**
 * Ignores an error of the disk, and throws any other. It is for work that is tried again later. A disk that fails is a problem of its own.
 */
export function allowDiskError(error: NodeJS.ErrnoException): undefined {
  if (error.code === undefined) throw error
}

function allowMissing(error: NodeJS.ErrnoException): undefined {
  if (error.code !== 'ENOENT') throw error
}
