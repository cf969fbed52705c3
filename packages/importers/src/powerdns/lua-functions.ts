import { formatRtype, Rtype } from '@windrose/dns'
import type { LuaHost } from './lua/scope.ts'
import { asLuaNumber, asLuaText, itemsOf, LuaFault, LuaTable, type LuaValue } from './lua/values.ts'
import type { SampleClient } from './lua-client.ts'
import { type PickContext, pick } from './picks.ts'

/** A property of the client that has too many values to try them all. Code can only compare it, or answer with it. */
export class ClientProperty {
  /** Which property it is. `shown` is a text that contains the address. */
  readonly of: 'address' | 'resolver' | 'shown' | 'region' | 'asn' | 'other'

  constructor(of: ClientProperty['of']) {
    this.of = of
  }

  get showsAddress(): boolean {
    return this.of === 'address' || this.of === 'resolver' || this.of === 'shown'
  }
}

/** A Netmask or a NetMaskGroup. */
class Networks {
  readonly masks: string[] = []
}

/** The contents of the records with an absolute name and a type. Undefined if the name is outside the zone. */
export type RecordLookup = (name: string, type: string) => readonly string[] | undefined

/** What all runs of one record share. */
export interface RecordRuns extends PickContext {
  readonly lookUp?: RecordLookup | undefined
  /** Runs the code of the LUA records that others include, by name. */
  readonly include: (name: string, host: LuaHost) => void
  readonly spend: (steps: number) => void
}

/** The values of `GeoIPQueryAttribute`, in the order of their numbers. */
const ATTRIBUTES = ['ASn', 'City', 'Continent', 'Country', 'Country2', 'Name', 'Region', 'Location']

/** The types in the table `pdns` whose contents are the same text in PowerDNS and in a master file. */
const LOOKED_UP = ['A', 'AAAA', 'CNAME'] as const

/** The variables and functions that PowerDNS gives to a record, for one client. */
export class PowerdnsHost implements LuaHost {
  readonly globals: Map<string, LuaValue>
  readonly spend: (steps: number) => void
  readonly #record: RecordRuns
  readonly #client: SampleClient
  readonly #codes = new Set<string>()

  constructor(record: RecordRuns, client: SampleClient) {
    this.#record = record
    this.#client = client
    this.spend = record.spend
    const attributes = new LuaTable()
    for (const [number, name] of ATTRIBUTES.entries()) attributes.set(name, number)
    const types = new LuaTable()
    for (const name of LOOKED_UP) types.set(name, Rtype[name])
    this.globals = new Map<string, LuaValue>([
      ['pdns', types],
      ['bestwho', new ClientProperty('address')],
      ['who', new ClientProperty('resolver')],
      ['GeoIPQueryAttribute', attributes],
    ])
  }

