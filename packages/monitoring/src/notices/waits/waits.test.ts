import { drainAfterFall } from '@windrose/overrides'
import { ALERTMANAGER, failed, HOOK, SECOND, World } from '../../testing/paging-world.ts'
import { harmKey } from '../harms.ts'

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
  world.notices.map(({ status, severity, subject, kind }) => `${status} ${severity} ${subject || kind}`)
const NO_ADDRESS = { unserved: [{ clients: 'web', groups: ['ipv4 '], isCause: true, seenAt: 0, began: {} }] }

function hold(site, createdAt = world.time) {
  world.overrides = [drainAfterFall({ service: 'web', site }, { made: new Map(), cleared: new Map() }, createdAt)]
}

function find(kind, service, more = {}) {
  const finding = { key: harmKey(service, 'partial', kind), kind: 'partial', service, clients: service, isDue: true }
  world.findings = new Map(world.findings).set(`${kind}:`, [
    { ...finding, message: kind, about: { services: [service] }, ...more },
  ])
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
  expect(world.notices[2].text).toContain('flapping')
  await world.pass(900)
  expect(messages().at(-1)).toBe('up page iad')
})

test('sites that fail within the wait share one page, which names them and is in their reports', async () => {
  fail('fra')
  await world.pass(8)
  fail('iad')
  await world.pass(3000)
  expect(messages()).toEqual(['down page fra'])
  expect(world.notices[0].text).toContain('Also: site iad is down for web: timeout.')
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
  expect(world.notices.map(({ text }) => text)).toEqual([
    expect.stringMatching(/^New: no healthy address for web; site fra.* Also: /),
  ])
})

test('a site that a page only lists pages itself for clients without an address', async () => {
  for (const site of ['a', 'b', 'c', 'd', 'e'])
    fail(site, site, {}, { unserved: [{ ...NO_ADDRESS.unserved[0], clients: site }] })
  await world.pass(200)
  expect(messages()).toEqual(['down page e', 'down page a'])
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
  ['a failover', {}, 800],
  ['an outage', NO_ADDRESS, 130],
])('%s that has shared a page, returns and then lasts is paged in the end', async (_, more, quietSeconds) => {
  fail('iad', 'web', {}, more)
  fail('fra', 'api', {}, more)
  await world.pass(40)
  repair('iad')
  await world.pass(20)
  fail('iad', 'web', {}, more)
  await world.pass(quietSeconds)
  expect(messages()).toEqual(['down page fra'])
  await world.pass(quietSeconds / 8)
  expect(messages()).toEqual(['down page fra', 'down page iad'])
})

test('the first loss of all addresses does not flap because requests failed ten minutes before', async () => {
  find('requests_failing', 'web')
  await world.pass(60)
  world.findings = new Map()
  await world.pass(600)
  fail('fra', 'web', {}, NO_ADDRESS)
  await world.pass(20)
  expect(world.notices.at(-1).text).toBe('New: no healthy address for web; site fra is down for web: timeout.')
})

test('the unreliable pools of a site page unless a page stands for all their services', async () => {
  find('requests_failing', 'web')
  await world.pass(60)
  find('pool_unreliable', 'web')
  await world.pass(60)
  expect(messages()).toEqual(['down page requests_failing'])
  const [first] = world.findings.get('pool_unreliable:')
  world.findings.set('pool_unreliable:', [first, { ...first, service: 'api' }])
  await world.pass(20)
  expect(messages()).toEqual(['down page requests_failing', 'down page pool_unreliable'])
})

test('a pool that has shared a page gets its own when it begins to await failback', async () => {
  fail('iad')
  fail('fra', 'api')
  await world.pass(20)
  hold('iad')
  await world.pass(6)
  expect(messages()).toEqual(['down page fra', 'down page iad'])
})

test('a site that has shared a page gets its own when the receiver loses the key', async () => {
  fail('iad')
  fail('fra')
  await world.pass(60)
  world.target = HOOK
  await world.pass(40)
  expect(messages()).toEqual(['down page fra', 'down page iad'])
})

test('sites that are due at the same moment get one page, with a short text', async () => {
  for (const site of ['a', 'b', 'c', 'd', 'e', 'f']) fail(site)
  await world.pass(200)
  expect(messages()).toEqual(['down page f'])
  expect(world.notices[0].text).toMatch(/site c is down for web: timeout\. Also affected: b, a\.$/)
})

