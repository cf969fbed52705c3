import type { Configuration } from '@windrose/config'
import { type Endpoint, NOBODY } from '@windrose/steering'

/** Numbers the sites of both states by name, so that a site has the same number in both. */
export class SiteNumbers {
  readonly names: string[] = []
  readonly #numbers: Map<string, number> = new Map()

  /** Returns a function that gives the site number of an endpoint of this configuration. */
  reader({ endpoints, sites }: Pick<Configuration, 'endpoints' | 'sites'>): (endpoint: Endpoint) => number {
    const bySite = sites.map(({ name }) => this.number(name))
    const byEndpoint = endpoints.map(({ site }) => bySite[site] ?? NOBODY)
    return ({ index }) => byEndpoint[index]!
  }

  /** The name of a site; null for clients that get no address. */
  name(number: number): string | null {
    return this.names[number] ?? null
  }

  /** The number of a site, by its name. */
  number(name: string): number {
    const known = this.#numbers.get(name)
    if (known !== undefined) return known
    this.#numbers.set(name, this.names.length)
    return this.names.push(name) - 1
  }
}
