import { ROUTES } from '@windrose/api'
import { listEndpointBodies } from '@windrose/monitoring/status/endpoints'
import { AUTHORIZED, openApi, type TestApi, TOKEN } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'

const DRAIN = { target: 'fra', action: 'drain', reason: 'kernel update', author: 'alice' }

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

describe('who may call', () => {
  test('only names and addresses of this machine are valid hosts', async () => {
    const hosts: [string, number][] = [
      ['localhost', 200],
      ['localhost:8053', 200],
      ['LOCALHOST', 200],
      ['127.0.0.1:8053', 200],
      ['127.9.9.9', 200],
      ['[::1]:8053', 200],
      ['evil.example', 403],
      ['evil.example:8053', 403],
      ['localhost.evil.example', 403],
      ['192.0.2.1', 403],
      ['[::2]', 403],
      ['127.0.0.1.evil.example', 403],
      ['', 403],
    ]
    for (const [host, status] of hosts) {
      expect([host, (await api.get('/api/v1/status', { ...AUTHORIZED, host })).statusCode]).toEqual([host, status])
    }
  })

  test('only pages of the same server are valid origins', async () => {
    const origins: [string, number][] = [
      ['http://localhost:8053', 200],
      ['http://localhost:9', 403],
      ['https://localhost:8053', 403],
      ['http://evil.example', 403],
      ['null', 403],
    ]
    for (const [origin, status] of origins) {
      const response = await api.get('/api/v1/status', { ...AUTHORIZED, host: 'localhost:8053', origin })
      expect([origin, response.statusCode]).toEqual([origin, status])
    }
  })

  test('on loopback too, only the probes and what the sign-in page needs are open', async () => {
    const paths = Object.keys(ROUTES).flatMap((key) => (key.startsWith('GET ') ? key.slice('GET '.length) : []))
    const open: string[] = []
    for (const path of new Set([...paths, '/api/v1/openapi.json', '/api/v1/nothing'])) {
      const { statusCode } = await api.get(path.replace(/\{\w+\}/g, 'x'), { host: 'localhost' })
      if (statusCode !== 401) open.push(path)
    }
    expect(open.sort()).toEqual(['/api/v1/session', '/livez', '/readyz'])
    const session = await api.get('/api/v1/session', { host: 'localhost' })
    expect(session.json()).toEqual({ user: null, role: null, by: null })
  })

  test("a refusal says how to make a token, and only on loopback where the server's own is", async () => {
    expect((await api.get('/api/v1/status', { host: 'localhost' })).json()).toMatchObject({
      detail: expect.stringContaining('windrose keys token NAME --role read'),
      tokenFile: `${server.stateDir}/token`,
    })
    const elsewhere = await openApi(server, { isLocal: false })
    const { body } = await elsewhere.get('/api/v1/status', { host: 'ns1.example.com' }).finally(elsewhere.close)
    expect(body).not.toContain(server.stateDir)
  })

  const changes: [string, string][] = [
    ['POST', '/api/v1/overrides'],
    ['DELETE', '/api/v1/overrides/x'],
    ['POST', '/api/v1/reload'],
    ['PUT', '/api/v1/anything'],
  ]
  test.each(changes)('%s %s needs the token', async (method, url) => {
    for (const authorization of [undefined, 'Bearer wrong', `Basic ${TOKEN}`, TOKEN, `Bearer ${TOKEN}x`]) {
      const headers = { host: 'localhost', ...(authorization === undefined ? {} : { authorization }) }
      const response = await api.call(method, url, headers)
      expect(response.statusCode).toBe(401)
      expect(response.headers['www-authenticate']).toBe('Bearer')
      expect(response.headers['content-type']).toMatch('application/problem+json')
    }
    expect(server.fleet.overrides.inForce).toEqual([])
    expect(server.published).toEqual([])
  })

  const ASKED = [
    'POST /api/v1/simulate',
    'PUT /api/v1/push/tcp/192.0.2.1',
    'PUT /api/v1/push/other/192.0.2.1',
    'POST /api/v1/overrides',
    'DELETE /api/v1/overrides/a/b',
    'POST /api/v1/acme',
    'DELETE /api/v1/acme/www.gslb.example.com',
    'POST /api/v1/reload',
  ]
  test.each([
    ['read', 'token-of-a-reader', [0]],
    ['push for the check tcp', 'token-of-a-pusher', [1]],
    ['acme', 'token-of-a-web-server', [5, 6]],
    ['operate', 'token-of-an-operator', [0, 1, 2, 3, 4]],
  ])('the role %s allows its own actions and no others', async (role, token, allowed) => {
    const done: number[] = []
    for (const [i, asked] of ASKED.entries()) {
      const [method = '', path = ''] = asked.split(' ')
      const reply = await api.call(method, path, { host: 'localhost', authorization: `Bearer ${token}` })
      if (reply.statusCode !== 403) done.push(i)
      else expect(reply.json().detail).toMatch(`has the role ${role}; this needs `)
    }
    expect(done).toEqual(allowed)
  })

  test('a token that may not read is told how to make one that may', async () => {
    const reply = await api.call('GET', '/api/v1/status', {
      host: 'localhost',
      authorization: 'Bearer token-of-a-pusher',
    })
    expect([reply.statusCode, reply.json().detail]).toEqual([
      403,
      expect.stringContaining('keys token NAME --role read'),
    ])
  })

  test('no response may be cached', async () => {
    expect((await api.get('/api/v1/status')).headers['cache-control']).toBe('no-store')
  })
})

