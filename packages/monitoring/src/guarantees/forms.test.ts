import { proofProblems, proveGuarantees } from '@windrose/guarantees'
import { compileSettings, removeSettings, SITES } from '@windrose/server/testing/guarantees'
import { createHealthTable, mapHealth, UP, withFullDrain } from '@windrose/steering'

afterAll(removeSettings)

const POOLS = { fra: ['192.0.2.1'], ams: ['192.0.2.2'], iad: ['192.0.2.3'], sin: ['192.0.2.4'] }
const FENCED = [{ geo: { areas: { west: { sites: [['fra', 'ams']], fence: true }, default: [] } } }, 'nearest']
const EUROPE = { clients: 'west', served_by: ['fra', 'ams'] }
const CAPACITY = { capacity: { value: 1000, max_utilization: 1 } }

function settings(guarantee, web = {}, site = {}) {
  return {
    checks: { up: { type: 'tcp', port: 80 } },
    sites: Object.fromEntries(Object.entries(SITES).map(([name, at]) => [name, { at, ...site }])),
    services: {
      web: { policy: 'nearest', checks: ['up'], pools: POOLS, ...web },
      sorry: { policy: 'failover', pools: { sin: ['192.0.2.9'] } },
    },
    ...(guarantee && { guarantees: [guarantee] }),
  }
}

async function prove(guarantee, web, site, options, more) {
  const compiled = await compileSettings({ ...settings(guarantee, web, site), ...more })
  expect(compiled.problems).toBeUndefined()
  return proveGuarantees(compiled.configuration, compiled.geography.maps, options)[0]
}

const TWO = { fra: POOLS.fra, ams: POOLS.ams }
const STANDBY = { pools: { ...TWO, iad: [{ address: '192.0.2.3', standby: true, checks: [] }] } }
const SIZES = { fra: 1000, ams: 1000, iad: 10, sin: 10 }
const SMALL_SPARES = {
  sites: Object.fromEntries(
    Object.entries(SIZES).map(([name, value]) => [name, { at: SITES[name], capacity: { value, max_utilization: 1 } }]),
  ),
}
const RAMP = { health: { ramp: '5m' } }
const zoneWith = (keys) => ({
  zones: { 'example.com': { records: 'zone', steer: { www: 'web', sorry: 'sorry' }, ...keys } },
})

test.each([
  ['a fence', EUROPE, { policy: FENCED }, CAPACITY],
  ['one loss of two near sites', { ...EUROPE, lost: 1 }],
  [
    'a source that reaches min_healthy',
    { ...EUROPE, lost: 1 },
    {
      pools: {
        ...POOLS,
        fra: { min_healthy: 2 },
        ams: { endpoints: POOLS.ams, min_healthy: 2, sources: { a: { file: 'a' } } },
      },
    },
  ],
  ['a distance', { clients: 'west', within: '1000km', lost: 1 }],
  ['three losses of four', { survives: 3 }],
  ['a load that spills', { survives: 2, load: 2000 }, {}, CAPACITY],
  ['a load that does not spill', { survives: 2, load: 1000 }, { capacity: false }, CAPACITY],
  ['a standby without a check that no allowed loss needs', { survives: 1 }, STANDBY],
  ['IPv6 at one site', { survives: 1 }, { pools: { ...TWO, fra: ['192.0.2.1', '2001:db8::1'] } }],
  ['a fence under a ramp', EUROPE, { policy: FENCED }, {}, RAMP],
  ['healthy addresses under a ramp', { survives: 1 }, {}, {}, RAMP],
  ['a last resort', { survives: 2 }, { pools: TWO, on_all_down: 'sorry' }],
])('a guarantee is proven: %s', async (...[, guarantee, web, site, more]) => {
  expect((await prove(guarantee, web, site, {}, more)).result).toBe('proven')
})

