import { setTimeout as sleep } from 'node:timers/promises'
import { statusHeadline } from '@windrose/messages'
import { AUTHORIZED, openApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { limitToTeam } from './team-status.ts'

const TEAMS = `teams:
  shop: { names: [shop.gslb.example.com, "*.shop.gslb.example.com"], networks: [192.0.2.0/24] }
  mail: { names: [mail.gslb.example.com] }
revisions: on
`
const SHOP = `services:
  shop: { policy: failover, checks: [tcp], pools: { fra: [192.0.2.1], iad: [192.0.2.2] } }
  till: { policy: all, pools: { iad: [192.0.2.5] } }
  apps: { policy: all, pools: { iad: [] } }
guarantees: [{ service: shop, survives: 1 }]
zones:
  gslb.example.com: { steer: { shop: shop, till.shop: till }, templates: { "*.apps.shop": apps } }
`

let server
let api
let clock
afterEach(async () => {
  await api.close()
  await server.close()
})

const get = async (path) => (await api.get(`/api/v1/${path}`)).json()

/** Lets time pass until the response has come. The short real pause is for the disk. */
async function send(method, path, body) {
  let isDone = false
  const headers = { ...AUTHORIZED, 'content-type': 'application/json' }
  const request = api.call(method, `/api/v1/${path}`, headers, JSON.stringify(body)).finally(() => {
    isDone = true
  })
  while (!isDone) await Promise.all([clock.advance(100), sleep(2)])
  const response = await request
  if (response.statusCode >= 300) throw new Error(JSON.stringify(response.json()))
}

/** The server starts with the platform's settings alone, and then gets the files of shop. */
async function open(receivers = '') {
  clock = new TestClock()
  server = await openFixture(`${CONFIG}${TEAMS}notify: [${receivers}]\n`, { clock })
  api = await openApi(server)
  for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2']) await server.report(address, Verdict.up)
  server.lifecycle.run()
  await send('PUT', 'teams/shop/files', { files: { 'team.yaml': SHOP } })
}

const addHost = () => send('PUT', 'services/a.apps.shop.gslb.example.com/pools/iad/endpoints/192.0.2.9', {})

test("a team's status has its services and hosts, their endpoints, and the overrides that cover them", async () => {
  await open()
  await addHost()
  for (const target of ['web/fra', 'shop/fra', 'site:sin', 'site:iad', 'service:pl*', 'service:ti*'])
    await send('POST', 'overrides', { target, action: 'up', reason: 'test', for: '1h' })
  const status = await get('status?team=shop')
  const names = ['shop', 'till', 'apps', 'a.apps.shop.gslb.example.com']
  expect(status).toMatchObject({ team: 'shop', teams: ['shop', 'mail'] })
  expect(status.services.map(({ name }) => name)).toEqual(names)
  expect((await get('services?team=shop')).services.map(({ service }) => service)).toEqual(names)
  expect(status.endpoints.map(({ service }) => service)).toEqual(['shop', 'shop', 'till', names[3]])
  expect(status.sites.map(({ endpoints }) => endpoints.total)).toEqual([1, 3, 0])
  expect(status.overrides.map(({ target }) => target).sort()).toEqual(['service:ti*', 'shop/fra', 'site:iad'])
  expect(JSON.stringify(status.losses)).toMatch(/till/)
  expect(JSON.stringify(status.losses)).not.toMatch(/web|plain/)
  expect(statusHeadline(await get('status?team=mail'))).toMatchObject({ heading: 'Team mail has no endpoints.' })
})

test("an incident is a team's only with its own services, and never calls the site down for all", async () => {
  await open()
  await server.report('192.0.2.1', Verdict.down)
  while ((await get('status')).incidents[0]?.services.length !== 2) await clock.advance(1000)
  const status = await get('status?team=shop')
  expect(status.incidents).toMatchObject([{ site: 'fra', services: [{ service: 'shop' }] }])
  expect(statusHeadline(status).heading).toMatch(/^fra is down for shop/)
  expect((await get('status?team=mail')).incidents).toEqual([])
  expect((await get('incidents?team=shop')).incidents).toHaveLength(1)
  expect((await get('incidents?team=mail')).incidents).toEqual([])
  expect(await get('incidents?team=shop&service=web')).toMatchObject({
    incidents: [],
    notes: expect.arrayContaining(['Team shop has no service "web".']),
  })
})

test("a lost site is a team's cause only where it has endpoints, with its own consequences", async () => {
  await open()
  const problems = ['web', 'shop'].map((subject) => ({
    kind: 'service_unhealthy',
    level: 'error',
    subject,
    about: { services: [subject] },
  }))
  const causes = ['fra', 'sin'].map((subject) => ({ subject, level: 'error', problems: [0, 1], incident: 'other' }))
  expect(limitToTeam(server, { ...(await get('status')), problems, causes }, [], 'shop').causes).toEqual([
    { subject: 'fra', level: 'error', problems: [0], incident: null },
  ])
})

test("an unknown team, and another owner's service, are refused", async () => {
  await open()
  for (const path of ['status', 'events', 'services', 'incidents'])
    expect(await get(`${path}?team=shoe`)).toMatchObject({
      status: 404,
      detail: expect.stringContaining('no team "shoe"'),
    })
  expect(await get('status?team=shop&service=web')).toMatchObject({ detail: 'team shop has no service "web"' })
})

test("a team's receiver counts for its services and templates, and for no others", async () => {
  await open('{ url: "http://127.0.0.1:1", team: shop }, { url: "http://127.0.0.1:1", team: mail }')
  await addHost()
  expect(await get('setup')).toMatchObject({ unnotified: ['web', 'plain'], receiverProblems: [], isOwnFileValid: true })
})

test("an unknown team, or a pattern for none of the team's services, is a problem of the receiver", async () => {
  await open(
    '{ url: "http://127.0.0.1:1", team: shoe }, { url: "http://127.0.0.1:1", team: shop, services: [web, till] }',
  )
  expect(await get('setup')).toMatchObject({
    unnotified: ['web', 'plain', 'shop', 'apps'],
    receiverProblems: [
      expect.stringContaining('no team "shoe"'),
      expect.stringContaining('of team shop matches "web" in'),
    ],
  })
  const unusable = async (team) =>
    (await get(`status?team=${team}`)).problems.filter(({ kind }) => kind === 'receiver_unusable')
  while ((await unusable('shop')).length === 0) await clock.advance(1000)
  expect(await unusable('mail')).toEqual([])
})

test('the audit names the team of a rollout', async () => {
  await open()
  const loads = (await get('audit')).actions.filter(({ kind }) => kind === 'configuration')
  expect(loads.map(({ team }) => team).sort()).toEqual(['shop', undefined])
})
