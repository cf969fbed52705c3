import type { ProbeResult } from '@windrose/health'
import type { Timeline } from '../host/timeline.ts'
import { type FleetLayout, type NetworkMember, OUTSIDE, siteOf, somebodyAt } from '../layout.ts'
import { RandomStream } from '../random-stream.ts'
import { type Fault, type FaultKind, FLEET } from './faults.ts'
import { type GrayFailure, isSeenFrom } from './gray-failure.ts'
import { Origins } from './origins.ts'

/** A fault with its times on the timeline. `to` is Infinity while it lasts. */
export interface Episode {
  readonly fault: Fault
  readonly from: number
  to: number
}

/** The truth: the faults until now, and what can reach what while they last. */
export class Network {
  readonly episodes: Episode[] = []
  /** The networks of `statesSince` have only faults: their origins are all well. */
  readonly origins: Origins
  /** The share of the packets of probes that is lost. If it is set, origins also answer with varying speed. */
  loss = 0
  /** By address. `probe` and `isUp` know nothing of them, so these addresses need judges of their own. */
  readonly grayFailures: Map<string, GrayFailure> = new Map()
  /** By site. `loss` hits all that goes in or out, and `silence` only what the site sends, as a full connection table does. */
  readonly lossyUplinks: Map<string, GrayFailure> = new Map()
  /** The number of probes that were sent. */
  probes = 0
  /** How many kept connections each prober renews in a second. At the real rate, a small fleet would seldom use one twice. */
  renewalsPerSecond = 1
  /** The address that a prober finds for a host name. By default no name leads to a machine. */
  findHost: (name: string, from: NetworkMember) => string | undefined = () => undefined
  /** The server that answers a prober's queries at an address now. */
  findNameServer: (address: string, from: NetworkMember) => NetworkMember | undefined = () => undefined
  readonly #layout: FleetLayout
  readonly #timeline: Timeline
  #faults: readonly Fault[] = []
  #skippedMs = 0

  constructor(layout: FleetLayout, timeline: Timeline) {
    this.#layout = layout
    this.#timeline = timeline
    this.origins = new Origins(timeline)
  }