test.each([
  [
    'Germany goes to iad when ams and fra are down (service web, client 5.1.0.0/24, A)',
    { ...EUROPE, clients: 'country:DE' },
  ],
  ['5.1.7.0/24 goes to iad when ams and fra are down', { ...EUROPE, clients: '5.1.7.0/24' }],
  ['goes to iad when ams and fra are full', { ...EUROPE, lost: 0 }, {}, CAPACITY],
  [
    'goes to iad when ams is down',
    { ...EUROPE, lost: 1 },
    { pools: { ...POOLS, fra: { endpoints: POOLS.fra, min_healthy: 2 } } },
  ],
  ['goes to iad when no site is down', { ...EUROPE, lost: 0 }, { min_answers: 3 }],
  [
    'goes to iad when no site is down',
    { service: 'web', clients: 'country:US', served_by: ['fra'], lost: 0 },
    { pools: { fra: [{ alias: 'sorry.example.com' }], iad: POOLS.iad } },
    {},
    zoneWith(),
  ],
  ['goes to sin when ams and fra are down', EUROPE, { pools: TWO, on_all_down: 'sorry' }],
  ['goes to sin when ams and fra are down', EUROPE, { pools: { ...TWO, sin: [] } }],
  [
    'goes to iad when no site is down (service web, client 5.1.0.0/24, AAAA)',
    EUROPE,
    { missing_family: 'next_site', pools: { ...TWO, iad: ['2001:db8::1'] } },
  ],
  ['km away, when iad is down', { clients: 'country:US', within: '4000km', lost: 1 }],
  ['gets no healthy address when ams and fra are down', { survives: 2 }, { policy: FENCED }],
  [
    'web has room for a load of only 2000 when ams and fra are down, but must carry 2001',
    { survives: 2, load: 2001 },
    {},
    CAPACITY,
  ],
  [
    'web has room for a load of only 2000 when',
    { survives: 2, load: 2001 },
    { policy: 'weighted', capacity: false },
    CAPACITY,
  ],
  ['web has room for a load of only 2000 when fra is down', { survives: 1, load: 2500 }, { policy: FENCED }, CAPACITY],
  [
    'web has room for a load of only 10 when ams and fra are down',
    { survives: 2, load: 11 },
    STANDBY,
    {},
    SMALL_SPARES,
  ],
  [
    'web has room for a load of only 10 when ams and fra are down',
    { survives: 2, load: 11 },
    { pools: TWO, on_all_down: 'sorry' },
    {},
    SMALL_SPARES,
  ],
  ['web has room for a load of only 1000 when fra is down', { survives: 1, load: 1001 }, STANDBY, {}, SMALL_SPARES],
  [
    'gets no healthy address when fra is down (service web, client 5.1.0.0/24, AAAA)',
    { clients: 'country:DE', survives: 1 },
    { missing_family: 'next_site', pools: { ...TWO, fra: ['192.0.2.1', '2001:db8::1'] } },
  ],
])('a guarantee is refuted: %s', async (...[message, guarantee, web, site, more]) => {
  expect(await prove(guarantee, web, site, {}, more)).toMatchObject({
    result: 'broken',
    message: expect.stringContaining(message),
  })
})

test.each([
  ['too many cases', { survives: 3 }, {}, { steps: 2 }],
  ['a latency step', { ...EUROPE, lost: 1 }, { policy: 'latency' }],
  ['no client in this area', { ...EUROPE, clients: 'country:BR' }],
  ['web/fra/192.0.2.1 has no check', { survives: 1 }, { checks: [], pools: TWO, policy: 'failover' }],
  ['has no check, so it would stay', { survives: 1 }, { checks: [{ check: 'up', observe: true }] }],
  [
    'web/iad/192.0.2.3 has no check',
    { survives: 3 },
    { pools: { ...STANDBY.pools, sin: [{ address: '192.0.2.4', standby: true }] } },
  ],
  ['no check for the endpoints of sources', { survives: 1 }, { checks: [], pools: { fra: [], ams: [] } }],
  [
    'only some endpoints at fra have a check',
    { ...EUROPE, lost: 1 },
    { pools: { ...POOLS, fra: ['192.0.2.1', { address: '192.0.2.5', checks: [] }] } },
  ],
  ['those of several sites', { survives: 1, load: 10 }, { policy: 'all' }, {}, SMALL_SPARES],
  ['those of several sites', { survives: 1, load: 10 }, { min_answers: 2 }, {}, SMALL_SPARES],
  [
    'more fits only if clients leave full sites',
    { survives: 1, load: 1500 },
    { policy: [FENCED[0], { failover: ['fra', 'ams'] }] },
    {},
    { sites: settings(undefined, {}, CAPACITY).sites },
  ],
  ['a name that does not exist', { survives: 1 }, { pools: { ...TWO, ams: [{ cname: 'typo.example.com' }] } }],
  ['health.ramp keeps clients away', { ...EUROPE, lost: 1 }, {}, {}, RAMP],
  ['so the others may lack room', { survives: 1, load: 10 }, {}, {}, { ...RAMP, ...SMALL_SPARES }],
  ['"failback: manual" keeps clients away', { ...EUROPE, lost: 1 }, { policy: { failover: { failback: 'manual' } } }],
  ['leads to a steered name', EUROPE, { pools: { fra: [{ alias: 'sorry.example.com' }] } }, {}, zoneWith()],
  ['leads to a steered name', { survives: 1 }, { pools: { fra: [{ cname: 'sorry.example.com' }] } }, {}, zoneWith()],
  [
    'leads to a steered name',
    EUROPE,
    { pools: { fra: [{ cname: 'a.apps.example.com' }] } },
    {},
    zoneWith({ templates: { '*.apps': 'sorry' } }),
  ],
])('what is not proven is a warning: %s', async (...[message, guarantee, web, options, more]) => {
  const problems = proofProblems([await prove({ service: 'web', ...guarantee }, web, {}, options, more)])
  expect(problems).toMatchObject([{ severity: 'warning', message: expect.stringContaining(message) }])
})

