import { CONTINENT_CODES, countryCodes } from '@windrose/geo'
import { containsAddress, formatPrefix, readPrefix } from '@windrose/ip'
import { areaFromCodes, areasAround } from '../areas.ts'
import { LuaFault } from './lua/values.ts'

/** What is known of a client, as areas of windrose.yaml. `default` is none of the areas that the code tests. */
export interface ClientAreas {
  readonly network: string
  readonly asn: string
  readonly place: string
  readonly isIpv6: boolean
}

/** The kinds of areas that Lua code can test. */
export type AreaLevel = 'network' | 'asn' | 'place'

/** The kind of an area. windrose tests networks first, then AS numbers, then places. */
export function areaLevelOf(area: string): AreaLevel {
  return area.startsWith('asn:') ? 'asn' : readPrefix(area) === undefined ? 'place' : 'network'
}

/** A client for which code runs. It is in its areas, but in none of the smaller ones. Each area that the code asks for is noted. */
export class SampleClient {
  /** The properties that the code has looked at. */
  readonly asked: Set<AreaLevel | 'family'> = new Set()
  readonly #areas: ClientAreas
  readonly #wanted: Set<string>

  constructor(areas: ClientAreas, wanted: Set<string>) {
    this.#areas = areas
    this.#wanted = wanted
  }

  get isIpv6(): boolean {
    this.asked.add('family')
    const { network, isIpv6 } = this.#areas
    return network === 'default' ? isIpv6 : network.includes(':')
  }

  isInPlace(codes: Parameters<typeof areaFromCodes>[0]): boolean {
    const area = areaFromCodes(codes)
    if (area === undefined) throw new LuaFault(`${Object.values(codes).at(-1)} is not an area`)
    this.#want('place', [area])
    return this.#places().includes(area)
  }

  isInRegion(subdivision: string): boolean {
    this.asked.add('place')
    const country = this.#code('country')
    if (country !== undefined) return this.isInPlace({ country, subdivision })
    if (this.#areas.network !== 'default' || this.#areas.asn !== 'default') return false
    throw new LuaFault('region() needs a country() before it')
  }

  /** Whether the client is in an AS. With a legacy database, the number begins with `AS`. */
  isInAs(text: string): boolean {
    const number = text.replace(/^as(?=\d)/i, '')
    if (!/^\d+$/.test(number)) throw new LuaFault(`${number} is not an area`)
    this.#want('asn', [`asn:${number}`])
    return this.#areas.asn === `asn:${number}`
  }

  isInNetwork(text: string): boolean {
    const outer = readPrefix(text)?.prefix
    if (outer === undefined) throw new LuaFault(`${text} is not an area`)
    if (outer.length === 0) return this.isIpv6 === text.includes(':')
    this.#want('network', [formatPrefix(outer)])
    const inner = readPrefix(this.#areas.network)?.prefix
    return inner !== undefined && outer.length <= inner.length && containsAddress(outer, inner.address)
  }

  /** The code in lower case, as PowerDNS has it. The record may do anything with it, so a client from everywhere is needed. */
  codeOf(kind: 'continent' | 'country'): string | undefined {
    this.#want('place', ALL[kind])
    return this.#code(kind)?.toLowerCase()
  }

  #code(kind: 'continent' | 'country'): string | undefined {
    return this.#places()
      .find((area) => area.startsWith(kind))
      ?.slice(-2)
  }

  #places(): string[] {
    return [this.#areas.place, ...areasAround(this.#areas.place)]
  }

  #want(level: AreaLevel, areas: readonly string[]): void {
    this.asked.add(level)
    for (const area of areas) this.#wanted.add(area)
  }
}

const ALL = {
  continent: Object.values(CONTINENT_CODES).map((code) => `continent:${code}`),
  country: [...countryCodes()].map((code) => `country:${code}`),
}
