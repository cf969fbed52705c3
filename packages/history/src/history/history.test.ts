import type { AuditBody, LoadHistoryBody } from '@windrose/api'
import type { TransitionsBody } from '@windrose/api/routes/history'
import { openApi, type TestApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

let server: ServerFixture
let api: TestApi
let clock: TestClock
beforeEach(async () => {
  clock = new TestClock()
  server = await openFixture(CONFIG, { clock })
  api = await openApi(server)
})
afterEach(async () => {
  await api.close()
  await server.close()
})

test('the audit shows who made and cleared overrides, and who loaded which configuration with which changes', async () => {
  await clock.advance(1)
  await api.post('/api/v1/overrides', { target: 'fra', action: 'drain', reason: 'update', author: 'alice' })
  await clock.advance(1)
  await api.clear('fra?by=bob')
  await clock.advance(1)
  server.writeConfig(CONFIG.replace('ttl: 60s', 'ttl: 20s'))
  await api.post('/api/v1/reload')
  await clock.advance(1)
  server.writeConfig('listen: nowhere')
  await api.post('/api/v1/reload')
  const { actions } = (await api.get('/api/v1/audit')).json() as AuditBody
  expect(actions).toMatchObject([
    { kind: 'configuration', by: 'administrator', error: expect.stringContaining('error') },
    {
      kind: 'configuration',
      server: 'fra/ns1',
      by: 'administrator',
      changes: ['services.plain.ttl is 20s, was 60s'],
      error: null,
    },
    { kind: 'override', action: 'cleared', by: 'bob', override: { target: 'site:fra' } },
    { kind: 'override', action: 'made', by: 'alice', override: { reason: 'update' } },
    { kind: 'configuration', by: 'start', changes: [], error: null },
  ])
  const [, second] = actions
  const later = (await api.get(`/api/v1/audit?from=${second!.at}`)).json() as AuditBody
  expect(later.actions).toEqual(actions.slice(0, 2))
  expect((await api.get('/api/v1/audit?from=yesterday')).json()).toMatchObject({ status: 400 })
})

test('transitions of a past period come from the history, with their original sequence numbers', async () => {
  for (const verdict of [Verdict.up, Verdict.down]) await server.report('192.0.2.1', verdict)
  const latest = (await api.get('/api/v1/transitions')).json() as TransitionsBody
  expect(latest.transitions.map(({ to }) => to)).toEqual(['down', 'up'])
  expect((await api.get('/api/v1/transitions?from=2020-01-01T00:00:00Z')).json()).toEqual(latest)
  expect((await api.get('/api/v1/transitions?to=2020-01-01T00:00:00Z')).json()).toEqual({ transitions: [] })
})

test('loads are listed in steps of five minutes, with gaps for times when the server did not run', async () => {
  const at = Math.floor(clock.wallMs() / 300_000) * 300_000 - 1_200_000
  const load = (step: number, answers: number) => ({
    kind: 'load',
    at: at + step * 300_000,
    answers: { fra: answers },
    load: {},
  })
  for (const line of [load(0, 12), load(2, 14)]) server.history.files.add(line)
  const body = (await api.get('/api/v1/history')).json() as LoadHistoryBody
  expect(body).toMatchObject({ from: new Date(at).toISOString(), stepSeconds: 300 })
  expect(body.sites[0]).toEqual({ site: 'fra', answers: [12, null, 14], load: [null, null, null] })
})

test('the audit gives a stored line about a full site its kind', async () => {
  const line = { action: 'began', level: 'error', subject: 'iad', message: 'site iad is too full: 9 of 8 queries' }
  server.history.files.add({ kind: 'problem', at: clock.wallMs(), ...line })
  const { actions } = (await api.get('/api/v1/audit')).json() as AuditBody
  expect(actions.filter(({ kind }) => kind === 'problem')).toMatchObject([{ ...line, problem: 'site_full' }])
})

test('an override from a server whose clock is a year ahead is listed, and does not hide the last week', async () => {
  const { fleet, history, lifecycle } = server
  await history.flush()
  const override = { id: 'a', createdAt: clock.wallMs() + 365 * 86_400_000 }
  const set = jest.spyOn(fleet.overrides, 'set', 'get')
  set.mockReturnValue({ made: new Map([['a', override]]), cleared: new Map() })
  await lifecycle.stop()
  set.mockRestore()
  expect([...(await history.overrides()).made.keys()]).toEqual(['a'])
  expect(await history.files.newest('configuration', history.week, 1)).toMatchObject([{ by: 'start' }])
})

test('the end of a problem does not say that the recovery is unconfirmed', async () => {
  const message = 'clients of web got failing answers, and their recovery is not confirmed yet'
  const line = { kind: 'problem', action: 'ended', problem: 'answers_failing', level: 'error', subject: 'web', message }
  const at = clock.wallMs() - 86_400_000
  server.history.files.add({ ...line, at })
  const range = [at - 1000, at + 1000].map((time) => new Date(time).toISOString())
  const { actions } = (await api.get(`/api/v1/audit?from=${range[0]}&to=${range[1]}`)).json() as AuditBody
  expect(actions).toMatchObject([{ message: 'clients of web got failing answers' }])
})

const YEAR_MS = 365 * 86_400_000

test.each([YEAR_MS, -YEAR_MS])('a drain is recorded at its time if the clock then jumps by %d ms', async (jump) => {
  const { history } = server
  const at = clock.wallMs()
  await api.post('/api/v1/overrides', { target: 'fra', action: 'drain', reason: 'update', author: 'alice' })
  clock.setWall(at + jump)
  history.poll()
  clock.setWall(at)
  expect(await history.files.newest('override', history.week, 2)).toMatchObject([{ at, override: { author: 'alice' } }])
})

test('what arrives while the clock is a year ahead is recorded at its own time', async () => {
  const { fleet, history } = server
  const at = clock.wallMs()
  const made = new Map([['a', { id: 'a', createdAt: at }]])
  const set = { made, cleared: new Map([['a', { id: 'a', by: 'bob', at }]]) }
  const spies = [fleet.overrides, fleet.challenges].map((entries) =>
    jest.spyOn(entries, 'set', 'get').mockReturnValue(set),
  )
  clock.setWall(at + YEAR_MS)
  await history.close()
  clock.setWall(at)
  for (const spy of spies) spy.mockRestore()
  for (const kind of ['override', 'clearing'])
    expect(await history.files.newest(kind, history.week, 2)).toMatchObject([{ at }])
  expect(await history.challenges.files.newest('challenge', history.week, 2)).toMatchObject([{ at }])
})
