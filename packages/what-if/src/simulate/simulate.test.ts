import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type PopulationBody, parseRequest, type SimulationBody, SimulationRequest } from '@windrose/api'
import { composeMmdb, type MmdbRecord, POPULATIONS } from '@windrose/geo'
import { readPrefix } from '@windrose/ip'
import { Geographies } from '@windrose/snapshot'
import { realMachine } from '@windrose/system'
import { CLOCK } from '../clock.ts'
import { presentFromFile } from '../compare-states.ts'
import { runSimulation } from './run-simulation.ts'

let folder: string
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-simulate-'))
  writeFileSync(
    join(folder, 'zone'),
    '$TTL 300\n@ SOA ns1 hostmaster 1 7200 1800 1209600 60\n@ NS ns1\nns1 A 192.0.2.53\nold CNAME www\n',
  )
  write('places.mmdb', {
    '80.0.0.0/16': { country_code: 'DE' },
    '90.0.0.0/17': { country_code: 'US' },
    '100.0.0.0/18': { country_code: 'US' },
    // These records are ignored: private addresses have no location, and 6to4 addresses are looked up as IPv4.
    '10.1.0.0/16': { country_code: 'US' },
    '2002::/16': { country_code: 'US' },
    '2a00::/32': { country_code: 'DE' },
  })
  write('networks.mmdb', {
    '80.0.0.0/17': { asn: 64500, as_name: 'Big' },
    '80.0.128.0/24': { asn: 64501, as_name: 'Small' },
    '90.0.0.0/24': { asn: 64502, as_name: 'Far' },
  })
  writeFileSync(join(folder, 'windrose.yaml'), CONFIG)
})
afterAll(() => rmSync(folder, { recursive: true }))

function write(file: string, networks: Readonly<Record<string, MmdbRecord>>): void {
  const entries = Object.entries(networks).map(([text, record]) => ({ prefix: readPrefix(text)!.prefix, record }))
  const octets = composeMmdb({ databaseType: 'made', buildEpoch: 1, ipVersion: 6, recordSize: 24, entries })
  writeFileSync(join(folder, file), octets)
}

const CONFIG = `
listen: 127.0.0.1:5300
state_dir: state
sites:
  fra: { at: [50.11, 8.68], capacity: 300 }
  iad: { at: [38.95, -77.45], capacity: 100 }
geo:
  databases: [places.mmdb, networks.mmdb]
  networks: [{ prefix: 10.0.0.0/16, sites: [fra] }, { prefix: 90.0.0.0/24, sites: [fra] }]
services:
  web:
    policy: nearest
    pools:
      fra: [192.0.2.1, "2001:db8::1"]
      iad: [192.0.2.2]
  half:
    policy: weighted
    answers: 1
    pools:
      fra: [192.0.2.1]
      iad: [192.0.2.2]
zones:
  example.org: { records: zone, steer: { www: web, h: half } }
`

async function simulate(request: object, file = 'windrose.yaml'): Promise<SimulationBody> {
  const read = parseRequest(SimulationRequest, request)
  if ('problem' in read) throw new Error(read.problem)
  const result = await runSimulation(join(folder, file), read.value, CLOCK)
  if ('problem' in result) throw new Error(result.problem)
  if ('refusal' in result) throw new Error(result.refusal)
  return result
}

/** `units: SITE SHARE, ... > SITE SHARE, ...` */
function shares({ units, before, after }: PopulationBody): string {
  const format = (list: PopulationBody['before']): string =>
    list.map(({ site, share }) => `${site} ${share}`).join(', ')
  return `${units}: ${format(before)} > ${format(after)}`
}

