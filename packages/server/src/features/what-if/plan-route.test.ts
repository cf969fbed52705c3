import { readFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { packRevision } from '@windrose/config'
import { AUTHORIZED, openApi, type TestApi } from '../../testing/control-api.ts'
import { CONFIG, openFixture, type ServerFixture } from '../../testing/server.ts'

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

function asReader(payload: object) {
  const headers = { ...AUTHORIZED, authorization: 'Bearer token-of-a-reader', 'content-type': 'application/json' }
  return api.call('POST', '/api/v1/plan', headers, JSON.stringify(payload))
}

test('only an administrator runs the checks of a candidate', async () => {
  let connections = 0
  const origin = createServer((socket) => socket.destroy(void connections++))
  await new Promise<void>((resolve) => origin.listen(0, '127.0.0.1', resolve))
  const text = CONFIG.replace(
    'checks:\n',
    `checks:\n  own: { type: tcp, port: ${(origin.address() as AddressInfo).port} }\n`,
  ).replace('services:\n', 'services:\n  own: { policy: failover, checks: [own], pools: { fra: [127.0.0.1] } }\n')
  const request = { config: 'new.yaml', files: { 'new.yaml': text } }
  const read = (await asReader(request)).json()
  const connectionsOfReader = connections
  const run = (await api.post('/api/v1/plan', request)).json()
  origin.close()
  expect(read.checks).toMatchObject([{ notRun: 1, whyNotRun: ['running checks needs the role administer'] }])
  expect(connectionsOfReader).toBe(0)
  expect(run.checks).toMatchObject([{ check: 'own', passed: 1, notRun: 0 }])
})

test('the sent texts are planned, not another file at the same path', async () => {
  const config = server.configFile
  const same = await api.post('/api/v1/plan', { config, files: { [config]: readFileSync(config, 'utf8') } })
  expect(same.json()).toMatchObject({ changed: false, notes: [] })
  const other = await api.post('/api/v1/plan', { config, files: { [config]: CONFIG.replace('ttl: 60s', 'ttl: 20s') } })
  expect(other.json()).toMatchObject({
    settings: ['service plain: ttl is 20 s, was 60 s'],
    notes: [expect.stringContaining('sent as text')],
  })
})

test('a revision is planned with the machine settings of a server that takes revisions', async () => {
  server.writeConfig(CONFIG.replace('ttl: 60s', 'ttl: 20s').replace('state_dir: state', 'state_dir: elsewhere'))
  const revision = await packRevision(server.configFile)
  expect((await asReader({ revision })).statusCode).toBe(422)
  server.writeConfig(`${CONFIG}\nrevisions: on\n`)
  await server.reloader.reload('api')
  expect((await asReader({ revision })).json().settings).toEqual(['service plain: ttl is 20 s, was 60 s'])
})

test.each([
  [{}, 400, 'either "config" or "revision"'],
  [{ config: '/a.yaml', revision: { files: {} } }, 400, 'either "config" or "revision"'],
  [{ revision: { files: { '../windrose.yaml': '' } } }, 400, 'invalid path'],
  [{ config: 'new.yaml', files: { 'new.yaml': 'sites: 3' } }, 422, 'error'],
  [{ config: '/nowhere/windrose.yaml' }, 403, 'administer'],
])('a plan of %j is refused with %i', async (payload, status, detail) => {
  const { statusCode, json } = await asReader(payload)
  expect([statusCode, json().detail]).toEqual([status, expect.stringContaining(detail)])
})
