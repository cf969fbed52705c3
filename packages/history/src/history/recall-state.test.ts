import { copyFileSync, rmSync, utimesSync } from 'node:fs'
import { join } from 'node:path'
import type { ExplanationBody } from '@windrose/api'
import { formatClientCode, readAddress } from '@windrose/ip'
import { openApi, type TestApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

let server: ServerFixture
let api: TestApi
let clock: TestClock
const skip = (ms: number): void => clock.setWall(clock.wallMs() + ms)

beforeEach(async () => {
  clock = new TestClock()
  server = await openFixture(CONFIG, { clock })
  api = await openApi(server)
})
afterEach(async () => {
  await api.close()
  await server.close()
})

const answeredAt = async (query: string): Promise<ExplanationBody> =>
  (await api.get(`/api/v1/explain?name=www.gslb.example.com&${query}`)).json()

test('a past answer is explained with the verdicts and overrides of that time', async () => {
  const times: string[] = []
  const pass = (): void => {
    times.push(new Date(clock.wallMs() + 10_000).toISOString())
    skip(20_000)
  }
  for (const address of ['192.0.2.1', '192.0.2.2']) await server.report(address, Verdict.up)
  pass()
  await server.report('192.0.2.1', Verdict.down)
  pass()
  await server.report('192.0.2.1', Verdict.up)
  await api.post('/api/v1/overrides', { target: 'fra', action: 'drain', reason: 'update', author: 'alice' })
  pass()
  await api.clear('fra')
  pass()
  const answers = await Promise.all(
    times.map(async (at) => (await answeredAt(`client=192.0.2.0/24&at=${at}`)).response.answers),
  )
  expect(answers.map(([record]) => record!.split(' ').at(-1))).toEqual([
    '192.0.2.1',
    '192.0.2.2',
    '192.0.2.2',
    '192.0.2.1',
  ])

  const prefix = { address: readAddress('81.2.69.0')!, length: 24 }
  const code = formatClientCode({ at: Date.parse(times[1]!), prefix, isResolver: false })
  const { question, response, past } = await answeredAt(`code=${code}`)
  expect([question.client, response.answers[0]!.endsWith(' 192.0.2.2')]).toEqual(['81.2.69.0/24', true])
  expect(Date.parse(times[1]!) - Date.parse(past!.at)).toBeLessThan(1000)
  expect(past!.notes).toEqual([])
})

test('a past answer is explained with a drain under the name that its site had then', async () => {
  for (const address of ['192.0.2.1', '192.0.2.2']) await server.report(address, Verdict.up)
  await api.post('/api/v1/overrides', { target: 'fra', action: 'drain', reason: 'update', author: 'alice' })
  const times: string[] = []
  for (const site of ['fra', 'muc', 'fra']) {
    server.writeConfig(CONFIG.replaceAll('fra', site))
    await api.post('/api/v1/reload')
    times.push(new Date(clock.wallMs() + 10_000).toISOString())
    skip(20_000)
  }
  await api.clear('fra')
  const answers = await Promise.all(times.map((at) => answeredAt(`client=192.0.2.0/24&at=${at}`)))
  expect(answers.map(({ response }) => response.answers[0]!.split(' ').at(-1))).toEqual(Array(3).fill('192.0.2.2'))
})

test('a past answer is explained with the configuration, endpoints and networks of that time', async () => {
  const until = `${new Date(clock.wallMs() + 120_000).toISOString().slice(0, 16)}Z`
  const office = `geo: { networks: [{ prefix: 81.2.69.0/24, sites: [iad], until: ${until} }], `
  const nearest = CONFIG.replace('policy: [{ failover: [fra, iad] }]', 'policy: nearest')
  for (const address of ['192.0.2.1', '192.0.2.2']) await server.report(address, Verdict.up)
  const times: string[] = []
  for (const config of [nearest.replace('geo: { ', office), nearest.replace('iad: [192.0.2.2]', 'iad: [192.0.2.9]')]) {
    server.writeConfig(config)
    expect((await api.post('/api/v1/reload')).json()).toMatchObject({ changed: true })
    times.push(new Date(clock.wallMs() + 10_000).toISOString())
    skip(120_000)
  }
  await server.report('192.0.2.1', Verdict.down)
  const answers = await Promise.all(times.map((at) => answeredAt(`client=81.2.69.0/24&at=${at}`)))
  expect(answers.map(({ response }) => response.answers[0]!.split(' ').at(-1))).toEqual(['192.0.2.2', '192.0.2.1'])
  expect(answers.map(({ past }) => past!.notes)).toEqual([[], []])
  expect(answers[0]!.names[0]!.clientClass!.rule).toMatchObject({ prefix: '81.2.69.0/24' })
})

test('an explanation of the past names the round trips, alias and geo database that decided on it and were not kept', async () => {
  const database = join(server.directory, 'places.mmdb')
  copyFileSync(join(__dirname, '../../../../geo-data/test.mmdb'), database)
  const replaceDatabase = (at: number): void => utimesSync(database, at / 1000, at / 1000)
  replaceDatabase(clock.wallMs() - 60_000)
  server.writeConfig(
    CONFIG.replace(/geo: .*/, 'geo: { databases: [places.mmdb] }')
      .replace('policy: [{ failover: [fra, iad] }]', 'policy: latency')
      .replace('policy: [{ failover: [fra, sin] }]', 'policy: weighted')
      .replace('fra: [192.0.2.3]', 'fra: [{ alias: lb.example.net }]'),
  )
  expect((await api.post('/api/v1/reload')).json()).toMatchObject({ changed: true })
  const at = new Date(clock.wallMs() + 10_000).toISOString()
  skip(60_000)
  const notesOn = async (name: string): Promise<readonly string[]> =>
    (await api.get(`/api/v1/explain?name=${name}.gslb.example.com&client=81.2.69.0/24&at=${at}`)).json().past.notes
  const roundTrips = 'the round trips for the service web are the current ones'
  const alias = 'the addresses of the alias lb.example.net are the current ones'
  expect([await notesOn('www'), await notesOn('plain'), await notesOn('static')]).toEqual([[roundTrips], [alias], []])
  replaceDatabase(clock.wallMs())
  const replaced = 'the geo database places.mmdb has been replaced since: using the current one'
  expect([await notesOn('www'), await notesOn('plain')]).toEqual([[roundTrips, replaced], [alias]])
})

test('a server that was not reloaded for weeks knows its configuration at every time of the last week', async () => {
  for (let day = 0; day < 20; day++) {
    skip(86_400_000)
    await clock.advance(10_000)
  }
  const earlier = new Date(clock.wallMs() - 6 * 86_400_000).toISOString()
  // Its clock has jumped over that time, as that of a suspended machine does.
  expect((await answeredAt(`at=${earlier}`)).past!.notes).toEqual([expect.stringContaining('was not running')])
})

test('an explanation of the past names what is unknown', async () => {
  const before = new Date(clock.wallMs()).toISOString()
  skip(60_000)
  server.writeConfig(CONFIG.replace('ttl: 60s', 'ttl: 20s'))
  await api.post('/api/v1/reload')
  await server.history.flush()
  rmSync(join(server.stateDir, 'history/configurations'), { recursive: true })
  expect((await answeredAt(`at=${before}`)).past!.notes).toEqual([
    expect.stringMatching(/^the configuration was \w+ at that time, and its files were not kept/),
  ])
  const earlier = new Date(clock.wallMs() - 3_600_000).toISOString()
  expect((await answeredAt(`at=${earlier}`)).past!.notes).toEqual([
    expect.stringMatching(/^this server has no history/),
  ])
  expect(await answeredAt('at=2020-01-01T00:00:00Z')).toMatchObject({ status: 400 })
  expect(await answeredAt('code=K7QM')).toMatchObject({
    status: 400,
    detail: expect.stringContaining('a code from the whoami record'),
  })
})

test('an explanation of the past says that it does not know the result of a flapping endpoint', async () => {
  for (const verdict of [Verdict.up, Verdict.down, Verdict.up, Verdict.down]) await server.report('192.0.2.1', verdict)
  const at = new Date(clock.wallMs() + 1000).toISOString()
  skip(10_000)
  expect((await answeredAt(`at=${at}`)).past!.notes).toEqual([expect.stringContaining('192.0.2.1 was flapping')])
})

test('an answer of a time whose record has no format is explained with the defaults of then', async () => {
  await api.close()
  await server.close()
  server = await openFixture(
    CONFIG.replace('fra: [192.0.2.3]', 'fra: [192.0.2.3, { address: 192.0.2.5, weight: 9 }]'),
    {
      clock,
    },
  )
  api = await openApi(server)
  const { revision } = server.served.current.compiled.configuration
  const sizes = []
  for (const line of [{}, { filesFormat: 2 }]) {
    skip(20_000)
    server.history.files.add({ kind: 'served', at: clock.wallMs(), revision, ...line })
    skip(20_000)
    const at = new Date(clock.wallMs() - 10_000).toISOString()
    const { response } = (await api.get(`/api/v1/explain?name=plain.gslb.example.com&at=${at}`)).json()
    sizes.push(response.answers.length)
  }
  expect(sizes).toEqual([2, 1])
})
