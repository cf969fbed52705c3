import { join } from 'node:path'
import { TimeSlice } from '@windrose/system'
import type { ServiceChoice } from '../../core/choose-services.ts'
import type { Host } from '../../core/host.ts'
import { dayOf } from '../history/history-files.ts'
import { printRow, readRow, serviceOfLine } from './row-lines.ts'
import type { Row } from './tally.ts'

/** Thirteen months have at most 397 days. */
export const DAYS_KEPT = 400
const UNPACKED_OCTETS_MAX = 256 * 1024 * 1024

/** One compressed file for each day, with a line for each row. The methods reject if the disk fails. */
export class DayFiles {
  readonly folder: string
  readonly #host: Pick<Host, 'clock' | 'disk' | 'compression'>

  constructor(host: Pick<Host, 'clock' | 'disk' | 'compression'>, stateDir: string) {
    this.#host = host
    this.folder = join(stateDir, 'availability')
  }

  fileOf(day: number): string {
    return join(this.folder, `${dayOf(day)}.jsonl.gz`)
  }

  /** The days that have a file, oldest first. */
  async list(): Promise<readonly number[]> {
    const names = (await this.#host.disk.list(this.folder).catch(allowMissing)) ?? []
    const days = names.map((name) => Date.parse(/^(\d{4}-\d\d-\d\d)\.jsonl\.gz$/.exec(name)?.[1] ?? ''))
    return days.filter(Number.isFinite).sort((a, b) => a - b)
  }

  /** The checksum of gzip finds damage. A day without a file has no rows. */
  async read(day: number, isWanted: ServiceChoice): Promise<readonly Row[] | 'damaged'> {
    const { clock, disk, compression } = this.#host
    const packed = await disk.read(this.fileOf(day)).catch(allowMissing)
    if (packed === undefined) return []
    const text = await compression.gunzip(packed, UNPACKED_OCTETS_MAX).then(String, () => '')
    if (text === '') return 'damaged'
    const [rows, slice] = [[] as Row[], new TimeSlice(clock)]
    for (const line of text.trimEnd().split('\n')) {
      if (!isWanted(serviceOfLine(line))) continue
      const row = readRow(line, day)
      if (row === undefined) return 'damaged'
      rows.push(row)
      if (slice.isOver) await slice.next()
    }
    return rows
  }

  async write(day: number, rows: Iterable<Row>): Promise<void> {
    const { clock, disk, compression } = this.#host
    const slice = new TimeSlice(clock)
    let text = ''
    for (const row of rows) {
      text += `${printRow(row, day)}\n`
      if (slice.isOver) await slice.next()
    }
    await disk.makePrivateFolder(this.folder)
    await disk.replace(this.fileOf(day), await compression.gzip(text), 0o600)
  }

  /**
   * Makes room for a day, and removes the drafts of killed processes. It counts files instead of comparing dates, so a clock that is
   * years ahead takes only the room of the days for which it runs.
   */
  async prune(day: number): Promise<void> {
    const { disk } = this.#host
    const earlier = (await this.list()).filter((one) => one < day)
    for (const old of earlier.slice(0, 1 - DAYS_KEPT)) await disk.remove(this.fileOf(old))
    for (const name of await disk.list(this.folder))
      if (name.includes('.jsonl.gz.new-')) await disk.remove(join(this.folder, name))
  }
}

function allowMissing(error: NodeJS.ErrnoException): undefined {
  if (error.code !== 'ENOENT') throw error
}
