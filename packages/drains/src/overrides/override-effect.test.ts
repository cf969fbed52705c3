import { createTable } from '@windrose/fleet'
import { compileSettings, removeSettings, SITES } from '@windrose/server/testing/guarantees'
import { DOWN, setHealth, UP, withFullDrain } from '@windrose/steering'
import { findOverrideScope, predictLoss } from './override-effect.ts'

afterAll(removeSettings)

const FRA = ['192.0.2.1']
const IAD = ['192.0.2.2']
const BOTH = { pools: { fra: FRA, iad: IAD } }
const fencedTo = (sites) => ({ geo: { areas: { 'country:DE': { sites, fence: true }, default: [] } } })

/** All services but `inner` are steered. `cells` are by site, and `loads` are those of `web`. */
async function predict(
  services,
  { site = 'fra', action = 'drain', percent, booked = [], cells = {}, loads = {} } = {},
) {
  const steered = Object.keys(services).filter((name) => name !== 'inner')
  const { configuration, geography } = await compileSettings({
    sites: Object.fromEntries(Object.entries(SITES).map(([name, at]) => [name, { at, capacity: 125 }])),
    services: Object.fromEntries(
      Object.entries(services).map(([name, keys]) => [name, { policy: 'failover', ...keys }]),
    ),
    zones: {
      'example.com': { records: 'zone', steer: Object.fromEntries(steered.map((name) => [`to-${name}`, name])) },
    },
  })
  const { health } = createTable(configuration)
  for (const { endpoint, site: at } of configuration.endpoints)
    setHealth(health, endpoint.index, cells[configuration.sites[at].name] ?? UP)
  const measured = {
    sites: Object.keys(SITES).map((name) => ({ site: name, unit: 'queries', limit: 100, load: loads[name] ?? 0 })),
    answers: Object.entries(loads).map(([name, answers]) => ({ service: 'web', site: name, answers })),
  }
  const fleet = {
    endpointIndex: { configuration, maps: geography.maps, table: { health } },
    capacity: { measured: () => measured },
    overrides: { inForce: [] },
    verdicts: { unreliable: { pools: [], overloads: [], endpoints: new Map() } },
  }
  const own = { target: { kind: 'site', site }, action, percent }
  const drained = { index: fleet.endpointIndex, nearby: [], checked: health }
  return {
    ...findOverrideScope(fleet, [own.target]),
    ...predictLoss(fleet, own, drained, { overrides: [], booked })(),
  }
}

test('the TTL is the longest one of the affected services, and 0 if none is affected', async () => {
  const services = { web: { pools: { fra: FRA } }, slow: { ttl: '5m', pools: { iad: IAD } } }
  expect(await predict(services)).toMatchObject({ affected: { services: ['web'] }, ttlSeconds: 30 })
  expect(await predict(services, { site: '*' })).toMatchObject({
    affected: { services: ['web', 'slow'] },
    ttlSeconds: 300,
  })
  expect(await predict(services, { site: 'x*' })).toMatchObject({
    affected: { endpoints: [], services: [] },
    ttlSeconds: 0,
  })
})

test('an override affects the services that contain its endpoints, and strands only those that have clients', async () => {
  const services = {
    web: { ttl: '5m', pools: { near: { service: 'inner' }, iad: IAD } },
    inner: { pools: { fra: FRA } },
  }
  expect(await predict(services)).toMatchObject({
    affected: { services: ['web', 'inner'] },
    ttlSeconds: 300,
    stranded: [],
  })
})

const THREE = { ...BOTH.pools, sin: ['192.0.2.3'] }
const NO_IPV4 = ['web']
const ONE_IPV6 = { fra: [...FRA, '2001:db8::1'], iad: IAD }
const LAST_RESORT = { web: { pools: { fra: FRA }, on_all_down: 'inner' }, inner: { pools: { iad: IAD } } }