test('a proof lists what it assumes', async () => {
  const { assumes } = await prove({ clients: 'west', survives: 1 }, { pools: { ...TWO, sin: [] } }, CAPACITY)
  expect(assumes.join('\n')).toMatch(/city\.mmdb.*its resolver.*sources fill.*load stays below 2000/s)
})

test('a proof that needs no assumption prints none', async () => {
  expect(await prove({ served_by: ['fra', 'ams'], lost: 1 }, { pools: TWO })).toMatchObject({
    result: 'proven',
    assumes: [],
  })
})

test.each([
  ['no resolver asks a secondary of example.com.', {}, zoneWith({ secondaries: { allow: ['127.0.0.1/32'] } })],
  ['each cname and alias leads to the site', { pools: { ...TWO, iad: [{ cname: 'cdn.example.net' }] } }],
  ['a check_address fails together', { pools: { ...TWO, iad: [{ address: '192.0.2.3', check_address: '10.0.0.1' }] } }],
  ['without_data: keep', {}, { checks: { up: { type: 'tcp', port: 80, without_data: 'keep' } } }],
  ['need no address', { policy: { geo: { areas: { 'country:DE': 'nodata', default: [] } } } }],
  ['client subnets are not used', { ecs: false }],
  [
    'sources add no address family',
    { pools: { ...TWO, iad: { endpoints: POOLS.iad, sources: { a: { file: 'a' } } } } },
  ],
  ['other services leave this room free', {}, SMALL_SPARES],
])('a proof prints an assumption only where it applies: %s', async (...[text, web, more]) => {
  const guarantee = { service: 'web', clients: 'west', survives: 1 }
  expect((await prove(guarantee, web, {}, {}, more)).assumes).toContainEqual(expect.stringContaining(text))
  expect((await prove(guarantee)).assumes).not.toContainEqual(expect.stringContaining(text))
})

test.each([
  ['exactly one of', {}],
  ['exactly one of', { survives: 1, within: '5km' }],
  ['already the number', { survives: 1, lost: 1 }],
  ['belongs to "survives"', { ...EUROPE, load: 1 }],
  ['no site has a capacity', { survives: 1, load: 1 }],
  ['there is no site "fro"', { served_by: ['fro'] }],
  ['there is no service "wbe"', { service: 'wbe', survives: 1 }],
  ['no name is steered to "web/fra"', { service: 'web/fra', survives: 1 }],
  ['is not an area', { clients: 'wset', survives: 1 }],
  ['geo steps only', { clients: ['default'], survives: 1 }],
  ['no geo database knows AS numbers', { clients: 'asn:64500', survives: 1 }],
  ['matches no client', { clients: '2002::/16', survives: 1 }],
  ['distance in kilometres', { within: 4000 }],
  ['has no location', { within: '5km' }, { sites: { fra: {}, ams: {}, iad: {}, sin: {} } }],
  ['no name is steered to a service', { survives: 1 }, { zones: {} }],
])('a guarantee is refused: %s', async (...[message, guarantee, more]) => {
  const { problems } = await compileSettings({ ...settings(guarantee, { policy: 'failover' }), ...more })
  expect(problems).toContainEqual(
    expect.objectContaining({ severity: 'error', message: expect.stringContaining(message) }),
  )
})

