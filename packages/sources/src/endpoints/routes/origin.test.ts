import { setTimeout as sleep } from 'node:timers/promises'
import { openApi, type TestApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'

const EMPTY = CONFIG.replace('fra: [192.0.2.3]', 'fra: []').replace('sin: [192.0.2.4]', 'sin: []')

let server: ServerFixture
let api: TestApi
beforeEach(async () => {
  server = await openFixture()
  server.writeConfig(EMPTY)
  await server.reloader.reload('api')
  api = await openApi(server)
})
afterEach(async () => {
  await api.close()
  await server.close()
})

function list(endpoints, service = 'plain', source = 'asg') {
  const lists = new Map([[service, endpoints.map((endpoint) => (endpoint.address ? endpoint : { address: endpoint }))]])
  return server.sources.replace({ source, site: 'fra', lists, author: 'deploy', isForced: true })
}
const get = async (path) => (await api.get(`/api/v1/${path}`)).json()
const EXPLAIN = 'explain?name=plain.gslb.example.com'

/** A time after all changes until now, and before the next. */
async function moment(): Promise<string> {
  await sleep(3)
  const at = new Date().toISOString()
  await sleep(3)
  return at
}

test('status, explain and the metrics show where endpoints come from', async () => {
  await list(['192.0.2.30', '192.0.2.31'])
  const { endpoints } = await get('status')
  expect(endpoints.map(({ source }) => source)).toEqual([undefined, undefined, undefined, 'asg', 'asg'])
  expect((await get(EXPLAIN)).names[0].decision.trace).toContainEqual({
    stage: 'candidates',
    text: 'fra: 192.0.2.30, 192.0.2.31 from source asg',
  })
  expect((await api.get('/metrics')).body).toContain('windrose_source_endpoints{site="fra",kind="api"} 2')
})

test('a service without any endpoint breaks no route', async () => {
  const paths = ['status', 'services', 'services/plain', 'clients?service=plain', 'incidents', 'traffic', 'history']
  for (const path of [
    ...paths,
    'find?text=plain',
    EXPLAIN,
    `${EXPLAIN}&client=country:DE`,
    `${EXPLAIN}&at=${await moment()}`,
  ]) {
    expect([path, (await api.get(`/api/v1/${path}`)).statusCode]).toEqual([path, 200])
  }
  expect((await api.get('/metrics')).body).not.toContain('NaN')
  expect((await api.post('/api/v1/simulate', { service: 'plain', kill: ['sin'] })).statusCode).toBe(200)
})

test('a drain of an empty pool applies to the endpoints that join it, and a drain of an endpoint to that one', async () => {
  const drain = (target) => api.post('/api/v1/overrides', { target, action: 'drain', reason: 'work' })
  const drained = async () => (await get('status')).endpoints.flatMap(({ id, flags }) => (flags.length > 0 ? id : []))
  expect((await drain('plain/fra')).statusCode).toBe(201)
  expect((await drain('plain/iad')).statusCode).toBe(400)
  expect((await drain('plain/fra/192.0.2.30')).json().detail).toContain('has no endpoints now')
  await list(['192.0.2.30'])
  await list(['192.0.2.40', '192.0.2.41'], 'web')
  await drain('web/fra/192.0.2.41')
  expect(await drained()).toEqual(['plain/fra/192.0.2.30', 'web/fra/192.0.2.41'])
})

test('a candidate configuration has the endpoints of sources', async () => {
  await list(['192.0.2.30'])
  const candidate = { config: server.configFile, queries: 'plain.gslb.example.com A 198.51.100.0/24\n' }
  expect((await api.post('/api/v1/replay', candidate)).json()).toMatchObject({ queries: 1, changed: 0 })
  const set = [{ target: 'plain/fra/192.0.2.30', state: 'down' }]
  expect((await api.post('/api/v1/simulate', { config: server.configFile, set })).statusCode).toBe(200)
})

test('the history has each change, and explain answers with the endpoints of an earlier time', async () => {
  const times = [await moment()]
  for (const endpoints of [['192.0.2.30'], ['192.0.2.30'], [{ address: '192.0.2.30', weight: 2 }], ['192.0.2.31']]) {
    await list(endpoints)
    times.push(await moment())
  }
  expect((await get('audit')).sources.map(({ message }) => message)).toEqual([
    'source asg of plain/fra added 192.0.2.31; removed 192.0.2.30 (deploy)',
    'source asg of plain/fra changed the weight of 192.0.2.30 (deploy)',
    'source asg of plain/fra added 192.0.2.30 (deploy)',
  ])
  const then = []
  for (const at of times) {
    const { added } = await server.history.lists.endpointsAt(Date.parse(at))
    const { answers } = (await get(`${EXPLAIN}&at=${at}`)).response
    then.push(`${answers.map((text) => text.split(/\s/).at(-1))} ${added.map(({ weight }) => weight)}`)
  }
  expect(then).toEqual([' ', '192.0.2.30 1', '192.0.2.30 1', '192.0.2.30 2', '192.0.2.31 1'])
})

test('a busy pool pushes out no other history, and explain notes that its history has gaps', async () => {
  const at = await moment()
  await server.report('192.0.2.1', Verdict.down)
  await list(['192.0.2.40'], 'web')
  await server.report('192.0.2.40', Verdict.up)
  const busy = { service: 'plain', site: 'fra', source: 'busy', server: 'a/b', author: '' }
  // More than twice the limit, because an hour may end meanwhile.
  for (let i = 1; i <= 800; i++) {
    const endpoints = [{ address: `192.0.2.${100 + (i % 2)}` }]
    server.sources.registry.merge(
      [{ ...busy, endpoints, at: Date.now() + i, writtenAt: Date.now() }],
      'received',
      Date.now(),
    )
  }
  const { actions, sources } = await get('audit?limit=1000')
  expect(actions.map(({ kind }) => kind)).toContain('configuration')
  expect(sources.length).toBeLessThanOrEqual(723)
  expect(sources.some(({ message }) => message.includes('not recorded'))).toBe(true)
  const verdicts = async (limit) => (await get(`transitions?from=${at}&limit=${limit}`)).transitions
  expect((await verdicts(9)).map(({ endpoint }) => endpoint)).toEqual(['web/fra/192.0.2.40', 'web/fra/192.0.2.1'])
  expect(await verdicts(1)).toMatchObject([{ endpoint: 'web/fra/192.0.2.1' }])
  expect((await get(`${EXPLAIN}&at=${at}`)).past.notes.join()).toContain('sources changed too often')
})
