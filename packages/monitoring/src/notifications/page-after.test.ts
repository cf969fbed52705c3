import { drainAfterFall } from '@windrose/overrides'
import { ALERTMANAGER, failed, HOOK, problemOf, SECOND, World } from '../testing/paging-world.ts'

const WAIT = { pageAfterMs: 15 * SECOND }
let world: World

beforeEach(() => {
  world = Object.assign(new World(), { target: { ...HOOK, ...WAIT } })
})

/** Lets a pool fail, beside those of other sites. */
function fail(site, service = 'web', outage = {}, more = {}) {
  const before = world.incidents
  const open = before.find((incident) => incident.site === site && incident.upAt === undefined)
  world.down(site)
  const hurt = { ...failed(service, world.time), ...more }
  Object.assign(hurt.outages[0], outage)
  const services = [...(open?.services.filter((affected) => affected.service !== service) ?? []), hurt]
  world.incidents = [
    { ...(open ?? world.incidents[0]), services },
    ...before.filter((incident) => incident.site !== site),
  ]
}

function repair(site, service?) {
  const before = world.incidents
  world.incidents = before.filter((incident) => incident.site === site)
  world.up(service)
  world.incidents = [...world.incidents, ...before.filter((incident) => incident.site !== site)]
}

async function blink(seconds, ...sites) {
  for (const site of sites) fail(site)
  await world.pass(seconds)
  for (const site of sites) repair(site)
}

const messages = () =>
  world.notifications.map(({ status, severity, subject, kind }) => `${status} ${severity} ${subject || kind}`)
const NO_ADDRESS = { unserved: [{ clients: 'web', groups: ['ipv4 '], isCause: true, seenAt: 0, began: {} }] }

const DRAIN = { action: 'drain', target: { kind: 'pool', service: 'web', site: 'fra' }, author: 'ann' }

function hold(site, createdAt = world.time) {
  world.overrides = [drainAfterFall({ service: 'web', site }, { made: new Map(), cleared: new Map() }, createdAt)]
}

function find(kind, service, site = 'fra') {
  const pool = `${service}/${site}`
  const impact = { kind: 'partial', service, clients: pool, key: site }
  const more =
    kind === 'requests_failing'
      ? {}
      : { subject: pool, labels: { pool: [pool] }, ...(kind === 'pool_unreliable' && { impact }) }
  world.problems = [...world.problems, problemOf(kind, service, more)]
}

test('a blink sends nothing, and a receiver without the key still gets it at once', async () => {
  world.otherTargets = [{ ...HOOK, url: 'https://other.example.com/' }]
  await blink(8, 'fra')
  expect(messages()).toEqual(['down page fra'])
  await world.pass(200)
  expect(messages()).toEqual(['down page fra', 'up page fra'])
})

test('a harm is paged when it has lasted, and its end is sent at once', async () => {
  fail('fra')
  await world.pass(14)
  expect(messages()).toEqual([])
  await world.pass(4)
  expect(messages()).toEqual(['down page fra'])
  repair('fra')
  await world.pass(4)
  expect(messages()).toEqual(['down page fra', 'up page fra'])
})

test('a wait may be longer than the deadline of doubts', async () => {
  world.target = { ...HOOK, pageAfterMs: 300 * SECOND }
  fail('fra')
  await world.pass(298)
  expect(messages()).toEqual([])
  await world.pass(100)
  expect(world.received).toEqual(['ns1: fra down'])
})

test('the next server pages 30 s after the wait if the first cannot', async () => {
  world.online.delete('ns1')
  fail('fra')
  await world.pass(44)
  expect(messages()).toEqual([])
  await world.pass(4)
  expect(world.received).toEqual(['ns2: fra down'])
})

test.each([
  [60, ['down page fra']],
  [1000, []],
])('blinks that come every %d s send %j', async (gap, expected) => {
  for (let i = 0; i < 3; i++) {
    await blink(8, 'fra')
    await world.pass(gap)
  }
  expect(messages().filter((message) => message.startsWith('down'))).toEqual(expected)
})

test('harm that returns after its page gets one more, which stays open while it wobbles', async () => {
  for (let i = 0; i < 8; i++) {
    await blink(40, 'fra', 'iad')
    await world.pass(40)
  }
  expect(messages()).toEqual(['down page iad', 'up page iad', 'down page iad'])
  expect(world.notifications[2].text).toContain('flapping')
  await world.pass(900)
  expect(messages().at(-1)).toBe('up page iad')
})

