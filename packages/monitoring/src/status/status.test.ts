import type { StatusBody } from '@windrose/api'
import { openApi, type TestApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { listEndpointBodies } from './endpoints.ts'

let server: ServerFixture
let api: TestApi
beforeEach(async () => {
  server = await openFixture()
  api = await openApi(server)
})
afterEach(async () => {
  await api.close()
  await server.close()
})

const targets = async (query: string): Promise<readonly string[]> =>
  ((await api.get(`/api/v1/status${query}`)).json() as StatusBody).endpoints.map(({ target }) => target)

test('the status lists all endpoints, those of a service, those with a verdict, or none', async () => {
  await server.report('192.0.2.1', Verdict.up)
  const all = await targets('')
  expect(all).toHaveLength(5)
  expect(await targets('?service=plain')).toEqual(['192.0.2.3', '192.0.2.4'])
  expect(await targets('?service=web&verdict=up')).toEqual(['192.0.2.1'])
  expect(await targets('?endpoints=off')).toEqual([])
})

test('if there are too many endpoints to list, those that are not up come first, and the rest are counted', async () => {
  for (const address of ['192.0.2.1', '192.0.2.2', '192.0.2.3']) await server.report(address, Verdict.up)
  const { listed, leftOut } = listEndpointBodies(server, { limit: 3 })
  expect([...listed].map(({ target }) => target)).toEqual(['2001:db8::1', '192.0.2.1', '192.0.2.2'])
  expect(leftOut).toBe(2)
})

test('the status of a service counts its endpoints even if none is listed', async () => {
  const { services } = (await api.get('/api/v1/status?endpoints=off')).json() as StatusBody
  expect(services.map(({ name, endpoints }) => [name, endpoints.total])).toEqual([
    ['web', 3],
    ['plain', 2],
  ])
})

test('the status of an unknown service is refused with an explanation', async () => {
  expect((await api.get('/api/v1/status?service=nope')).json()).toMatchObject({
    status: 404,
    detail: 'no service "nope"',
  })
  expect((await api.get('/api/v1/status?verdict=dead')).statusCode).toBe(400)
})

test('the status knows the number of probe targets before the prober has reported any numbers', () => {
  const stats = server.fleet.prober.stats()
  const counting = jest.spyOn(server.fleet.prober, 'stats').mockReturnValue({ ...stats, targets: 0 })
  expect(server.status.summary('').prober.targets).toBe(stats.targets)
  expect(stats.targets).toBeGreaterThan(0)
  counting.mockRestore()
})

test('the setup shows what a server without receivers and keys lacks, and the services without checks', async () => {
  expect((await api.get('/api/v1/setup')).json()).toEqual({
    receivers: 0,
    receiverProblems: [],
    unnotified: ['web', 'plain'],
    nameServers: [{ vantage: 'fra', name: 'ns1', addresses: ['127.0.0.1'] }],
    siteLosses: expect.arrayContaining([
      {
        of: 'fra',
        cause: 'name_server',
        text: expect.stringContaining('cannot see the other name servers'),
        isCertain: false,
      },
    ]),
    isOwnFileValid: true,
    requiresSignatures: false,
    unchecked: ['plain'],
    certificates: [],
    otherCertificates: [],
    tokens: [],
  })
})

test('a check that only observes leaves its service unchecked', async () => {
  server.writeConfig(CONFIG.replace('checks: [tcp]', 'checks: [{ check: tcp, observe: on }]'))
  await server.reloader.reload('SIGHUP')
  expect((await api.get('/api/v1/setup')).json()).toMatchObject({ unchecked: ['web', 'plain'] })
})

test('the setup shows a pager command that is missing', async () => {
  server.writeConfig(`${CONFIG}notify: [{ command: ./missing }]`)
  await server.reloader.reload('api')
  expect((await api.get('/api/v1/setup')).json().receiverProblems).toEqual([expect.stringContaining('cannot run')])
})

test('the setup shows a receiver that is limited to a service that does not exist', async () => {
  server.writeConfig(`${CONFIG}notify: [{ command: /bin/true }, { command: /bin/true, services: [web, wbe] }]`)
  await server.reloader.reload('api')
  expect((await api.get('/api/v1/setup')).json().receiverProblems).toEqual([
    'no service matches "wbe" in "services" of the receiver',
  ])
})

test('the setup names each service at a single site, and each that no receiver covers', async () => {
  const names = [...'abcdefg'].map((letter) => `only-${letter}`)
  const services = names.map((name) => `  ${name}: { policy: failover, checks: [tcp], pools: { iad: [192.0.2.2] } }\n`)
  const config = CONFIG.replace('services:\n', `$&${services.join('')}`).replace(
    'steer: {',
    `$& ${names.map((name) => `${name}: ${name}`).join(', ')},`,
  )
  server.writeConfig(`${config}notify: [{ command: /bin/true, services: ["only-*", web] }]`)
  await server.reloader.reload('api')
  await server.report('192.0.2.2', Verdict.up)
  const { siteLosses, unnotified } = (await api.get('/api/v1/setup')).json()
  expect(siteLosses.map(({ of, cause }) => `${of}:${cause}`)).toEqual(
    expect.arrayContaining(names.map((name) => `iad:unserved:${name}`)),
  )
  expect(unnotified).toEqual(['plain'])
})

test('the setup shows an error in the own file that no reload has seen, until it is corrected', async () => {
  server.writeConfig('sites: [')
  expect((await api.get('/api/v1/setup')).json().isOwnFileValid).toBe(false)
  server.writeConfig(CONFIG)
  expect((await api.get('/api/v1/setup')).json().isOwnFileValid).toBe(true)
})

test('the status names the clients of a vantage that alone cannot reach their site', async () => {
  const config = `${CONFIG}health: { vantages: { fra: { areas: [europe] }, iad: { areas: [north-america] } } }`
  const memory = new SharedMemory()
  const both = [await openFixture(config, { memory }), await openFixture(config, { memory, name: 'ns2' })]
  const asked = await openApi(both[0])
  const moved = async () => {
    for (let beat = 0; beat < 5; beat++) for (const { fleet } of both) await fleet.beat()
    return (await asked.get('/api/v1/status')).json().views.moved
  }
  for (const fixture of both)
    for (const address of ['192.0.2.1', '192.0.2.2']) await fixture.report(address, Verdict.up)
  const before = await moved()
  await both[1].report('192.0.2.1', Verdict.down)
  const after = await moved()
  for (const fixture of [asked, ...both]) await fixture.close()
  expect([before, after]).toEqual([[], [{ service: 'web', vantage: 'iad', from: ['fra'], to: ['iad'] }]])
})