test('a site that outlasts the page that it has shared gets its own, also beside an open ticket', async () => {
  fail('iad', 'wiki', { isIdle: true })
  await world.pass(60)
  fail('fra')
  await world.pass(4)
  fail('iad')
  await world.pass(60)
  repair('fra')
  await world.pass(56)
  expect(messages()).toEqual(['down ticket iad', 'down page fra', 'up page fra', 'down page iad'])
  expect(world.notices[3].text).not.toContain('flapping')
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
  world.groundsByKind = { site_down: { kind: 'outdated', seenFrom: [] } }
  fail('fra')
  find('requests_failing', 'api')
  await world.pass(140)
  expect(messages()).toEqual(['down page requests_failing', 'down page fra'])
  expect(world.notices[0].text).not.toContain('Also')
})

test('an alarm does not wait, and speaks for the site whose harm still does', async () => {
  world.target = { ...HOOK, pageAfterMs: 120 * SECOND }
  fail('fra')
  await world.pass(40)
  find('requests_failing', 'web')
  await world.pass(2)
  expect(messages()).toEqual(['down page requests_failing'])
  await world.pass(300)
  expect(world.notices.map(({ text }) => text)).toEqual([expect.stringContaining('Also: site fra is down for web')])
})

test('a page about errors stands for the pools whose probes fail already', async () => {
  world.suspects = ['web/fra', 'api/iad']
  find('pool_unreliable', 'web', { clients: 'web/fra' })
  await world.pass(60)
  expect(world.notices[0].text).toMatch(/Some probes also fail for api\/iad\.$/)
  fail('iad', 'api')
  find('requests_failing', 'api')
  await world.pass(800)
  expect(messages()).toEqual(['down page pool_unreliable'])
  await world.pass(200)
  expect(messages()).toEqual(['down page pool_unreliable', 'down page requests_failing'])
})

test('a page about a failover stands for no other pool whose probes fail', async () => {
  world.suspects = ['api/iad']
  fail('fra')
  await world.pass(60)
  find('requests_failing', 'api')
  await world.pass(4)
  expect(messages()).toEqual(['down page fra', 'down page requests_failing'])
})

test('a receiver for some services is told of no other pool', async () => {
  world.target = { ...HOOK, ...WAIT, services: ['web'] }
  world.suspects = ['api/iad']
  fail('iad', 'api')
  find('pool_unreliable', 'web')
  await world.pass(60)
  expect(world.notices.map(({ text }) => text)).toEqual(['New: pool_unreliable.'])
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
  world.grounds = { kind: 'outdated', seenFrom: [] }
  await world.pass(24)
  expect(world.received).toEqual(['ns2: fra down'])
  expect(world.notices[0].text).toContain('Clients do not return until you run windrose failback for web/fra.')
  await world.pass(100)
  expect(messages()).toEqual(['down page fra', 'up page fra'])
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

  test('an alert ends with its own harm, although its site has one that shares another page', async () => {
    fail('iad')
    fail('fra')
    await world.pass(60)
    fail('iad', 'api')
    await world.pass(60)
    expect(firing()).toHaveLength(2)
    repair('iad', 'api')
    await world.pass(60)
    expect(firing().map(({ labels }) => labels.site)).toEqual(['fra'])
  })

  test('the alert of an unreliable pool keeps firing when the pool dies', async () => {
    fail('fra', 'web', { isDown: false, isUnreliable: true })
    await world.pass(60)
    fail('fra')
    await world.pass(300)
    expect(firing()).toMatchObject([{ annotations: { summary: expect.stringContaining('site fra is down') } }])
    expect(world.alerts.filter(({ endsAt, labels }) => endsAt || labels.update)).toEqual([])
  })
})

test('the resolution names a pool that has begun to await failback since its page', async () => {
  fail('fra')
  await world.pass(20)
  hold('fra')
  await world.pass(60)
  repair('fra')
  await world.pass(4)
  expect(messages()).toEqual(['down page fra', 'up page fra'])
  expect(world.notices[1].text).toContain('until you run windrose failback for web/fra.')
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

test('a page that is open only because one service flaps does not delay the new outage of another', async () => {
  await blink(40, 'fra')
  await world.pass(60)
  fail('fra', 'pay')
  await blink(40, 'fra')
  await world.pass(120)
  fail('fra', 'pay')
  await world.pass(20)
  expect(messages()).toEqual(['down page fra', 'up page fra', 'down page fra', 'down page fra'])
})
