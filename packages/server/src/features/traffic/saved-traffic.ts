import type { Log, StateFile } from '@windrose/system'
import type { ServerBase } from '../../core/server.ts'
import type { SharedClasses } from './class-counts.ts'
import { isAmount, pairsOf, type Report, readClasses, readReport, readSeries } from './report.ts'
import type { SavedSeries } from './time-series.ts'

/** Times are in epoch milliseconds. */
export interface SavedTraffic {
  readonly at: number
  readonly firstAt: number | undefined
  readonly ledger: SavedSeries
  readonly classes: readonly SharedClasses[]
  readonly others: readonly (readonly [server: string, report: Report])[]
}

/** Servers whose last report is kept. Above this, the oldest reports go. */
export const SERVERS_MAX = 256

/** The file in the state directory that keeps the week. */
export class TrafficFile {
  readonly #file: StateFile
  readonly #log: Log
  #written: Promise<void> = Promise.resolve()
  #isWriting = false
  #isFailing = false

  constructor({ stateFile, log }: Pick<ServerBase, 'stateFile'> & { readonly log: Log }) {
    this.#file = stateFile('traffic.json', FORMAT)
    this.#log = log
  }

  read(): SavedTraffic | undefined {
    const file = this.#file.path
    const read = this.#file.read()
    if (read === undefined) return undefined
    if ('problem' in read) {
      const message = `state file ${file} ignored: ${read.problem}; traffic statistics start from zero`
      if (!this.#isFailing) this.#log.warn({ event: 'traffic_unreadable', file }, message)
      this.#isFailing = true
      return undefined
    }
    const { at, firstAt, ledger, classes, others } = read.content
    return {
      at: isAmount(at) ? at : 0,
      firstAt: isAmount(firstAt) ? firstAt : undefined,
      ledger: readSeries(ledger),
      classes: readClasses(classes),
      others: pairsOf(others, SERVERS_MAX).flatMap(([server, body]) => {
        const report = readReport(body)
        return typeof server === 'string' && report !== undefined ? [[server, report] as const] : []
      }),
    }
  }

  /** True while the disk is busy with a write. */
  get isWriting(): boolean {
    return this.#isWriting
  }

  /** Writes after the write before. Never rejects. */
  write(traffic: SavedTraffic): Promise<void> {
    const file = this.#file.path
    this.#isWriting = true
    this.#written = this.#written.then(async () => {
      try {
        await this.#file.save(() => traffic)
        this.#isFailing = false
      } catch (error) {
        const message = `traffic statistics not saved: ${(error as Error).message}; a restart would lose them`
        if (!this.#isFailing) this.#log.warn({ event: 'traffic_not_saved', file }, message)
        this.#isFailing = true
      }
      this.#isWriting = false
    })
    return this.#written
  }

  async flush(): Promise<void> {
    await this.#written
  }
}

const FORMAT = 1
