import { copyTable, type EndpointIndex, type Fleet } from '@windrose/fleet'
import type { Service } from '@windrose/steering'
import { type Clock, TimeSlice, Value } from '@windrose/system'
import { listReports, type WatchedFleet } from '../reports.ts'
import { CountedResults } from './counted-results.ts'
import type { RecalledTimers } from './saved-timers.ts'
import { hasNewAnswers, ServiceMeter, type ServiceStep } from './service-meter.ts'
import type { ServiceShare, ShareStep } from './share-step.ts'
import { MINUTE_MS } from './share-timer.ts'

export interface SharesOptions extends Pick<ServiceStep, 'readings' | 'clients' | 'isOnTrial' | 'countAnswers'> {
  readonly fleet: WatchedFleet & Pick<Fleet, 'overrides'>
  readonly clock: Clock
  readonly recalled: RecalledTimers
}

/**
 * Estimates the failed share (A9) of all services. A healthy service costs nothing. For the others:
 *
 *   counted-results.ts   whose counted probe of a target has failed
 *   address-meter.ts     the share that fails at an address, by the median of the vantages
 *   client-meter.ts      the share of a client, by the addresses in its caches
 *   share-timer.ts       whether that is a page
 *   service-meter.ts     the share of the service, by the answers to each client
 */
export class FailedShares {
  /** By name: the services that have had failures or new answers lately. */
  readonly meters: Map<string, ServiceMeter>
  readonly #services = new Map<string, ServiceShare>()
  readonly steps: Value<ShareStep> = new Value<ShareStep>({
    elapsedMs: 0,
    services: this.#services,
    changed: new Set(),
  })
  readonly #options: SharesOptions
  /** The index of the last step, and the same with a table that no longer changes. */
  #last: { readonly live: EndpointIndex; readonly copy: EndpointIndex } | undefined
  #due: Set<string>
  #announced: ReadonlySet<string> = new Set()
  /** This time passes only while the alarm watches. */
  #now = 0
  #steppedAt = 0
  #tidiedAt = 0
  #restsUntil = 0

  constructor(options: SharesOptions) {
    this.#options = options
    this.meters = new Map(options.recalled.entries().map(([name, timers]) => [name, new ServiceMeter(timers)]))
    this.#due = new Set(this.meters.keys())
  }

  /** By name: the share of about the last minute. */
  get recent(): readonly (readonly [service: string, share: number])[] {
    return this.#services
      .keys()
      .map((name) => [name, this.meters.get(name)?.recentAt(this.#steppedAt) ?? 0] as const)
      .toArray()
  }

  /**
   * Measures one step. Call it at every beat, with the services that have a new reading or have gone. After much work, it rests for some
   * seconds.
   */
  async beat(elapsedMs: number, read: Iterable<string>, announced: ReadonlySet<string>): Promise<void> {
    this.#now += Math.round(elapsedMs)
    for (const name of [...read, ...announced, ...this.#announced]) this.#due.add(name)
    this.#announced = announced
    const now = this.#now
    if (now <= this.#restsUntil) return
    this.#restsUntil = Number.POSITIVE_INFINITY
    let work = 0
    try {
      work = await this.#step(now)
    } finally {
      this.#restsUntil = now + Math.min(work * REST_MS, REST_MAX_MS)
    }
  }

  async #step(now: number): Promise<number> {
    const { fleet, clock, isOnTrial, readings } = this.#options
    const { previous, present } = this.#copyTable(fleet.endpointIndex)
    const results = new CountedResults(present, listReports(fleet), isOnTrial)
    const elapsedMs = now - this.#steppedAt
    const hasForcedDown = fleet.overrides.inForce.some(({ action }) => action === 'down')
    const step: ServiceStep = {
      ...this.#options,
      results,
      previous,
      now,
      elapsedMs,
      hasForcedDown,
      announced: this.#announced,
    }
    const due = this.#listDue(results, previous)
    const changed = this.#due
    const slice = new TimeSlice(clock)
    this.#due = new Set()
    const shares = new Map<string, ServiceShare | undefined>()
    let work = 0
    for (const service of due) {
      const { name } = service
      const meter = this.meters.get(name) ?? new ServiceMeter()
      shares.set(name, meter.step(service, step, this.#services.has(name)))
      if (meter.clients.length > 0 || !meter.isSettled) this.meters.set(name, meter)
      if (!meter.isSettled) this.#due.add(name)
      changed.add(name)
      work += meter.work
      if (due.length > FEW && slice.isOver) await slice.next()
    }
    for (const name of changed) {
      const share = shares.get(name)
      if (share === undefined) this.#services.delete(name)
      else this.#services.set(name, share)
      if (!readings.has(name)) this.meters.delete(name)
    }
    this.#steppedAt = now
    this.#tidy(now)
    this.steps.set({ elapsedMs, services: this.#services, changed })
    return work
  }

  #copyTable(live: EndpointIndex): { readonly previous: EndpointIndex | undefined; readonly present: EndpointIndex } {
    const last = this.#last
    const { epochs } = live.table
    const previous = last?.live.table.epochs === epochs && last.live.maps === live.maps ? last.copy : undefined
    const isSame = last?.live === live && last.copy.table.epochs.every((epoch, i) => epoch === epochs[i])
    this.#last = isSame ? last : { live, copy: { ...live, table: copyTable(live.table) } }
    return { previous, present: this.#last.copy }
  }

  #listDue({ index, suspects }: CountedResults, previous: EndpointIndex | undefined): readonly Service[] {
    if (index === previous && suspects.size + this.#due.size === 0) return []
    const { services, endpoints } = index.configuration
    const failing = new Set<number>()
    for (const position of suspects)
      for (const { index: row } of index.endpointsOf[position] ?? [])
        for (const service of endpoints[row]!.servedBy) failing.add(service)
    return services.filter(
      (service, i) =>
        (failing.has(i) || this.#due.has(service.name) || hasNewAnswers(service, index, previous)) &&
        this.#options.readings.has(service.name),
    )
  }

  #tidy(now: number): void {
    if (now - this.#tidiedAt < MINUTE_MS) return
    this.#tidiedAt = now
    for (const [name, meter] of this.meters) if (!meter.tidy(now)) this.meters.delete(name)
  }
}

const FEW = 10
/** Each unit of `ServiceMeter.work` delays the next step by this long. */
const REST_MS = 1
const REST_MAX_MS = 7000
