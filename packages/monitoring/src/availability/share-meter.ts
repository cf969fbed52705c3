import type { ServiceShare, ShareStep } from '../alarm/share/share-step.ts'
import { type AvailabilityTally, addToSite, countedMsOf, createTally } from './tally.ts'

interface Counter {
  /** Undefined if the service has no results now. */
  share: ServiceShare | undefined
  /** The meter's time up to which the tally is complete. */
  countedMs: number
  tally: AvailabilityTally
}

/** Adds up the steps of the alarm. A share holds until it changes, so a step costs nothing for a service that has not changed. */
export class ShareMeter {
  /** The time of the latest step, in epoch milliseconds. */
  steppedAt = 0
  readonly #counters = new Map<string, Counter>()
  #elapsedMs = 0

  step({ elapsedMs, services, changed }: ShareStep, now: number): void {
    for (const name of this.#counters.size === 0 ? services.keys() : changed) {
      const counter = this.#counters.get(name) ?? { share: undefined, countedMs: 0, tally: createTally() }
      this.#count(counter)
      counter.share = services.get(name)
      this.#counters.set(name, counter)
    }
    this.#elapsedMs += elapsedMs
    this.steppedAt = now
  }

  /** Hands over what was counted since the last call, for these services or for all. */
  *take(names: Iterable<string> = this.#counters.keys()): Generator<readonly [string, AvailabilityTally]> {
    for (const name of names) {
      const counter = this.#counters.get(name)
      if (counter === undefined) continue
      this.#count(counter)
      if (counter.share === undefined) this.#counters.delete(name)
      const { tally } = counter
      if (countedMsOf(tally) === 0) continue
      counter.tally = createTally()
      yield [name, tally]
    }
  }

  #count(counter: Counter): void {
    const ms = this.#elapsedMs - counter.countedMs
    counter.countedMs = this.#elapsedMs
    if (counter.share !== undefined && ms > 0) addShare(counter.tally, counter.share, ms, this.steppedAt)
  }
}

function addShare(
  tally: AvailabilityTally,
  { share, lastResort, isAnnounced, sites }: ServiceShare,
  ms: number,
  to: number,
): void {
  if (isAnnounced) {
    tally.announcedMs += ms
    tally.announcedLostMs += share * ms
    return
  }
  // Whole milliseconds keep the sum of both exact, also in a file. A day of a service is complete only if that sum is.
  const lastResortMs = Math.min(ms - Math.ceil(share * ms), Math.round(lastResort * ms))
  tally.lastResortMs += lastResortMs
  tally.measuredMs += ms - lastResortMs
  tally.lostMs += share * ms
  const lose = (site: string | null, part: number): void => {
    if (part > ROUNDING_ERROR) tally.losses.push({ site, incident: null, from: to - ms, to, lostMs: part * ms })
  }
  let withoutAddress = share
  for (const [site, { own, caused }] of sites) {
    addToSite(tally, site, ms, own * ms)
    lose(site, caused)
    withoutAddress -= caused
  }
  lose(null, withoutAddress)
  if (lastResortMs > 0) tally.losses.push({ site: null, incident: null, from: to - ms, to, lostMs: 0, lastResortMs })
}

const ROUNDING_ERROR = 1e-6
