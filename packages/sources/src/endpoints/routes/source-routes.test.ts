import { createGrants } from '@windrose/core/control/access/grants'
import { openApi, type TestApi, TOKEN } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { hashToken } from '@windrose/system'

const TOKENS = {
  any: {},
  site: { sites: ['iad', 'sin'] },
  service: { services: ['pl*'] },
  source: { sources: ['other'] },
  network: { networks: ['198.51.100.0/24', '2001:db8::/32'] },
  reader: { role: 'read' },
  alerter: { role: 'alert' },
  operator: { role: 'operate' },
}
const grants = createGrants(
  () => TOKEN,
  () => Object.entries(TOKENS).map(([name, more]) => ({ name, role: 'register', sha256: hashToken(name), ...more })),
)

let server: ServerFixture
let api: TestApi
beforeEach(async () => {
  server = await openFixture()
  api = await openApi(server, { grants })
})
afterEach(async () => {
  await api.close()
  await server.close()
})

/** Like `curl -d`. */
async function send(method: string, path: string, body?: unknown, token = 'any') {
  const headers = {
    host: 'localhost',
    authorization: `Bearer ${token}`,
    'content-type': 'application/x-www-form-urlencoded',
  }
  const reply = await api.call(
    method,
    `/api/v1${path}`,
    headers,
    typeof body === 'string' ? body : JSON.stringify(body),
  )
  return { status: reply.statusCode, ...reply.json() }
}

const POOL = '/services/web/pools/fra'
const LIST = `${POOL}/sources/asg`
const ONE = `${POOL}/endpoints/192.0.2.12`
const SITE = '/sites/fra/sources/asg'
const added = () =>
  server.served.current.compiled.configuration.endpoints
    .flatMap(({ endpoint: { id, source, weight } }) => (source === undefined ? [] : `${id} ${source} ${weight}`))
    .sort()
const lists = async () => (await api.get('/api/v1/sources')).json().lists

test('a list replaces the last one of its source, and is served when the response arrives', async () => {
  await send('PUT', LIST, { endpoints: ['192.0.2.10', '192.0.2.11'] })
  const endpoints = ['192.0.2.11', { address: '2001:DB8::12', weight: 3 }]
  expect(await send('PUT', LIST, { endpoints, for: '10m' })).toMatchObject({
    status: 200,
    added: ['web/fra/2001:db8::12'],
    removed: ['web/fra/192.0.2.10'],
  })
  expect(added()).toEqual(['web/fra/192.0.2.11 asg 1', 'web/fra/2001:db8::12 asg 3'])
  const [list] = await lists()
  expect(list).toMatchObject({ service: 'web', site: 'fra', source: 'asg', author: 'any' })
  expect(Date.parse(list.expiresAt) - Date.parse(list.listedAt)).toBeGreaterThan(599_000)
  expect((await api.get('/api/v1/sources?site=iad')).json().lists).toEqual([])
})

test('an empty list holds healthy endpoints, and force or DELETE removes them', async () => {
  for (const end of [() => send('PUT', LIST, { endpoints: [], force: true }), () => send('DELETE', LIST)]) {
    await send('PUT', LIST, { endpoints: ['192.0.2.10'] })
    await server.report('192.0.2.10', Verdict.up)
    expect(await send('PUT', LIST, { endpoints: [] })).toMatchObject({ held: [{ endpoint: 'web/fra/192.0.2.10' }] })
    expect((await lists())[0].endpoints[0].heldUntil).toBeDefined()
    expect(await end()).toMatchObject({ removed: ['web/fra/192.0.2.10'], held: [] })
    expect(await lists()).toEqual([])
  }
})

test('single endpoints do not overwrite each other, and need no body', async () => {
  await send('PUT', ONE)
  await send('PUT', `${POOL}/endpoints/2001:DB8::0:5`, { weight: 2 })
  expect(added()).toEqual(['web/fra/192.0.2.12 endpoint:192.0.2.12 1', 'web/fra/2001:db8::5 endpoint:2001:db8::5 2'])
  expect((await send('DELETE', `${POOL}/endpoints/2001:db8::5`)).removed).toEqual(['web/fra/2001:db8::5'])
  expect(added()).toHaveLength(1)
})