describe('/readyz', () => {
  test('returns 503 with what is missing, in detail only to readers, and 200 if nothing is missing', async () => {
    await server.report('192.0.2.1', Verdict.up)
    server.readiness.waitFor('x', () => 'the moon')
    expect((await api.get('/readyz')).statusCode).toBe(503)
    expect((await api.get('/readyz')).json()).toEqual({ ready: false, waitingFor: ['the moon'] })
    for (const login of [{}, { authorization: 'Bearer token-of-a-pusher' }])
      expect((await api.get('/readyz', { host: 'localhost', ...login })).json().waitingFor).toEqual(['x'])
    server.readiness.done('x')
    expect((await api.get('/readyz')).statusCode).toBe(200)
    expect((await api.get('/livez')).json()).toEqual({ alive: true })
  })
})

describe('the status', () => {
  test('shows the verdict that steering uses, the verdict of the checks, and the override in force', async () => {
    await server.report('192.0.2.1', Verdict.down)
    const made = await api.post('/api/v1/overrides', { ...DRAIN, target: 'web/fra/192.0.2.1', action: 'up' })
    const status = (await api.get('/api/v1/status')).json()
    expect(status.endpoints[0]).toMatchObject({
      id: 'web/fra/192.0.2.1',
      service: 'web',
      site: 'fra',
      target: '192.0.2.1',
      weight: 1,
      verdict: 'up',
      checks: 'down',
      flags: ['forced'],
      reason: 'forced up by alice: kernel update',
      disagreeing: [],
      stabilitySeconds: null,
      override: made.json().override.id,
    })
    expect(status.endpoints[1]).toMatchObject({ verdict: 'unknown', since: null, override: null })
    expect(status.services[0]).toMatchObject({
      name: 'web',
      policy: ['failover'],
      endpoints: { total: 3, up: 1, flapping: 0, down: 0, unknown: 2, drained: 0, failing: expect.any(Number) },
    })
    expect(status.zones).toEqual([{ apex: 'gslb.example.com.', records: 4, steered: 3 }])
    expect(status).toMatchObject({ tokenFile: `${server.stateDir}/token`, transport: { name: 'none' }, agents: [] })
  })

  test('begins with problems, and shows what the loss of a site would cost', async () => {
    for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2']) await server.report(address, Verdict.down)
    const down = (await api.get('/api/v1/status')).json()
    expect(down.problems).toMatchObject([
      { level: 'error', kind: 'service_unhealthy', subject: 'web', since: expect.stringMatching(/^20/) },
    ])
    await server.report('192.0.2.2', Verdict.up)
    const up = (await api.get('/api/v1/status')).json()
    expect(up.problems).toEqual([])
    expect(up.losses).toContainEqual({ of: 'iad', missing: ['no other site has healthy endpoints for web'] })
  })

  test('names the servers and agents that disagree on an endpoint, with the reason', async () => {
    const memory = new SharedMemory()
    const first = await openFixture(CONFIG, { memory })
    const two = await openFixture(CONFIG, { memory, name: 'ns2' })
    const beatAll = async () => {
      for (let beat = 0; beat < 5; beat++) for (const { fleet } of [first, two]) await fleet.beat()
    }
    await first.report('192.0.2.1', Verdict.up)
    // First they meet: a failure that a newcomer brings along does not count at once.
    await beatAll()
    await two.report('192.0.2.1', Verdict.down)
    await beatAll()
    const { servers, losses } = two.status.summary('127.0.0.1:8053')
    const [endpoint] = listEndpointBodies(two, {}).listed
    expect(losses.map(({ of }) => of)).toEqual(['fra', 'iad', 'sin', 'all stores'])
    expect(endpoint).toMatchObject({
      checks: 'down',
      disagreeing: [{ vantage: 'fra', name: 'ns1', verdict: 'up', reason: 'as told' }],
    })
    expect(servers).toMatchObject([
      {
        vantage: 'iad',
        name: 'ns2',
        heardSecondsAgo: null,
        answersAlike: true,
        queriesPerSecond: { answered: 0, lost: 0 },
      },
      { vantage: 'fra', name: 'ns1', state: 'voting', version: '1.2.3', answersAlike: true },
    ])
    expect(servers.map(({ disagreesOn }) => disagreesOn)).toEqual([[], ['web/fra/192.0.2.1']])
    for (const server of [first, two]) await server.close()
  })

  test('shows why the last reload failed, with positions but without file content, because it needs no token', async () => {
    server.writeConfig(CONFIG.replace('[tcp]', '[tpc]'))
    await api.post('/api/v1/reload')
    const { config } = (await api.get('/api/v1/status')).json()
    expect(config.lastError).toMatchObject({ message: 'the configuration has 1 error' })
    expect(config.lastError.problems).toContainEqual(
      expect.objectContaining({ severity: 'error', file: server.configFile, line: 13 }),
    )
    expect(JSON.stringify(config)).not.toContain('sourceLine')
  })
})