test('guarantees are part of the revision', async () => {
  const revisionOf = async (guarantee) => (await compileSettings(settings(guarantee))).configuration.revision
  expect(await revisionOf()).toBe(await revisionOf())
  expect(await revisionOf({ survives: 1 })).not.toBe(await revisionOf())
})

test('a service with a drained endpoint does not share the proof of its twin', async () => {
  const web = { policy: 'nearest', checks: ['up'], pools: TWO }
  const { configuration, geography } = await compileSettings({
    ...settings({ survives: 1 }),
    services: { web, twin: web },
    zones: { 'example.com': { records: 'zone', steer: { www: 'web', twin: 'twin' } } },
  })
  const proveDrained = (drained) => {
    const { endpoints } = configuration
    const health = mapHealth(createHealthTable(endpoints.length), (_, row) =>
      endpoints[row].endpoint.id === drained ? withFullDrain(UP) : UP,
    )
    return proveGuarantees(configuration, geography.maps, { health })[0]
  }
  expect(proveDrained('none').result).toBe('proven')
  expect(proveDrained('twin/ams/192.0.2.2')).toMatchObject({
    result: 'broken',
    counterexample: { service: 'twin', down: ['fra'] },
  })
})

test('a service without checks does not share the proof of a twin that has them', async () => {
  const sorry = { policy: 'nearest', pools: TWO }
  const services = { web: { ...sorry, checks: ['up'] }, sorry }
  expect(await prove({ survives: 1 }, {}, {}, {}, { services, ...zoneWith() })).toMatchObject({
    result: 'unproven',
    message: expect.stringMatching(/^service sorry: .*has no check/),
  })
})

test('a pool that no source fills does not share the proof of a twin that has a source', async () => {
  const serviceWith = (more) => ({
    policy: 'nearest',
    checks: [],
    pools: { fra: { endpoints: POOLS.fra, min_healthy: 2, ...more }, iad: POOLS.iad },
  })
  const services = { web: serviceWith({ sources: { a: { file: 'a' } } }), sorry: serviceWith() }
  expect(
    await prove({ clients: 'west', served_by: ['fra'], lost: 0 }, {}, {}, {}, { services, ...zoneWith() }),
  ).toMatchObject({
    result: 'broken',
    counterexample: { service: 'sorry' },
  })
})

test.each([
  [
    ['fra'],
    {
      result: 'unproven',
      message: expect.stringContaining('without fra, no vantage of check named would vote on sorry/ams'),
    },
  ],
  [['fra', 'ams'], { result: 'proven' }],
  [['cloud'], { result: 'proven' }],
])('a guarantee is proven only if the vantages %j outlast the lost sites', async (vantages, proof) => {
  const up = { type: 'tcp', port: 80 }
  const serviceWith = (check) => ({ policy: 'nearest', pools: TWO, checks: [check] })
  const more = {
    health: { vantages: { fra: {}, ams: {}, cloud: {} } },
    checks: { up, named: { ...up, vantages } },
    services: { web: serviceWith('up'), sorry: serviceWith('named') },
  }
  expect(await prove({ survives: 1 }, {}, {}, {}, { ...more, ...zoneWith() })).toMatchObject(proof)
})

test.each([
  [
    { service: 'web', survives: 1 },
    'nearest',
    { result: 'unproven', message: expect.stringContaining('"passive_when"') },
  ],
  [EUROPE, FENCED, { result: 'proven' }],
])('with passive endpoints, only a fence proves a guarantee: %j', async (guarantee, policy, proof) => {
  const checks = { up: { type: 'http', passive_when: { status: [429] } } }
  expect(await prove(guarantee, { policy }, {}, {}, { checks })).toMatchObject(proof)
})

test.each([
  ['192.0.2.2', 'unproven'],
  ['10.0.0.2', 'proven'],
])('with the vantage of a lost site in the defaults, a guarantee for %s is %s', async (address, result) => {
  const more = {
    health: { vantages: { fra: {} } },
    check_defaults: { vantages: ['fra'] },
    checks: { up: { type: 'tcp', port: 80 } },
    services: { web: { policy: 'nearest', checks: ['up'], pools: { fra: ['192.0.2.1'], ams: [address] } } },
  }
  expect(await prove({ service: 'web', survives: 1 }, {}, {}, {}, more)).toMatchObject({ result })
})
