import { openApi, type TestApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

let server: ServerFixture
let api: TestApi

beforeAll(async () => {
  const clock = new TestClock()
  server = await openFixture(CONFIG, { clock })
  api = await openApi(server)
  await server.report('192.0.2.1', Verdict.up)
  await server.report('192.0.2.2', Verdict.down)
  await clock.advance(60_000)
  let pools = [{ service: 'web', site: 'fra', answers: 1200 }]
  const load = () => ({ pools, moved: [] })
  const questions = () => ({ rcodes: new Map() })
  const idle = { publish() {}, logQueries() {}, yieldCpu() {}, threads: () => [], takeSamples: () => [], transport: {} }
  server.answering.set({ ...idle, load, questions })
  await clock.advance(60_000)
  pools = [
    { service: 'web', site: 'fra', answers: 1500 },
    { service: 'web', site: 'iad', answers: 60 },
  ]
  await clock.advance(60_000)
})
afterAll(async () => {
  await api.close()
  await server.close()
})

test('a service is shown with its names, its checks, and the view of each vantage on its endpoints', async () => {
  const { endpoints, ...service } = (await api.get('/api/v1/services/web')).json()
  expect(service).toMatchObject({
    service: 'web',
    names: ['gslb.example.com.', 'www.gslb.example.com.'],
    namesLeftOut: 0,
    checks: [{ name: 'tcp', type: 'tcp', intervalSeconds: 5 }],
    endpointsLeftOut: 0,
    sites: [
      { site: 'fra', answersPerSecond: [0, 20, 5] },
      { site: 'iad', answersPerSecond: [0, 0, 1] },
    ],
  })
  const seenAt = (id: string) => endpoints.find((endpoint: { id: string }) => endpoint.id === id).seen
  expect(seenAt('web/fra/192.0.2.1')).toMatchObject([
    { vantage: 'fra', name: 'ns1', verdict: 'up', beats: '+'.repeat(12) },
  ])
  expect(seenAt('web/iad/192.0.2.2')).toMatchObject([{ verdict: 'down', reason: 'as told', beats: '-'.repeat(12) }])
  expect((await api.get('/api/v1/services/wbe')).statusCode).toBe(404)
})

test('services are listed with their names and the sites that serve them, those with something down first', async () => {
  const { services } = (await api.get('/api/v1/services')).json()
  expect(services).toMatchObject([
    {
      service: 'web',
      sites: [
        { site: 'fra', endpoints: 2, up: 1, down: 0 },
        { site: 'iad', endpoints: 1, up: 0, down: 1 },
      ],
      answersPerSecond: 6,
    },
    { service: 'plain', names: ['plain.gslb.example.com.'], sites: [{ site: 'fra' }, { site: 'sin' }] },
  ])
})

test.each([
  ['FRA', { sites: ['fra'], services: [], names: [], endpoints: [] }],
  ['singapore', { sites: ['sin'], services: [], names: [], endpoints: [] }],
  ['web', { sites: [], services: ['web'], names: [], endpoints: [] }],
  ['www', { names: [{ name: 'www.gslb.example.com.', service: 'web' }] }],
  ['ns1', { names: [], otherNames: ['ns1.gslb.example.com.'] }],
  ['nothing.gslb.example.com', { names: [], otherNames: [] }],
  ['a..b', { names: [], otherNames: [] }],
  ['192.0.2.2', { endpoints: [{ id: 'web/iad/192.0.2.2', verdict: 'down' }] }],
])('finds what contains "%s"', async (text, found) => {
  expect((await api.get(`/api/v1/find?text=${text}`)).json()).toMatchObject(found)
})

test('the search gives no service to whoami and ACME names', async () => {
  server.writeConfig(`${CONFIG.replace('www: web', 'www: web, whoami: whoami')}    acme: [www]\n`)
  expect((await api.post('/api/v1/reload')).statusCode).toBe(200)
  const { names } = (await api.get('/api/v1/find?text=w')).json()
  expect(names).toEqual([{ name: 'www.gslb.example.com.', service: 'web' }])
})

test('the search finds a name that a wildcard steers, and lists the typed name first', async () => {
  server.writeConfig(CONFIG.replace('www: web', 'www: web, "*.app": web, a.www: web'))
  expect((await api.post('/api/v1/reload')).statusCode).toBe(200)
  const find = async (text: string) => (await api.get(`/api/v1/find?text=${text}`)).json().names
  expect(await find('Shop.app.gslb.example.com')).toEqual([{ name: 'shop.app.gslb.example.com.', service: 'web' }])
  expect(await find('www.gslb.example.com')).toMatchObject([
    { name: 'www.gslb.example.com.' },
    { name: 'a.www.gslb.example.com.' },
  ])
})

test('the search says when it leaves matches out', async () => {
  const names = Array.from({ length: 11 }, (_, i) => `shop${i}: web`)
  const find = async (count: number) => {
    server.writeConfig(CONFIG.replace('www: web', names.slice(0, count).join(', ')))
    expect((await api.post('/api/v1/reload')).statusCode).toBe(200)
    const found = (await api.get('/api/v1/find?text=shop')).json()
    return [found.names.length, found.hasMore]
  }
  expect(await find(10)).toEqual([10, false])
  expect(await find(11)).toEqual([10, true])
})

test('a service without a healthy endpoint is listed before one that has lost more endpoints', async () => {
  const admin = 'services:\n  admin: { policy: failover, checks: [tcp], pools: { iad: [192.0.2.2] } }'
  server.writeConfig(CONFIG.replace('services:', admin).replace('iad: [192.0.2.2]\n', 'iad: [192.0.2.2, 192.0.2.9]\n'))
  expect((await api.post('/api/v1/reload')).statusCode).toBe(200)
  for (const address of ['192.0.2.2', '192.0.2.9']) await server.report(address, Verdict.down)
  const { services } = (await api.get('/api/v1/services')).json()
  expect(services.map(({ service }) => service)).toEqual(['admin', 'web', 'plain'])
})
