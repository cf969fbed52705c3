import { ROUTES, type RouteSpec } from '@windrose/api'
import { openTeams, SHOP, type TeamsFixture } from '@windrose/server/testing/teams'
import { findChallengeLimit } from '@windrose/sources/acme/change-challenges'
import { findOrphans } from '@windrose/what-if'
import { guard } from './guard.ts'
import { callerKeyOf } from './limit-callers.ts'

const GRANTS = [
  { name: 'shop-ci', role: 'administer', team: 'shop' },
  { name: 'shop-oncall', role: 'operate', team: 'shop' },
  { name: 'shop-reader', role: 'read', team: 'shop' },
  { name: 'mail-ci', role: 'administer', team: 'mail' },
  { name: 'gone-ci', role: 'administer', team: 'gone' },
  { name: 'fra-oncall', role: 'operate', sites: ['fra'] },
  { name: 'web-oncall', role: 'operate', services: ['web'] },
] as const

let teams: TeamsFixture
beforeEach(async () => {
  teams = await openTeams(GRANTS)
})
afterEach(() => teams.close())

const statusOf = async (...request: Parameters<TeamsFixture['send']>) => (await teams.send(...request)).statusCode
const drain = (as: string, target: string) =>
  teams.send(as, 'POST /overrides', { target, action: 'drain', reason: 'test' })
const VALUE = 'a'.repeat(43)
const alert = (target: string) => ({
  alerts: [{ status: 'firing', labels: { alertname: 'a', windrose_target: target } }],
})

/** For each route that touches services or names: a request for a service, an address of it and a name. */
const requestsFor = (service: string, address: string, name: string, pushed: string, id: string) => ({
  ...Object.fromEntries(
    ['renew', 'survey', 'check', 'take-over'].map((step) => [
      `POST /api/v1/deploys/{id}/${step}`,
      [`/deploys/${id}/${step}`, {}],
    ]),
  ),
  'POST /api/v1/overrides': ['/overrides', { target: `${service}/fra`, action: 'drain', reason: 'test' }],
  'DELETE /api/v1/overrides/{target}': [`/overrides/${service}/fra`],
  'POST /api/v1/deploys': [
    '/deploys',
    { target: `${service}/fra`, reason: 'test', outage: [service], for: '1h', dryRun: true },
  ],
  'POST /api/v1/alerts': ['/alerts', alert(`${service}/iad`)],
  'POST /api/v1/drills': ['/drills', { site: 'fra', reason: 'test', for: '5m', dryRun: true }],
  'PUT /api/v1/push/{check}/{endpoint}': [`/push/beat/${pushed}`, { status: 'ok' }],
  'POST /api/v1/acme': ['/acme', { name, value: VALUE }],
  'DELETE /api/v1/acme/{name}': [`/acme/${name}`],
  'PUT /api/v1/services/{service}/pools/{site}/sources/{source}': [
    `/services/${service}/pools/fra/sources/${service}`,
    { endpoints: [address] },
  ],
  'DELETE /api/v1/services/{service}/pools/{site}/sources/{source}': [
    `/services/${service}/pools/fra/sources/${service}`,
  ],
  'PUT /api/v1/services/{service}/pools/{site}/endpoints/{address}': [
    `/services/${service}/pools/fra/endpoints/${address}`,
    {},
  ],
  'DELETE /api/v1/services/{service}/pools/{site}/endpoints/{address}': [
    `/services/${service}/pools/fra/endpoints/${address}`,
  ],
  'PUT /api/v1/sites/{site}/sources/{source}': [
    `/sites/fra/sources/${service}`,
    { lists: [{ service, endpoints: [address] }] },
  ],
  'DELETE /api/v1/sites/{site}/sources/{source}': [`/sites/fra/sources/${service}`],
})

