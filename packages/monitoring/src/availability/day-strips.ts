import type { AvailabilityDaysBody } from '@windrose/api'
import type { ServiceChoice } from '@windrose/core'
import type { AvailabilityDays, Gaps } from './days.ts'
import { addTotals, createTotals, DAY_MS, startOfDay, type Totals, toTotalsBody } from './tally.ts'

/** How far back the dashboard's strip of days goes, and by default a report of availability. */
export const DEFAULT_RANGE_MS: number = 30 * DAY_MS
const CACHED_MAX = 500

interface Strips extends Gaps {
  /** By service, for each day. */
  readonly totals: ReadonlyMap<string, readonly Totals[]>
}

/** The figures of each recent day. Dashboards poll them, so the past days of a service are read only once a day. */
export class DayStrips {
  readonly #days: AvailabilityDays
  /** The reads by team and service, also those in progress. */
  readonly #past = new Map<string, Promise<Strips>>()
  #cachedFor = ''

  constructor(days: AvailabilityDays) {
    this.#days = days
  }

  async of(
    names: readonly string[],
    team: string | undefined,
    now: number,
  ): Promise<Pick<AvailabilityDaysBody, 'services' | 'notes'>> {
    const today = startOfDay(now)
    const past = await Promise.all(this.#readPast(names, team, today))
    if (past.some(({ isTemporary }) => isTemporary)) this.#past.clear()
    const present = await this.#read(names, team, today, today)
    const services = names.map((service, i) => {
      const all = [...past[i]!.totals.get(service)!, ...present.totals.get(service)!]
      const days = all.map((totals) => toTotalsBody(totals, totals === all.at(-1) ? now - today : DAY_MS))
      return { service, ...toTotalsBody(all.reduce(addTotals, createTotals()), DEFAULT_RANGE_MS + now - today), days }
    })
    return { services, notes: [...new Set([...past, present].flatMap(({ notes }) => notes))] }
  }

  #readPast(names: readonly string[], team: string | undefined, today: number): readonly Promise<Strips>[] {
    const state = `${today} ${this.#days.moves}`
    if (state !== this.#cachedFor || this.#past.size > CACHED_MAX) this.#past.clear()
    this.#cachedFor = state
    const stripKey = (service: string): string => `${team ?? ''} ${service}`
    const missing = names.filter((service) => !this.#past.has(stripKey(service)))
    if (missing.length > 0) {
      const read = this.#read(missing, team, today - DEFAULT_RANGE_MS, today - DAY_MS)
      for (const service of missing) this.#past.set(stripKey(service), read)
    }
    return names.map((service) => this.#past.get(stripKey(service))!)
  }

  async #read(names: readonly string[], team: string | undefined, from: number, to: number): Promise<Strips> {
    const length = (to - from) / DAY_MS + 1
    const totals = new Map(names.map((service) => [service, Array.from({ length }, createTotals)]))
    const isWanted: ServiceChoice = (service) => totals.has(service)
    const gaps = await this.#days.read({ from, to }, isWanted, (rows, day) => {
      for (const row of rows)
        if (team === undefined || row.team === team)
          addTotals(totals.get(row.service)![(day - from) / DAY_MS]!, row.tally)
    })
    return { totals, ...gaps }
  }
}
