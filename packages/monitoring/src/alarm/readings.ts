import type { EndpointIndex } from '@windrose/fleet'
import type { Service } from '@windrose/steering'
import { type Clock, TimeSlice } from '@windrose/system'
import { ProbeResults, type VoterReport } from './probe-results.ts'
import { readAnswers, type ServiceReading } from './read-answers.ts'
import { listReports, type WatchedFleet } from './reports.ts'

interface Read {
  readonly index: EndpointIndex
  readonly epochs: Int32Array
  readonly reports: readonly VoterReport[]
}

/** Reads the answers of each steered service again when they or their probes may have changed. There may be thousands. */
export class AnswerReadings {
  /** By name. */
  readonly all: Map<string, ServiceReading> = new Map()
  readonly #fleet: WatchedFleet
  readonly #clock: Clock
  readonly #isOnTrial: (endpoint: string) => boolean
  #changed = new Set<string>()
  #unstable: readonly number[] = []
  #last: Read | undefined
  #restsUntil = 0

  constructor(fleet: WatchedFleet, clock: Clock, isOnTrial: (endpoint: string) => boolean) {
    this.#fleet = fleet
    this.#clock = clock
    this.#isOnTrial = isOnTrial
  }

  /** Whether every service has been read once. */
  get isWhole(): boolean {
    return this.#last !== undefined
  }

  /** The names of the services that were read or have gone since the last call. */
  takeChanged(): ReadonlySet<string> {
    const changed = this.#changed
    this.#changed = new Set()
    return changed
  }

  /**
   * Reads the services that are due. A few services are read before it returns. With many, it lets other work run, and then rests for some
   * seconds.
   */
  async refresh(): Promise<void> {
    const fleet = this.#fleet
    const now = fleet.clock.now()
    if (now < this.#restsUntil) return
    const index = fleet.endpointIndex
    const present = { index, epochs: index.table.epochs.slice(), reports: listReports(fleet) }
    const due = this.#listDue(present)
    const results = new ProbeResults(index, present.reports, this.#isOnTrial)
    const slice = new TimeSlice(this.#clock)
    const read = new Map<Service, ServiceReading>()
    this.#restsUntil = Number.POSITIVE_INFINITY
    try {
      for (const service of due) {
        read.set(service, readAnswers(service, index, results))
        if (due.length > FEW && slice.isOver) await slice.next()
      }
    } finally {
      const endpoints = due.flatMap(({ pools }) => pools).reduce((sum, pool) => sum + pool.endpoints.length, 0)
      this.#restsUntil = now + Math.min(endpoints * REST_MS, REST_MAX_MS)
    }
    this.#last = present
    this.#unstable = due.flatMap((service) => (read.get(service)!.isStable ? [] : service.index))
    for (const [{ name }, reading] of read) {
      this.all.set(name, reading)
      this.#changed.add(name)
    }
  }

  #listDue({ index, epochs, reports }: Read): readonly Service[] {
    const { configuration, table, maps, endpointsOf } = index
    const last = this.#last
    const unsteered = new Set(configuration.unsteered)
    const vantagesOf = (all: readonly VoterReport[]): string => all.map(({ vantage }) => vantage).join()
    const isSameTable = last?.index.table.epochs === table.epochs && last.index.maps === maps
    if (!isSameTable || vantagesOf(last.reports) !== vantagesOf(reports)) {
      const steered = configuration.services.filter((_, i) => !unsteered.has(i))
      const names = new Set(steered.map(({ name }) => name))
      for (const name of this.all.keys()) if (!names.has(name) && this.all.delete(name)) this.#changed.add(name)
      return steered
    }
    const touched = new Set(this.#unstable)
    for (const [i, { states }] of reports.entries()) {
      const before = last.reports[i]!.states
      for (let position = 0; position < states.length && states !== before; position++) {
        if (states[position] === before[position] && index.list.ids[position] === last.index.list.ids[position])
          continue
        for (const endpoint of endpointsOf[position] ?? [])
          for (const service of configuration.endpoints[endpoint.index]!.servedBy) touched.add(service)
      }
    }
    const were = last.index.configuration.services
    return configuration.services.filter(
      (service, i) => (touched.has(i) || epochs[i] !== last.epochs[i] || service !== were[i]) && !unsteered.has(i),
    )
  }
}

const FEW = 10
/** Each endpoint that was read delays the next reading by this long. That keeps the main thread free during a fire. */
const REST_MS = 1
const REST_MAX_MS = 7000
