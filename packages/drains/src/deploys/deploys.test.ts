import { AUTHORIZED, openApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

const SERVICES = `services:
  app: { policy: nearest, checks: [tcp], pools: { fra: [10.0.1.1, 10.0.1.2, 10.0.1.3], iad: [10.0.2.1] } }
  db: { policy: { failover: { tiers: [fra, iad], failback: manual } }, checks: [tcp], pools: { fra: [10.0.1.4], iad: [10.0.2.4] } }
  tax: { policy: failover, checks: [tcp], pools: { sin: [10.0.3.1] } }
  outer: { policy: failover, pools: { iad: { service: plain/sin } } }
`
const COMPANY = CONFIG.replace('services:\n', SERVICES)
  .replace('steer: {', 'steer: { app: app, db: db, tax: tax, outer: outer,')
  .replace('[192.0.2.2]', '[192.0.2.2, "2001:db8::2"]')

const closers = []
afterEach(async () => {
  for (const close of closers.splice(0)) await close()
})

/** No vantage has IPv6. */
async function open(options = {}, config = COMPANY) {
  const server = await openFixture(config, options)
  const api = await openApi(server)
  closers.push(api.close, server.close)
  for (const address of config.match(/\b(10|192)\.0\.\d\.\d/g)) await server.report(address, Verdict.up)
  return {
    ...server,
    api,
    deploy: (target, more = {}) => api.post('/api/v1/deploys', { target, reason: 'release', ...more }),
    look: async (reply) => (await api.get(`/api/v1/drains/${reply.json().override.id}`)).json(),
    /** Steps such as `10.0.1.1 down` for a check, and `app/fra drain` for an override. */
    play: async (steps) => {
      for (const [target, action] of steps
        .split(', ')
        .filter(Boolean)
        .map((step) => step.split(' '))) {
        if (/^\d/.test(target)) await server.report(target, Verdict[action])
        else await api.post('/api/v1/overrides', { target, action, reason: 'why', author: 'sre' })
      }
    },
  }
}

test.each([
  ['app/fra', '10.0.2.1 down', 'clients of app cannot leave: app/iad/10.0.2.1 is down'],
  ['app/iad', 'app/fra drain', 'app/fra is drained (sre: why)'],
  ['db/iad', 'fra drain', 'db/fra is drained (sre: why)'],
  ['app/fra', 'app/iad down', 'app/iad is forced down'],
  ['app/fra', 'app/fra/10.0.1.2 up', 'app/fra is forced up (sre: why)'],
  ['app/fra', '10.0.2.1 down, app/iad up', 'app/iad/10.0.2.1 is down'],
  ['web/fra', '2001:db8::1 up', 'clients of web over IPv6 cannot leave: web/iad/2001:db8::2 has no check result'],
  ['app/iad', '10.0.2.1 down, app/iad up, app/fra down', 'app/fra is forced down'],
  ['app/fra', '10.0.1.1 down, 10.0.1.2 down, 10.0.2.1 down', 'app/iad/10.0.2.1 is down'],
  ['plain/sin', '', 'clients of outer cannot leave'],
  ['app', '', 'no other endpoint can take them'],
  ['sin', '', '--outage tax,outer --for'],
])('the deploy of %s after "%s" is refused, and drains nothing', async (target, steps, why) => {
  const { play, deploy, fleet } = await open()
  await play(steps)
  const before = fleet.overrides.set
  expect((await deploy(target)).json()).toMatchObject({ status: 409, detail: expect.stringContaining(why) })
  expect(fleet.overrides.set).toBe(before)
})

test.each([
  ['fra', ''],
  ['app/fra/10.0.1.1', '10.0.2.1 down'],
  ['app/iad', '10.0.2.1 down'],
  ['app/fra', 'app up, app/fra drain'],
  ['db/fra', '10.0.1.4 down, 10.0.2.4 down'],
  ['tax/sin', '10.0.3.1 down'],
  ['app/iad', '10.0.2.1 down, fra drain'],
])('the deploy of %s after "%s" is admitted', async (target, steps) => {
  const { play, deploy, look } = await open()
  await play(steps)
  expect(await look(await deploy(target))).toMatchObject({ isInForce: true, staying: [], override: { deploy: true } })
})

test('after a manual failover, a deploy is admitted only for the pool that awaits failback', async () => {
  const clock = new TestClock()
  const { play, deploy } = await open({ clock })
  await play('10.0.1.4 down')
  await clock.advance(40_000)
  expect((await deploy('db/iad')).json().detail).toContain('10.0.1.4 is down')
  await play('10.0.1.4 up')
  expect((await deploy('db/iad')).json().detail).toContain('db/fra awaits "windrose failback"')
  expect((await deploy('db/fra')).statusCode).toBe(201)
})

test('a deploy is refused if a fence keeps some clients at its site', async () => {
  const fenced = 'policy: [{ geo: { areas: { "country:DE": { sites: [fra], fence: on }, default: [iad, fra] } } }]'
  const { deploy } = await open({}, COMPANY.replace('policy: nearest', fenced))
  expect((await deploy('app/fra')).json().detail).toContain('clients of app in country:DE cannot leave')
  expect((await deploy('app/iad')).statusCode).toBe(201)
})

test('announced services may stay, for a time that is longer than the TTL', async () => {
  const { deploy, look } = await open()
  expect((await deploy('sin', { outage: ['tax'] })).json().detail).toContain('must end')
  expect((await deploy('sin', { outage: ['tax'], for: '60s' })).json().detail).toContain('would end too early')
  expect((await deploy('sin', { outage: ['tax'], for: '1h' })).json().detail).toContain('refused: clients of outer')
  const { staying } = await look(await deploy('sin', { outage: ['tax', 'outer'], for: '1h' }))
  expect(staying.map(({ service }) => service)).toEqual(['tax', 'outer'])
})

/** `app` has the default. */
const LINGERING = COMPANY.replace('db: {', '$& linger: 1500ms,')
  .replaceAll(/(tax|outer): \{/g, '$& linger: 0s,')
  .replaceAll(/^ {4}policy:/gm, '    linger: 0s\n$&')
const APP_DOWN = '10.0.1.1 down, 10.0.1.2 down, 10.0.1.3 down'

test.each([
  ['app/fra', '', {}, 70],
  ['fra', '', {}, 70],
  ['db/fra', '', {}, 2],
  ['web/fra', '', {}, undefined],
  ['web/fra', '', { linger: '2m' }, 120],
  ['app/fra', '', { linger: '5s' }, 5],
  ['app/fra', '', { linger: '0s' }, undefined],
  ['app/fra', '10.0.1.1 down', {}, 70],
  ['app/fra/10.0.1.1', '10.0.1.1 down', {}, undefined],
  ['app/fra', APP_DOWN, {}, undefined],
  ['app/fra', APP_DOWN, { linger: '2m' }, undefined],
  ['fra', APP_DOWN, {}, 2],
])('a deploy or drain of %s after "%s" with %j lingers for %s s', async (target, steps, more, seconds) => {
  const { play, deploy, api } = await open({}, LINGERING)
  await play(steps)
  const asked = { ...more, dryRun: true }
  const drain = await api.post('/api/v1/overrides', { target, action: 'drain', reason: 'why', ...asked })
  const bodies = [(await deploy(target, asked)).json(), drain.json()]
  expect(bodies.map(({ override, lingerSeconds }) => [override.action, lingerSeconds])).toEqual(
    bodies.map(() => ['drain', seconds]),
  )
})

test('a planned drain lingers although its target is down now, and a forced "down" does not linger', async () => {
  const { play, api } = await open({}, LINGERING)
  const lingerOf = async (more) =>
    (await api.post('/api/v1/overrides', { target: 'app/fra', reason: 'why', dryRun: true, ...more })).json()
      .lingerSeconds
  expect(await lingerOf({ action: 'down' })).toBeUndefined()
  await play(APP_DOWN)
  expect(await lingerOf({ action: 'drain', from: '2099-01-01T00:00:00Z' })).toBe(70)
})

test('a deploy is refused at once if its drain would end during the linger, or its linger is above an hour', async () => {
  const { deploy, fleet } = await open({}, LINGERING)
  const { ttlSeconds } = (await deploy('app/fra', { dryRun: true })).json()
  const span = `${ttlSeconds + 69}s`
  expect((await deploy('app/fra', { for: span })).json().detail).toMatch(/too early: caches, a linger of 70 s and/)
  expect((await deploy('app/fra', { linger: '61m' })).json().detail).toContain('at most 1h')
  expect(fleet.overrides.inForce).toEqual([])
  expect((await deploy('app/fra', { for: span, linger: '0s' })).json()).toMatchObject({ ttlSeconds })
})

test('an announced outage does not let a second deploy take the last pool, also beside a fence', async () => {
  const fenced = 'policy: [{ geo: { areas: { "country:DE": { sites: [fra], fence: on }, default: [iad, fra] } } }]'
  const { deploy, play } = await open({}, COMPANY.replace('policy: nearest', fenced))
  await deploy('app/iad')
  await play('10.0.2.1 down')
  expect((await deploy('app/fra', { outage: ['app'], for: '1h' })).json().detail).toMatch(/other deploy is over/)
})

test('a deploy neither replaces a drain nor is replaced, and its dry run makes none', async () => {
  const { deploy, api, fleet } = await open()
  const share = (share) => api.post('/api/v1/overrides', { target: 'app/fra', action: 'drain', reason: 'load', share })
  const partial = (await share(0.25)).json().override
  expect((await deploy('app/fra', { dryRun: true })).statusCode).toBe(200)
  await deploy('app/fra')
  expect((await share(0.5)).json().replaced).toEqual([partial])
  expect(fleet.overrides.inForce.map(({ percent }) => percent)).toEqual([undefined, 50])
  for (const id of [partial.id, 'none']) expect((await api.get(`/api/v1/drains/${id}`)).statusCode).toBe(404)
})

test.each([
  ['app/fra', '', '10.0.1.1 down', ['app/fra/10.0.1.1']],
  ['app/fra', '', '10.0.1.1 down, 10.0.1.1 up', []],
  ['app/fra', '10.0.1.1 down', '', []],
  ['app/fra/10.0.1.1', '10.0.1.1 down', '', ['app/fra/10.0.1.1']],
  ['app/iad', '10.0.2.1 down', '', ['app/iad']],
  ['tax', '10.0.3.1 down', '', ['tax/sin']],
  ['iad', '10.0.2.1 down', '10.0.2.4 down', ['db/iad', 'db/iad/10.0.2.4']],
  ['app/iad', '', '10.0.2.1 down, app/iad/10.0.2.1 up', ['app/iad', 'app/iad/10.0.2.1']],
])('the deploy of %s with "%s" before it and "%s" during it waits for %j', async (target, before, during, sick) => {
  const clock = new TestClock()
  const { play, deploy, look } = await open({ clock })
  await play(before)
  await clock.advance(1000)
  const made = await deploy(target)
  await clock.advance(1000)
  await play(during)
  expect(await look(made)).toMatchObject({ sick, checkSeconds: expect.any(Number) })
})

test('a deploy names the pools and machines that were dead before it', async () => {
  const clock = new TestClock()
  const { play, deploy, api } = await open({ clock })
  await play('10.0.1.1 down, 10.0.1.4 down')
  await clock.advance(1000)
  const { sick, excused } = (await api.post(`/api/v1/deploys/${(await deploy('fra')).json().override.id}/check`)).json()
  expect([sick, excused.map((text) => text.split(' ')[0])]).toEqual([[], ['db/fra', 'app/fra/10.0.1.1']])
})

test('a second attempt waits for what the first has broken', async () => {
  const clock = new TestClock()
  const { play, deploy, look } = await open({ clock })
  await deploy('iad')
  await play('10.0.2.1 down')
  await clock.advance(1000)
  expect((await look(await deploy('iad'))).sick).toContain('app/iad')
})

test('a deploy waits for the machines that a source adds during it, and for its own machine if that has left', async () => {
  const { deploy, look, api, served } = await open()
  const list = async (...endpoints) => {
    const headers = { ...AUTHORIZED, 'content-type': 'application/json' }
    await api.call(
      'PUT',
      '/api/v1/services/app/pools/fra/sources/asg',
      headers,
      JSON.stringify({ endpoints, force: true }),
    )
    await served.joined()
  }
  await list('10.0.1.7', '10.0.1.8')
  const made = [await deploy('app/fra'), await deploy('app/fra/10.0.1.7')]
  await list('10.0.1.8', '10.0.1.9', '2001:db8::9')
  expect(await Promise.all(made.map(look))).toMatchObject([
    { sick: ['app/fra/10.0.1.9'] },
    { sick: ['app/fra/10.0.1.7 (no longer listed)'] },
  ])
})

test('deploys that leave a pool below its min_healthy start no incident, but a failure beside them does', async () => {
  const clock = new TestClock()
  const config = COMPANY.replace(/\[10.0.1.1.*?\]/, '{ endpoints: $&, min_healthy: 3 }')
  const { play, deploy, api } = await open({ clock }, config)
  await deploy('app/fra/10.0.1.1')
  for (const [step, count] of [
    ['10.0.1.1 down', 0],
    ['10.0.1.2 down', 1],
  ]) {
    await play(step)
    await clock.advance(3000)
    expect((await api.get('/api/v1/incidents')).json().incidents).toHaveLength(count)
  }
})

/** The capacities are 4000 at fra and sin, and 3000 at iad. The limits are 80 % of that. */
const THREE_SITES = COMPANY.replace('title: Singapore', 'capacity: 4000').replace(
  'iad: [10.0.2.1]',
  '$&, sin: [10.0.3.2]',
)
const CAREFUL = { refuseOverload: true }

/** `loads` are by pool. */
function setLoads({ fleet: { capacity, endpointIndex } }, loads) {
  const answers = Object.entries(loads).map(([pool, answers]) => {
    const [service, site] = pool.split('/')
    return { service, site, answers }
  })
  const loadAt = (site) => answers.reduce((sum, load) => sum + (load.site === site ? load.answers : 0), 0)
  const sites = capacity.sites(endpointIndex).map((use) => ({ ...use, load: loadAt(use.site) }))
  jest.spyOn(capacity, 'measured').mockReturnValue({ sites, answers })
}

/** `failing` names pools or endpoints. */
function setScores({ fleet: { verdicts, endpointIndex } }, failing, overloads = []) {
  const all = endpointIndex.configuration.endpoints.map(({ endpoint }) => endpoint)
  const membersOf = (name) => all.filter(({ id }) => id.startsWith(name))
  const pools = failing.flatMap((name) => (name.includes('.') ? [] : { members: membersOf(name) }))
  const endpoints = new Map(failing.flatMap(membersOf).map(({ id }) => [id, 30]))
  for (const [key, value] of Object.entries({ pools, endpoints, overloads }))
    jest.spyOn(verdicts.unreliable, key, 'get').mockReturnValue(value)
}

describe('load', () => {
  const PEAK = { 'app/fra': 2000, 'app/iad': 1001 }
  const EXCESS = 'the load would exceed the whole capacity of iad: 3001 of 3000 queries'
  const SHARING = [{ taker: 'app/iad', left: 'app/fra', pools: ['app/fra', 'app/iad'] }]
  const SHARED = 'app/fra and app/iad share an overload: app/iad failed when it got the clients of app/fra'

  test.each([
    ['beyond a capacity', (world) => setLoads(world, PEAK), EXCESS],
    ['in a shared overload', (world) => setScores(world, [], SHARING), SHARED],
  ])('a deploy %s is refused if it asks for that; other deploys and drains get a warning', async (_, prepare, why) => {
    const world = await open()
    prepare(world)
    for (const more of [{}, { dryRun: true }, { outage: ['app'], for: '1h' }]) {
      const { status, detail } = (await world.deploy('app/fra', { ...CAREFUL, ...more })).json()
      expect([status, detail]).toEqual([409, expect.stringMatching(`refused: ${why}.*--allow-overload`)])
    }
    expect(world.fleet.overrides.set.made.size).toBe(0)
    const drain = { target: 'app/fra', action: 'drain', reason: 'work', dryRun: true }
    expect((await world.api.post('/api/v1/overrides', drain)).json().warnings).toContain(why)
    const made = await world.deploy('app/fra')
    expect(made.json().warnings).toContain(why)
    expect(await world.look(made)).toMatchObject({ isInForce: true, staying: [] })
  })

  test('a deploy that fills a site to its whole capacity gets only a warning', async () => {
    const world = await open()
    setLoads(world, { 'app/fra': 2000, 'app/iad': 1000 })
    const { warnings } = (await world.deploy('app/fra', CAREFUL)).json()
    expect(warnings).toEqual(['iad lacks room: its load would be 3000 of 2400 queries'])
  })

  test.each([
    ['is idle', 201, 'app/fra', { 'app/iad': 3500 }, '', []],
    ['is idle at a busy site', 201, 'db/fra', PEAK, '', []],
    ['is down', 201, 'app/iad', { 'app/fra': 3000, 'app/iad': 2000 }, '10.0.2.1 down', []],
    ['is drained already', 201, 'app/fra', PEAK, 'app/fra drain', []],
    ['fails by itself', 201, 'app/fra', PEAK, '', ['app/fra']],
    ['has load only in a failing pool', 201, 'fra', PEAK, '', ['app/fra']],
    ['leaves its clients at the site', 201, 'app/fra/10.0.1.1', PEAK, '', []],
    ['has one bad machine', 409, 'app/fra', PEAK, '', ['app/fra/10.0.1.1']],
    ['has a failing pool beside a busy one', 409, 'fra', PEAK, '', ['db/fra']],
    ['is the last machine of its pool', 409, 'app/fra/10.0.1.1', PEAK, '10.0.1.2 down, 10.0.1.3 down', []],
    ['follows other clients', 409, 'app/fra', { 'app/fra': 1600, 'web/fra': 1600 }, 'web/fra drain', []],
  ])('at a peak, the deploy of a target that %s gets status %i', async (_, status, target, loads, steps, failing) => {
    const world = await open()
    await world.play(steps)
    setLoads(world, loads)
    setScores(world, failing)
    const { statusCode, body } = await world.deploy(target, CAREFUL)
    expect([statusCode, body.includes('--allow-overload')]).toEqual([status, status === 409])
  })

  test.each([
    ['is one machine', 409, 'app/fra/10.0.1.1', '', []],
    ['fails under the clients of another', 409, 'app/iad', '', ['app/iad']],
    ['fails alone', 201, 'app/fra', '', ['app/fra']],
    ['is a bad machine', 201, 'app/fra/10.0.1.1', '', ['app/fra/10.0.1.1']],
    ['is down', 201, 'app/fra/10.0.1.1', '10.0.1.1 down', []],
    ['has weight 0', 201, 'app/fra/10.0.1.2', '', []],
    ['is an idle standby', 201, 'app/fra/10.0.1.3', '', []],
    ['is of another service', 201, 'db/fra', '', []],
  ])(
    'in a shared overload, the deploy of a target that %s gets status %i',
    async (_, status, target, steps, failing) => {
      const idle = '{ address: 10.0.1.2, weight: 0 }, { address: 10.0.1.3, standby: true }'
      const world = await open({}, COMPANY.replace('10.0.1.2, 10.0.1.3', idle))
      await world.play(steps)
      setScores(world, failing, SHARING)
      const { statusCode, body } = await world.deploy(target, CAREFUL)
      expect([statusCode, body.includes(SHARED)]).toEqual([status, status === 409])
    },
  )

  test('a pool that fails together with those that it shares with does not fail by itself', async () => {
    const world = await open()
    setScores(world, ['app/fra', 'app/iad'], SHARING)
    expect((await world.deploy('app/fra', { ...CAREFUL, outage: ['app'], for: '1h' })).json().detail).toContain(SHARED)
  })

  test('a drill only warns of a shared overload', async () => {
    const world = await open()
    setScores(world, [], SHARING)
    await world.play('2001:db8::1 up, 2001:db8::2 up')
    const drill = await world.api.post('/api/v1/drills', { site: 'fra', for: '5m', dryRun: true })
    expect(drill.json()).toMatchObject({ refusals: [], warnings: expect.arrayContaining([SHARED]) })
  })

  test.each([
    ['app/fra', '[fra, iad, sin] }, capacity: off', 409],
    ['fra', '[fra, iad, sin] }, capacity: off', 409],
    ['app/fra', '[fra, sin, iad] }, capacity: off', 201],
    ['app/fra', '[fra, iad, sin] }', 201],
  ])('room at a third site counts only if the clients of %s go there: { %s', async (target, policy, status) => {
    const world = await open({}, THREE_SITES.replace('policy: nearest', `policy: { failover: ${policy}`))
    setLoads(world, PEAK)
    const { statusCode, body } = await world.deploy(target, CAREFUL)
    expect([statusCode, body.includes(EXCESS)]).toEqual([status, status === 409])
  })
})

describe('two servers', () => {
  async function openBoth() {
    const clock = new TestClock()
    const memory = new SharedMemory()
    // Only the test lets time pass.
    clock.sleep = (ms) => new Promise((done) => (ms > 0 ? clock.after(ms, done) : setImmediate(done)))
    const both = [await open({ clock, memory }), await open({ clock, memory, name: 'ns2' })]
    const pass = (seconds) => clock.advance(seconds * 1000)
    await pass(8)
    return { both, pass, memory }
  }

  async function untilDrained({ fleet }) {
    while (fleet.overrides.set.made.size === 0) await new Promise(setImmediate)
  }

  test('of two deploys that take the last pools at once, one is admitted, and the other drain ends', async () => {
    const { both, pass, memory } = await openBoth()
    memory.isLost = true
    const replies = Promise.all([both[0].deploy('app/fra'), both[1].deploy('app/iad')])
    await Promise.all(both.map(untilDrained))
    memory.isLost = false
    await pass(12)
    expect((await replies).map(({ statusCode }) => statusCode).sort()).toEqual([201, 409])
    expect(await both[0].look((await replies).find(({ statusCode }) => statusCode === 201))).toMatchObject({
      retreats: 1,
    })
    expect(both.map(({ fleet: { overrides } }) => [overrides.set.made.size, overrides.inForce.length])).toEqual([
      [2, 1],
      [2, 1],
    ])
  })

  test('of two deploys that together would overload a site, one is admitted', async () => {
    const { both, pass, memory } = await openBoth()
    for (const fixture of both) setLoads(fixture, { 'app/fra': 1600, 'web/fra': 1600 })
    memory.isLost = true
    const replies = Promise.all([both[0].deploy('app/fra', CAREFUL), both[1].deploy('web/fra', CAREFUL)])
    await Promise.all(both.map(untilDrained))
    memory.isLost = false
    await pass(12)
    expect((await replies).flatMap((response) => response.json().detail ?? [])).toEqual([
      expect.stringContaining('3200 of 3000'),
    ])
    expect(both.map(({ fleet }) => fleet.overrides.inForce.length)).toEqual([1, 1])
  })

  test('a drain that does not reach a server is withdrawn, and none is made while that server is silent', async () => {
    const { both, pass, memory } = await openBoth()
    const [first] = both
    memory.isLost = true
    const reply = first.deploy('app/fra')
    await untilDrained(first)
    await pass(20)
    for (const response of [await reply, await first.deploy('app/fra')])
      expect(response.json().detail).toContain('does not reach iad/ns2')
    expect([first.fleet.overrides.set.made.size, first.fleet.overrides.inForce]).toEqual([1, []])
  })

  test('a server that has not read the fleet admits no deploy', async () => {
    const { deploy } = await open({ memory: Object.assign(new SharedMemory(), { isLost: true }) })
    expect((await deploy('app/fra')).json().detail).toContain('no contact with the fleet')
  })
})
