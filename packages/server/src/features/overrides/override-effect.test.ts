import type { Configuration } from '@windrose/config'
import { DRAINED, type Endpoint, healthCell, Verdict } from '@windrose/steering'
import { predictOverride } from './override-effect.ts'

interface Drawn {
  /** `web/fra/192.0.2.1`; with a colon in the address it is IPv6. */
  readonly id: string
  readonly weight?: number
  readonly verdict?: Verdict
  readonly drained?: boolean
}

/** How often the service of an endpoint was read. */
let reads = 0

function foresee(
  site: string,
  drawn: readonly Drawn[],
  capacities: Readonly<Record<string, number | undefined>>,
  /** The sites of clients in Europe, who never get others. */
  fenced: readonly string[] = [],
) {
  const sites = Object.entries(capacities).map(([name, value]) => ({
    name,
    riskGroups: [],
    ...(value === undefined ? {} : { capacity: { value, target: 0.8, low: 0.65 } }),
  }))
  const services = [...new Set(drawn.map(({ id }) => id.split('/')[0]!))]
  const endpoints = drawn.map(({ id, weight = 1 }, index) => {
    const [service, at, label] = id.split('/')
    const kind = label!.includes(':') ? 'ipv6' : label!.endsWith('.') ? 'name' : 'ipv4'
    const endpoint = { index, id, kind, label, weight } as Endpoint
    const place = { service: services.indexOf(service!), site: Object.keys(capacities).indexOf(at!) }
    return {
      endpoint,
      site: place.site,
      targets: [],
      get service() {
        reads++
        return place.service
      },
    }
  })
  const inside = drawn.flatMap(({ id }, position) => (fenced.includes(id.split('/')[1]!) ? position : []))
  const configuration = {
    sites,
    services: services.map((name, index) => ({
      ...{ name, index, ttl: { max: name === 'slow' ? 300 : 30, min: 5 } },
      pools: endpoints.map(({ endpoint }) => ({ endpoints: [endpoint] })),
      steps: [{ kind: 'geo', areas: [{ label: 'continent:EU', fence: true, tiers: [inside] }] }],
    })),
    endpoints,
  } as unknown as Configuration
  const cells = Uint32Array.from(drawn, ({ verdict = Verdict.up, drained = false }) =>
    healthCell(verdict, drained ? DRAINED : 0, 0),
  )
  return predictOverride([{ target: { kind: 'site', site }, action: 'drain' }], configuration, cells)
}

const FRA = 'web/fra/192.0.2.1'
const IAD = 'web/iad/192.0.2.2'

test('the TTL is the longest one of the affected services, and 0 if none is affected', () => {
  const drawn = [{ id: FRA }, { id: 'slow/iad/192.0.2.3' }]
  expect(foresee('fra', drawn, { fra: 1, iad: 1 })).toMatchObject({ affected: { services: ['web'] }, ttlSeconds: 30 })
  expect(foresee('*', drawn, { fra: 1, iad: 1 })).toMatchObject({
    affected: { services: ['web', 'slow'] },
    ttlSeconds: 300,
  })
  expect(foresee('x*', drawn, { fra: 1, iad: 1 })).toMatchObject({
    affected: { endpoints: [], services: [] },
    ttlSeconds: 0,
  })
})

test('the work does not grow with services times endpoints', () => {
  const drawn = Array.from({ length: 200 }, (_, i) => ({ id: `web${i}/fra/192.0.2.1` }))
  reads = 0
  expect(foresee('fra', drawn, { fra: 1 }).affected.services).toHaveLength(200)
  expect(reads).toBeLessThan(1000)
})

test.each<[string, readonly Drawn[], Record<string, number | undefined>, readonly string[]]>([
  ['enough capacity remains', [{ id: FRA }, { id: IAD }], { fra: 100, iad: 100 }, []],
  [
    'less capacity remains than leaves',
    [{ id: FRA }, { id: IAD }],
    { fra: 4000, iad: 3000 },
    ['web: the remaining sites have capacity 3000, less than the 4000 that leave'],
  ],
  ['a site has no capacity', [{ id: FRA }, { id: IAD }], { fra: 4000, iad: undefined }, []],
  ['nothing else is there', [{ id: FRA }], { fra: 1 }, ['web: nothing else is up for IPv4']],
  [
    'the others are down',
    [{ id: FRA }, { id: IAD, verdict: Verdict.down }],
    { fra: 1, iad: 1 },
    ['web: nothing else is up for IPv4'],
  ],
  [
    'the others are drained',
    [{ id: FRA }, { id: IAD, drained: true }],
    { fra: 1, iad: 1 },
    ['web: nothing else is up for IPv4'],
  ],
  [
    'the others have weight 0',
    [{ id: FRA }, { id: IAD, weight: 0 }],
    { fra: 1, iad: 1 },
    ['web: nothing else is up for IPv4'],
  ],
  [
    'one family is left alone',
    [{ id: FRA }, { id: 'web/fra/2001:db8::1' }, { id: IAD }],
    { fra: 1, iad: 1 },
    ['web: nothing else is up for IPv6'],
  ],
  [
    'a name serves both families',
    [{ id: FRA }, { id: 'web/fra/2001:db8::1' }, { id: 'web/iad/cdn.example.' }],
    { fra: 1, iad: 1 },
    [],
  ],
  ['what leaves was down anyway', [{ id: FRA, verdict: Verdict.down }, { id: IAD }], { fra: 9, iad: 1 }, []],
])('the warnings about a drain are right when %s', (_when, drawn, capacities, warnings) => {
  expect(foresee('fra', drawn, capacities).warnings).toEqual(warnings)
})

test('a drain warns if clients behind a fence have no other site that is up', () => {
  const drawn = [{ id: FRA }, { id: IAD }, { id: 'web/ams/192.0.2.4' }]
  const warned = (fenced: readonly string[]) => foresee('fra', drawn, { fra: 1, iad: 1, ams: 1 }, fenced).warnings
  expect(warned(['fra'])).toEqual(['web: nothing else is up for IPv4 in the area continent:EU, which has a fence'])
  expect(warned(['fra', 'ams'])).toEqual([])
})
