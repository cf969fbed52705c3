import type { TrafficBody } from '@windrose/api'
import type { Server } from '@windrose/core'
import type { SharedPart } from '@windrose/fleet'
import type { Service } from '@windrose/steering'
import { Value } from '@windrose/system'
import {
  ClassCounts,
  clientMapFingerprint,
  fadingFactor,
  findSharedClasses,
  type QueriesByClass,
  sumClasses,
} from './class-counts.ts'
import { Countries } from './countries.ts'
import { type Askers, isAddressType, weighAskers } from './own-answers.ts'
import { QueryCollector, type QueryCounters } from './query-collector.ts'
import { readTrafficReport, type TrafficReport } from './report.ts'
import { SERVERS_MAX, TrafficFile } from './saved-traffic.ts'
import { IDLE_REPORT_MS, REPORT_MS, sumReports, type TrafficQuery } from './sum-reports.ts'
import type { SharedTally } from './tally.ts'
import { bySpan, KEYS_OPEN, SPANS, TimeSeries } from './time-series.ts'
import { AnswerTimes } from './traffic-metrics.ts'

/** Time between two readings of the answering threads. */
export const TRAFFIC_POLL_MS = 1000
const SAVE_MS = 60_000

/** The statistics of queries: counts those of this server, shares and saves them, and adds those of the other servers. */
export class TrafficMeter {
  /** The times of this process alone. */
  readonly answerTimes: AnswerTimes = new AnswerTimes()
  /** The queries that were drawn at the last reading. */
  readonly samples: Value<ReturnType<QueryCounters['takeSamples']>> = new Value<
    ReturnType<QueryCounters['takeSamples']>
  >([])
  readonly #server: Server
  readonly #restartedAt: () => number | undefined
  readonly #file: TrafficFile
  readonly #part: SharedPart<TrafficReport | undefined>
  readonly #countries: Countries
  readonly #gatherer: QueryCollector
  readonly #classes = new ClassCounts()
  /** The same by A and AAAA. These are neither shared nor saved. */
  readonly #types = new ClassCounts()
  /** The last report of each other server, by `vantage/name`. */
  #others: Map<string, TrafficReport>
  #series: TimeSeries
  /** What this process has recorded before its first save. */
  #unsaved: (readonly [at: number, tally: SharedTally])[] | undefined = []
  #firstAt: number | undefined
  #recordedAt: number
  #fadedAt: number
  #savedAt: number
  #reportedAt = 0
  /** When the last queries were recorded. */
  #changedAt = 0

  /** `restartedAt` gives the time of the last start after a crash. */
  constructor(server: Server, restartedAt: () => number | undefined = () => undefined) {
    const { host, served, fleet } = server
    const now = host.clock.wallMs()
    this.#server = server
    this.#restartedAt = restartedAt
    this.#file = new TrafficFile(server)
    this.#countries = new Countries(host.disk, () => served.current.compiled.geography)
    this.#gatherer = new QueryCollector((address) => this.#countries.of(address))
    this.#recordedAt = this.#fadedAt = this.#savedAt = now
    const saved = this.#file.load()
    this.#series = new TimeSeries(saved?.ledger)
    this.#firstAt = saved?.firstAt
    this.#others = new Map(saved?.others)
    this.#part = fleet.parts.share('traffic', { read: readTrafficReport })
    for (const { service, map, classes } of saved?.classes ?? []) {
      for (const [number, queries] of classes)
        this.#classes.add(service, map, number, queries * fadingFactor(now - saved!.at))
    }
  }

