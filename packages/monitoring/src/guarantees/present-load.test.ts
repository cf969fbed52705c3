import { createTable } from '@windrose/fleet'
import { proveGuarantees, underPresentLoad } from '@windrose/guarantees'
import { compileSettings, removeSettings, SITES } from '@windrose/server/testing/guarantees'
import { DOWN, setHealth, UP } from '@windrose/steering'

afterAll(removeSettings)

const NAMES = Object.keys(SITES)
const serviceAt = (sites, more) => ({
  policy: 'failover',
  checks: ['up'],
  pools: Object.fromEntries(sites.map((site) => [site, [`192.0.2.${NAMES.indexOf(site) + 1}`]])),
  ...more,
})

/** Holds `survives: 1` of web against the loads of some pools. Each site holds 100. */
async function prove(services, loads, { down = [], steps } = {}) {
  const { configuration, geography } = await compileSettings({
    sites: Object.fromEntries(NAMES.map((name) => [name, { capacity: 125 }])),
    checks: { up: { type: 'tcp', port: 80 } },
    services,
    zones: { 'example.com': { records: 'zone', steer: { www: 'web', ...(services.other && { other: 'other' }) } } },
    guarantees: [{ service: 'web', survives: 1 }],
  })
  const { health } = createTable(configuration)
  for (const { endpoint, site } of configuration.endpoints) {
    setHealth(health, endpoint.index, down.includes(NAMES[site]) ? DOWN : UP)
  }
  const answers = Object.entries(loads).map(([pool, rate]) => ({
    service: pool.split('/')[0],
    site: pool.split('/')[1],
    answers: rate,
  }))
  const sites = answers.map(({ site, answers: load }) => ({ site, load, unit: 'queries', limit: 100 }))
  const state = { health, maps: geography.maps, measured: { sites, answers } }
  return underPresentLoad(proveGuarantees(configuration, geography.maps), configuration, state, steps)[0]
}

test('a site that is down and that a service does not use leaves its guarantee broken', async () => {
  const services = { web: serviceAt(['fra', 'ams']), lab: serviceAt(['sin']) }
  expect((await prove(services, { 'web/fra': 90, 'web/ams': 90 }, { down: ['sin'] })).result).toBe('broken')
})

test('a service has the load of its nested services', async () => {
  const pools = { europe: { service: 'europe' }, ...serviceAt(['iad', 'sin']).pools }
  const services = { web: serviceAt([], { pools }), europe: serviceAt(['fra', 'ams']) }
  expect((await prove(services, { 'europe/fra': 60, 'europe/ams': 60 })).message).toMatch(
    /has room for a load of only 100 .* but must carry 120/,
  )
})

test('a guarantee is not proven if there are too many losses to try with the present load', async () => {
  const services = { web: serviceAt(['fra', 'ams', 'iad'], { capacity: false, policy: 'weighted' }) }
  const loads = { 'web/fra': 50, 'web/ams': 50, 'web/iad': 50 }
  expect((await prove(services, loads)).result).toBe('proven')
  expect(await prove(services, loads, { steps: 5 })).toMatchObject({
    result: 'unproven',
    message: expect.stringContaining('too many losses'),
  })
})

test('a guarantee is not proven if its load fits only while the clients of another service make room', async () => {
  const services = { web: serviceAt(['fra', 'iad']), other: serviceAt(['iad', 'sin']) }
  expect((await prove(services, { 'web/fra': 60, 'other/iad': 30 })).result).toBe('proven')
  expect(await prove(services, { 'web/fra': 60, 'other/iad': 50 })).toMatchObject({
    result: 'unproven',
    message: expect.stringContaining('when fra is down: iad may lack room: its load could reach 110 of 100'),
  })
})

test('a load that has ample room needs no search', async () => {
  const loads = { 'web/fra': 50, 'web/ams': 50, 'web/iad': 50 }
  expect((await prove({ web: serviceAt(['fra', 'ams', 'iad']) }, loads, { steps: 0 })).result).toBe('proven')
})