test('the response warns when somebody else has the address', async () => {
  await send('PUT', ONE)
  await send('PUT', LIST, { endpoints: ['192.0.2.12'] })
  const warnings = async (method, path) => (await send(method, path)).warnings
  expect(await warnings('DELETE', ONE)).toEqual(['web/fra/192.0.2.12 stays: source asg has it'])
  expect(await warnings('DELETE', `${POOL}/endpoints/192.0.2.1`)).toEqual([
    'web/fra/192.0.2.1 stays: the configuration has it',
  ])
  expect((await send('DELETE', `${POOL}/endpoints/192.0.2.1`)).kept).toEqual(['web/fra/192.0.2.1'])
  expect((await send('DELETE', `${POOL}/endpoints/192.0.2.99`)).kept).toEqual([])
  expect(await warnings('PUT', `${POOL}/endpoints/192.0.2.2`)).toEqual([
    'web/fra/192.0.2.2 is ignored: the configuration has it at iad',
  ])
})

test('a source keeps its address against later ones of other sites and sources, until it gives it up', async () => {
  const ASG = '/services/web/pools/iad/sources/asg'
  const zero = [{ address: '192.0.2.12', weight: 0 }]
  await send('PUT', ASG, { endpoints: ['192.0.2.12'] })
  const rivals = [
    await send('PUT', '/sites/fra/sources/aaa', { lists: [{ service: 'web', endpoints: zero }] }),
    await send('PUT', '/services/web/pools/iad/sources/aaa', { endpoints: zero }, 'site'),
  ]
  expect(rivals.map(({ warnings }) => warnings)).toEqual([
    ['web/fra/192.0.2.12 is ignored: source asg has it at iad'],
    ['web/iad/192.0.2.12 keeps the weight 1: source asg has it'],
  ])
  await send('PUT', ASG, { endpoints: [{ address: '192.0.2.12', weight: 2 }, '192.0.2.11'] })
  await server.reloader.reload('api')
  expect(added()).toEqual(['web/iad/192.0.2.11 asg 1', 'web/iad/192.0.2.12 asg 2'])
  await send('DELETE', ASG)
  expect(added()).toEqual(['web/fra/192.0.2.12 aaa 0'])
})

test('garbage keeps the last list, and counts as a failure until a good list arrives', async () => {
  const many = Array.from({ length: 30 }, (_, i) => `192.0.2.${100 + i}`)
  for (const [body, status, text] of [
    ['<html>', 400, 'not JSON'],
    [['192.0.2.9'], 400, 'must be a JSON object'],
    [{}, 400, 'endpoints missing'],
    [{ endpoints: [...many, 5] }, 400, 'invalid endpoints[30] 5'],
    [{ endpoints: ['192.0.2.9:80'] }, 400, 'without a port'],
    [{ endpoints: [], for: '0s' }, 400, 'invalid for'],
  ]) {
    await send('PUT', LIST, { endpoints: ['192.0.2.10'] })
    expect((await lists())[0].failure).toBeUndefined()
    await new Promise((resolve) => setTimeout(resolve, 5))
    expect(await send('PUT', LIST, body)).toMatchObject({ status, detail: expect.stringContaining(text) })
    expect(await lists()).toMatchObject([
      { endpoints: [{ address: '192.0.2.10' }], failure: expect.stringContaining(text) },
    ])
  }
})

test('garbage is no failure of a source if the caller may not write its list, or the pool does not exist', async () => {
  await send('PUT', LIST, { endpoints: ['192.0.2.10'] })
  for (const token of ['wrong', 'reader', 'site', 'service', 'source', 'network']) await send('PUT', LIST, '{', token)
  await send('PUT', '/services/web/pools/sin/sources/asg', '{')
  await send('PUT', '/sites/ams/sources/asg', '{')
  expect([...server.sources.failures.all]).toEqual([])
})

test('unknown pools, invalid addresses and reserved source names are refused', async () => {
  expect((await send('PUT', '/services/web/pools/sin/sources/asg', { endpoints: [] })).status).toBe(404)
  expect((await send('PUT', '/sites/ams/sources/asg', { lists: [] })).status).toBe(404)
  expect((await send('PUT', `${POOL}/endpoints/web1`)).status).toBe(400)
  expect((await send('PUT', `${POOL}/sources/file:x`, { endpoints: [] }, TOKEN)).status).toBe(400)
  expect((await send('PUT', '/sites/fra/sources/file:x', { lists: [] }, TOKEN)).status).toBe(400)
  for (const path of [`${POOL}/sources/endpoint:192.0.2.12`, '/sites/fra/sources/endpoint:192.0.2.12']) {
    await send('PUT', ONE)
    expect((await send('DELETE', path)).status).toBe(403)
    expect((await send('DELETE', path, undefined, 'operator')).removed).toEqual(['web/fra/192.0.2.12'])
  }
})

