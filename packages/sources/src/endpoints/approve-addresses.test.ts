import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { CONFIG, openFixture, ZONE } from '@windrose/server/testing/server'
import { openTeams, PLATFORM, SHOP, type TeamsFixture } from '@windrose/server/testing/teams'
import { secretChecksOf } from '@windrose/snapshot'
import { updateClient } from '../testing/update-client.ts'
import { keyFile } from '../testing/update-messages.ts'
import { blindView } from './lists/health-view.ts'
import { reserveHealthy } from './lists/last-resort.ts'
import { findNetworkProblems } from './source-problems.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-keys-'))
writeFileSync(join(folder, 'tofu'), keyFile('tofu'), { mode: 0o600 })
afterAll(() => rmSync(folder, { recursive: true }))

const OPEN = '{ type: http }'
const SECRET = '{ type: http, auth: { token: api-token } }'
const withCheck = (text: string, check: string, networks = '') =>
  text
    .replace('checks:\n', `checks:\n  login: ${check}\n`)
    .replace('services:\n', 'services:\n  api: { policy: failover, checks: [login], pools: { fra: [192.0.2.80] } }\n')
    .replace('services:\n', 'services:\n  hosted: { policy: failover, checks: [login], pools: { fra: [] } }\n')
    .replace(
      'plain: plain }',
      `plain: plain, api: api }
    templates: { "*.apps": hosted }
    updates: [{ tsig: ${folder}/tofu, site: fra${networks} }]`,
    )

test.each([
  [SECRET, true],
  ['{ type: https, auth: { user: probe, password: api-password } }', true],
  ['{ type: redis, password: redis-password }', true],
  ['{ type: command, command: [probe] }', true],
  ['{ type: http, headers: { X-Api-Key: abc } }', true],
  ['{ type: grpc, port: 50051, headers: { authorization: abc } }', true],
  ['{ type: http, path: "/health?token=abcdefg" }', true],
  [`{ type: http, method: POST, body: '{"password": "abcdefg"}' }`, true],
  ['{ type: tcp, port: 6379, send: "AUTH abcdefg" }', true],
  ['{ type: tcp, port: 6379, send_hex: "415554482061" }', true],
  [OPEN, false],
  ['{ type: https, path: /healthz, headers: { Accept: text/plain } }', false],
  ['{ type: redis }', false],
  ['{ type: tcp, port: 6379, send: PING }', false],
])('the check %s may send a secret: %s', async (check, isSecret) => {
  const server = await openFixture(withCheck(CONFIG, check))
  const found = secretChecksOf(server.served.configured.configuration, 'api')
  await server.close()
  expect(found).toEqual(isSecret ? ['login'] : [])
})

test.each([
  ['{ alias: www.gslb.example.com }', 'web', true],
  ['{ cname: www.gslb.example.com }', 'web', true],
  ['{ alias: part.gslb.example.com }', 'web', true],
  ['{ alias: far.gslb.example.com }', 'web', true],
  ['{ alias: one.apps.gslb.example.com }', 'one.apps.gslb.example.com', true],
  ['{ alias: one.apps.gslb.example.com }', 'two.apps.gslb.example.com', false],
  ['{ alias: www.gslb.example.com, check_address: 192.0.2.80 }', 'web', false],
])('the secret of the endpoint %s reaches the addresses of %s: %s', async (endpoint, service, isReached) => {
  const far = '  far: { policy: failover, pools: { fra: [{ cname: www.gslb.example.com }] } }\n'
  const server = await openFixture(
    withCheck(CONFIG, SECRET)
      .replace('[192.0.2.80]', `[${endpoint}]`)
      .replace('checks: [login], pools: { fra: [] }', 'pools: { fra: [] }')
      .replace('services:\n', `services:\n${far}`)
      .replace('api: api', 'api: api, far: far, part: web/fra'),
  )
  const found = secretChecksOf(server.served.configured.configuration, service)
  await server.close()
  expect(found).toEqual(isReached ? ['login'] : [])
})