test.each([
  ['another site has room', { web: BOTH }, { loads: { fra: 60, iad: 40 } }, []],
  [
    'no other site has room',
    { web: BOTH },
    { loads: { fra: 60, iad: 41 } },
    ['iad lacks room: its load would be 101 of 100 queries'],
  ],
  ['half of the load has room', { web: BOTH }, { percent: 50, loads: { fra: 60, iad: 70 } }, []],
  [
    'half of the load has no room',
    { web: BOTH },
    { percent: 50, loads: { fra: 60, iad: 71 } },
    [expect.stringMatching(/^iad may lack room: its load could reach 101 of 100/)],
  ],
  [
    'a drain rises from 50 % to 75 %, which moves half of what is left',
    { web: BOTH },
    { percent: 75, cells: { fra: { ...UP, drain: { owner: 'platform', percent: 50 } } }, loads: { fra: 60, iad: 71 } },
    [expect.stringMatching(/^iad may lack room: its load could reach 101 of 100/)],
  ],
  [
    'a small drain meets the booked drain of another site',
    { web: { pools: THREE } },
    {
      percent: 5,
      booked: [{ action: 'drain', target: { kind: 'site', site: 'sin' } }],
      loads: { fra: 80, iad: 40, sin: 10 },
    },
    [],
  ],
  ['the load spills on', { web: { pools: THREE } }, { loads: { fra: 90, iad: 90 } }, []],
  [
    'the load does not spill on',
    { web: { pools: THREE, capacity: false } },
    { loads: { fra: 90, iad: 90 } },
    [expect.stringMatching(/^iad may lack room: its load could reach 180 of 100 queries/)],
  ],
  [
    'a fence may keep the load from spilling on',
    { web: { pools: THREE, policy: fencedTo(['fra', 'iad']) } },
    { loads: { fra: 90, iad: 90 } },
    [expect.stringMatching(/^iad may lack room/)],
  ],
  ['the load fits wherever it goes', { web: { pools: THREE, capacity: false } }, { loads: { fra: 50, iad: 50 } }, []],
  ['another site is over its limit anyway', { web: { ...BOTH, capacity: false } }, { loads: { iad: 200 } }, []],
  ['nothing else is there', { web: { pools: { fra: FRA } } }, {}, NO_IPV4],
  ['the others are down', { web: BOTH }, { cells: { iad: DOWN } }, NO_IPV4],
  ['the others are drained', { web: BOTH }, { cells: { iad: withFullDrain(UP) } }, NO_IPV4],
  ['the others have weight 0', { web: { pools: { fra: FRA, iad: [{ address: IAD[0], weight: 0 }] } } }, {}, NO_IPV4],
  ['IPv6 follows IPv4', { web: { pools: ONE_IPV6 } }, {}, []],
  ['IPv6 is left alone', { web: { pools: ONE_IPV6, missing_family: 'next_site' } }, {}, ['web']],
  [
    'a name serves both families',
    { web: { pools: { ...ONE_IPV6, iad: [{ cname: 'cdn.example' }] }, missing_family: 'next_site' } },
    {},
    [],
  ],
  ['what leaves was down anyway', { web: { pools: { fra: FRA } } }, { cells: { fra: DOWN } }, []],
  ['a drain keeps clients from the last resort', LAST_RESORT, {}, NO_IPV4],
  ['the last resort takes over', LAST_RESORT, { action: 'down' }, []],
  ['a fence has another site', { web: { ...BOTH, policy: fencedTo(['fra', 'iad']) } }, {}, []],
  [
    'a fence has only a nested service there',
    {
      web: { policy: fencedTo(['fra']), pools: { fra: { service: 'inner' }, iad: IAD } },
      inner: { pools: { fra: FRA } },
    },
    {},
    ['web'],
  ],
  [
    'an alias leads to a stranded service',
    { web: { pools: { fra: FRA } }, shop: { pools: { iad: [{ alias: 'to-web.example.com' }] } } },
    {},
    [...NO_IPV4, expect.stringMatching(/^shop: the result is unknown/)],
  ],
  [
    'clients move to an alias whose service is down already',
    { web: { pools: { fra: FRA, iad: [{ alias: 'to-shop.example.com' }] } }, shop: { pools: { sin: ['192.0.2.3'] } } },
    { cells: { sin: DOWN } },
    [expect.stringMatching(/^web: the result is unknown/)],
  ],
])('the stranded services and the warnings of a loss are right when %s', async (_, services, options, expected) => {
  const { stranded, warnings } = await predict(services, options)
  expect([...stranded, ...warnings]).toEqual(expected)
})

test('the last resort of a service affects it only while one of its own endpoints is out of service', async () => {
  const affected = async (cells) => (await predict(LAST_RESORT, { site: 'iad', cells })).affected.services
  expect([await affected({}), await affected({ fra: DOWN })]).toEqual([['inner'], ['web', 'inner']])
})