test('a listing of a site joins the entries of a service, refuses single ones, and empties the lists it lacks', async () => {
  await send('PUT', SITE, { lists: [{ service: 'plain', endpoints: ['192.0.2.30'] }] })
  const entries = [
    { host: 'WWW.gslb.example.com', endpoints: ['192.0.2.10'] },
    { host: 'nothing.example.org', endpoints: [] },
    { service: 'web', endpoints: ['192.0.2.11'] },
    { service: 'none', endpoints: ['192.0.2.12'] },
  ]
  expect(await send('PUT', SITE, { lists: entries, staleAfter: '3m' })).toMatchObject({
    added: ['web/fra/192.0.2.10', 'web/fra/192.0.2.11'],
    removed: ['plain/fra/192.0.2.30'],
    refused: [{ host: 'nothing.example.org' }, { service: 'none', problem: expect.stringContaining('no service') }],
  })
  expect((await lists())[0].staleAt).toBeDefined()
  const { refused } = await send('PUT', SITE, { lists: [{ host: 'www.gslb.example.com', endpoints: ['x'] }] })
  expect(refused).toEqual([{ host: 'www.gslb.example.com', problem: expect.stringContaining('invalid endpoint') }])
  expect(added()).toHaveLength(2)
  expect((await send('PUT', SITE, { lists: [{ endpoints: [] }] })).status).toBe(400)
  expect((await send('DELETE', SITE)).removed).toHaveLength(2)
})

test('a listing may have 10,000 entries and no more', async () => {
  const entries = (length) =>
    Array.from({ length }, (_, i) => ({ host: `app-${i}.example.org`, endpoints: ['192.0.2.9'] }))
  expect((await send('PUT', SITE, { lists: entries(10_000) })).refused).toHaveLength(10_000)
  expect((await send('PUT', SITE, { lists: entries(10_001) })).status).toBe(400)
})

test('a source can be retired after its site has left the configuration', async () => {
  await send('PUT', '/services/plain/pools/sin/sources/asg', { endpoints: ['192.0.2.30'] })
  server.writeConfig(CONFIG.replace(/^ +sin:.*\n/gm, '').replace('[fra, sin]', '[fra]'))
  expect(await server.reloader.reload('api')).toMatchObject({ reloaded: true })
  expect((await send('DELETE', '/sites/sin/sources/asg')).removed).toEqual(['plain/sin/192.0.2.30'])
})

test('every limit of a token, and every lesser role, refuses every route', async () => {
  await send('PUT', LIST, { endpoints: ['192.0.2.10'] })
  await send('PUT', ONE)
  const before = added()
  for (const token of ['site', 'service', 'source', 'network', 'reader', 'alerter']) {
    for (const [method, path, body] of [
      // Its own addresses are allowed, but it would remove others.
      ['PUT', LIST, { endpoints: ['198.51.100.1'], force: true }],
      ['PUT', `${POOL}/sources/new`, { endpoints: ['192.0.2.77'] }],
      ['DELETE', LIST],
      ['PUT', `${POOL}/endpoints/192.0.2.77`],
      ['DELETE', ONE],
      ['PUT', SITE, { lists: [], force: true }],
      ['DELETE', SITE],
    ]) {
      const { status, detail } = await send(method, path, body, token)
      const why = token.endsWith('er') ? 'this needs register' : `is limited to the ${token}`
      expect([token, path, status, detail]).toEqual([token, path, 403, expect.stringContaining(why)])
    }
  }
  expect(added()).toEqual(before)
})

test('a token works within its limits, and an entry past them keeps its last list', async () => {
  const web = (address) => ({ service: 'web', endpoints: [address] })
  const plain = (address) => ({ service: 'plain', endpoints: [address] })
  await send('PUT', SITE, { lists: [web('198.51.100.1')] }, 'network')
  expect(await send('PUT', SITE, { lists: [web('192.0.2.9'), plain('2001:db8::9')] }, 'network')).toMatchObject({
    added: ['plain/fra/2001:db8::9'],
    removed: [],
    refused: [{ service: 'web', problem: expect.stringContaining('this needs 192.0.2.9') }],
  })
  expect(
    await send('PUT', '/sites/fra/sources/b', { lists: [web('192.0.2.8'), plain('192.0.2.7')] }, 'service'),
  ).toMatchObject({ added: ['plain/fra/192.0.2.7'], refused: [{ service: 'web' }] })
  expect((await send('PUT', '/services/web/pools/iad/endpoints/192.0.2.6', {}, 'site')).status).toBe(200)
  expect((await send('PUT', `${POOL}/sources/other`, { endpoints: [] }, 'source')).status).toBe(200)
})

