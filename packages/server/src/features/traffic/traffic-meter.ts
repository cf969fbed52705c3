import type { TrafficBody } from '@windrose/api'
import type { Fleet } from '@windrose/fleet'
import type { Served } from '@windrose/snapshot'
import type { Log } from '@windrose/system'
import type { ServerBase } from '../../core/server.ts'
import { AnswerTimes } from './answer-times.ts'
import { ClassCounts, classesOf, fading, fingerprint, type QueriesByClass, sumClasses } from './class-counts.ts'
import { Countries } from './countries.ts'
import { type Counting, Gatherer } from './gatherer.ts'
import { OtherReports } from './other-reports.ts'
import type { Report } from './report.ts'
import { TrafficFile } from './saved-traffic.ts'
import { IDLE_REPORT_MS, REPORT_MS, sumReports } from './sum-reports.ts'
import type { SharedTally } from './tally.ts'
import { bySpan, KEYS_OPEN, type Span, TimeSeries } from './time-series.ts'

interface Sources {
  readonly served: Pick<Served, 'current'>
  readonly fleet: Pick<Fleet, 'replicator' | 'publish'>
  /** `vantage/name` */
  readonly server: string
  /** Undefined until queries are answered. */
  readonly counting: () => Counting | undefined
  readonly stateFile: ServerBase['stateFile']
  readonly log: Log
  /** Epoch milliseconds. */
  readonly now: () => number
}

/** Time between two looks at the answering threads. */
export const TRAFFIC_POLL_MS = 1000
const SAVE_MS = 60_000

/** The statistics of queries: counts those of this server, shares and saves them, and adds those of the other servers. */
export class Traffic {
  /** Of this process. */
  readonly answerTimes: AnswerTimes = new AnswerTimes()
  readonly #sources: Sources
  readonly #file: TrafficFile
  readonly #countries: Countries
  readonly #gatherer: Gatherer
  readonly #classes = new ClassCounts()
  readonly #others: OtherReports
  #ledger: TimeSeries
  /** What this process has booked before its first save. */
  #unsaved: (readonly [at: number, tally: SharedTally])[] | undefined = []
  #firstAt: number | undefined
  #bookedAt: number
  #fadedAt: number
  #savedAt: number
  #reportedAt = 0
  /** When the last queries were booked. */
  #changedAt = 0

  constructor(sources: Sources) {
    const { served, fleet, server, now } = sources
    this.#sources = sources
    this.#file = new TrafficFile(sources)
    this.#countries = new Countries(() => served.current.compiled.geography)
    this.#gatherer = new Gatherer((address) => this.#countries.of(address))
    this.#bookedAt = this.#fadedAt = this.#savedAt = now()
    const saved = this.#file.read()
    this.#ledger = new TimeSeries(saved?.ledger)
    this.#firstAt = saved?.firstAt
    this.#others = new OtherReports(fleet, server, saved?.others ?? [])
    for (const { service, map, classes } of saved?.classes ?? []) {
      for (const [number, queries] of classes)
        this.#classes.add(service, map, number, queries * fading(now() - saved!.at))
    }
  }

  /** Call it every TRAFFIC_POLL_MS. */
  poll(): void {
    const counting = this.#sources.counting()
    if (counting === undefined) return
    this.#takeSamples(counting)
    const now = this.#sources.now()
    // At round times, so that queries are booked in the minute in which they came.
    if (Math.floor(now / REPORT_MS) === Math.floor(this.#fadedAt / REPORT_MS)) return
    this.#classes.fade(now - this.#fadedAt)
    this.#fadedAt = now
    this.#record(counting, now)
    const others = this.#others.at(now)
    const isNew = [this.#changedAt, ...[...others.values()].map(({ at }) => at)].some((at) => at > this.#savedAt)
    if (isNew && Math.abs(now - this.#savedAt) >= SAVE_MS && !this.#file.isWriting) void this.#save(now)
    const isDue = this.#changedAt > this.#reportedAt || Math.abs(now - this.#reportedAt) >= IDLE_REPORT_MS
    if (!isDue || this.#firstAt === undefined) return
    this.#reportedAt = now
    this.#sources.fleet.publish('traffic', this.#report(now))
  }

  /** The queries of all servers, with at most `limit` keys in each list. */
  read(asked: { readonly span: Span; readonly limit: number }): TrafficBody {
    const now = this.#sources.now()
    const counting = this.#sources.counting()
    if (counting !== undefined && now - this.#bookedAt >= TRAFFIC_POLL_MS) this.#record(counting, now)
    return sumReports(new Map([...this.#others.at(now), [this.#sources.server, this.#report(now)]]), asked, now)
  }

  /**
   * The queries of about the last hour, by the classes of the service's present client map: those of this server, and of all
   * others with the same map. Undefined below QUERIES_MIN.
   */
  byClass(service: string): QueriesByClass | undefined {
    const now = this.#sources.now()
    const others = [...this.#others.at(now).values()].map(
      ({ at, classes }) => [classesOf(classes, service), fading(now - at)] as const,
    )
    const parts = [[this.#classes.of(service), 1] as const, ...others]
    // Callers ask for thousands of services in a row, and most have no queries.
    if (parts.every(([counts]) => counts === undefined)) return undefined
    const { services, maps } = this.#sources.served.current.snapshot
    const found = services.find(({ name }) => name === service)
    return found && sumClasses(maps[found.clientMap], parts)
  }

  /** Saves the last queries. A process that never answered leaves the file to the one that does. */
  async stop(): Promise<void> {
    const counting = this.#sources.counting()
    if (counting === undefined) return
    const now = this.#sources.now()
    this.#takeSamples(counting)
    this.#countries.close()
    this.#record(counting, now)
    await (this.#changedAt > 0 ? this.#save(now) : this.#file.flush())
  }

  #takeSamples(counting: Counting): void {
    for (const sample of counting.takeSamples()) {
      const { service, map, clientClass, weight, tookMs } = sample
      this.#gatherer.addSample(sample)
      this.answerTimes.observe(tookMs, weight)
      if (service !== undefined) this.#classes.add(service, fingerprint(map), clientClass, weight)
    }
  }

  /** Moves the queries since the last call into the ledger. */
  #record(counting: Counting, now: number): void {
    const at = Math.min(this.#bookedAt, now)
    this.#bookedAt = now
    const gathered = this.#gatherer.take(counting)
    if (gathered.isEmpty) return
    const tally = gathered.top(KEYS_OPEN)
    this.#ledger.add(at, tally)
    this.#unsaved?.push([at, tally])
    this.#firstAt = Math.min(at, this.#firstAt ?? at)
    this.#changedAt = now
  }

  #report(now: number): Report {
    const spans = bySpan((span) => this.#ledger.read(span, now))
    return { at: now, firstAt: this.#firstAt ?? now, spans, classes: this.#classes.all }
  }

  #save(now: number): Promise<void> {
    this.#takeOver()
    this.#savedAt = now
    const own = { firstAt: this.#firstAt, ledger: this.#ledger.saved, classes: this.#classes.all }
    return this.#file.write({ at: now, ...own, others: [...this.#others.at(now)] })
  }

  /** In an upgrade the old process saves its last queries after this one has started. So the file is read once more. */
  #takeOver(): void {
    const unsaved = this.#unsaved
    this.#unsaved = undefined
    const saved = unsaved && this.#file.read()
    if (unsaved === undefined || saved === undefined) return
    this.#ledger = new TimeSeries(saved.ledger)
    this.#firstAt = saved.firstAt ?? this.#firstAt
    for (const [at, tally] of unsaved) this.#ledger.add(at, tally)
  }
}
