import { containsAddress, printPrefix, readPrefix } from '@windrose/ip'
import { areaOf, areasAround } from '../areas.ts'
import { valueKey } from '../draft.ts'
import { freeName } from '../names.ts'
import type { Area, Plan, PlanPart } from '../plan.ts'
import { compileLua, itemsOf, LuaFault, type LuaScope, type LuaValue, textOf } from './lua.ts'
import { type Picking, pick, planOfValue } from './picks.ts'

/** The result of a function that returns a property of the client, such as `countryCode()`, until it is compared with a value. */
interface Asked {
  readonly asked: string
}

export interface CodeToRun extends Picking {
  readonly code: string
  /** Returns the code of a LUA record that others include, by name. */
  readonly included: (name: string) => string | undefined
}

/**
 * Finds the plan of a record by running its code for one client of each area that it tests, and for one outside all of them.
 * Throws a LuaFault for unsupported code.
 */
export function planOfCode(source: CodeToRun): Plan | undefined {
  const run = compileLua(source.code)
  const areas = new Map<string, Area>()
  const sites = new Map<string, PlanPart>()
  const names = new Map<string, string>()
  const wanted = new Set(['default'])
  for (const area of wanted) {
    const client = new Client(area, wanted)
    const answer = (): Plan | undefined => planOfValue(source, run(scopeFor(source, client))?.returned)
    const plan = answer()
    if (client.isUnsure) {
      client.assumed = true
      if (valueKey(answer()) !== valueKey(plan)) {
        const what = `clients in ${area} always get the answer for it, even where the code tests their country first`
        source.draft.change(source.position, `${source.name}: ${what}`)
      }
    }
    if (plan === undefined) {
      source.draft.noAnswer(source.position, source.name, area)
      continue
    }
    const site = names.get(valueKey(plan)) ?? siteFor(area, sites)
    names.set(valueKey(plan), site)
    sites.set(site, { plan })
    areas.set(area, { sites: [site] })
  }
  const last = areas.get('default') ?? { sites: [...sites.keys()] }
  areas.delete('default')
  return sites.size === 0 ? undefined : { by: areas.set('default', last), sites }
}

/** Returns `de` for country:DE; a network gets a general name. */
function siteFor(area: string, sites: ReadonlyMap<string, unknown>): string {
  const code = /^(?:continent|country|subdivision):(.*)/.exec(area)?.[1]
  const wanted = area === 'default' ? 'main' : (code?.toLowerCase() ?? 'network')
  return freeName(wanted, (name) => sites.has(name))
}

/** The PowerDNS functions that test the client, and those that select answers. */
function scopeFor(source: CodeToRun, client: Client): LuaScope {
  const isIn = (value: LuaValue, area: (text: string) => string | undefined): boolean =>
    itemsOf(value)
      .map((item) => {
        const found = area(textOf(item))
        if (found === undefined) throw new LuaFault(`${textOf(item)} is not an area`)
        return client.isIn(found)
      })
      .includes(true)
  const country = /^[a-z]+:([A-Z]{2})\b/.exec(client.area.replace(/^continent.*/, ''))?.[1]
  const scope: LuaScope = {
    values: new Map(),
    equals: (one, other) => {
      const [asked, text] = isAsked(one) ? [one, other] : [other, one]
      if (!isAsked(asked)) return one === other
      return isIn(text, (code) => areaOf({ [asked.asked]: code }))
    },
    call: (name, values) => {
      const [value] = values
      switch (name) {
        case 'continent':
        case 'country':
          return isIn(value, (code) => areaOf({ [name]: code }))
        case 'continentCode':
        case 'countryCode':
          return { asked: name.slice(0, -4) }
        case 'region':
          if (country !== undefined) return isIn(value, (code) => areaOf({ country, subdivision: code }))
          if (rankOf(client.area) > 0) return client.guess()
          throw new LuaFault('region() needs a country() before it')
        case 'asnum':
          return isIn(value, (number) => (/^\d+$/.test(number) ? `asn:${number}` : undefined))
        case 'netmask':
          return isIn(value, prefixOf)
        case 'view': {
          const pairs = itemsOf(value).map(itemsOf)
          const found = pairs.find(([masks]) => isIn(masks, prefixOf))?.[1]
          return itemsOf(found).length > 1 ? pick(source, 'pickrandom', [found]) : found
        }
        case 'include': {
          const code = source.included(textOf(value))
          if (code === undefined) throw new LuaFault(`there is no LUA record "${textOf(value)}" to include`)
          return compileLua(code, true)(scope)?.returned
        }
        default:
          return pick(source, name, values)
      }
    },
  }
  return scope
}

function isAsked(value: LuaValue): value is Asked {
  return typeof value === 'object' && 'asked' in value
}

function prefixOf(text: string): string | undefined {
  const prefix = readPrefix(text)?.prefix
  // A prefix of length 0 contains all clients.
  return prefix === undefined ? undefined : prefix.length === 0 ? 'default' : printPrefix(prefix)
}

/** A client in an area, but in none of the smaller areas that the code tests. */
class Client {
  readonly area: string
  readonly #wanted: Set<string>
  /** Whether a result depended on a property that the area does not determine. */
  isUnsure = false
  assumed = false

  constructor(area: string, wanted: Set<string>) {
    this.area = area
    this.#wanted = wanted
  }

  isIn(area: string): boolean {
    this.#wanted.add(area)
    if (area === 'default' || area === this.area || areasAround(this.area).includes(area)) return true
    const [outer, inner] = [readPrefix(area)?.prefix, readPrefix(this.area)?.prefix]
    if (outer !== undefined && inner !== undefined)
      return outer.length <= inner.length && containsAddress(outer, inner.address)
    return rankOf(area) < rankOf(this.area) && this.guess()
  }

  /** The assumed result of a test that the area does not determine. */
  guess(): boolean {
    this.isUnsure = true
    return this.assumed
  }
}

/** The order in which windrose tests areas: the highest rank first. */
function rankOf(area: string): number {
  return area.startsWith('asn:') ? 1 : readPrefix(area) === undefined ? 0 : 2
}
