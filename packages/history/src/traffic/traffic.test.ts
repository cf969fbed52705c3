import { openApi, type TestApi } from '@windrose/server/testing/control-api'
import { openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'

let server: ServerFixture
let api: TestApi

beforeAll(async () => {
  server = await openFixture()
  api = await openApi(server)
})
afterAll(async () => {
  await api.close()
  await server.close()
})

test('shows where the clients of a service go if everything is up, now, and while a site is drained', async () => {
  for (const address of ['192.0.2.1', '192.0.2.2']) await server.report(address, Verdict.up)
  const run = jest.spyOn(server.host.whatIf, 'run')
  const ask = async (more = '') => (await api.get(`/api/v1/clients?service=web${more}`)).json()
  const fra = [{ site: 'fra', share: 1 }]
  const iad = [{ site: 'iad', share: 1 }]
  expect(await ask()).toMatchObject({ before: fra, after: fra, moved: 0 })
  expect((await api.get('/api/v1/clients')).json()).toMatchObject({ service: 'web' })
  expect(await ask('&drain=fra')).toMatchObject({ before: fra, after: iad, moved: 1 })
  await ask()
  // The third answer was cached until a verdict changed.
  expect(run).toHaveBeenCalledTimes(2)
  await server.report('192.0.2.1', Verdict.down)
  const down = await ask()
  expect(down).toMatchObject({ before: fra, after: iad, moves: [{ from: 'fra', to: 'iad', share: 1 }] })
  expect(down.countries.DE).toMatchObject({ before: fra, after: iad })
  expect((await api.get('/api/v1/clients?service=wbe')).statusCode).toBe(404)
  expect((await api.get('/api/v1/clients?service=web&drain=frq')).statusCode).toBe(404)
})
