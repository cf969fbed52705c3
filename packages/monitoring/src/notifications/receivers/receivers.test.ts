import { createHash } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { AUTHORIZED, openApi, type TestApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture, startAgain } from '@windrose/server/testing/server'
import fc from 'fast-check'
import { SharedMemory } from '../../../../store/src/testing/memory-store.ts'
import { TestClock } from '../../../../system/src/testing/test-clock.ts'
import { openStandIn, ROUTING_KEY } from '../../testing/stand-in-receivers.ts'
import { readFaults } from './receiver-problems.ts'
import { Receivers, receiverName } from './receivers.ts'

const PATH = '/api/v1/notify/test'
const HOOK = '{ url: "URL/hooks/top-secret" }'
const PAGERDUTY = '{ url: "URL/v2/enqueue", format: pagerduty, routing_key_file: key }'
const ALERTMANAGER = '{ url: "URL", format: alertmanager }'
const TEAMS = '{ url: "URL/teams", format: teams }'

let standIn: Awaited<ReturnType<typeof openStandIn>>
let server: ServerFixture
let api: TestApi
let memory: SharedMemory
let clock: TestClock
beforeEach(async () => {
  standIn = await openStandIn()
  memory = new SharedMemory()
  clock = new TestClock()
  server = await openFixture(CONFIG, { memory, clock })
  api = await openApi(server)
  write('key', `${ROUTING_KEY}\n`)
})
afterEach(async () => {
  await api.close()
  await server.close()
  standIn.close()
})

const write = (name: string, text: string) => writeFileSync(join(server.directory, name), text, { mode: 0o700 })
const targets = () => server.served.current.compiled.configuration.notify
const runTest = async (input = {}) => (await api.post(PATH, input)).json().receivers
const problems = ({ fleet } = server) =>
  fleet.problems.all.filter(({ kind }) => kind === 'receiver_unusable').map(({ message }) => message)

async function until(isTrue: () => boolean): Promise<void> {
  while (!isTrue()) await setImmediate()
}

async function configure(...entries: string[]): Promise<void> {
  server.writeConfig(`${CONFIG}notify: [${entries.join(', ').replaceAll('URL', standIn.url)}]`)
  await server.reloader.reload('api')
  expect(targets()).toHaveLength(entries.length)
}

function send(
  status: string,
  update: number,
  { text = 'fra is down', target = targets()[0], alerts } = {},
): Promise<void> {
  const at = '2020-01-01T00:00:00Z'
  const incident = { id: 'fra-1', downAt: at, upAt: status === 'up' ? at : null }
  const notification = {
    status,
    kind: 'site_down',
    subject: 'fra',
    severity: 'page',
    update,
    text,
    link: 'https://ns1.example.com/',
    incident,
    alerts,
  }
  return new Receivers(server).send(target, notification, {})
}

