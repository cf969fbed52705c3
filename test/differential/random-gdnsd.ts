import type { GdnsdFiles } from '../support/gdnsd.ts'
import { seededRandom } from '../support/mutations.ts'
import { composeClientsDatabase } from './clients-database.ts'

const SITES = ['fra', 'iad', 'sin', 'gru'] as const
const COORDINATES = 'fra => [50.11, 8.68], iad => [38.95, -77.45], sin => [1.35, 103.99], gru => [-23.43, -46.47]'

/** Networks in the maps, so that questions can come from inside them. */
export const NETWORKS = ['10.0.0.0/8', '10.1.0.0/16', '192.0.2.128/25', '203.0.113.7/32'] as const

export interface RandomGdnsd {
  readonly files: GdnsdFiles
  /** The names of the resources. Each answers for its name in example.com. */
  readonly names: readonly string[]
}

/** Creates a random configuration with resources of all plugins, in all forms, and nested in each other. */
export function randomGdnsd(seed: number, count: number, isDown: (address: string) => boolean): RandomGdnsd {
  const random = seededRandom(seed)
  const below = (limit: number): number => Math.floor(random() * limit)
  const oneOf = <T>(items: readonly T[]): T => items[below(items.length)]!
  const shuffled = <T>(items: readonly T[]): T[] => {
    const rest = [...items]
    return items.map(() => rest.splice(below(rest.length), 1)[0]!)
  }
  const some = <T>(items: readonly T[]): T[] => shuffled(items).slice(0, 1 + below(items.length))
  const addresses: string[] = []
  const address = (): string => {
    const number = addresses.length
    addresses.push(`198.18.${number >> 8}.${number & 255}`)
    return addresses.at(-1)!
  }
  let next = 0
  const ipv6 = (): string => `2001:db8::${(next++).toString(16)}`
  const several = (): string[] => Array.from({ length: 1 + below(4) }, address)
  const labelled = (items: readonly string[]): string => items.map((item, i) => `${'abcdef'[i]} => ${item}`).join(', ')
  const checks = (): string => oneOf(['service_types => state,', 'service_types => [up, state],', ''])
  const threshold = (): string => oneOf(['', `up_thresh => ${oneOf([0.1, 0.34, 0.5, 0.7, 1])},`])
  const weighted = (): string => {
    const weight = below(20) + 1
    const even = several().map((host) => `[${host}, ${weight}]`)
    return oneOf([
      () => labelled(several().map((host) => `[${host}, ${below(90) + 1}]`)),
      () => `multi => true, ${labelled(even)}`,
      () => labelled([even, several().map((host) => `[${host}, 7]`)].map((group) => `{ ${labelled(group)} }`)),
      () => `multi => true, g => { ${labelled(even)} }, h => { x => [${address()}, ${weight * even.length}] }`,
    ])()
  }
  const families = (): string => {
    const addresses = several().join(', ')
    return oneOf([
      `addrs_v4 => [${addresses}], addrs_v6 => { a => ${ipv6()}, b => ${ipv6()} }`,
      `addrs_v6 => ${ipv6()}`,
    ])
  }
  const bodies = {
    multifo: () => `${threshold()} ${checks()} ${oneOf([labelled(several()), families()])}`,
    weighted: () => `${threshold()} ${checks()} ${weighted()}`,
    simplefo: () => `${checks()} primary => ${address()}, secondary => ${address()}`,
  }
  const known: string[] = []
  const datacenter = (): string =>
    oneOf([
      address,
      () => `[${several().join(', ')}]`,
      () => `{ ${threshold()} ${labelled(several())} }`,
      () => `{ plugin => weighted, ${weighted()} }`,
      () => `{ ${families()} }`,
      () => '%static!one',
      () => (known.length === 0 ? address() : `%${oneOf(known)}`),
    ])()
  const dcmap = (sites: readonly string[]): string =>
    `dcmap => { ${sites.map((site) => `${site} => ${datacenter()}`).join(', ')} }`
  const meta = {
    metafo: () => {
      const sites = some(SITES)
      return `datacenters => [${sites.join(', ')}], ${oneOf(['skip_first => true,', '', ''])} ${checks()} ${dcmap(sites)}`
    },
    geoip: () => `map => ${oneOf(['areas', 'near', 'nets'])}, ${checks()} ${dcmap(SITES)}`,
  }
  const written: Record<string, string[]> = {}
  const names = Array.from({ length: count }, (_, i) => {
    const [plugin, body] = oneOf([...Object.entries(bodies), ...Object.entries(meta), ...Object.entries(meta)])
    written[plugin] = [...(written[plugin] ?? []), `r${i} => { ${body()} }\n`]
    known.push(`${plugin}!r${i}`)
    return `r${i}`
  })
  const zone = known.map((key, i) => `r${i} 300/10 DYNA ${key}\n`).join('')
  const list = (): string => `[${some(SITES).join(', ')}]`
  const nets = NETWORKS.map((network) => `${network} => ${list()}`).join(', ')
  const maps = `
areas => { geoip2_db => clients.mmdb, datacenters => [${SITES.join(', ')}], nets => { ${nets} }, map => {
  EU => { default => ${list()}, DE => { default => ${list()}, Berlin => ${list()} } }, NA => { US => { CA => ${list()}, default => ${list()} } }
  AS => { default => ${list()}, FR => ${list()} }, default => ${list()} } }
near => { geoip2_db => clients.mmdb, datacenters => [${SITES.join(', ')}], auto_dc_coords => { ${COORDINATES} }, auto_dc_limit => 4, nets => { ${nets} }, map => { AF => ${list()} } }
nets => { datacenters => [${SITES.join(', ')}], nets => { ${nets} } }`
  const pluginOf = (name: string): string => (written[name] ?? []).join('')
  return {
    names,
    files: {
      config: `
service_types => { state => { plugin => extfile, file => states, direct => true } }
plugins => {
  geoip => { maps => {${maps}\n}, resources => {\n${pluginOf('geoip')}} }
  metafo => { resources => {\n${pluginOf('metafo')}} }
  multifo => {\n${pluginOf('multifo')}}
  weighted => {\n${pluginOf('weighted')}}
  simplefo => {\n${pluginOf('simplefo')}}
  static => { one => 192.0.2.99 }
}
`,
      'geoip/clients.mmdb': composeClientsDatabase(random, [
        'a client with only a known country is located in the middle of it',
        'all clients in a /24 or /56 have the same location',
      ]),
      'state/extfile/states': addresses.map((host) => `${host} => ${isDown(host) ? 'DOWN' : 'UP'}\n`).join(''),
      'zones/example.com': `@ SOA ns1 hostmaster 1 7200 1800 86400 60\n@ NS ns1\nns1 A 192.0.2.53\n${zone}`,
    },
  }
}
