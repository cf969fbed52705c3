import { type Address, readAddress } from '@windrose/ip'
import { readCells, readTime } from '@windrose/system'
import { type DecimalMark, findUndecoded, isFillerLine, readCellNumber } from '@windrose/text'

/** One measured round trip. */
export interface RoundTripSample {
  /** Epoch milliseconds. */
  readonly time: number
  readonly client: Address
  readonly site: string
  readonly ms: number
}

/** The samples in one line, or why it cannot be read. */
export type ReadLine = readonly RoundTripSample[] | { readonly problem: string }

/**
 * Reads the lines of one file: CSV with the columns `time, client, site, ms`, or an access log of nginx or HAProxy. The first line
 * that is either decides. Other requests in a log have no samples.
 */
export class SampleReader {
  #csv: { readonly separator: string; readonly positions: readonly number[] } | undefined
  /** The number of cells in the first line. */
  #width = Number.POSITIVE_INFINITY
  #isLog = false
  /** As the rows so far have shown it. */
  #mark: DecimalMark | undefined

  get isCsv(): boolean {
    return this.#csv !== undefined
  }

  read(line: string): ReadLine {
    if (isFillerLine(line)) return []
    this.#isLog ||= this.#csv === undefined && LOGGED.test(line)
    if (this.#isLog) return readReport(line)
    if (this.#csv !== undefined) return this.#readRow(line, this.#csv.separator, this.#csv.positions)
    for (const separator of [',', ';', '\t']) {
      const names = readCells(line.toLowerCase(), separator)
      const positions = COLUMNS.map((name) => names.indexOf(name))
      this.#width = names.length
      if (!positions.includes(-1)) {
        this.#csv = { separator, positions }
        return []
      }
      const row = this.#readRow(line, separator, [...COLUMNS.keys()])
      if ('problem' in row) continue
      this.#csv = { separator, positions: [...COLUMNS.keys()] }
      return row
    }
    return { problem: `expected the columns ${COLUMNS.join(',')}, or a line of an access log` }
  }

  #readRow(line: string, separator: string, positions: readonly number[]): ReadLine {
    const cells = readCells(line, separator)
    if (cells.slice(this.#width).some((cell) => cell !== '')) {
      return { problem: `more cells than the first line has: put a value with "${separator}" in quotes` }
    }
    const [time = '', client = '', site = '', written = ''] = positions.map((position) => cells[position])
    const undecoded = findUndecoded(time + client + site + written)
    if (undecoded !== undefined) return { problem: `${undecoded.message}: ${undecoded.hint}` }
    this.#mark ??= /^\d+([.,])\d\d?$/.exec(written)?.[1] as DecimalMark | undefined
    // Programs write microseconds as 23.456, with any separator. Only a decimal comma in another row says otherwise.
    const ms = readCellNumber(written, this.#mark ?? (written.includes('.') ? '.' : undefined))
    if (typeof ms === 'object') return { problem: `invalid round trip "${written}": ${ms.problem}` }
    return samplesOf(timeOf(time), client.replace(/\/(24|48)$/, ''), [[site, String(ms ?? '')]])
  }
}

const COLUMNS = ['time', 'client', 'site', 'ms']

/** A time without a zone is taken as UTC: only the last week counts, so some hours make no difference. */
function timeOf(text: string): number {
  const time = readTime(text, { zone: 'utc' })
  return typeof time === 'number' ? time : Number.NaN
}

/** `[25/Dec/2026:19:43:53 +0000]` of nginx, `[25/Dec/2026:19:43:53.123]` of HAProxy. */
const LOGGED = /\[(\d\d)\/(\w{3})\/(\d{4}):(\d\d:\d\d:\d\d)(?:\.\d+)?(?: ([+-]\d{4}))?\]/

/** The client is the address that the server has logged, never one from the report. */
function readReport(line: string): ReadLine {
  // The first quoted text is the request; a referrer may have the same parameter.
  const [, report] = /^[^"]*"[A-Z]+ [^" ]*[?&]windrose-rtt=([^"& ]*)/.exec(line) ?? []
  if (report === undefined) return []
  const logged = LOGGED.exec(line)
  if (logged === null) return { problem: 'no time such as [25/Dec/2026:19:43:53 +0000]' }
  const [, day, month, year, clock, zone = '+0000'] = logged
  const words = line.slice(0, logged.index).trim().split(' ')
  // nginx: ADDRESS - USER, where the client chooses the user. HAProxy: ADDRESS:PORT, maybe behind the head of syslog.
  const dash = words.indexOf('-')
  const client = dash > 0 && readAddress(words[dash - 1]!) ? words[dash - 1]! : words.at(-1)!.replace(/:\d+$/, '')
  const times = report.replace(/%3A/gi, ':').split(/,|%2C/i).slice(0, SITES_MAX)
  return samplesOf(
    timeOf(`${day} ${month} ${year} ${clock} ${zone}`),
    client,
    times.map((pair) => pair.split(':')),
  )
}

function samplesOf(time: number, address: string, times: readonly (readonly string[])[]): ReadLine {
  const client = readAddress(address.replace(/^::ffff:(?=\d+\.)/i, ''))
  if (Number.isNaN(time))
    return { problem: 'invalid time: expected one such as 2026-12-25T19:43:53Z, or seconds since 1970' }
  if (client === undefined) return { problem: 'invalid client: expected an IP address' }
  if (!times.every(([, ms = '']) => /^\d{1,5}(\.\d+)?$/.test(ms) && Number(ms) <= MS_MAX)) {
    return { problem: `invalid round trip: expected milliseconds from 0 to ${MS_MAX}` }
  }
  return times.map(([site = '', ms]) => ({ time, client, site, ms: Number(ms) }))
}

const SITES_MAX = 5
const MS_MAX = 60_000