test("no route of the table lets a team's token change what is not the team's", async () => {
  const ids = [await drain('own', 'web/fra'), await drain('shop-ci', 'shop/fra')].map(
    (response) => response.json().override.id,
  )
  await teams.send('own', 'PUT /services/web/pools/fra/sources/web', { endpoints: ['192.0.2.77'] })
  const foreign = requestsFor('web', '198.51.100.7', 'www.gslb.example.com', '198.51.100.9', ids[0])
  const own = requestsFor('shop', '198.51.100.7', 'shop.gslb.example.com', '198.51.100.8', ids[1])
  const isHandled = (key: string) => ['services', 'names'].includes(ROUTES[key].touches)
  expect(Object.keys(ROUTES).filter(isHandled).sort()).toEqual(Object.keys(foreign).sort())
  const harmless: string[] = []
  for (const [key, { role, touches }] of Object.entries<RouteSpec>(ROUTES)) {
    const [method, path] = key.replace('/api/v1', '').split(' ')
    const ask = async ([to, body]) => [key, await statusOf('shop-ci', `${method} ${to}`, body)]
    const of = (team: string) => [
      path.replace('{team}', team).replace(/\{\w+\}/g, 'x'),
      method === 'GET' ? undefined : {},
    ]
    if (isHandled(key)) {
      // A team's source at a site is its own, whatever its name. The entry for another's service is refused within the response.
      expect(await ask(foreign[key])).toEqual([key, path.startsWith('/sites/{site}/sources') ? 200 : 403])
      if (!key.endsWith('drills')) expect([key, (await ask(own[key]))[1] < 300]).toEqual([key, true])
    } else if (path.includes('{team}')) {
      expect(await ask(of('mail'))).toEqual([key, 403])
      expect(await ask(of('shop'))).not.toEqual([key, 403])
    } else if (touches === 'nothing') harmless.push(`${method} ${path}`)
    else if (method !== 'GET' || role === 'administer') expect(await ask(of(''))).toEqual([key, 403])
  }
  expect(teams.server.sources.registry.endpointsOf('web/fra/web')).toMatchObject([{ address: '192.0.2.77' }])
  expect(harmless.sort()).toEqual(['DELETE /session', 'POST /plan', 'POST /replay', 'POST /session', 'POST /simulate'])
  expect(teams.server.fleet.overrides.inForce.map(({ author }) => author).sort()).toEqual([
    'administrator',
    'shop-ci (team shop)',
  ])
})

test.each([{ team: 'shop' }, { sites: ['fra'] }, { services: ['web'] }])(
  'a route that declares nothing is closed to the limit %j',
  (limit) => {
    const request = {
      method: 'POST',
      headers: { host: 'localhost', authorization: 'Bearer a' },
      rawHeaders: [],
      remote: '',
      needs: 'operate',
    }
    const admit = (more: object) =>
      guard(request, {
        isLocal: true,
        now: () => 0,
        grants: { ofToken: () => ({ name: 'a', role: 'operate', ...more }) },
      })
    expect(admit({})).toMatchObject({ name: 'a' })
    expect(() => admit(limit)).toThrow('this needs the role operate without limits')
  },
)

test('a team keeps the limits of its role, and cannot name paths on the server', async () => {
  expect(await statusOf('shop-oncall', 'GET /teams/shop/files')).toBe(403)
  expect((await drain('shop-reader', 'shop')).statusCode).toBe(403)
  expect(await statusOf('shop-reader', 'GET /overrides')).toBe(200)
  for (const route of ['POST /plan', 'POST /simulate'])
    expect(await statusOf('shop-ci', route, { config: `${teams.server.directory}/state/a.yaml` })).toBe(403)
})

test.each([
  ['shop-oncall', 'shop', ''],
  ['shop-oncall', 'shop/*/198.51.100.*', ''],
  ['shop-oncall', 'fra', ''],
  ['shop-oncall', '*/fra', 'this needs all services'],
  ['shop-oncall', 'service:sho*', 'without *'],
  ['shop-oncall', 'mail/fra', 'does not own the service mail'],
  ['gone-ci', 'shop', 'which the configuration does not have'],
  ['fra-oncall', 'fra', ''],
  ['fra-oncall', 'web/iad', 'this needs iad'],
  ['fra-oncall', 'web', 'this needs all sites'],
  ['web-oncall', 'web/iad', ''],
  ['web-oncall', 'fra', 'this needs all services'],
])('%s sets and clears a drain of %s, unless it is told: %s', async (as, target, refusal) => {
  const { id } = (await drain(as === 'shop-oncall' && refusal === '' ? as : 'own', target)).json().override
  const replies = [await drain(as, target), await teams.send(as, `DELETE /overrides/${id}`)]
  expect(replies.map(({ statusCode }) => statusCode)).toEqual(refusal === '' ? [201, 200] : [403, 403])
  for (const { body } of replies) expect(body).toContain(refusal)
})

test('an operator with limits drills only its site, and sets no challenges', async () => {
  const drill = (as: string, site: string) =>
    statusOf(as, 'POST /drills', { site, reason: 'test', for: '5m', dryRun: true })
  expect([
    await drill('fra-oncall', 'fra'),
    await drill('fra-oncall', 'iad'),
    await drill('web-oncall', 'fra'),
  ]).toEqual([200, 403, 403])
  expect(await statusOf('web-oncall', 'POST /acme', { name: 'www.gslb.example.com', value: VALUE })).toBe(403)
})

test('a push that would also count for the service of another owner says so', async () => {
  expect((await teams.send('shop-ci', 'PUT /push/beat/198.51.100.9', { status: 'critical' })).body).toContain(
    'a push check of your own',
  )
})

test("a team lists the hosts of its templates, and only addresses in the team's networks", async () => {
  const lists = [
    { host: 'a.apps.shop.gslb.example.com', endpoints: ['198.51.100.20', '203.0.113.1'] },
    { host: 'www.gslb.example.com', endpoints: ['198.51.100.21'] },
  ]
  expect((await teams.send('shop-ci', 'PUT /sites/fra/sources/k8s', { lists })).json()).toMatchObject({
    added: ['a.apps.shop.gslb.example.com/fra/198.51.100.20'],
    refused: [{ host: 'www.gslb.example.com' }],
    refusedAddresses: [{ address: '203.0.113.1', problem: expect.stringContaining('teams.shop.networks') }],
  })
  expect(await statusOf('shop-ci', 'PUT /services/shop/pools/fra/endpoints/203.0.113.1')).toBe(403)
})