describe('with tokens and keys', () => {
  let teams: TeamsFixture
  const apply = (check: string, networks = '') => teams.apply({ platform: withCheck(PLATFORM, check, networks) })
  beforeEach(async () => {
    teams = await openTeams(
      [
        { name: 'any', role: 'register' },
        { name: 'oncall', role: 'operate' },
        { name: 'admin', role: 'administer' },
        { name: 'limited', role: 'register', networks: ['203.0.113.0/24'] },
        { name: 'shop-ci', role: 'register', team: 'shop' },
      ],
      {},
      (config) => openFixture(withCheck(config, SECRET)),
    )
    await apply(SECRET)
  })
  afterEach(() => teams.close())

  const A = '203.0.113.1'
  const B = '203.0.113.2'
  const LIST = 'PUT /services/api/pools/fra/sources/asg'
  const SITE = 'PUT /sites/fra/sources/asg'
  const ONE = 'one.apps.gslb.example.com'
  const TWO = 'two.apps.gslb.example.com'
  /** The endpoints of sources, which are all probed. */
  const served = () =>
    teams.server.served.current.compiled.configuration.endpoints.flatMap(({ endpoint }) =>
      endpoint.source === undefined ? [] : endpoint.label,
    )
  /** A list without marks, as a server that knows none has stored or shared it. */
  const receive = (service: string, address: string) => {
    const times = { at: 1, writtenAt: teams.server.host.clock.wallMs() }
    const list = { service, site: 'fra', source: 'asg', endpoints: [{ address }], server: 'iad/ns2', author: 'any' }
    teams.server.sources.registry.merge([{ ...list, ...times }], 'received')
  }

  test.each(['any', 'oncall'])('the token %s cannot add an address that would get a secret', async (token) => {
    for (const reply of [
      await teams.send(token, LIST, { endpoints: [A] }),
      await teams.send(token, `PUT /services/api/pools/fra/endpoints/${A}`, {}),
    ]) {
      expect(reply.statusCode).toBe(403)
      expect(reply.json().detail).toMatch(/check "login" may send a secret.*203\.0\.113\.1.*--network/)
    }
    const { refused } = (await teams.send(token, SITE, { lists: [{ host: ONE, endpoints: [A] }] })).json()
    expect(refused).toEqual([{ host: ONE, problem: expect.stringContaining('may send a secret') }])
    expect(served()).toEqual([])
  })

  test.each(['own', 'admin', 'limited'])('the token %s can add an address that gets a secret', async (token) => {
    expect((await teams.send(token, LIST, { endpoints: [A] })).statusCode).toBe(200)
    expect(served()).toEqual([A])
  })

  test('the networks of a team allow an address to get the secret of a check that is granted to the team', async () => {
    const platform = withCheck(PLATFORM, SECRET).replace('checks: [beat] }', 'checks: [beat, login] }')
    await teams.apply({ platform, shop: SHOP.replace('[tcp]', '[login]') })
    const list = 'PUT /services/shop/pools/fra/sources/asg'
    expect((await teams.send('any', list, { endpoints: [A] })).json().detail).toMatch(/teams\.shop\.networks/)
    expect((await teams.send('shop-ci', list, { endpoints: ['198.51.100.7'] })).statusCode).toBe(200)
    expect(served()).toEqual(['198.51.100.7'])
  })

  test('an address in a list without marks stays when it is renewed, and no other joins it', async () => {
    receive('api', A)
    for (const _ of [1, 2]) expect((await teams.send('any', LIST, { endpoints: [A] })).statusCode).toBe(200)
    expect((await teams.send('any', LIST, { endpoints: [A, B] })).statusCode).toBe(403)
    expect(served()).toEqual([A])
  })

  test('a cluster adds hosts at the address that gets the secret already, and only another address is refused', async () => {
    receive(ONE, A)
    const lists = [
      { host: ONE, endpoints: [A] },
      { host: TWO, endpoints: [A, B] },
    ]
    expect((await teams.send('any', SITE, { lists })).json()).toMatchObject({
      refused: [],
      refusedAddresses: [{ host: TWO, address: B }],
    })
    expect(served()).toEqual([A, A])
  })

  test('an address that gets no secret in one service is not allowed to get one in another', async () => {
    receive('web', A)
    expect((await teams.send('any', LIST, { endpoints: [A] })).statusCode).toBe(403)
  })

  test('when a check gains a secret, addresses that nobody has allowed leave, and the plan and the status say so', async () => {
    await apply(OPEN)
    await teams.send('any', LIST, { endpoints: [A] })
    await teams.send('limited', `${LIST}2`, { endpoints: [B] })
    expect(served()).toEqual([A, B])
    const revision = { files: { 'gslb.zone': ZONE, 'windrose.yaml': withCheck(PLATFORM, SECRET) } }
    const { notes } = (await teams.send('oncall', 'POST /plan', { revision })).json()
    expect(notes).toContainEqual(expect.stringMatching(/api would ignore 1 endpoint.*203\.0\.113\.1/))
    await apply(SECRET)
    expect(served()).toEqual([B])
    expect(findNetworkProblems(teams.server.served)).toMatchObject([
      { subject: 'api', message: expect.stringMatching(/203\.0\.113\.1 .*ignored.*may send a secret/) },
    ])
    expect((await teams.send('any', LIST, { endpoints: [A] })).statusCode).toBe(403)
    await teams.send('limited', LIST, { endpoints: [A] })
    expect([served().sort(), findNetworkProblems(teams.server.served)]).toEqual([[A, B], []])
  })

  test('an address that nobody has allowed gets no secret in its grace period or as a last resort', async () => {
    await apply(OPEN)
    await teams.send('any', LIST, { endpoints: [A] })
    const { registry } = teams.server.sources
    const health = { ...blindView(registry.clock.now()), hasChecks: () => true, isHealthy: () => true }
    expect(reserveHealthy(registry.stateOf('api/fra/asg'), 0, health)).toMatchObject([{ isUnapproved: true }])
    const view = jest.spyOn(registry, 'viewHealth').mockReturnValue(health)
    for (const _ of [1, 2]) await teams.send('any', LIST, { endpoints: [] })
    expect(served()).toEqual([A])
    await apply(SECRET)
    expect(served()).toEqual([])
    view.mockRestore()
  })

  test('an UPDATE key needs networks to add an address that gets a secret, and can always remove one', async () => {
    const key = updateClient(teams.server, keyFile('tofu'))
    expect(await key.send([`add api A ${A}`])).toMatch(/^REFUSED .*may send a secret.*"networks" of the key/)
    await apply(OPEN)
    expect(await key.send([`add api A ${A}`, `add api A ${B}`])).toBe('NOERROR')
    await apply(SECRET)
    expect(await key.send([`delete api A ${B}`])).toBe('NOERROR')
    expect(served()).toEqual([])
    await apply(SECRET, ', networks: [203.0.113.0/24]')
    expect(served()).toEqual([A])
    expect(await key.send([`add api A ${B}`])).toBe('NOERROR')
  })
})
