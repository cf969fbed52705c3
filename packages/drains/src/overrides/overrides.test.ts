import { openApi, type TestApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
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

describe('an override', () => {
  const drained = async () =>
    (await api.get('/api/v1/status'))
      .json()
      .endpoints.filter(({ flags }: { flags: string[] }) => flags.includes('drained'))

  test('an override is made, listed, in force at once, and cleared', async () => {
    const made = await api.post('/api/v1/overrides', DRAIN)
    expect(made.statusCode).toBe(201)
    const { override, affected, ttlSeconds, servers } = made.json()
    expect(override).toMatchObject({ target: 'site:fra', kind: 'site', action: 'drain', expiresAt: null })
    expect(affected.services).toEqual(['web', 'plain'])
    expect(affected.endpoints).toEqual(['web/fra/192.0.2.1', 'web/fra/2001:db8::1', 'plain/fra/192.0.2.3'])
    expect([ttlSeconds, servers]).toEqual([60, { have: ['fra/ns1'], missing: [] }])
    expect((await api.get('/api/v1/overrides')).json()).toMatchObject({ overrides: [override], planned: [] })
    expect(await drained()).toHaveLength(3)
    const cleared = await api.clear(`${override.id}?by=bob`)
    expect([cleared.statusCode, cleared.json().cleared]).toEqual([200, [override]])
    expect(await drained()).toEqual([])
    expect(server.lines.filter(({ event }) => /^override/.test(String(event))).map(({ msg }) => msg)).toEqual([
      'override made by alice: drain site:fra: kernel update',
      'override cleared by bob: drain site:fra: kernel update',
    ])
    const { actions } = (await api.get('/api/v1/audit')).json()
    expect(actions).toMatchObject([
      { action: 'cleared', by: 'bob', override },
      { action: 'made', by: 'alice', override },
      { kind: 'configuration', by: 'start' },
    ])
  })

  test('an override does not replace another one of the same target: the first stays when the second is cleared', async () => {
    const first = (await api.post('/api/v1/overrides', DRAIN)).json().override
    const second = (await api.post('/api/v1/overrides', { ...DRAIN, author: 'script', for: '1h' })).json().override
    expect(second.id).not.toBe(first.id)
    const { warnings } = (await api.clear(second.id)).json()
    expect(warnings).toEqual([`still in force: drain site:fra: kernel update (alice, ${first.id})`])
    expect(await drained()).toHaveLength(3)
  })

  test('an override is cleared by its target together with all others of the target, or only those of one author', async () => {
    for (const author of ['alice', 'windrose', 'bob'])
      await api.post('/api/v1/overrides', { ...DRAIN, target: 'web/fra', author })
    const authors = async (which: string) =>
      (await api.clear(which)).json().cleared.map(({ author }: typeof DRAIN) => author)
    expect(await authors('web/fra?author=windrose')).toEqual(['windrose'])
    expect(await authors('web%2Ffra')).toEqual(['alice', 'bob'])
    expect(server.fleet.overrides.inForce).toEqual([])
  })

  test('an override of a pool that stands for one pool of another service is for that pool only, and is cleared by either name', async () => {
    const outer = '\n  outer: { policy: nearest, pools: { fra: { service: web/fra }, iad: { service: plain } } }'
    const nesting = await openFixture(CONFIG.replace('\nservices:', `\nservices:${outer}`))
    const own = await openApi(nesting)
    try {
      for (const name of ['outer%2Ffra', 'web%2Ffra']) {
        const made = (await own.post('/api/v1/overrides', { ...DRAIN, target: 'outer/fra' })).json()
        expect(made.override.target).toBe('web/fra')
        expect(made.warnings).toContain('outer/fra is the pool "web/fra": this holds wherever web/fra is used')
        expect((await own.clear(name)).json().cleared).toEqual([made.override])
      }
    } finally {
      await own.close()
      await nesting.close()
    }
  })

  test('reaches all servers with a common store, and the reply names those that do not have it yet', async () => {
    const memory = new SharedMemory()
    const first = await openFixture(CONFIG, { memory })
    const two = await openFixture(CONFIG, { memory, name: 'ns2' })
    const own = await openApi(first)
    try {
      for (let beat = 0; beat < 3; beat++) for (const { fleet } of [first, two]) await fleet.beat()
      const drain = async (reason) =>
        (await own.post('/api/v1/overrides', { ...DRAIN, target: 'web', reason })).json().servers
      expect(await drain('first')).toEqual({ have: ['fra/ns1', 'iad/ns2'], missing: [] })
      expect(two.fleet.overrides.inForce).toMatchObject([{ target: { kind: 'service', service: 'web' } }])
      memory.isLost = true
      expect(await drain('second')).toEqual({ have: ['fra/ns1'], missing: ['iad/ns2'] })
      expect(first.fleet.overrides.inForce).toHaveLength(2)
    } finally {
      await own.close()
      for (const server of [first, two]) await server.close()
    }
  })

  test('an override with a start time is planned on all servers, begins on time, and can be cleared before', async () => {
    const memory = new SharedMemory()
    const servers = [await openFixture(CONFIG, { memory }), await openFixture(CONFIG, { memory, name: 'ns2' })]
    const own = await openApi(servers[0]!)
    const known = () => servers.map(({ fleet: { overrides } }) => [overrides.planned.length, overrides.inForce.length])
    try {
      for (let beat = 0; beat < 3; beat++) for (const { fleet } of servers) await fleet.beat()
      const from = new Date(Date.now() + 3_600_000).toISOString()
      const { override } = (await own.post('/api/v1/overrides', { ...DRAIN, from, for: '2h' })).json()
      expect(override).toMatchObject({
        startsAt: from,
        expiresAt: new Date(Date.parse(from) + 7_200_000).toISOString(),
      })
      expect(known()).toEqual([
        [1, 0],
        [1, 0],
      ])
      expect((await own.get('/api/v1/status')).json()).toMatchObject({ overrides: [], planned: [override] })
      const other = (await own.post('/api/v1/overrides', { ...DRAIN, from })).json().override
      expect((await own.clear(other.id)).statusCode).toBe(200)
      jest.spyOn(Date, 'now').mockReturnValue(Date.parse(from))
      for (const { fleet } of servers) fleet.step()
      expect(known()).toEqual([
        [0, 1],
        [0, 1],
      ])
      expect(servers[1]!.lines.at(-1)).toMatchObject({ msg: 'drain of site:fra began (alice: kernel update)' })
      const { actions } = (await own.get('/api/v1/audit')).json()
      expect(actions.map(({ action }: { action: string }) => action)).toEqual(['began', 'cleared', 'made', 'made'])
    } finally {
      jest.restoreAllMocks()
      await own.close()
      for (const server of servers) await server.close()
    }
  })

  test('ends after the duration in "for", or at the time in "expires"', async () => {
    const before = Date.now()
    const { override } = (await api.post('/api/v1/overrides', { ...DRAIN, for: '2h' })).json()
    const span = Date.parse(override.expiresAt) - before
    expect(span).toBeGreaterThanOrEqual(7_200_000)
    expect(span).toBeLessThan(7_210_000)
    const expires = '2999-01-01T00:00:00+01:00'
    const later = (await api.post('/api/v1/overrides', { ...DRAIN, target: 'iad', expires })).json()
    expect(later.override.expiresAt).toBe('2998-12-31T23:00:00.000Z')
  })

  test('changes nothing with dryRun', async () => {
    const tried = await api.post('/api/v1/overrides', { ...DRAIN, dryRun: true })
    expect([tried.statusCode, tried.json().affected.services]).toEqual([200, ['web', 'plain']])
    expect(server.fleet.overrides.inForce).toEqual([])
    expect(server.lines.some(({ event }) => event === 'override_made')).toBe(false)
  })

  test('an override is made with a warning if its pattern matches nothing now', async () => {
    const made = await api.post('/api/v1/overrides', { ...DRAIN, target: 'site:x*' })
    expect([made.statusCode, made.json().warnings]).toEqual([201, ['site:x* matches no endpoint now']])
  })

  test.each([
    [{ ...DRAIN, target: 'frq' }, 'did you mean "fra"?'],
    [{ ...DRAIN, target: 'web/sin' }, 'has no pool at site'],
    [{ ...DRAIN, expires: '2020-01-01T00:00:00Z' }, 'expires is in the past'],
    [{ ...DRAIN, action: 'stop' }, 'invalid action "stop": expected drain, down or up'],
    [[], 'target missing: expected a site'],
  ])('%j is refused with an explanation', async (body, sentence) => {
    const response = await api.post('/api/v1/overrides', body)
    expect(response.statusCode).toBe(400)
    expect(response.json()).toMatchObject({ type: 'about:blank', title: 'Bad Request', status: 400 })
    expect(response.json().detail).toContain(sentence)
    expect(server.fleet.overrides.inForce).toEqual([])
  })

  test('gives 404 when the override to clear does not exist', async () => {
    const response = await api.clear('nope')
    expect([response.statusCode, response.json().detail]).toEqual([404, 'no override with the id or target "nope"'])
  })

  test('cannot forge a line in logs and tables', async () => {
    const { override } = (await api.post('/api/v1/overrides', { ...DRAIN, reason: 'a\nb\u001b[31m' })).json()
    expect(override.reason).toBe('a b [31m')
  })
})