test('a team cannot disturb the source with which another lists a whole site', async () => {
  await teams.send('mail-ci', 'PUT /sites/fra/sources/k8s', {
    lists: [{ service: 'mail', endpoints: ['198.51.100.130'] }],
  })
  expect(await statusOf('shop-ci', 'PUT /services/shop/pools/fra/sources/k8s', { endpoints: ['198.51.100.7'] })).toBe(
    200,
  )
  expect(await statusOf('shop-ci', 'PUT /sites/fra/sources/k8s', { lists: 1 })).toBe(400)
  expect([...teams.server.sources.failures.all.keys()]).toEqual(['*:shop/fra/k8s'])
  expect(await statusOf('mail-ci', 'PUT /sites/fra/sources/k8s', { lists: [] })).toBe(200)
})

test('only the team itself removes the drains and lists of a service that it has removed', async () => {
  const { id } = (await drain('shop-ci', 'jobs')).json().override
  await teams.send('shop-ci', 'PUT /sites/fra/sources/k8s', {
    lists: [{ service: 'jobs', endpoints: ['198.51.100.7'] }],
  })
  await teams.apply({ shop: SHOP.replace(/ {2}jobs:.*\n/, '').replace(', jobs.shop: jobs', '') })
  for (const [as, status] of [
    ['mail-ci', 403],
    ['shop-oncall', 200],
  ] as const) {
    expect(await statusOf(as, `DELETE /overrides/${id}`)).toBe(status)
    const { removed } = (await teams.send(as, 'PUT /sites/fra/sources/k8s', { lists: [] })).json()
    expect(removed).toEqual(status === 200 ? ['jobs/fra/198.51.100.7'] : [])
  }
})

test('the tokens of a team share one part of each limit', async () => {
  const { server } = teams
  const held = { reason: 'test', author: 'shop-ci (team shop)', createdAt: Date.now() }
  const many = (count: number, more: object) =>
    Array.from({ length: count }, (_, i) => ({ id: `a${i}`, ...held, ...more }))
  await server.fleet.change(server.fleet.overrides, {
    made: many(200, { action: 'drain', target: { kind: 'service', service: 'jobs' } }),
  })
  expect([(await drain('shop-oncall', 'shop')).statusCode, (await drain('mail-ci', 'mail')).statusCode]).toEqual([
    429, 201,
  ])
  await server.fleet.change(server.fleet.challenges, {
    made: many(2000, { name: 'a.', value: VALUE, expiresAt: Date.now() + 600_000 }),
  })
  expect(findChallengeLimit(server, 'shop-oncall (team shop)', 1)).toContain('2000 records')
  expect(findChallengeLimit(server, 'mail-ci (team mail)', 1)).toBeUndefined()
  expect(callerKeyOf({ caller: GRANTS[0] })).toBe(callerKeyOf({ caller: GRANTS[1] }))
})

test('the expired drains of a team count for a day', async () => {
  const ended = {
    action: 'drain',
    target: { kind: 'service', service: 'jobs' },
    author: 'shop-ci (team shop)',
    reason: 'x'.repeat(500),
  }
  const made = Array.from({ length: 2000 }, (_, i) => ({
    id: `a${i}`,
    ...ended,
    createdAt: Date.now() - 9000,
    expiresAt: Date.now() - 5000,
  }))
  await teams.server.fleet.change(teams.server.fleet.overrides, { made })
  expect([(await drain('shop-oncall', 'shop')).statusCode, (await drain('mail-ci', 'mail')).statusCode]).toEqual([
    429, 201,
  ])
})

test('a token of a team that does not exist is an orphan', () => {
  const referrers = { overrides: [], lists: [], tokens: GRANTS, configured: new Set<string>() }
  expect(findOrphans(teams.server.served.current.compiled.configuration, referrers)).toMatchObject([
    { message: 'token "gone-ci" is limited to the team "gone", which the configuration does not have' },
  ])
})

test('the session names the team of a token', async () => {
  expect((await teams.send('shop-ci', 'GET /session')).json()).toEqual({
    user: 'shop-ci',
    role: 'administer',
    teams: ['shop'],
    operates: ['shop'],
    by: 'token',
  })
})

test.each([
  ['shop-oncall', 'shop', 200],
  ['fra-oncall', 'web', 403],
])('an announcement needs the rights to the whole service: %s for %s gets %i', async (as, service, status) => {
  const request = {
    target: `${service}/fra`,
    action: 'drain',
    reason: 'test',
    for: '1h',
    outage: [service],
    dryRun: true,
  }
  expect(await statusOf(as, 'POST /overrides', request)).toBe(status)
})