describe('formats', () => {
  test('each update opens a new alert in PagerDuty, and the end resolves all', async () => {
    await configure(PAGERDUTY)
    const seen = new Set()
    for (let update = 0; update < 13; update++) {
      await send('down', update)
      for (const key of standIn.open) seen.add(key)
      expect([seen.size, standIn.open.size]).toEqual([update + 1, update + 1])
    }
    await send('up', 12, { alerts: { firing: [], ended: [...Array(13).keys()].map((update) => ({ update })) } })
    expect(standIn.open.size).toBe(0)
  })

  test('Alertmanager gets the first alert with its usual labels beside those of the updates, and the end of all', async () => {
    await configure(ALERTMANAGER)
    const both = [0, 1].map((update) => ({ update, text: 'fra is down' }))
    await send('down', 1, { alerts: { firing: both, ended: [] } })
    await send('up', 1, { alerts: { firing: [], ended: both } })
    const [second, end] = standIn.bodies
    const labels = { alertname: 'WindroseIncident', site: 'fra', namespace: 'default', severity: 'page' }
    expect(second.map((alert) => alert.labels)).toEqual([labels, { ...labels, update: '1' }])
    expect(end).toMatchObject(second.map((alert) => ({ labels: alert.labels, endsAt: expect.any(String) })))
  })

  test('receivers of different services at one address have alerts of their own', async () => {
    await configure(
      ...[PAGERDUTY, ALERTMANAGER].flatMap((receiver) => [receiver, receiver.replace('{', '{ services: [web],')]),
    )
    for (const target of targets()) await send('down', 0, { target })
    expect(standIn.open.size).toBe(2)
    expect(standIn.bodies.slice(2).map(([{ labels }]) => labels.services)).toEqual([undefined, 'web'])
    expect(new Set(targets().map(receiverName)).size).toBe(4)
  })

  test('a text of any length fits PagerDuty and Teams, and one of 1,500 characters arrives whole', async () => {
    await configure(PAGERDUTY, TEAMS)
    const usual = '[a](b) *c*'.repeat(150)
    for (const text of [usual, '🔥'.repeat(200_000), '\u0001'.repeat(200_000)])
      for (const target of targets()) await send('down', 0, { text, target })
    for (const body of standIn.bodies.slice(0, 2)) expect(JSON.stringify(body)).toContain(usual)
    expect(standIn.bodies[2].payload.summary).toBe(`${'🔥'.repeat(255)}...`)
  })

  test('a receiver keeps its name for ever, whatever its files hold', async () => {
    write('url', standIn.url)
    await configure('{ url_file: url, format: alertmanager, labels: { a: b }, ca_file: key }', HOOK, '{ command: sh }')
    const earlier = [
      `{"kind":"url","format":"alertmanager","urlFile":"${server.directory}/url"}`,
      `{"kind":"url","format":"json","url":"${standIn.url}/hooks/top-secret"}`,
      '{"kind":"command","command":"sh"}',
    ]
    expect(targets().map(receiverName)).toEqual(
      earlier.map((text) => createHash('sha256').update(text).digest('hex').slice(0, 8)),
    )
  })
})

describe('the test of receivers', () => {
  test('every receiver gets a marked message and its end, and no incident opens', async () => {
    await configure(HOOK, PAGERDUTY, ALERTMANAGER, TEAMS)
    expect(await runTest()).toMatchObject(Array(4).fill({ result: 'accepted', reason: null }))
    const text = expect.stringMatching(/^TEST/)
    expect(standIn.bodies.filter(({ kind }) => kind === 'test')).toMatchObject([
      { status: 'down', text },
      { status: 'up', text },
    ])
    expect(standIn.bodies.findLast(Array.isArray)).toMatchObject([
      { labels: { alertname: 'WindroseTest' }, endsAt: expect.any(String) },
    ])
    expect([standIn.bodies.length, standIn.open.size]).toEqual([8, 0])
    expect((await api.get('/api/v1/incidents')).json().incidents).toEqual([])
  })

  test('a command runs only if the caller asks for that', async () => {
    write('page', '#!/bin/sh\ncat >> "$0.read"\n')
    await configure('{ command: ./page }', '{ command: ./missing }')
    const file = join(server.directory, 'page.read')
    expect(await runTest()).toMatchObject([{ result: 'skipped' }, { result: 'failed' }])
    expect(existsSync(file)).toBe(false)
    expect(await runTest({ commands: true })).toMatchObject([{ result: 'accepted' }, { result: 'failed' }])
    expect(readFileSync(file, 'utf8')).toContain('"kind":"test"')
  })

  test('a held alert refuses a second test, and is resolved when its caller leaves', async () => {
    await configure(PAGERDUTY)
    const caller = new AbortController()
    const headers = { ...AUTHORIZED, 'content-type': 'application/json' }
    api.call('POST', PATH, headers, '{"holdSeconds":300}', caller.signal).catch(() => undefined)
    await standIn.next()
    expect((await api.post(PATH, {})).statusCode).toBe(409)
    expect(standIn.open.size).toBe(1)
    caller.abort()
    await standIn.next()
    expect(standIn.open.size).toBe(0)
  })

  test('a test whose end is refused says so, without the routing key', async () => {
    await configure(PAGERDUTY)
    standIn.refuses = (body) => body.event_action === 'resolve'
    expect((await runTest())[0].reason).toMatch(/resolve it by hand: status 400: cannot POST \*\*\* \*\*\*$/)
  })

  test('a test needs an administrator, and is held for five minutes at most', async () => {
    expect(
      (await api.call('POST', PATH, { ...AUTHORIZED, authorization: 'Bearer token-of-an-operator' })).statusCode,
    ).toBe(403)
    expect((await api.post(PATH, { holdSeconds: 301 })).statusCode).toBe(400)
  })
})