describe('a simulation', () => {
  test('counts the /24s and /48s that databases locate, for any service', async () => {
    const { services, changes, notes, seconds } = await simulate({})
    expect(changes).toEqual([])
    expect(notes).toEqual([])
    expect(seconds).toBeGreaterThan(0)
    // 256 in DE; 128 and 64 in US, of which one /24 is in geo.networks. Private and 6to4 addresses have no location.
    expect(services.map(({ service, ipv4, ipv6 }) => [service, shares(ipv4), shares(ipv6)])).toEqual([
      ['web', `448: fra ${257 / 448}, iad ${191 / 448} > fra ${257 / 448}, iad ${191 / 448}`, '65536: fra 1 > fra 1'],
      ['half', '448: fra 0.5, iad 0.5 > fra 0.5, iad 0.5', '65536: fra 0.5, iad 0.5 > fra 0.5, iad 0.5'],
    ])
  })

  test('weighs by population without a running server, and computes from it when a site is full', async () => {
    const [{ weighted, countries }] = (await simulate({ service: 'web', kill: ['fra'] })).services
    const { DE, US } = POPULATIONS
    // One of the 192 networks of the US is sent to fra.
    const moved = (DE + US / 192) / (DE + US)
    expect(weighted).toMatchObject({ by: 'population', moved: expect.closeTo(moved, 9) })
    expect(weighted.capacity[0]).toMatchObject({ site: 'fra', holdsBefore: expect.closeTo(300 / moved) })
    expect(countries[0]).toMatchObject({ country: 'DE', movedWeight: expect.closeTo(DE / (DE + US), 9), regions: [] })
  })

  test('follows recent queries into another client map, and calls the result an estimate by population', async () => {
    const present = await presentFromFile(join(folder, 'windrose.yaml'), new Geographies(realMachine), 0)
    const { classes } = present.compiled.geography.maps[0]
    // Only the classes of places have queries: 100 for Germany, 900 for the US.
    const counts = Float64Array.from(classes, ({ rule, sites }) => (rule >= 0 ? 0 : ([100, 900][sites[0]] ?? 0)))
    writeFileSync(join(folder, 'west.yaml'), CONFIG.replace('90.0.0.0/24', '90.0.0.0/17'))
    const request = SimulationRequest.parse({ config: join(folder, 'west.yaml') })
    const { services } = await runSimulation({ ...present, recent: new Map([['web', counts]]) }, request, CLOCK)
    expect(services.map(({ weighted }) => weighted.by)).toEqual(['population', 'population'])
    expect(services[0].weighted.moves).toEqual([
      { from: 'iad', to: 'fra', share: expect.closeTo((0.9 * 127) / 191, 9) },
    ])
  })

  test('lists the regions of a country whose clients get different sites, and joins places that are close', async () => {
    const at = (latitude: number, longitude: number) => ({ country_code: 'US', latitude, longitude })
    write('cities.mmdb', {
      '91.0.0.0/16': at(40.1, -74.2),
      '92.0.0.0/16': at(40.3, -74),
      '93.0.0.0/16': at(37.5, -122),
    })
    const config = CONFIG.replace('places.mmdb', 'cities.mmdb').replace('50.11, 8.68', '37.36, -121.93')
    writeFileSync(join(folder, 'cities.yaml'), config)
    const { services } = await simulate({ kill: ['iad'] }, 'cities.yaml')
    expect(services.map(({ countries }) => countries[0].regions)).toEqual([
      [
        { latitude: 40.2, longitude: -74.1, before: 'iad', after: 'fra' },
        { latitude: 37.5, longitude: -122, before: 'fra', after: 'fra' },
      ],
      [],
    ])
  })

  test('shows where the clients of a lost site go, by country and by network', async () => {
    const { services, changes } = await simulate({ service: 'web', kill: ['fra'] })
    const [{ ipv4, countries, networks, named, sites }] = services as [SimulationBody['services'][0]]
    expect(changes).toEqual(['kill fra'])
    expect(sites).toEqual(['fra', 'iad'])
    expect(ipv4.moves).toEqual([{ from: 'fra', to: 'iad', share: 257 / 448 }])
    expect(countries.map((row) => [row.country, shares(row.ipv4), row.ipv4.moved])).toEqual([
      ['DE', '256: fra 1 > iad 1', 1],
      ['US', `192: iad ${191 / 192}, fra ${1 / 192} > iad 1`, 1 / 192],
    ])
    expect(networks.map((row) => [row.asn, row.organisation, row.ipv4.units, row.ipv4.moved])).toEqual([
      [64500, 'Big', 128, 1],
      [64501, 'Small', 1, 1],
      [64502, 'Far', 1, 1],
    ])
    expect(shares(named.ipv4)).toBe('256: fra 1 > iad 1')
  })

  test('a simulation for AAAA uses the IPv6 addresses', async () => {
    const { services } = await simulate({ service: 'web', type: 'AAAA', set: [{ target: 'web/fra', state: 'down' }] })
    // Only fra has IPv6 addresses, so IPv6 clients follow IPv4 to the other site.
    expect(shares(services[0]!.ipv4)).toBe(`448: fra ${257 / 448}, null ${191 / 448} > null 1`)
  })

  test('clients leave a drained site, and --set changes the state of a target', async () => {
    const drained = await simulate({ service: 'half', drain: ['iad'] })
    expect(shares(drained.services[0]!.ipv4)).toBe('448: fra 0.5, iad 0.5 > fra 1')
    const set = await simulate({
      service: 'half',
      kill: ['iad', 'fra'],
      set: [{ target: 'half/iad/192.0.2.2', state: 'up' }],
    })
    expect(shares(set.services[0]!.ipv4)).toBe('448: fra 0.5, iad 0.5 > iad 1')
    expect(set.changes).toEqual(['kill iad', 'kill fra', 'set half/iad/192.0.2.2=up'])
  })

  test('finds the service of a name, through an alias', async () => {
    const { services } = await simulate({ name: 'old.example.org' })
    expect(services.map(({ service }) => service)).toEqual(['web'])
  })

  test('compares shares of clients with shares of the remaining capacity', async () => {
    const { services } = await simulate({ service: 'half' })
    expect(services[0]!.capacity).toEqual([
      {
        site: 'fra',
        capacity: 300,
        capacityShare: 0.75,
        before: 0.5,
        after: 0.5,
        holdsBefore: 600,
        holdsAfter: 600,
        over: false,
      },
      {
        site: 'iad',
        capacity: 100,
        capacityShare: 0.25,
        before: 0.5,
        after: 0.5,
        holdsBefore: 200,
        holdsAfter: 200,
        over: true,
      },
    ])
    const lost = await simulate({ service: 'half', kill: ['fra'] })
    expect(lost.services[0]!.capacity).toMatchObject([
      { site: 'fra', capacityShare: 0, after: 0, holdsAfter: null, over: false },
      { site: 'iad', capacityShare: 1, after: 1, holdsAfter: 100, over: false },
    ])
  })

  test('sends recorded queries to both sides, and their rate to the sites', async () => {
    const queries = [
      '{"name":"www.example.org","client":"80.0.0.0/24","time":100,"count":150}',
      '{"name":"www.example.org","client":"90.0.9.0/24","time":101,"count":50}',
      '{"name":"h.example.org","client":"90.0.9.0/24","time":102,"count":20}',
      '{"name":"ns1.example.org","client":"90.0.9.0/24","time":102,"count":7}',
      'nonsense..',
    ].join('\n')
    const { services, demand } = await simulate({ kill: ['fra'], queries })
    expect(services.map(({ queries: population }) => population && shares(population))).toEqual([
      '200: fra 0.75, iad 0.25 > iad 1',
      '20: fra 0.5, iad 0.5 > iad 1',
    ])
    expect(demand).toMatchObject({ queries: 227, others: 7, seconds: 2, badLinesLeftOut: 0 })
    expect(demand!.badLines.map(({ line }) => line)).toEqual([5])
    expect(demand!.sites).toEqual([
      {
        site: 'fra',
        queriesBefore: 160,
        queriesAfter: 0,
        rateBefore: 80,
        rateAfter: 0,
        capacity: 300,
        exceeded: false,
      },
      {
        site: 'iad',
        queriesBefore: 60,
        queriesAfter: 220,
        rateBefore: 30,
        rateAfter: 110,
        capacity: 100,
        exceeded: true,
      },
    ])
  })

  test('gives no rate for recorded queries without times', async () => {
    const { demand } = await simulate({ queries: 'www.example.org A 80.0.0.0/24' })
    expect(demand).toMatchObject({ queries: 1, seconds: null })
    expect(demand!.sites[0]).toMatchObject({ queriesBefore: 1, rateAfter: null, exceeded: null })
  })
})