  /** Returns the function that ends it. */
  add(fault: Fault): () => void {
    const episode: Episode = { fault, from: this.#timeline.now, to: Number.POSITIVE_INFINITY }
    this.episodes.push(episode)
    if (fault.kind === 'days') this.#skippedMs += fault.skewMs!
    this.#faults = [...this.#faults, fault]
    return () => {
      episode.to = this.#timeline.now
      this.#faults = this.#faults.filter((other) => other !== fault)
    }
  }

  /** The time on the timeline. */
  get now(): number {
    return this.#timeline.now
  }

  /** The true time that has passed beside the timeline, by the fault `days`. */
  get skippedMs(): number {
    return this.#skippedMs
  }

  /** The faults that last now. */
  get faults(): readonly Fault[] {
    return this.#faults
  }

  /** The faults that have lasted at some time in the last `ms`. */
  faultsWithin(ms: number): readonly Fault[] {
    return this.episodes.flatMap(({ fault, to }) => (to >= this.#timeline.now - ms ? fault : []))
  }

  /** The network in each state that it has had since a time on the timeline. */
  statesSince(since: number, until: number = this.#timeline.now): readonly Network[] {
    const changes = this.episodes.flatMap(({ from, to }) => [from, to])
    return [Math.max(0, since), ...changes.filter((at) => at > since && at <= until)].map((at) => {
      const past = new Network(this.#layout, this.#timeline)
      past.#faults = this.episodes.flatMap(({ fault, from, to }) => (from <= at && at < to ? fault : []))
      return past
    })
  }

  has(kind: FaultKind, at: string): boolean {
    for (const fault of this.#faults) if (fault.kind === kind && fault.at === at) return true
    return false
  }

  /** The time of day that a machine shows, in epoch milliseconds. */
  wallMs({ name }: NetworkMember): number {
    let time = EPOCH_MS + this.#skippedMs + this.#timeline.now
    for (const { at, skewMs = 0 } of this.#faults) if (at === name) time += skewMs
    return time
  }

  /** How long a process must wait for the processor. */
  pauseMs({ name }: NetworkMember): number {
    const phase = this.#timeline.now % STARVED_PERIOD_MS
    return phase >= STARVED_RUN_MS && this.has('starved', name) ? STARVED_PERIOD_MS - phase : 0
  }

  /** How long a packet takes in one direction. */
  delayMs(from: NetworkMember, to: NetworkMember, draw: RandomStream): number {
    return (from.site === to.site ? 1 : draw.between(20, 120)) + (this.has('slow', to.name) ? SLOW_MS : 0)
  }

  /** Whether a connection over the Internet succeeds. */
  reaches(from: NetworkMember, to: NetworkMember): boolean {
    return (
      this.#connects(from, to) && (from.site === to.site || !(this.has('nat', from.site) || this.has('nat', to.site)))
    )
  }

  /** Whether the servers of `health.control` respond. */
  reachesControl(from: NetworkMember): boolean {
    return this.reaches(from, OUTSIDE) && !this.has('control', FLEET)
  }

  reachesStore(from: NetworkMember, store: NetworkMember): boolean {
    if (this.has('lost', store.name) || this.has('old', store.name) || this.has('storeless', FLEET)) return false
    if (this.has('unresolved', from.name)) return false
    return this.#connects(from, store) && (from.site === store.site || !this.has('management', from.site))
  }

  /** What a probe of an address gives. */
  probe(from: NetworkMember, address: string, port?: number): ProbeResult['outcome'] {
    const site = siteOf(this.#layout, address)
    if (this.has('flatterer', from.name)) return 'success'
    if (this.has('blind', from.name) || this.has('unresolved', from.name) || this.has('unprobed', site))
      return 'inconclusive'
    return this.isHeard(from, address, port) && !this.origins.isFailing(address) ? 'success' : 'failure'
  }

  /** Whether a probe gets any packet back. */
  isHeard(from: NetworkMember, address: string, port?: number): boolean {
    const site = siteOf(this.#layout, address)
    if (port === CLOSED_PORT || (port === FIRST_SITE_PORT && from.site !== this.#layout.sites[0])) return false
    const isShut =
      this.has('edge', site) || this.has('private', site) || this.has('deaf', from.name) || this.has('liar', from.name)
    const isOpen = this.reaches(from, somebodyAt(site)) && (from.site === site || !isShut)
    return isOpen && this.#lives(address, site) && this.origins.conditionOf(address) !== 'off'
  }

  /** The gray failure that the probes of a machine meet at an address. */
  grayFailureFor(from: NetworkMember, address: string): GrayFailure | undefined {
    const site = siteOf(this.#layout, address)
    const failure = this.grayFailures.get(address)
    if (failure && isSeenFrom(failure, from.site, site)) return failure
    if (site === from.site) return undefined
    const theirs = this.lossyUplinks.get(site)
    return this.lossyUplinks.get(from.site) ?? (theirs?.effect === 'loss' ? theirs : undefined)
  }

  /** The share of a machine's queries to a control server that get no answer. */
  controlLoss({ site }: NetworkMember): number {
    const { effect, share = 0 } = this.lossyUplinks.get(site) ?? {}
    return effect === 'loss' ? 1 - (1 - share) ** 2 : share
  }

  /** With `loss`: an origin is slow for one in a hundred stretches of 5 s, for all places at once. */
  isSlow(address: string): boolean {
    return new RandomStream(`${address} ${Math.floor(this.#timeline.now / 5000)}`).chance(0.01)
  }

  /** Whether an endpoint works for users outside. */
  isUp(address: string): boolean {
    const site = siteOf(this.#layout, address)
    if (this.origins.isFailing(address)) return false
    return this.#lives(address, site) && !this.has('edge', site) && this.reaches(OUTSIDE, somebodyAt(site))
  }

  /** No machine has an address outside the sites. */
  #lives(address: string, site: string): boolean {
    return site !== OUTSIDE.site && !this.has('dead', site) && !this.has('sick', address)
  }

  #connects({ name, site: from }: NetworkMember, { site: to }: NetworkMember): boolean {
    if (this.has('burn', from) || this.has('burn', to) || this.has('uplink', name)) return false
    if (from === to) return true
    if (this.has('cut', from) || this.has('cut', to) || this.has('filter', from)) return false
    if (from === OUTSIDE.site || to === OUTSIDE.site) return true
    if (this.has('isolated', from) || this.has('isolated', to)) return false
    return !this.#faults.some(
      (fault) =>
        (fault.at === from && fault.to === to) || (fault.kind === 'link' && fault.at === to && fault.to === from),
    )
  }
}

/** The only port on which simulated endpoints do not listen. */
export const CLOSED_PORT = 1
/** A port that a firewall lets only the first site reach. */
export const FIRST_SITE_PORT = 2

/** The true time of day at the start of each history: shortly before a midnight, when daily work is done. */
const EPOCH_MS = Date.UTC(2030, 0, 7, 23, 58)
const STARVED_PERIOD_MS = 12_000
const STARVED_RUN_MS = 2000
const SLOW_MS = 1000