test('sites that fail within the wait share one page, which names them and is in their reports', async () => {
  fail('fra')
  await world.pass(8)
  fail('iad')
  await world.pass(3000)
  expect(messages()).toEqual(['down page fra'])
  expect(world.notifications[0].text).toContain('Also: site iad is down for web.')
  expect(world.pages).toHaveLength(2)
  repair('fra')
  await world.pass(6)
  repair('iad')
  await world.pass(300)
  expect(messages()).toEqual(['down page fra', 'up page fra'])
})

test('the site with the worst harm sends the shared page, and no ticket delays it', async () => {
  world.target = { ...HOOK, ...WAIT, failovers: 'ticket' }
  for (const site of ['a', 'b', 'c', 'd', 'e']) fail(site)
  await world.pass(8)
  fail('fra', 'web', {}, NO_ADDRESS)
  await world.pass(18)
  expect(world.notifications.map(({ text }) => text)).toEqual([
    expect.stringMatching(/^New: no healthy address for web; site fra.* Also: /),
  ])
})

test('a page about many sites names the clients without an address first', async () => {
  for (const site of ['a', 'b', 'c', 'd', 'e', 'f', 'g'])
    fail(site, site, {}, { unserved: [{ ...NO_ADDRESS.unserved[0], clients: site }] })
  await world.pass(200)
  expect(messages()).toEqual(['down page g'])
  expect(world.notifications[0].text).toMatch(/^New: no healthy address for g, f, e and 4 more; site g is down/)
})

test('a failover is paged after a blink of worse harm at another site', async () => {
  fail('fra')
  await world.pass(12)
  fail('iad', 'api', {}, NO_ADDRESS)
  await world.pass(8)
  repair('iad')
  await world.pass(4)
  expect(messages()).toEqual(['down page fra'])
})

test.each([
  ['a failover', {}],
  ['an outage', NO_ADDRESS],
])('%s that has shared a page is paged when it returns, and then counts as flapping', async (_, more) => {
  fail('iad', 'web', {}, more)
  fail('fra', 'api', {}, more)
  await world.pass(40)
  for (let i = 0; i < 3; i++) {
    repair('iad')
    await world.pass(20)
    fail('iad', 'web', {}, more)
    await world.pass(40)
  }
  expect(messages()).toEqual(['down page fra', 'down page iad'])
})

test('the first loss of all addresses does not flap because requests failed ten minutes before', async () => {
  find('requests_failing', 'web')
  await world.pass(60)
  world.problems = []
  await world.pass(600)
  fail('fra', 'web', {}, NO_ADDRESS)
  await world.pass(20)
  expect(world.notifications.at(-1).text).toMatch(
    /^New: no healthy address for web; site fra is down for web: timeout\. What/,
  )
})

test('the unreliable pools of a site page unless a page stands for all their services', async () => {
  find('requests_failing', 'web')
  await world.pass(60)
  find('pool_unreliable', 'web')
  await world.pass(60)
  expect(messages()).toEqual(['down page requests_failing'])
  find('pool_unreliable', 'api')
  await world.pass(34)
  expect(messages()).toEqual(['down page requests_failing', 'down page pool_unreliable'])
})

test('a shared page stays open while one of its pools awaits failback', async () => {
  fail('iad')
  fail('fra', 'api')
  await world.pass(20)
  hold('iad')
  for (const site of ['fra', 'iad']) repair(site)
  await world.pass(600)
  expect(messages()).toEqual(['down page fra'])
  world.overrides = []
  await world.pass(4)
  expect(messages()).toEqual(['down page fra', 'up page fra'])
})

test('sites that are due at the same moment get one page, with a short text', async () => {
  for (const site of ['a', 'b', 'c', 'd', 'e', 'f']) fail(site)
  await world.pass(200)
  expect(messages()).toEqual(['down page f'])
  expect(world.notifications[0].text).toMatch(/Also: site e is down for web, .*site a is down for web\. What/)
})

test('a shared page stays open until its last site has recovered, also beside an open ticket', async () => {
  fail('iad', 'wiki', { isIdle: true })
  await world.pass(60)
  fail('fra')
  await world.pass(4)
  fail('iad')
  await world.pass(60)
  repair('fra')
  await world.pass(56)
  expect(messages()).toEqual(['down ticket iad', 'down page fra'])
  repair('iad', 'web')
  await world.pass(4)
  expect(messages()).toEqual(['down ticket iad', 'down page fra', 'up page fra'])
})

test('a server that restarts learns which harms share a page', async () => {
  fail('iad')
  fail('fra')
  await world.pass(2000)
  for (const name of world.alive) world.notifiers.set(name, world.start(name))
  await world.pass(200)
  expect(messages()).toEqual(['down page fra'])
})