describe('a candidate', () => {
  test('a candidate is compared client by client, even if its services and sites differ', async () => {
    const candidate = CONFIG.replace('90.0.0.0/24, sites: [fra]', '80.0.0.0/25, sites: [iad]')
      .replace('iad: [192.0.2.2]', 'iad: [192.0.2.2, 192.0.2.9]')
      .replace('  half:', '  other:')
      .replace('h: half', 'h: other')
    writeFileSync(join(folder, 'candidate.yaml'), candidate)
    const { services, changes, notes, before, after } = await simulate({ config: join(folder, 'candidate.yaml') })
    expect(changes).toEqual([`configuration ${join(folder, 'candidate.yaml')}`])
    expect(before.revision).not.toBe(after.revision)
    expect(services.map(({ service, serviceAfter, ipv4 }) => [service, serviceAfter, shares(ipv4)])).toEqual([
      ['web', 'web', `448: fra ${257 / 448}, iad ${191 / 448} > fra ${255.5 / 448}, iad ${192.5 / 448}`],
      ['half', null, '448: fra 0.5, iad 0.5 > null 1'],
      ['other', 'other', '448: null 1 > fra 0.5, iad 0.5'],
    ])
    expect(services[0]!.ipv4.moves).toEqual([{ from: 'fra', to: 'iad', share: 1.5 / 448 }])
    expect(notes).toEqual([
      'web/iad/192.0.2.9, other/fra/192.0.2.1, other/iad/192.0.2.2: not in the current configuration: assumed up',
    ])
    const named = await simulate({ config: join(folder, 'candidate.yaml'), name: 'h.example.org' })
    expect(named.services.map(({ service, serviceAfter, ipv4 }) => [service, serviceAfter, ipv4.moved])).toEqual([
      ['half', 'other', 0],
    ])
  })

  test('a candidate that has errors is refused', async () => {
    writeFileSync(join(folder, 'bad.yaml'), CONFIG.replace('policy: nearest', 'polcy: nearest'))
    await expect(simulate({ config: join(folder, 'bad.yaml') })).rejects.toThrow('the configuration has 1 error')
  })
})