describe('a body', () => {
  test('a body of another type, or malformed, is refused with an explanation', async () => {
    const text = (payload: string, type: string) =>
      api.call('POST', '/api/v1/overrides', { ...AUTHORIZED, 'content-type': type }, payload)
    const form = await text('target=fra', 'application/x-www-form-urlencoded')
    expect([form.statusCode, form.json().detail]).toEqual([415, expect.stringContaining('must be JSON')])
    const broken = await text('{', 'application/json')
    expect([broken.statusCode, broken.headers['content-type']]).toEqual([400, expect.stringMatching('problem')])
  })

  test('an empty body of the type JSON counts as no body', async () => {
    const send = (method, url) => api.call(method, url, { ...AUTHORIZED, 'content-type': 'application/json' }, '')
    const made = await api.post('/api/v1/overrides', { target: 'fra', action: 'up', reason: 'test', author: 'alice' })
    expect((await send('DELETE', `/api/v1/overrides/${made.json().override.id}`)).statusCode).toBe(200)
    expect((await send('POST', '/api/v1/reload')).statusCode).toBe(200)
    const incomplete = await send('POST', '/api/v1/overrides')
    expect([incomplete.statusCode, incomplete.json().detail]).toEqual([400, expect.stringContaining('target')])
  })
})

describe('an explanation', () => {
  test('gives the response, the decision in the words of the configuration, and its trace', async () => {
    await server.report('192.0.2.1', Verdict.up)
    const response = await api.get(
      '/api/v1/explain?name=www.gslb.example.com&client=198.51.100.0/24&resolver=192.0.2.99',
    )
    expect(response.json()).toMatchObject({
      question: { name: 'www.gslb.example.com.', type: 'A', client: '198.51.100.0/24', resolver: '192.0.2.99' },
      place: null,
      response: {
        rcode: 'NOERROR',
        flags: ['qr', 'aa'],
        answers: ['www.gslb.example.com. 15 IN A 192.0.2.1'],
        scope: 0,
      },
      names: [
        {
          owner: 'www.gslb.example.com.',
          kind: 'steered',
          zone: 'gslb.example.com.',
          service: 'web',
          scope: 0,
          decision: {
            variants: [{ share: 1, endpoints: ['web/fra/192.0.2.1'] }],
            ground: 'up',
            ttl: 15,
            validUntil: null,
          },
        },
      ],
    })
    expect(response.json().names[0].decision.trace.length).toBeGreaterThan(5)
  })

  test.each([
    ['?name=a..b', 'invalid name "a..b"'],
    ['?name=a&name=b', 'invalid name ["a","b"]: expected a domain name'],
  ])('an explanation of %s is refused with a reason', async (query, sentence) => {
    const response = await api.get(`/api/v1/explain${query}`)
    expect(response.statusCode).toBe(400)
    expect(response.json().detail).toContain(sentence)
  })
})