describe('problems', () => {
  const UNUSABLE = [
    ['{ url_file: missing }', 'no such file'],
    ['{ url_file: empty }', 'the file is empty'],
    ['{ url_file: key }', 'invalid URL'],
    ['{ url_file: two }', 'white space in line 2'],
    ['{ url: "https://127.0.0.1:1", ca_file: . }', 'cannot read'],
    ['{ url: "https://127.0.0.1:2", ca_file: key }', 'no valid certificate'],
    [PAGERDUTY.replace(': key', ': gslb.zone'), 'invalid routing key'],
    ['{ command: no-such-pager }', 'PATH'],
    ['{ command: ./gslb.zone }', 'cannot run'],
    ['{ command: ./state }', 'not a file'],
  ]

  test('each file or command that cannot be used is a problem before any notification is sent', async () => {
    write('empty', '\n')
    write('two', `${standIn.url}/old\n${standIn.url}/new\n`)
    await configure('{ command: sh }', ...UNUSABLE.map(([entry]) => entry))
    await until(() => problems().length > 0)
    expect(problems()).toEqual(UNUSABLE.map(([, reason]) => expect.stringContaining(reason)))
    expect(JSON.stringify(server.lines)).not.toContain(ROUTING_KEY)
  })

  test('a receiver of a service that does not exist is a problem until it is corrected, also if it accepts a test', async () => {
    await configure(HOOK, HOOK.replace('{', '{ services: [web, wbe],'))
    const name = `${new URL(standIn.url).host} #2`
    expect((await runTest())[1]).toMatchObject({ receiver: name, result: 'accepted' })
    expect(problems()).toEqual([
      `fra/ns1 cannot notify ${name}: no service matches "wbe" in "services" of the receiver`,
    ])
    await configure(HOOK, HOOK.replace('{', '{ services: ["w*"],'))
    await until(() => problems().length === 0)
  })

  test('a repaired file ends its problem without a reload', async () => {
    await configure('{ url_file: url }')
    await until(() => problems().length > 0)
    write('url', standIn.url)
    await clock.advance(10_000)
    await until(() => problems().length === 0)
    expect(server.lines).toContainEqual(expect.objectContaining({ event: 'receiver_unusable_resolved' }))
  })

  test('a refusal is a problem on every server and after a restart, until a message gets through', async () => {
    await configure(HOOK)
    const other = await openFixture(CONFIG, { memory, name: 'ns2', clock })
    const exchange = async () => {
      for (let beat = 0; beat < 4; beat++) {
        await clock.advance(2000)
        for (const { fleet } of [server, other]) await fleet.beat()
      }
    }
    standIn.refuses = () => true
    expect(await runTest()).toMatchObject([{ result: 'failed', reason: 'status 400: cannot POST ***' }])
    await exchange()
    const expected = [`fra/ns1 cannot notify ${new URL(standIn.url).host}: the last notification failed: status 400`]
    expect([problems(), problems(other)]).toEqual([expected, expected])
    await until(() => existsSync(join(server.stateDir, 'receivers.json')))
    const again = startAgain({ ...server, host: { ...server.host, openStores: () => [] } })
    expect(problems(again)).toEqual(expected)
    await again.lifecycle.stop()
    standIn.refuses = () => false
    await runTest()
    await exchange()
    expect([problems(), problems(other)]).toEqual([[], []])
    await other.close()
  })

  test('a server that is cut off does not blame its receiver', async () => {
    await configure(HOOK)
    standIn.refuses = () => true
    server.fleet.prober.isCut = true
    expect(await runTest()).toMatchObject([{ result: 'failed' }])
    expect(problems()).toEqual([])
  })

  test('whatever another server publishes becomes a limited number of single lines', async () => {
    const faults = fc.dictionary(
      fc.stringMatching(/^[0-9a-f]{8}$/),
      fc.oneof(fc.jsonValue(), fc.string({ unit: 'binary-ascii' })),
    )
    await fc.assert(
      fc.property(fc.oneof(fc.jsonValue(), faults), (body) =>
        [...readFaults(body).values()].every((text) => /^\P{Cc}{0,1000}$/u.test(text)),
      ),
    )
    expect(readFaults(Object.fromEntries(Array.from({ length: 101 }, (_, i) => [10_000_000 + i, 'x']))).size).toBe(100)
  })
})
