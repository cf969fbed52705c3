import type { Server } from '@windrose/core'
import type { Log, SavedContent, StateFile } from '@windrose/system'
import type { SharedClasses } from './class-counts.ts'
import { isAmount, readClasses, readPairs, readSeries, readTrafficReport, type TrafficReport } from './report.ts'
import type { SavedSeries } from './time-series.ts'

/** The content of the traffic file. Times are in epoch milliseconds. */
export interface SavedTraffic {
  readonly at: number
  readonly firstAt: number | undefined
  /** The time series of this server. */
  readonly ledger: SavedSeries
  readonly classes: readonly SharedClasses[]
  readonly others: readonly (readonly [server: string, report: TrafficReport])[]
}

/** Servers whose last report is kept. Above this, the oldest reports go. */
export const SERVERS_MAX = 256

/** The file in the state directory that keeps the week. */
export class TrafficFile {
  readonly #file: StateFile
  readonly #log: Log
  #isFailing = false

  constructor({ stateFile, log }: Pick<Server, 'stateFile' | 'log'>) {
    this.#file = stateFile('traffic.json')
    this.#log = log
  }

  /** Reads the file at the start, and logs if it is not usable. */
  load(): SavedTraffic | undefined {
    const content = this.#file.load(this.#log, { event: 'traffic_unreadable' })
    return content && readSavedTraffic(content)
  }

  /** Reads the file once more, without a second warning. */
  reread(): SavedTraffic | undefined {
    const read = this.#file.read()
    return read !== undefined && 'content' in read ? readSavedTraffic(read.content) : undefined
  }

  /** Writes the file. Never rejects. Of several failures in a row, the first is logged. */
  async save(traffic: () => SavedTraffic): Promise<void> {
    try {
      await this.#file.save(traffic)
      this.#isFailing = false
    } catch (error) {
      const message = `traffic statistics not saved: ${(error as Error).message}; a restart would lose them`
      if (!this.#isFailing) this.#log.warn({ event: 'traffic_not_saved', file: this.#file.path }, message)
      this.#isFailing = true
    }
  }
}

function readSavedTraffic({ at, firstAt, ledger, classes, others }: SavedContent): SavedTraffic {
  return {
    at: isAmount(at) ? at : 0,
    firstAt: isAmount(firstAt) ? firstAt : undefined,
    ledger: readSeries(ledger),
    classes: readClasses(classes),
    others: readPairs(others, SERVERS_MAX).flatMap(([server, body]) => {
      const report = readTrafficReport(body)
      return typeof server === 'string' && report !== undefined ? [[server, report] as const] : []
    }),
  }
}