test.each([
  ['another site', () => fail('iad'), 'iad'],
  ['another service', () => fail('fra', 'api'), 'fra'],
  ['clients without an address', () => fail('fra', 'web', {}, NO_ADDRESS), 'fra'],
  ['failing requests', () => find('requests_failing', 'web'), 'requests_failing'],
])('later harm pages again: %s', async (_, worsen, subject) => {
  fail('fra')
  await world.pass(60)
  worsen()
  await world.pass(20)
  expect(messages()).toEqual(['down page fra', `down page ${subject}`])
})

test.each([[[]], [['ns1', 'ns2', 'ns3']]])(
  'a site that has shared a page pages if it fails much later, after a restart of %j',
  async (names) => {
    fail('iad')
    fail('fra')
    await world.pass(60)
    repair('iad')
    await world.pass(1000)
    for (const name of names) world.notifiers.set(name, world.start(name))
    await world.pass(10)
    fail('iad')
    await world.pass(20)
    expect(messages()).toEqual(['down page fra', 'down page iad'])
  },
)

test('a harm that is still in doubt shares no page', async () => {
  world.doubted = ['site_down']
  fail('fra')
  find('requests_failing', 'api')
  await world.pass(140)
  expect(messages()).toEqual(['down page requests_failing', 'down page fra'])
  expect(world.notifications[0].text).not.toContain('Also')
})

test('an alarm does not wait, and speaks for the site whose harm still does', async () => {
  world.target = { ...HOOK, pageAfterMs: 120 * SECOND }
  fail('fra')
  await world.pass(40)
  find('requests_failing', 'web')
  await world.pass(2)
  expect(messages()).toEqual(['down page requests_failing'])
  await world.pass(300)
  expect(world.notifications.map(({ text }) => text)).toEqual([
    expect.stringContaining('Also: site fra is down for web'),
  ])
})

test('a page about errors stands for the pools whose probes fail already', async () => {
  find('unreliable', 'api', 'iad')
  find('pool_unreliable', 'web')
  await world.pass(60)
  expect(world.notifications[0].text).toMatch(/Also: some probes fail for api\/iad\./)
  fail('iad', 'api')
  find('requests_failing', 'api')
  await world.pass(800)
  expect(messages()).toEqual(['down page pool_unreliable'])
  await world.pass(200)
  fail('iad', 'api', { isDown: false })
  await world.pass(20)
  fail('iad', 'api')
  await world.pass(20)
  expect(messages()).toEqual(['down page pool_unreliable', 'down page iad'])
})

test('a page about a failover stands for no other pool whose probes fail', async () => {
  find('unreliable', 'api', 'iad')
  fail('fra')
  await world.pass(60)
  find('requests_failing', 'api')
  await world.pass(4)
  expect(messages()).toEqual(['down page fra', 'down page requests_failing'])
})

test('a receiver for some services is told of no other pool', async () => {
  world.target = { ...HOOK, ...WAIT, services: ['web'] }
  find('unreliable', 'api', 'iad')
  fail('iad', 'api')
  find('pool_unreliable', 'web')
  await world.pass(60)
  expect(world.notifications.map(({ text }) => text)).toEqual([expect.stringMatching(/^New: web fails\. What/)])
})

test('a pool without clients is a ticket, and a blink beside it does not make that a page', async () => {
  fail('iad', 'wiki', { isIdle: true })
  await world.pass(12)
  fail('iad')
  await world.pass(8)
  repair('iad', 'web')
  await world.pass(60)
  repair('iad')
  await world.pass(4)
  expect(messages()).toEqual(['down ticket iad', 'up ticket iad'])
})

test('a ticket stands for no other site', async () => {
  fail('iad', 'wiki', { isIdle: true })
  await world.pass(8)
  fail('fra')
  await world.pass(60)
  expect(messages()).toEqual(['down ticket iad', 'down page fra'])
})

test('a pool that awaits failback is paged without a wait, also if it has recovered before the next server takes over', async () => {
  world.online.delete('ns1')
  fail('fra')
  await world.pass(8)
  hold('fra')
  await world.pass(2)
  repair('fra')
  await world.pass(32)
  expect(world.received).toEqual(['ns2: fra down'])
  expect(world.notifications[0].text).toContain('then run windrose failback web/fra.')
  await world.pass(1000)
  expect(messages()).toEqual(['down page fra'])
})

test('a pool that has awaited failback since yesterday has no clients, so its failure is a ticket', async () => {
  hold('fra', world.time - 86_400 * SECOND)
  await blink(8, 'fra')
  await world.pass(1000)
  await blink(60, 'fra')
  expect(messages()).toEqual(['down ticket fra'])
})

