import type { EndpointIndex } from '@windrose/fleet'
import type { Service } from '@windrose/steering'
import type { FailingClients } from '../failing-clients.ts'
import type { ServiceReading } from '../read-answers.ts'
import { listAnswers, type MeteredClient } from './client-answers.ts'
import { ClientMeter, RELAPSE_MS } from './client-meter.ts'
import { type AddressMeters, type AddressStep, ServiceAddresses } from './service-addresses.ts'
import type { ServiceShare, SiteFailedShare } from './share-step.ts'
import { MINUTE_MS, type ShareTimer, smooth } from './share-timer.ts'

/** This server's recent answers to each of these clients of a service, in any unit. */
export type CountAnswers = (
  service: Service,
  clients: readonly Pick<MeteredClient, 'classes' | 'family'>[],
) => readonly number[]

/** The inputs of one step that measures the failed share of a service. */
export interface ServiceStep extends AddressStep {
  /** The table of the previous step, unless the configuration has changed since. */
  readonly previous: EndpointIndex | undefined
  readonly readings: ReadonlyMap<string, ServiceReading>
  readonly clients: Pick<FailingClients, 'hasServed' | 'wasServed' | 'isFiring'>
  /** Whether some override forces endpoints down. Answers may then be empty although every probe passes. */
  readonly hasForcedDown: boolean
  readonly announced: ReadonlySet<string>
  readonly countAnswers: CountAnswers
}

/** Whether a service may give other answers than in the previous step. */
export function hasNewAnswers(service: Service, present: EndpointIndex, previous: EndpointIndex | undefined): boolean {
  const { index } = service
  return (
    previous?.configuration.services[index] !== service || previous.table.epochs[index] !== present.table.epochs[index]
  )
}

/**
 * Measures the share of failed requests of one service. Deciding takes time, so it follows its clients only after a failure or a new
 * answer.
 */
export class ServiceMeter {
  clients: readonly ClientMeter[] = []
  /** Whether its share holds until it has a failure, a new answer or a new reading. */
  isSettled = true
  /** The number of endpoints that the last step has measured or decided on. */
  work = 0
  readonly #addresses: AddressMeters = new Map()
  #recalled: ReadonlyMap<string, ShareTimer> | undefined
  #recent = { share: 0, at: 0 }
  /** From then on, all caches have the present answers. */
  #cachedAt = Number.NEGATIVE_INFINITY

  /** `recalled` are the timers of the previous process, by the keys of their clients. */
  constructor(recalled?: ReadonlyMap<string, ShareTimer>) {
    this.#recalled = recalled
  }