  call(name: string, values: readonly LuaValue[]): LuaValue {
    const client = this.#client
    const [first, second] = values
    switch (name) {
      case 'continent':
      case 'country':
        return isAny(first, (code) => client.isInPlace({ [name]: code }))
      case 'region':
        return isAny(first, (code) => client.isInRegion(code))
      case 'asnum':
        return isAny(first, (number) => client.isInAs(number))
      case 'netmask':
        return this.#isInNetworks(first)
      case 'continentCode':
        return this.#codeOf('continent') ?? '--'
      case 'countryCode':
        return this.#codeOf('country') ?? '--'
      case 'regionCode':
        return new ClientProperty('region')
      case 'geoiplookup':
        this.#expectClient(first)
        return this.#lookUp(ATTRIBUTES[Number(second)])
      case 'newNetmask':
      case 'newNMG':
        return this.operate(new Networks(), 'addMasks', [first])
      case 'view': {
        const pairs = itemsOf(first).map(itemsOf)
        const found = pairs.find(([masks]) => this.#isInNetworks(masks))?.[1]
        return itemsOf(found).length > 1 ? pick(this.#record, 'pickrandom', [found]) : found
      }
      case 'dblookup':
        return this.#lookUpRecords(asLuaText(first), second === undefined ? '' : formatRtype(asLuaNumber(second)))
      case 'include':
        return void this.#record.include(asLuaText(first), this)
      default:
        return pick(this.#record, name, values)
    }
  }

  operate(own: object, operation: string, [value]: readonly LuaValue[]): LuaValue {
    if (own instanceof Networks && /^addMasks?$/.test(operation)) {
      for (const mask of itemsOf(value)) own.masks.push(asLuaText(mask))
      return own
    }
    if (own instanceof Networks && operation === 'match') {
      this.#expectClient(value)
      return this.#isInNetworks(new LuaTable(own.masks))
    }
    if (!(own instanceof ClientProperty)) throw new LuaFault('the code can only return what a function has selected')
    if (operation === 'toString') return own
    if (operation === '..' && own.showsAddress) return new ClientProperty('shown')
    if (operation === '==' && own.of === 'region')
      return this.#isCode(value) && this.#client.isInRegion(asLuaText(value))
    if (operation === '==' && own.of === 'asn') return this.#client.isInAs(asLuaText(value))
    if (!own.showsAddress || !/^(==|isIPv[46])$/.test(operation)) {
      throw new LuaFault(`windrose cannot steer by what "${operation}" makes of the client's address or location`)
    }
    this.#expectClient(own)
    return operation === '==' ? this.#isInNetworks(value) : this.#client.isIpv6 === (operation === 'isIPv6')
  }

  missCase(text: string): void {
    if (this.#codes.has(text.toLowerCase())) this.#reportCapitals()
  }

  /** Whether a text can be equal to a code of PowerDNS. */
  #isCode(value: LuaValue): boolean {
    const isLower = asLuaText(value) === asLuaText(value).toLowerCase()
    if (!isLower) this.#reportCapitals()
    return isLower
  }

  #reportCapitals(): void {
    const { draft, position, name } = this.#record
    const what = 'PowerDNS has codes in lower case, so the test for one in capitals never passed, nor does it here'
    draft.toDo(position, `${name}: ${what}`, 'if it should, write the code in lower case and import again')
  }

  #codeOf(kind: 'continent' | 'country'): string | undefined {
    const code = this.#client.codeOf(kind)
    if (code !== undefined) this.#codes.add(code)
    return code
  }

  #lookUp(attribute: string | undefined): LuaValue {
    if (attribute === 'Continent') return this.#codeOf('continent') ?? 'unknown'
    if (attribute === 'Country' || attribute === 'Country2') return this.#codeOf('country') ?? 'unknown'
    return new ClientProperty(attribute === 'Region' ? 'region' : attribute === 'ASn' ? 'asn' : 'other')
  }

  #lookUpRecords(owner: string, type: string): LuaTable {
    const { draft, position, name, lookUp } = this.#record
    if (!LOOKED_UP.some((known) => known === type))
      throw new LuaFault('dblookup() is imported only for A, AAAA and CNAME')
    const contents = lookUp?.(owner, type)
    if (contents === undefined) throw new LuaFault(`dblookup() asks for ${owner}, which is not in this zone`)
    this.spend(contents.length)
    const what = `it has a copy of the ${type} records of ${owner}, which dblookup() read for each query`
    draft.toDo(position, `${name}: ${what}`, 'when you change these records, change the copy too')
    return new LuaTable(contents)
  }

  #isInNetworks(masks: LuaValue): boolean {
    return isAny(masks, (mask) => this.#client.isInNetwork(mask))
  }

  #expectClient(value: LuaValue): void {
    const of = value instanceof ClientProperty ? value.of : undefined
    if (of !== 'address' && of !== 'resolver') throw new LuaFault('expected bestwho or who')
    if (of === 'address') return
    const { draft, position, name } = this.#record
    const what = 'the code tests the resolver, and windrose the client subnet if the query has one'
    draft.change(position, `${name}: ${what}`, 'set "ecs: off" in the service')
  }
}

/** Whether any item passes a test. It tests all items, also after a match, so that the client notes each area. */
function isAny(value: LuaValue, test: (text: string) => boolean): boolean {
  return itemsOf(value)
    .map((item) => test(asLuaText(item)))
    .includes(true)
}