test.each([
  [{ kill: ['frq'] }, 'no site is named "frq"; did you mean "fra"?'],
  [{ set: [{ target: 'web/gru', state: 'down' }] }, 'no site is named "gru"; expected one of fra, iad'],
  [{ service: 'wep' }, 'no service is named "wep"; did you mean "web"?'],
  [{ name: 'ns1.example.org' }, 'no service steers "ns1.example.org"'],
  [{ name: 'a..b' }, 'no service steers "a..b"'],
])('%j is refused', async (request, problem) => {
  await expect(simulate(request)).rejects.toThrow(problem)
})

describe('a simulation of many services', () => {
  const service = (i, weight = 1) =>
    `  s${i}: { policy: weighted, answers: 1, pools: { fra: [{ address: 192.0.2.1, weight: ${weight} }], iad: [192.0.2.2] } }`
  async function simulateMany(count, weightOf, request = {}) {
    const services = Array.from({ length: count }, (_, i) => service(i, weightOf(i)))
    writeFileSync(join(folder, 'many.yaml'), CONFIG.replace('services:', `services:\n${services.join('\n')}`))
    return simulate({ kill: ['fra'], ...request }, 'many.yaml')
  }

  test('up to 200 services all have their countries', async () => {
    const { services, notes } = await simulateMany(198, () => 1)
    expect(services.filter(({ countries, isBrief, sameAs }) => countries.length === 0 || isBrief || sameAs)).toEqual([])
    expect(notes).toEqual([])
  })

  test('with more, each has its own totals, and names the alike service that has the countries', async () => {
    const { services, notes } = await simulateMany(300, () => 1, { set: [{ target: 's9/iad', state: 'down' }] })
    expect(services.filter(({ isBrief }) => !isBrief).map(({ service }) => service)).toEqual(['s0', 's9', 'web'])
    const [alone] = (await simulate({ kill: ['fra'], service: 's7' }, 'many.yaml')).services
    expect(services[0]).toEqual({ ...alone, service: 's0', serviceAfter: 's0' })
    expect(services[7]).toEqual({ ...alone, countries: [], networks: [], isBrief: true, sameAs: 's0' })
    expect(notes).toEqual([expect.stringContaining('left out for 299 of 302 services')])
  })

  test('of services that all differ, the first 200 have their countries', async () => {
    const { services } = await simulateMany(210, (i) => i + 2)
    expect(services.findIndex(({ isBrief }) => isBrief)).toBe(200)
    const [alone] = (await simulate({ kill: ['fra'], service: 's205' }, 'many.yaml')).services
    expect(services[205]).toEqual({ ...alone, countries: [], networks: [], isBrief: true })
  })
})
