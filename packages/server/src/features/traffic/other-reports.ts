import { type Fleet, partOf } from '@windrose/fleet'
import { type Report, readReport } from './report.ts'
import { SERVERS_MAX } from './saved-traffic.ts'
import { SPANS } from './time-series.ts'

/** The last report of each other server. It is kept for a week, so that the traffic of a lost data centre stays in the charts. */
export class OtherReports {
  readonly #fleet: Pick<Fleet, 'replicator'>
  readonly #self: string
  #reports: Map<string, Report>
  /** The parts that were read: each is checked once. */
  readonly #read = new WeakSet<object>()

  /** Servers are named `vantage/name`. */
  constructor(fleet: Pick<Fleet, 'replicator'>, self: string, saved: Iterable<readonly [string, Report]>) {
    this.#fleet = fleet
    this.#self = self
    this.#reports = new Map(saved)
  }

  /** By server. `now` is in epoch milliseconds. */
  at(now: number): ReadonlyMap<string, Report> {
    for (const received of this.#fleet.replicator.received.values()) {
      const part = received.parts.get('traffic')
      if (received.kind !== 'server' || part === undefined || this.#read.has(part)) continue
      this.#read.add(part)
      const report = readReport(partOf(received, 'traffic'))
      if (report !== undefined) this.#reports.set(`${received.vantage}/${received.name}`, report)
    }
    const kept = [...this.#reports].filter(
      ([server, { at }]) => server !== this.#self && Math.abs(now - at) < SPANS.week.ms,
    )
    this.#reports = new Map(kept.sort(([, a], [, b]) => b.at - a.at).slice(0, SERVERS_MAX))
    return this.#reports
  }
}