describe('with Alertmanager', () => {
  const firing = () =>
    [...new Map(world.alerts.map((alert) => [JSON.stringify(alert.labels), alert])).values()].filter(
      ({ endsAt }) => !endsAt,
    )
  beforeEach(() => {
    world.target = { ...ALERTMANAGER, ...WAIT }
  })

  test('one alert fires for two sites, and each repetition names both', async () => {
    fail('iad')
    fail('fra')
    await world.pass(100)
    expect(firing().map(({ labels }) => labels.site)).toEqual(['fra'])
    expect(world.alerts.filter(({ annotations }) => !annotations.summary.includes('Also: site iad'))).toEqual([])
    expect(new Set(world.posted.map(({ from }) => from)).size).toBe(3)
  })

  test('an unreliable pool that dies gets its next alert before the first one ends', async () => {
    fail('fra', 'web', { isDown: false, isUnreliable: true })
    await world.pass(60)
    fail('fra')
    for (let i = 0; i < 50; i++) {
      await world.pass(2)
      expect(firing()).not.toEqual([])
    }
    expect(firing()).toMatchObject([{ annotations: { summary: expect.stringContaining('site fra is down') } }])
  })
})

test.each([
  ['its failback', () => [], ['up page fra']],
  ["a person's drain", (held) => [held, DRAIN], ['up page fra']],
  ['the drain of a deploy', (held) => [held, { ...DRAIN, deploy: { sick: [] } }], []],
  ['a partial drain', (held) => [held, { ...DRAIN, percent: 50 }], []],
])('the page of a pool that awaits failback stays open, and after %s gets %j', async (_, change, ends) => {
  fail('fra')
  await world.pass(20)
  hold('fra')
  const [held] = world.overrides
  await world.pass(60)
  repair('fra')
  await world.pass(2000)
  expect(messages()).toEqual(['down page fra'])
  world.overrides = change(held)
  await world.pass(60)
  // A drain that expires wakes nobody.
  world.overrides = world.overrides.slice(0, 1)
  await world.pass(200)
  expect(messages()).toEqual(['down page fra', ...ends])
})

test('a wait for failback that began before the start pages nobody, and keeps an open page open', async () => {
  hold('iad', world.time - SECOND)
  await world.pass(200)
  expect(messages()).toEqual([])
  fail('fra')
  hold('fra')
  await world.pass(20)
  repair('fra')
  await world.pass(20)
  for (const name of world.alive) world.notifiers.set(name, world.start(name))
  await world.pass(600)
  expect(messages()).toEqual(['down page fra'])
})

test.each([
  ['before the page', 30, {}, 'ticket'],
  ['after the page', 5, {}, 'page'],
  ['before the page, and has no other site', 30, NO_ADDRESS, 'page'],
])('a pool that last worked %s makes a message of its own', async (_, seconds, more, severity) => {
  fail('fra', 'api')
  await world.pass(30)
  fail('fra', 'web', { began: { earliest: world.time - seconds * SECOND, latest: world.time } }, more)
  await world.pass(30)
  expect(messages()).toEqual(['down page fra', `down ${severity} fra`])
})

test('a service that a flapping page has named gets a new page when it fails for two minutes at a stretch', async () => {
  await blink(40, 'fra')
  await world.pass(60)
  fail('fra', 'pay')
  await blink(40, 'fra')
  await world.pass(120)
  fail('fra', 'pay')
  await world.pass(118)
  expect(messages()).toHaveLength(3)
  await world.pass(1000)
  expect(messages()).toEqual(['down page fra', 'up page fra', 'down page fra', 'down page fra'])
})

test('a service whose pool a page has only named is paged soon after that page has ended', async () => {
  find('unreliable', 'shop')
  find('requests_failing', 'web')
  await world.pass(60)
  find('requests_failing', 'shop')
  await world.pass(60)
  world.problems = world.problems.filter(({ about }) => about.services[0] === 'shop')
  await world.pass(18)
  expect(messages()).toEqual(['down page requests_failing', 'up page requests_failing', 'down page requests_failing'])
})

test('an old page about an unreliable pool does not hide its death just after a restart', async () => {
  find('pool_unreliable', 'web')
  await world.pass(2000)
  for (const name of world.alive) world.notifiers.set(name, world.start(name))
  await world.pass(10)
  fail('fra')
  await world.pass(20)
  expect(messages()).toEqual(['down page pool_unreliable', 'down page fra'])
})

test('a service that has paged and fails briefly beside a flapping page of its site is no news, unless it stays down', async () => {
  fail('fra', 'pay')
  await blink(40, 'fra')
  await world.pass(60)
  await blink(40, 'fra')
  for (const seconds of [30, 30, 70]) {
    await world.pass(30)
    expect(messages()).toEqual(['down page fra', 'up page fra', 'down page fra'])
    fail('fra', 'pay')
    await world.pass(seconds)
    repair('fra')
  }
  expect(messages()).toHaveLength(4)
})