test('the role register allows nothing else', async () => {
  for (const path of ['/overrides', '/acme', '/reload', '/session', '/simulate']) {
    expect((await send('POST', path, {})).status).toBe(403)
  }
})

test('the times of a list from a server whose clock is wrong are shown as this server counts them', async () => {
  for (const [source, skewMs] of [
    ['behind', -1_200_000],
    ['ahead', 1_200_000],
  ]) {
    const at = Date.now() + skewMs
    const times = { at, writtenAt: at, expiresAt: at + 600_000 }
    server.sources.registry.merge(
      [
        {
          service: 'web',
          site: 'fra',
          source,
          endpoints: [{ address: '198.51.100.1' }],
          server: 'a/b',
          author: '',
          ...times,
        },
      ],
      'received',
    )
  }
  const { lists, now } = (await api.get('/api/v1/sources')).json()
  expect(lists.map(({ expiresAt }) => Math.ceil((Date.parse(expiresAt) - Date.parse(now) - 5000) / 300_000))).toEqual([
    2, 2,
  ])
})

test('a refused address in a listing of a site is named, and the other addresses of its service count', async () => {
  const host = 'www.gslb.example.com'
  const put = (endpoints, token) => send('PUT', SITE, { lists: [{ host, endpoints }] }, token)
  expect(await put(['198.51.100.1', '10.0.0.2'], 'network')).toMatchObject({
    added: ['web/fra/198.51.100.1'],
    refused: [],
    refusedAddresses: [{ host, address: '10.0.0.2', problem: expect.stringContaining('limited to the network') }],
    warnings: [expect.stringContaining('10.0.0.2 is refused: ')],
  })
  expect((await lists())[0].failure).toContain('10.0.0.2 was refused: ')
  expect((await put(['198.51.100.1', 'fe80::1'])).refusedAddresses).toMatchObject([{ address: 'fe80::1' }])
  for (const endpoints of [
    ['10.0.0.2', '10.0.0.3'],
    ['198.51.100.2', '10.0.0.2', 'lb.example'],
  ]) {
    const { refused, refusedAddresses } = await put(endpoints, 'network')
    expect([refused.length, refusedAddresses, added()]).toEqual([1, undefined, ['web/fra/198.51.100.1 asg 1']])
  }
})

test('an address is down with a reason if no entry calls it ready, and has no grace period then', async () => {
  const address = '192.0.2.30'
  const put = (...states) =>
    send('PUT', SITE, { lists: states.map((ready) => ({ service: 'plain', endpoints: [{ address, ready }] })) })
  const status = async () =>
    (await api.get('/api/v1/status?endpoints=all')).json().endpoints.find(({ id }) => id.endsWith(address))
  await put(true, false)
  expect(await status()).toMatchObject({ verdict: 'up' })
  await put(null, false, false, null)
  expect(await status()).toMatchObject({ verdict: 'down', reason: 'source asg reports it as not ready' })
  expect((await lists())[0].endpoints).toEqual([{ address, weight: 1, ready: false }])
  expect(await put()).toMatchObject({ removed: [`plain/fra/${address}`], held: [] })
})

test('an endpoint without a check counts as unchecked also while its source calls it not ready', async () => {
  const bare = '  bare: { policy: all, pools: { iad: [] } }\n'
  server.writeConfig(CONFIG.replace('geo:', `${bare}geo:`))
  await server.reloader.reload('SIGHUP')
  await send('PUT', SITE.replace('fra', 'iad'), {
    lists: [{ service: 'bare', endpoints: [{ address: '192.0.2.30', ready: false }] }],
  })
  expect((await api.get('/api/v1/setup')).json().unchecked).toEqual(['plain', 'bare'])
})

test('a weight is a warning only in a service that asks for all addresses', async () => {
  const put = async (weight) => {
    const headers = { host: 'localhost', authorization: `Bearer ${TOKEN}`, 'content-type': 'application/json' }
    const path = '/api/v1/services/plain/pools/fra/endpoints/192.0.2.77'
    return (await api.call('PUT', path, headers, JSON.stringify({ weight }))).json().warnings
  }
  expect(await put(19)).toEqual([])
  server.writeConfig(CONFIG.replace('{ failover: [fra, sin] }', '$&, all'))
  await server.reloader.reload('api')
  expect(await put(1)).toEqual([])
  expect(await put(19)).toEqual([expect.stringMatching(/^plain: the weights at fra only order .* weighted/)])
})
