import { setTimeout as pause } from 'node:timers/promises'
import { RECIPES } from '../../bench/src/clients/recipes.ts'
import { eventually } from '../support/processes.ts'
import { verdictOf } from '../support/status.ts'
import { ADDRESSES, type Asked, CLIENT, useSites } from './sites.ts'

const { received, paths, failing, health, start, send, ask, deadNameServer, silence, startWindrose, server } =
  useSites()
const until = (wanted: unknown, asked?: Asked) =>
  eventually(
    () => ask(asked),
    (got) => got === wanted,
  )
const runs = () => received.map(({ site, body }) => `${site} ${body}`)
/** By then, each proxy has asked the health page again. */
const HEALTH_CHECK_MS = 4000

describe.each(RECIPES)('with the recipe for %s', (recipe) => {
  async function startBoth(ofFra = {}) {
    await start('iad', { recipe })
    await start('fra', { recipe, asks: 'iad', ...ofFra })
    await until('fra')
    received.length = 0
  }

  test.each([500, 502, 503])(
    'the requests of an application that responds with %i to all are relayed, and no POST runs twice',
    async (status) => {
      await startBoth()
      failing.set('fra', status)
      const expected: string[] = []
      const order = async (isHttp2 = false) => {
        const body = `order=${expected.length}`
        const got = await ask({ body, isHttp2 })
        expect([status, 'iad']).toContain(got)
        expected.push(`${got === 'iad' ? 'iad' : 'fra'} ${body}`)
        return got
      }
      await eventually(order, (got) => got === 'iad')
      for (let i = 0; i < 12; i++) expect(await pause(200).then(() => order(i % 2 === 0))).toBe('iad')
      expect(runs()).toEqual(expected)
      expect(await ask({ path: '/a%2Fb?c=%20' })).toBe('iad')
      expect(paths).toContain('/a%2Fb?c=%20')
      failing.clear()
      await until('fra')
    },
  )

  test('windrose sees the errors of an application whose clients are relayed, and keeps its site down', async () => {
    // The earlier tests have made the sites flap, and that would last for minutes.
    await startWindrose()
    await startBoth({ asks: 'www' })
    const verdict = () => verdictOf(server(), `www/fra/${ADDRESSES.fra}`)
    await eventually(verdict, (state) => state === 'up')
    failing.set('fra', 503)
    await until('iad', { body: 'order=1' })
    expect(await ask({ headers: { 'user-agent': 'windrose-agent' } })).toBe(503)
    expect(['down', 'flapping']).toContain(await verdict())
  })

  test('the error of an application that passes its health check reaches the client as it is', async () => {
    await startBoth()
    health.set('fra', 200)
    failing.set('fra', 503)
    for (const asked of [{}, { body: 'order=1' }]) expect(await send(asked)).toEqual({ status: 503, body: 'fra' })
    expect(runs()).toEqual(['fra ', 'fra order=1'])
  })

  test('an application that fails the health check still gets the requests while windrose answers with its site', async () => {
    await start('fra', { recipe, asks: 'fra' })
    failing.set('fra', 503)
    await pause(HEALTH_CHECK_MS)
    expect(await send({ body: 'order=1' })).toEqual({ status: 503, body: 'fra' })
    expect(await ask({ path: '/crash', body: 'order=2' })).toBeGreaterThanOrEqual(502)
    expect(received).toEqual(
      ['order=1', 'order=2'].map((body) => ({ site: 'fra', method: 'POST', client: CLIENT, body })),
    )
  })

  test('a relayed POST that the other application got before it died does not run at the first site', async () => {
    await startBoth()
    health.set('fra', 503)
    await until('iad')
    received.length = 0
    expect(await ask({ path: '/crash', body: 'order=1' })).toBeGreaterThanOrEqual(502)
    expect(runs()).toEqual(['iad order=1'])
  })
})

test.each(['HAProxy', 'Caddy'])('with the recipe for %s, a site relays while its health page hangs', async (recipe) => {
  await start('iad', { recipe })
  await start('fra', { recipe, asks: 'iad' })
  await until('fra')
  health.set('fra', 'hangs')
  await until('iad', { body: 'order=1' })
})

describe('with the health check in the recipe for nginx', () => {
  const recipe = 'nginx'

  test('many requests ask the health page at most once a second', async () => {
    await start('fra', { recipe })
    const began = performance.now()
    for (let i = 0; i < 50; i++) expect(await ask({ body: 'order=1' })).toBe('fra')
    const checks = paths.filter((path) => path === '/healthz').length
    expect(checks).toBeGreaterThan(0)
    expect(checks).toBeLessThanOrEqual(1 + Math.ceil((performance.now() - began) / 1000))
  })

  test('a health page that hangs is asked once at a time, and the requests stay at their site', async () => {
    await start('iad', { recipe })
    await start('fra', { recipe, asks: 'iad' })
    await until('fra')
    health.set('fra', 'hangs')
    await pause(HEALTH_CHECK_MS)
    const began = performance.now()
    const before = paths.length
    for (let i = 0; i < 3; i++)
      expect(await Promise.all(Array.from({ length: 10 }, () => ask({ isHttp2: true })))).toEqual(Array(10).fill('fra'))
    const checks = paths.slice(before).filter((path) => path === '/healthz').length
    expect(checks).toBeLessThanOrEqual(1 + (performance.now() - began) / 1000)
  })

  test('an application that fails it still gets a POST, once, while the other site is silent', async () => {
    health.set('fra', 503)
    await silence('iad')
    await start('fra', { recipe, asks: 'iad' })
    expect(await ask({ body: 'order=1' })).toBe('fra')
    expect(runs()).toEqual(['fra order=1'])
  })

  test.each([302, 401, 403, 404, 418])(
    'a health page with the status %i leaves the requests at their site',
    async (status) => {
      health.set('fra', status)
      await start('iad', { recipe })
      await start('fra', { recipe, asks: 'iad' })
      for (const body of ['order=1', 'order=2']) expect(await ask({ body })).toBe('fra')
      expect(runs()).toEqual(['fra order=1', 'fra order=2'])
    },
  )

  test('an application that fails it gets a large POST once and whole while no name server answers', async () => {
    health.set('fra', 503)
    await start('fra', { recipe, nameServers: [await deadNameServer('silent'), await deadNameServer('refusing')] })
    const body = 'x'.repeat(3_000_000)
    expect(await ask({ body })).toBe('fra')
    expect(received.map((request) => request.body === body)).toEqual([true])
  })
})
