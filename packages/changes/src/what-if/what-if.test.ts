import { once } from 'node:events'
import { AUTHORIZED, openApi, type TestApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'

let server: ServerFixture
let api: TestApi

beforeEach(async () => {
  server = await openFixture()
  api = await openApi(server)
})
afterEach(async () => {
  jest.restoreAllMocks()
  await api.close()
  await server.close()
})

async function post(path: string, payload: object): Promise<{ status: number; body: ReturnType<typeof JSON.parse> }> {
  const { statusCode, json } = await api.post(path, payload)
  return { status: statusCode, body: json() }
}

/** The /24s of a service as `SITE SHARE, ...`. */
function shares(body: ReturnType<typeof JSON.parse>, when: 'before' | 'after', service = 0): string {
  const list: { site: string | null; share: number }[] = body.services[service].ipv4[when]
  return list.map(({ site, share }) => `${site} ${share}`).join(', ')
}

test('a simulation starts from the present verdicts and overrides, and changes nothing', async () => {
  await server.report('192.0.2.1', Verdict.up)
  await server.report('192.0.2.2', Verdict.up)
  const { status, body } = await post('/api/v1/simulate', { kill: ['fra'] })
  expect(status).toBe(200)
  expect(body.before).toMatchObject({ file: server.configFile, verdicts: 'present' })
  expect([shares(body, 'before'), shares(body, 'after')]).toEqual(['fra 1', 'iad 1'])
  await server.report('192.0.2.1', Verdict.down)
  const down = await post('/api/v1/simulate', { set: [{ target: 'web/fra', state: 'up' }] })
  expect([shares(down.body, 'before'), shares(down.body, 'after')]).toEqual(['iad 1', 'fra 1'])
  expect(server.published).toEqual([])
})

test('a simulation keeps forced endpoints as they are, and names them', async () => {
  await server.report('192.0.2.1', Verdict.up)
  await server.report('192.0.2.2', Verdict.up)
  await post('/api/v1/overrides', { target: 'web/fra', action: 'up', reason: 'r', author: 'a' })
  const { body } = await post('/api/v1/simulate', { service: 'web', kill: ['fra'] })
  expect(shares(body, 'after')).toBe('fra 1')
  expect(body.notes).toEqual([expect.stringContaining('web/fra/192.0.2.1, web/fra/2001:db8::1: forced by an override')])
  const drained = await post('/api/v1/simulate', { service: 'plain', drain: ['fra'] })
  expect([shares(drained.body, 'before'), shares(drained.body, 'after')]).toEqual(['fra 1', 'sin 1'])
})

test('endpoints that a new configuration keeps have their present verdicts', async () => {
  await server.report('192.0.2.1', Verdict.down)
  await server.report('192.0.2.2', Verdict.up)
  server.writeConfig(
    CONFIG.replace('failover: [fra, iad]', 'failover: [iad, fra]').replace('fra: [192.0.2.3]', 'fra: [192.0.2.5]'),
  )
  const { body } = await post('/api/v1/simulate', { config: server.configFile })
  expect([shares(body, 'before'), shares(body, 'after')]).toEqual(['iad 1', 'iad 1'])
  expect(body.notes).toEqual(['plain/fra/192.0.2.5: not in the current configuration: assumed up'])
  const queries = 'www.gslb.example.com A 192.0.2.0/24\nplain.gslb.example.com A 192.0.2.0/24'
  const replayed = await post('/api/v1/replay', { config: server.configFile, queries })
  expect(replayed.body).toMatchObject({ lines: 2, changed: 1, before: { verdicts: 'present' } })
  expect(replayed.body.names[0].name).toBe('plain.gslb.example.com.')
})

test('the answers to all clients of a country are explained by class, without the token', async () => {
  await server.report('192.0.2.1', Verdict.up)
  const answer = await api.get('/api/v1/explain?name=www.gslb.example.com&client=country:DE')
  const { question, classes, classesLeftOut } = answer.json()
  expect([answer.statusCode, question.client, classesLeftOut]).toEqual([200, 'country:DE', 0])
  expect(classes).toMatchObject([{ shares: { ipv4: 1 }, explanation: { names: [{ service: 'web' }] } }])
})

test.each([
  ['/api/v1/simulate', { kill: ['frq'] }, 400, 'did you mean "fra"?'],
  ['/api/v1/simulate', { config: 'relative.yaml' }, 400, 'absolute path'],
  ['/api/v1/simulate', { config: '/nowhere/windrose.yaml' }, 422, 'the configuration has 1 error'],
  ['/api/v1/replay', { config: '/nowhere/windrose.yaml', queries: '' }, 422, 'the configuration has 1 error'],
  ['/api/v1/replay', { queries: '' }, 400, 'config missing'],
])('%s of %j is refused with %i', async (path, payload, status, detail) => {
  const response = await post(path, payload)
  expect(response.status).toBe(status)
  expect(response.body.detail).toContain(detail)
  if (status === 422)
    expect(response.body.problems[0]).toMatchObject({ severity: 'error', file: '/nowhere/windrose.yaml' })
})

test('simulations need the token, and their requests may be larger than others', async () => {
  const payload = { queries: `${'# remark\n'.repeat(20_000)}www.gslb.example.com` }
  expect((await api.call('POST', '/api/v1/simulate', { host: 'localhost' })).statusCode).toBe(401)
  expect((await post('/api/v1/simulate', payload)).body.demand).toMatchObject({ queries: 1 })
  const large = await post('/api/v1/simulate', { queries: '# remark\n'.repeat(4_000_000) })
  expect([large.status, large.body.detail]).toEqual([413, 'the body is larger than 32 MiB'])
})

test('a question is refused with 503 if the what-if thread is not available', async () => {
  jest.spyOn(server.host.whatIf, 'run').mockResolvedValueOnce({ unavailable: 'another one is running' })
  const { statusCode, json } = await api.post('/api/v1/simulate', {})
  expect([statusCode, json().detail]).toEqual([503, 'another one is running'])
})

test.each([
  ['POST', 'simulate', {}],
  ['POST', 'plan', { config: 'windrose.yaml', files: { 'windrose.yaml': CONFIG } }],
  ['GET', 'clients', undefined],
  ['POST', 'drills', { site: 'fra', for: '30m' }],
])('a caller that leaves during %s %s stops its what-if task', async (method, path, body) => {
  const leave = new AbortController()
  const stopped = new Promise((resolve) => {
    jest.spyOn(server.host.whatIf, 'run').mockImplementationOnce(async (_task, _caller, signal) => {
      leave.abort()
      resolve(await once(signal, 'abort'))
      return { unavailable: 'it was stopped' }
    })
  })
  const headers = { ...AUTHORIZED, 'content-type': 'application/json' }
  await expect(api.call(method, `/api/v1/${path}`, headers, JSON.stringify(body), leave.signal)).rejects.toThrow(
    'aborted',
  )
  await stopped
  await api.idle()
  expect(server.lines.filter(({ event }) => event === 'request_failed')).toEqual([])
})