test('transitions come newest first, or after a sequence number', async () => {
  await server.report('192.0.2.1', Verdict.up)
  await server.report('192.0.2.1', Verdict.down)
  const [latest, first] = (await api.get('/api/v1/transitions?limit=2')).json().transitions
  expect([latest]).toMatchObject([{ endpoint: 'web/fra/192.0.2.1', from: 'up', to: 'down', reason: 'as told' }])
  expect((await api.get(`/api/v1/transitions?after=${first.sequence}`)).json().transitions).toEqual([latest])
  expect((await api.get('/api/v1/transitions?limit=all')).statusCode).toBe(400)
})

test('a reload answers with the revision, or with the problems', async () => {
  const good = await api.post('/api/v1/reload')
  expect([good.statusCode, good.json()]).toEqual([200, expect.objectContaining({ changed: false, restartNeeded: [] })])
  server.writeConfig('sites: [')
  const bad = await api.post('/api/v1/reload')
  expect(bad.statusCode).toBe(422)
  expect(bad.json().detail).toMatch(/still serving revision [0-9a-f]{12}$/)
  expect(bad.json().problems.length).toBeGreaterThan(0)
})

test('an unknown path also gets a problem body', async () => {
  const response = await api.get('/api/v1/nothing')
  expect([response.statusCode, response.json().detail]).toEqual([404, 'no such path: GET /api/v1/nothing'])
})

test('an internal error is logged, and the client gets no details', async () => {
  jest.spyOn(server.transitions, 'latest').mockImplementation(() => {
    throw new Error('secret')
  })
  const response = await api.get('/api/v1/transitions')
  expect([response.statusCode, response.body.includes('secret')]).toEqual([500, false])
  expect(server.lines).toContainEqual(expect.objectContaining({ level: 50, event: 'request_failed' }))
})

test('the headers of a request may have 128 KiB, enough for the cookies of a user in 300 groups', async () => {
  const statusWith = (kib: number) =>
    api.get('/assets/none', { host: 'localhost', cookie: `a=${'0'.repeat(kib * 1024)}` }).then(
      ({ statusCode }) => statusCode,
      // The server may close the connection before the request is sent.
      () => 431,
    )
  expect([await statusWith(127), await statusWith(128)]).toEqual([404, 431])
})
