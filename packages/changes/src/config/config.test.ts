import { AUTHORIZED, openApi } from '@windrose/server/testing/control-api'
import { PatientClock } from '@windrose/server/testing/patient-clock'
import { CONFIG, openFixture, withUnlistedCheck, ZONE } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'

const OWN = `${CONFIG}revisions: on\n# a remark\nnotify: [{ url: "http://127.0.0.1:9/secret" }]\n`
const FLEET = CONFIG.replace(/^(listen|state_dir):.*\n/gm, '')
let server
let api
let clock

async function open(config = OWN) {
  clock = new PatientClock()
  server = await openFixture(config, { clock, host: { compression: clock.compression } })
  api = await openApi(server)
  for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2']) await server.report(address, Verdict.up)
}

afterEach(async () => {
  await api.close()
  await server.close()
})

const get = (headers = AUTHORIZED) => api.call('GET', '/api/v1/config', headers)

/** Starts a rollout whose new check keeps it on trial. */
async function begin(port, parent) {
  const files = { 'windrose.yaml': FLEET.replace('port: 80', `port: ${port}`), 'gslb.zone': ZONE }
  const { id } = (await api.post('/api/v1/rollouts', { files, parent, origin: 'pc:/gslb.yaml', reason: 'why' })).json()
  await server.reloader.apply({ files }, 'test')
  return id
}

test('the own files are handed out as they are served, without machine settings, and only to an administrator', async () => {
  await open()
  expect((await get()).statusCode).toBe(503)
  server.lifecycle.run()
  server.writeConfig('sites: { edited: {} }')
  const reply = await get()
  expect(reply.json()).toMatchObject({ head: null, rollout: null, content: null, files: { 'gslb.zone': ZONE } })
  expect(reply.json().files['windrose.yaml'].trim()).toBe(FLEET.trim())
  const { authorization: _, ...anonymous } = AUTHORIZED
  expect((await get(anonymous)).statusCode).toBe(401)
  expect((await get({ ...AUTHORIZED, authorization: 'Bearer token-of-a-reader' })).statusCode).toBe(403)
})

test('after a rollback, the own files are handed out as they were kept', async () => {
  await open()
  server.lifecycle.run()
  const before = (await get()).json().files
  server.writeConfig(OWN.replace('port: 80', 'port: 81'))
  await begin(81, null)
  await api.post('/api/v1/rollbacks', {})
  await clock.until(() => server.reloader.applied?.isOwn)
  expect((await get()).json()).toMatchObject({ content: null, files: before })
})

test('own files with a secret in a check are not handed out', async () => {
  await open(withUnlistedCheck(CONFIG, 'h: { type: http, headers: { Authorization: Bearer hush } }'))
  const { statusCode, body } = await get()
  expect([statusCode, body.includes('hush')]).toEqual([422, false])
})

test('a revision on trial is never handed out', async () => {
  await open()
  server.lifecycle.run()
  const first = await begin(81, null)
  expect((await get()).statusCode).toBe(409)
  await clock.until(() => server.rollouts.list().settled)
  await begin(82, first)
  const body = (await get()).json()
  expect(body).toMatchObject({ head: first, rollout: { id: first, reason: 'why', origin: 'pc:/gslb.yaml' } })
  expect(body.files['windrose.yaml']).toContain('port: 81')
  jest.spyOn(server.rollouts, 'obtain').mockResolvedValue(undefined)
  expect((await get()).statusCode).toBe(503)
})
