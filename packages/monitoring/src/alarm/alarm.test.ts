import { statusHeadline } from '@windrose/messages'
import { openApi, type TestApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

const FRA = '192.0.2.1'
const IAD = '192.0.2.2'
const NEW = '198.51.100.1'
/** Without extra probes, the times of the check are those that the tests count with. */
const REGULAR = CONFIG.replace('timeout: 2s', 'timeout: 2s, fall: 3, when_unreliable: note')
const BASE = `${REGULAR.replace(', "2001:db8::1"', '')}notify: [{ url: "http://127.0.0.1:1" }]\n`
const FED = BASE.replace(`fra: [${FRA}]`, 'fra: []')
let clock: TestClock
let server: ServerFixture
let api: TestApi
let notices = []

async function open(config = BASE) {
  clock = new TestClock()
  notices = []
  const host = { sendNotification: async (_, notice) => void notices.push(notice) }
  server = await openFixture(config, { clock, host })
  api = await openApi(server)
  for (const address of [FRA, IAD]) await server.report(address, Verdict.up)
  // The disk is real, and the server reads its earlier incidents and notices first.
  while (!server.incidents.hasStarted || server.notifier.polledAt < 0) await pass(2)
  await pass(40)
}
afterEach(async () => {
  await api.close()
  await server.close()
})

async function pass(seconds) {
  for (let i = 0; i < seconds; i += 2) {
    await clock.advance(2000)
    await new Promise(setImmediate)
  }
}
const told = () => notices.map(({ kind, status }) => `${kind} ${status}`)
const errors = () => server.fleet.problems.all.filter(({ kind }) => kind === 'answers_failing')
const override = (target, action, more = {}) =>
  api.post('/api/v1/overrides', { target, action, reason: 'test', author: 'alice', ...more })
const share = () =>
  server.metrics.collect().find(({ name }) => name === 'windrose_service_failing_answers_ratio').samples[0].value

async function list(addresses, more = {}) {
  const lists = new Map([['web', addresses.map((address) => ({ address }))]])
  await Promise.all([server.sources.replace({ source: 'asg', site: 'fra', author: 'me', lists, ...more }), pass(4)])
  await pass(4)
}

test('a forced-up endpoint that dies is a note at once, and then an error and a page', async () => {
  await open()
  await override('web/fra', 'up')
  await server.report(FRA, Verdict.down)
  await pass(30)
  expect(statusHeadline(server.status.summary('')).heading).toBe('Some answers have a failing address.')
  expect([errors(), told(), share()]).toEqual([[], [], 1])
  await pass(20)
  expect(statusHeadline(server.status.summary('')).heading).toBe('Users of web get failing answers.')
  expect(notices).toMatchObject([
    {
      severity: 'page',
      text: expect.stringContaining(
        `New: clients of web get addresses that fail their probes: web/fra/${FRA} (forced up by alice). Changed `,
      ),
      harms: [{ kind: 'no_address', service: 'web', clients: 'web', isNew: true }],
    },
  ])
  await server.report(FRA, Verdict.up)
  await pass(2)
  expect(statusHeadline(server.status.summary('')).isHurt).toBe(false)
  await pass(20)
  expect(notices[1].text).toMatch(/^Resolved: clients of web no longer/)
  expect([errors(), told(), share()]).toEqual([[], ['answers_failing down', 'answers_failing up'], 0])
})

test('the alarm pages although the incidents are stuck and the verdicts are frozen', async () => {
  await open()
  jest.spyOn(server.incidents, 'poll').mockReturnValue(undefined)
  jest.spyOn(server.fleet.verdicts, 'step').mockReturnValue([])
  await server.report(FRA, Verdict.down)
  await pass(60)
  expect(told()).toEqual(['answers_failing down'])
})

test('the alarm repeats no open page, but takes over when a forced "up" ends that page', async () => {
  await open()
  for (const address of [FRA, IAD]) await server.report(address, Verdict.down)
  await pass(120)
  expect(errors()).toHaveLength(1)
  expect(new Set(told())).toEqual(new Set(['site_down down']))
  await override('web', 'up')
  await pass(20)
  expect(told().at(-1)).toBe('answers_failing down')
})

test('the recovery from a paged outage sends no alarm', async () => {
  await open()
  for (const verdict of [Verdict.down, Verdict.up]) {
    for (const address of [FRA, IAD]) await server.report(address, verdict)
    await pass(120)
  }
  expect(new Set(told())).toEqual(new Set(['site_down down', 'site_down up']))
})

describe('a drained pool that dies', () => {
  const ALONE = BASE.replace(`iad: [${IAD}]`, 'iad: []')

  test.each([
    ['pages nobody if its clients have left', BASE, []],
    ['is paged if its clients could not leave', ALONE, ['site_down down']],
  ])('a drained pool that dies %s', async (_, config, expected) => {
    await open(config)
    await override('fra', 'drain')
    await pass(4)
    await server.report(FRA, Verdict.down)
    await pass(120)
    expect(told()).toEqual(expected)
  })

  test('an announced outage pages nobody until its time is over', async () => {
    await open(ALONE)
    const made = await override('fra', 'drain', { for: '3m', outage: ['web'] })
    expect(made.json().override.outage).toEqual(['web'])
    await server.report(FRA, Verdict.down)
    await pass(170)
    expect([errors(), told()]).toEqual([[], []])
    await pass(60)
    expect(errors()).toHaveLength(1)
    expect(told()).toEqual(['site_down down'])
  })

  test.each([
    [{ outage: ['web'] }, 'must end'],
    [{ outage: ['plain'], for: '1h' }, 'does not affect: name one of web'],
    [{ outage: [], for: '1h' }, 'outage'],
    [{ outage: Array(101).fill('web'), for: '1h' }, '100'],
  ])('wrong announcement %# is refused', async (more, problem) => {
    await open()
    const response = await override('web/fra', 'drain', more)
    expect([response.statusCode, response.json().detail]).toEqual([400, expect.stringContaining(problem)])
  })
})

test.each([
  ['a new name pages nobody', 'www: web, next: green', []],
  ['a name that was served is paged', 'www: green', ['answers_failing down']],
])('a service that has never worked behind %s', async (_, steer, expected) => {
  await open()
  const green = `services:\n  green: { policy: all, checks: [tcp], pools: { fra: [${NEW}] } }`
  server.writeConfig(BASE.replace('services:', green).replace('www: web', steer))
  await api.post('/api/v1/reload')
  await server.report(NEW, Verdict.unknown)
  await pass(120)
  expect(told()).toEqual(expected)
})

test.each([
  ['is paged', 0, ['site_down down']],
  ['is a new start if it was empty for long', 400, []],
])('a pool that gets only addresses that never work %s', async (_, emptySeconds, expected) => {
  await open(FED)
  await list([FRA])
  await list([], { isForced: true })
  await pass(emptySeconds)
  await list([NEW])
  await server.report(NEW, Verdict.unknown)
  await pass(30)
  expect(told()).toEqual(expected)
})

test.each([
  [
    'is paged after half of the grace period',
    FED.replace(`iad: [${IAD}]`, 'iad: []'),
    ['dropped_endpoints_answered down'],
  ],
  ['pages nobody if another site serves', FED, []],
])('an empty list %s', async (_, config, expected) => {
  await open(config)
  await list([FRA])
  await list([])
  await pass(130)
  expect(notices).toMatchObject([{ kind: 'source_failing', severity: 'ticket' }])
  await pass(30)
  expect(told().slice(1)).toEqual(expected)
})

test('clients that always get one dead address are paged for, but not if each address is dead only for a while', async () => {
  const addresses = [FRA, NEW, '198.51.100.2', '198.51.100.3']
  await open(BASE.replace('[fra, iad] }]', '[fra, iad] }, consistent]').replace(`[${FRA}]`, `[${addresses}]`))
  for (const address of addresses) await server.report(address, Verdict.up)
  await override('web', 'up')
  const fail = async (address, seconds) => {
    await server.report(address, Verdict.down)
    await pass(seconds)
    await server.report(address, Verdict.up)
  }
  for (const address of addresses) await fail(address, 30)
  expect(told()).toEqual([])
  await fail(FRA, 30)
  await pass(4)
  await fail(FRA, 30)
  await pass(20)
  // By now a quarter of all requests has failed for three minutes (A9).
  expect(told()).toEqual(['requests_failing down', 'answers_failing down', 'answers_failing up'])
  expect(notices[1].text).toMatch(/^New: some clients of web get addresses/)
})

test('an announcement ends the alarm of a check that is wrong', async () => {
  await open()
  await override('web', 'up')
  await server.report(FRA, Verdict.down)
  await pass(60)
  await override('web', 'up', { for: '2h', outage: ['web'] })
  await pass(10)
  expect(told()).toEqual(['answers_failing down', 'answers_failing up'])
})

test('the error about dead endpoints outlasts their removal, until the service is forced down', async () => {
  await open(FED.replace(`iad: [${IAD}]`, 'iad: []'))
  await list([FRA])
  await server.report(FRA, Verdict.down)
  await pass(10)
  await list([])
  await pass(60)
  expect(errors()).toMatchObject([{ message: 'clients of web get no address' }])
  await override('web', 'down')
  await pass(4)
  expect(errors()).toEqual([])
})

test('the page about an idle standby does not say that users may get errors', async () => {
  await open()
  await server.report(IAD, Verdict.down)
  await pass(10)
  expect(notices[0].text).toMatch(/^New: site iad is down .* It had no users\./)
})

test('a thousand services that lose their last address within a minute make at most five messages', async () => {
  const names = Array.from({ length: 1000 }, (_, i) => `s${i}`)
  const addresses = Array.from({ length: 10 }, (_, i) => `198.51.100.${i}`)
  const services = names.map(
    (name, i) => `  ${name}: { policy: all, checks: [tcp], pools: { fra: [${addresses[i % 10]}] } }`,
  )
  await open(
    BASE.replace('services:', ['services:', ...services].join('\n')).replace(
      'www: web',
      names.map((name) => `${name}: ${name}`).join(', '),
    ),
  )
  for (const address of addresses) await server.report(address, Verdict.up)
  await override('fra', 'up')
  for (const address of addresses) {
    await server.report(address, Verdict.down)
    await pass(6)
  }
  await pass(120)
  expect(notices.length).toBeLessThanOrEqual(5)
  expect(notices.at(-1).harms).toHaveLength(1000)
})
