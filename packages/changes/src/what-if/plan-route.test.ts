import { readFileSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { dirname, join } from 'node:path'
import { packRevision } from '@windrose/config'
import { AUTHORIZED, openApi, type TestApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'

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
  expect(read.checks).toMatchObject([{ notRun: 1, whyNotRun: ['needs the role administer'] }])
  expect(connectionsOfReader).toBe(0)
  expect(run.checks).toMatchObject([{ check: 'own', passed: 1, notRun: 0 }])
})

test('the warnings of a plan and of a reload have no line of the file, which may have a secret', async () => {
  const text = CONFIG.replace('services:', '$&\n  idle: { policy: all, pools: { fra: [192.0.2.99] } } # hunter2')
  server.writeConfig(text)
  const plan = await api.post('/api/v1/plan', { config: 'new.yaml', files: { 'new.yaml': text } })
  for (const reply of [plan, await api.post('/api/v1/reload')]) {
    expect(JSON.stringify(reply.json().warnings)).toContain('services.idle: no name is steered')
    expect(reply.body).not.toContain('hunter2')
  }
})

/** A candidate whose name `plain` gets a new service with a source. */
function withSource(content: string, labels = '{}') {
  writeFileSync(join(dirname(server.configFile), 'targets'), content)
  const service = `own: { policy: all, pools: { fra: { sources: { asg: { file: targets, labels: ${labels} } } } } }`
  const text = CONFIG.replace('services:\n', `services:\n  ${service}\n`).replace('plain: plain', 'plain: own')
  return { config: 'new.yaml', files: { 'new.yaml': text } }
}

test('only an administrator reads the changed sources of a candidate, and others are told so', async () => {
  const request = withSource('[{ "targets": ["192.0.2.77:80"], "labels": { "job": "web" } }]', '{ job: web }')
  expect((await api.post('/api/v1/plan', request)).json()).toMatchObject({
    sources: [{ source: 'own/fra/file:asg', outcome: 'read', endpoints: 1, added: 1 }],
    names: [{ change: 'resteered' }],
    knowsMoves: true,
  })
  expect((await asReader(request)).json()).toMatchObject({
    sources: [{ outcome: 'not read', reason: 'needs the role administer' }],
    knowsMoves: false,
  })
})

test('a typo in the labels of a source leaves its name without an endpoint', async () => {
  const request = withSource('[{ "targets": ["192.0.2.77:80"], "labels": { "job": "web" } }]', '{ job: wbe }')
  expect((await api.post('/api/v1/plan', request)).json()).toMatchObject({ names: [{ change: 'unserved' }], moved: 1 })
})

test('a plan gives the line of an invalid list, and does not quote the file', async () => {
  const plan = (await api.post('/api/v1/plan', withSource('192.0.2.77\nhush\n'))).json()
  expect(plan.sources).toMatchObject([
    { outcome: 'failed', reason: expect.stringContaining('targets:2: invalid list') },
  ])
  expect(JSON.stringify(plan)).not.toContain('hush')
})

test('the machine settings of a sent text are compared only for an administrator', async () => {
  const request = { config: 'new.yaml', files: { 'new.yaml': CONFIG.replace('state_dir: state', 'state_dir: other') } }
  expect((await api.post('/api/v1/plan', request)).json()).toMatchObject({ settings: ['state_dir changed'] })
  expect((await asReader(request)).json()).toMatchObject({ settings: [], comparedAll: false })
})

test('the sent texts are planned, not another file at the same path', async () => {
  const config = server.configFile
  const same = await api.post('/api/v1/plan', { config, files: { [config]: readFileSync(config, 'utf8') } })
  expect(same.json()).toMatchObject({ changed: false, notes: [] })
  const other = await api.post('/api/v1/plan', { config, files: { [config]: CONFIG.replace('ttl: 60s', 'ttl: 20s') } })
  expect(other.json()).toMatchObject({
    settings: ['services.plain.ttl is 20s, was 60s'],
    notes: [expect.stringContaining('sent as text')],
  })
})

test('a revision is planned with the machine settings of a server that takes revisions', async () => {
  server.writeConfig(CONFIG.replace('ttl: 60s', 'ttl: 20s').replace('state_dir: state', 'state_dir: elsewhere'))
  const revision = { files: (await packRevision(server.configFile)).files }
  expect((await asReader({ revision })).statusCode).toBe(422)
  server.writeConfig(`${CONFIG}\nrevisions: on\n`)
  await server.reloader.reload('api')
  expect((await asReader({ revision })).json().settings).toEqual(['services.plain.ttl is 20s, was 60s'])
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