  /** The share of about the last minute. */
  recentAt(now: number): number {
    return smooth(this.#recent.share, 0, now - this.#recent.at, MINUTE_MS)
  }

  /** Forgets what no longer matters, and returns whether anything is left. */
  tidy(now: number): boolean {
    for (const [key, { usedAt }] of this.#addresses) if (now - usedAt > RELAPSE_MS) this.#addresses.delete(key)
    return !this.isSettled || this.#addresses.size > 0 || now < this.#cachedAt + RELAPSE_MS
  }

  /**
   * Measures the failed share of one step. Undefined without data. `hadData`: the previous step had some, so the answers did not come from
   * a server that knew nothing.
   */
  step(service: Service, step: ServiceStep, hadData: boolean): ServiceShare | undefined {
    const addresses = new ServiceAddresses(service, this.#addresses, step)
    const own = addresses.ownShares()
    const { failing, unknown } = addresses.seenBy()
    // A source may have dropped the last dead machine, which is no repair.
    const hasData = own.size > 0 || ((failing.size > 0 || addresses.size === 0) && step.clients.hasServed(service.name))
    this.work = addresses.doubtful.size - unknown.length
    if (hasData || this.clients.length > 0 || this.#recalled !== undefined)
      this.#follow(service, addresses, step, hadData)
    const lost = this.#stepClients(service, addresses, step)
    const hasFailures = addresses.doubtful.size > unknown.length || (lost !== undefined && lost.size > 0)
    this.isSettled =
      !hasFailures && step.now >= this.#cachedAt && this.clients.every(({ timer }) => timer === undefined)
    if (!hasData || lost === undefined) return undefined
    const { share, lastResort, sites } = sumBySite(lost, own, addresses)
    const { now, elapsedMs } = step
    this.#recent = { share: smooth(this.recentAt(now - elapsedMs), share, elapsedMs, MINUTE_MS), at: now }
    return { share, lastResort, isAnnounced: step.announced.has(service.name), sites }
  }

  /** A failed address may have left the answers before this step sees its failure, so the caches begin with the previous table. */
  #follow(service: Service, addresses: ServiceAddresses, step: ServiceStep, hadData: boolean): void {
    const { previous, results, readings, now } = step
    const isNew = hasNewAnswers(service, results.index, previous)
    if (this.clients.length === 0 && isNew && hadData && previous !== undefined)
      this.#decide(previous.configuration.services[service.index]!, previous, now)
    const mayFail =
      addresses.doubtful.size > 0 ||
      step.hasForcedDown ||
      this.#recalled !== undefined ||
      readings.get(service.name)?.groups.some(({ state }) => state === 'withheld' || state === 'removed')
    if (this.clients.length > 0 ? !isNew : !mayFail) return
    this.#decide(service, results.index, now)
    this.work += this.clients.length + addresses.size / DECIDED_PER_MEASURED
  }

  #decide(service: Service, index: EndpointIndex, now: number): void {
    const known = new Map(this.clients.map((meter) => [meter.client.key, meter]))
    this.clients = listAnswers(service, index).map(([client, answer]) => {
      const meter = known.get(client.key) ?? new ClientMeter(client, answer, this.#recalled?.get(client.key))
      meter.client = client
      meter.caches.replace(answer, now)
      return meter
    })
    this.#recalled = undefined
    this.#cachedAt = now + service.ttl.max * 1000
  }

  /** Returns the share of all requests that fails at each endpoint, and that of LAST_RESORT. Undefined if most of the clients have no data. */
  #stepClients(
    service: Service,
    addresses: ServiceAddresses,
    step: ServiceStep,
  ): ReadonlyMap<string, number> | undefined {
    const { name } = service
    const served = this.clients.filter(({ client }) => step.clients.wasServed(name, client))
    if (served.length === 0 && this.clients.length > 0) return undefined
    const losses = served.map((meter) => {
      const wasFiring = meter.timer?.isFiring === true
      const lost = meter.step(addresses.seenBy(meter.client.viewer), step)
      // A5 already says more about these clients. Time from a whole outage must not make a page due when that ends.
      if (step.announced.has(name) || (!wasFiring && step.clients.isFiring(name, meter.client))) meter.timer = undefined
      return lost && withLastResort(lost, meter, addresses, step.now)
    })
    if (losses.every((lost) => lost?.size === 0)) return new Map()
    const clients = served.map(({ client }) => client)
    return weighLosses(losses, step.countAnswers(service, clients))
  }
}

/** No endpoint has this id. */
const LAST_RESORT = 'last resort'

/** Adds the share of a client's requests that the last resort serves. Those that fail there stay lost. */
function withLastResort(
  lost: ReadonlyMap<string, number>,
  { caches }: ClientMeter,
  { lastResort }: ServiceAddresses,
  now: number,
): ReadonlyMap<string, number> {
  const served = lastResort.reduce((sum, id) => sum + caches.weightOf(id, now) - (lost.get(id) ?? 0), 0)
  return served > 0 ? new Map(lost).set(LAST_RESORT, served) : lost
}

/** `own` lacks a site at which no address has ever worked. */
function sumBySite(
  lost: ReadonlyMap<string, number>,
  own: ReadonlyMap<string, number>,
  { doubtful }: ServiceAddresses,
): Pick<ServiceShare, 'share' | 'lastResort' | 'sites'> {
  const sites = new Map<string, SiteFailedShare>(
    own.entries().map(([site, share]) => [site, { own: share, caused: 0 }]),
  )
  let share = 0
  for (const [id, part] of lost) {
    if (id === LAST_RESORT) continue
    share = Math.min(1, share + part)
    const site = doubtful.get(id)?.pool.siteName
    if (site !== undefined) sites.set(site, { own: own.get(site) ?? 1, caused: (sites.get(site)?.caused ?? 0) + part })
  }
  return { share, lastResort: Math.min(1 - share, lost.get(LAST_RESORT) ?? 0), sites }
}

/** If nobody has asked this server, all clients weigh the same. */
function weighLosses(
  losses: readonly (ReadonlyMap<string, number> | undefined)[],
  answers: readonly number[],
): ReadonlyMap<string, number> | undefined {
  const weights = answers.some((count) => count > 0) ? answers : answers.map(() => 1)
  const known = weights.reduce((sum, weight, i) => (losses[i] === undefined ? sum : sum + weight), 0)
  if (2 * known < weights.reduce((sum, weight) => sum + weight)) return undefined
  const all = new Map<string, number>()
  for (const [i, lost] of losses.entries())
    for (const [id, share] of lost ?? []) all.set(id, (all.get(id) ?? 0) + (share * weights[i]!) / known)
  return all
}

/** A decision looks at about this many endpoints in the time that one takes to measure. */
const DECIDED_PER_MEASURED = 5