  /** Takes the counts of the answering threads. Call it every TRAFFIC_POLL_MS. */
  poll(): void {
    const counting = this.#server.answering.current
    const now = this.#server.host.clock.wallMs()
    if (counting === undefined) {
      this.#recordedAt = now
      return
    }
    this.#takeSamples(counting)
    // The rate of the first step needs the second of the first query.
    if (this.#firstAt === undefined) this.#record(counting, now)
    // At round times, so that queries are recorded in the minute in which they came.
    if (Math.floor(now / REPORT_MS) === Math.floor(this.#fadedAt / REPORT_MS)) return
    for (const counts of [this.#classes, this.#types]) counts.fade(now - this.#fadedAt)
    this.#fadedAt = now
    this.#record(counting, now)
    const others = this.#othersAt(now)
    const isNew = [this.#changedAt, ...[...others.values()].map(({ at }) => at)].some((at) => at > this.#savedAt)
    if (isNew && Math.abs(now - this.#savedAt) >= SAVE_MS) void this.#save(now)
    const isDue = this.#changedAt > this.#reportedAt || Math.abs(now - this.#reportedAt) >= IDLE_REPORT_MS
    if (!isDue || this.#firstAt === undefined) return
    this.#reportedAt = now
    this.#part.publish(this.#report(now))
  }

  /** The queries of all servers, with at most `limit` keys in each list. */
  read(asked: TrafficQuery): TrafficBody {
    const now = this.#server.host.clock.wallMs()
    const counting = this.#server.answering.current
    if (counting !== undefined && now - this.#recordedAt >= TRAFFIC_POLL_MS) this.#record(counting, now)
    return sumReports(new Map([...this.#othersAt(now), [this.#server.id, this.#report(now)]]), asked, now)
  }

  /**
   * The queries of about the last hour, by the classes of the service's present client map: those of this server, and of all
   * others with the same map. Undefined below QUERIES_MIN.
   */
  byClass(service: string): QueriesByClass | undefined {
    const now = this.#server.host.clock.wallMs()
    const others = this.#othersAt(now)
      .values()
      .map(({ at, classes }) => [findSharedClasses(classes, service), fadingFactor(now - at)] as const)
      .toArray()
    const parts = [[this.#classes.of(service), 1] as const, ...others]
    // Callers ask for thousands of services in a row, and most have no queries.
    if (parts.every(([counts]) => counts === undefined)) return undefined
    const { services, maps } = this.#server.served.current.snapshot
    const found = services.find(({ name }) => name === service)
    return found && sumClasses(maps[found.clientMap], parts)
  }

  /** Compares this server's answers of about the last hour to some groups of clients. */
  readonly countAnswers = ({ name, clientMap }: Service, groups: readonly Askers[]): readonly number[] => {
    const counts = { byClass: this.#classes.of(name), byType: this.#types.of(name) }
    return weighAskers(groups, this.#server.fleet.endpointIndex.maps[clientMap], counts)
  }

  /** Saves the last queries. A process that never answered leaves the file to the one that does. */
  async close(): Promise<void> {
    const counting = this.#server.answering.current
    if (counting === undefined) return
    const now = this.#server.host.clock.wallMs()
    this.#takeSamples(counting)
    this.#countries.close()
    this.#record(counting, now)
    if (this.#changedAt > 0) await this.#save(now)
  }

  #takeSamples(counting: QueryCounters): void {
    this.samples.set(counting.takeSamples())
    for (const sample of this.samples.current) {
      const { service, map, clientClass, qtype, weight, tookMs } = sample
      this.#gatherer.addSample(sample)
      this.answerTimes.observe(tookMs, weight)
      if (service === undefined) continue
      this.#classes.add(service, clientMapFingerprint(map), clientClass, weight)
      if (isAddressType(qtype)) this.#types.add(service, '', qtype, weight)
    }
  }

  /** Moves the queries since the last call into the time series. */
  #record(counting: QueryCounters, now: number): void {
    const at = Math.min(this.#recordedAt, now)
    this.#recordedAt = now
    const gathered = this.#gatherer.take(counting)
    if (gathered.isEmpty) return
    const tally = gathered.top(KEYS_OPEN)
    this.#series.add(at, tally)
    this.#unsaved?.push([at, tally])
    // A step ends with the first poll after its round time. The first step must begin as late, or its rate would be too high.
    this.#firstAt = Math.min(at - (at % TRAFFIC_POLL_MS), this.#firstAt ?? at)
    this.#changedAt = now
  }

  /** A report is kept for a week, so that the traffic of a lost data centre stays in the charts. */
  #othersAt(now: number): ReadonlyMap<string, TrafficReport> {
    // Read here, and not on arrival: a report may have megabytes, and must not hold up the verdicts.
    for (const { server, body } of this.#part.all())
      if (body !== undefined) this.#others.set(`${server.vantage}/${server.name}`, body)
    const kept = [...this.#others].filter(
      ([id, { at }]) => id !== this.#server.id && Math.abs(now - at) < SPANS.week.ms,
    )
    this.#others = new Map(kept.sort(([, a], [, b]) => b.at - a.at).slice(0, SERVERS_MAX))
    return this.#others
  }

  #report(now: number): TrafficReport {
    const spans = bySpan((span) => this.#series.read(span, now))
    return {
      at: now,
      firstAt: this.#firstAt ?? now,
      spans,
      classes: this.#classes.all,
      restartedAt: this.#restartedAt(),
    }
  }

  #save(now: number): Promise<void> {
    this.#takeOver()
    this.#savedAt = now
    return this.#file.save(() => {
      const own = { firstAt: this.#firstAt, ledger: this.#series.saved, classes: this.#classes.all }
      return { at: now, ...own, others: [...this.#othersAt(now)] }
    })
  }

  /** In an upgrade the old process saves its last queries after this one has started. So the file is read once more. */
  #takeOver(): void {
    const unsaved = this.#unsaved
    this.#unsaved = undefined
    const saved = unsaved && this.#file.reread()
    if (unsaved === undefined || saved === undefined) return
    this.#series = new TimeSeries(saved.ledger)
    this.#firstAt = saved.firstAt ?? this.#firstAt
    for (const [at, tally] of unsaved) this.#series.add(at, tally)
  }
}
