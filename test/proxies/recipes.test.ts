import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { makeCertificates } from '../../bench/src/clients/certificates.ts'
import { RECIPES } from '../../bench/src/clients/recipes.ts'
import { eventually } from '../support/processes.ts'
import { verdictOf } from '../support/status.ts'
import { ADDRESSES, type Asked, CLIENT, useSites } from './sites.ts'

const { folder, received, start, ask, deadNameServer, server } = useSites()
const FORGED = { 'x-forwarded-for': '203.0.113.66', 'x-real-ip': '203.0.113.66' }
const until = (wanted: unknown, asked?: Asked) =>
  eventually(
    () => ask(asked),
    (got) => got === wanted,
  )

/** The first request meets the dead application. For the later ones, a proxy's own health check has noticed. */
async function expectErrors(asked?: Asked) {
  for (const waitMs of [0, 1500, 1500]) {
    await pause(waitMs)
    expect(await ask(asked)).toBeGreaterThanOrEqual(502)
  }
}

describe.each(RECIPES)('with the recipe for %s', (recipe) => {
  /** fra has lost its application, and windrose answers with iad. */
  async function failOver(ofFra = {}, ofIad = {}) {
    const fra = await start('fra', { recipe, asks: 'iad', ...ofFra })
    const iad = await start('iad', { recipe, asks: 'iad', ...ofIad })
    await until('fra')
    received.length = 0
    await fra.stopApplication()
    return { fra, iad }
  }

  test('a site relays from the first request without its application, and stops when the application is back', async () => {
    const { fra } = await failOver()
    expect([await ask(), await ask({ isHttp2: true })]).toEqual(['iad', 'iad'])
    await fra.startApplication()
    await until('fra')
  })

  test('a probe of / is never relayed, so the site stays down while its clients are served', async () => {
    const fra = await start('fra', { recipe })
    await start('iad', { recipe })
    const verdict = () => verdictOf(server(), `www/fra/${ADDRESSES.fra}`)
    await eventually(verdict, (state) => state === 'up')
    fra.killApplication()
    await until('iad')
    await expectErrors({ headers: { 'user-agent': 'windrose-agent' } })
    expect(['down', 'flapping']).toContain(await verdict())
  })

  test('a standby gets no request while windrose answers with the failed site', async () => {
    await failOver({ asks: 'fra' })
    await expectErrors()
    expect(received).toEqual([])
  })

  test('a request is not relayed a second time', async () => {
    await start('sin', { recipe })
    const { iad } = await failOver({}, { asks: 'sin', relaysTo: ADDRESSES.sin })
    await iad.stopApplication()
    await expectErrors()
    expect(received).toEqual([])
    await iad.startApplication()
    await until('iad')
  })

  describe.each([
    ['HTTP/1.1', false],
    ['HTTP/2', true],
  ])('over %s', (_, isHttp2) => {
    test.each([
      ['a small POST', { body: 'order=1' }],
      ['a POST of 900 kB', { body: 'x'.repeat(900_000) }],
      ['a POST of 3 MB', { body: 'x'.repeat(3_000_000) }],
      ['a POST of unknown length', { body: 'order=1', isStreamed: true }],
      ['a POST without a body', { method: 'POST', headers: { 'content-length': '0' } }],
    ] as [string, Asked][])('%s arrives once and whole, or not at all', async (_, asked) => {
      await failOver()
      const first = await ask({ ...asked, isHttp2 }).catch(() => 'reset')
      // Until its health check has noticed, Caddy cannot relay a body that it has not buffered.
      const mayFail = recipe === 'Caddy' && (asked.isStreamed || (asked.body ?? '').length >= 1_000_000)
      if (!mayFail) expect(first).toBe('iad')
      if (first !== 'iad')
        await eventually(
          () => ask({ ...asked, isHttp2 }).catch(() => 'reset'),
          (got) => got === 'iad',
        )
      const whole = received.map(({ site, method, body }) => [site, method, body === (asked.body ?? '')])
      expect(whole).toEqual([['iad', 'POST', true]])
    })

    test.each(['POST', 'PATCH'])('a %s that the application got before it died does not run again', async (method) => {
      await start('fra', { recipe, asks: 'iad' })
      await start('iad', { recipe })
      await until('fra')
      received.length = 0
      for (const body of ['order=1', ''])
        expect(await ask({ method, path: '/crash', body, isHttp2 })).toBeGreaterThanOrEqual(502)
      expect(received.map(({ site, body }) => `${site} ${body.slice(0, 99)}`)).toEqual(['fra order=1', 'fra '])
    })
  })

  test("the application gets the client's address, also through a relay, whatever the client claims", async () => {
    const { fra } = await failOver()
    expect(await ask({ headers: FORGED })).toBe('iad')
    const asRelay = { headers: { ...FORGED, 'x-relayed-for': '203.0.113.66' } }
    expect(await ask(asRelay)).toBeGreaterThanOrEqual(502)
    await fra.startApplication()
    await until('fra', { headers: FORGED })
    expect(await ask(asRelay)).toBe('fra')
    expect(new Set(received.map(({ site, client }) => `${site} ${client}`))).toEqual(
      new Set([`iad ${CLIENT}`, `fra ${CLIENT}`]),
    )
  })

  test('a site gets nothing if its certificate is from an unknown authority', async () => {
    const { iad } = await failOver({}, { certificates: makeCertificates(join(folder, 'unknown'), 'www.example.com') })
    await expectErrors()
    expect(received).toEqual([])
    await iad.stop()
    await start('iad', { recipe })
    await until('iad')
  })

  test('a site gets nothing if its certificate is for another name', async () => {
    const certificates = makeCertificates(join(folder, 'other'), 'other.example.com')
    const fra = await start('fra', { recipe, asks: 'iad', authority: certificates.authority })
    const iad = await start('iad', { certificates })
    await fra.stopApplication()
    await expectErrors()
    expect(received).toEqual([])
    await iad.stop()
    await start('iad', { certificates: makeCertificates(join(folder, 'other'), 'www.example.com') })
    await fra.stopProxy()
    await fra.startProxy()
    await until('iad')
  })

  test('a site that the recipe does not list gets nothing, although windrose answers with it', async () => {
    await start('sin', { recipe })
    const { fra } = await failOver({ asks: 'sin' })
    await expectErrors()
    await expectErrors({ body: 'order=1' })
    expect(received).toEqual([])
    await fra.stop()
    await (await start('fra', { recipe, asks: 'sin', relaysTo: ADDRESSES.sin })).stopApplication()
    await until('sin')
  })

  test.each([
    [0, 'silent'],
    [1, 'silent'],
    [0, 'refusing'],
    [1, 'refusing'],
  ] as const)('every request is relayed while name server %i is %s', async (position, how) => {
    const nameServers = [0, 1].map(() => `127.0.0.1:${server().port}`)
    nameServers[position] = await deadNameServer(how)
    await failOver({ nameServers })
    // The answer is kept for a second, so these requests need several lookups.
    const askMany = () => {
      received.length = 0
      return Promise.all(Array.from({ length: 40 }, (_, i) => pause(100 * i).then(() => ask({ body: `order=${i}` }))))
    }
    // On a busy machine, the living server may miss the recipe's time limit once.
    await eventually(askMany, (sites) => sites.every((site) => site === 'iad'))
    expect(received).toHaveLength(40)
  })

  test('a healthy site starts, serves and restarts while all name servers are dead', async () => {
    const fra = await start('fra', {
      recipe,
      nameServers: [await deadNameServer('silent'), await deadNameServer('refusing')],
    })
    await until('fra', { isHttp2: true })
    await fra.stopProxy()
    await fra.startProxy()
    await until('fra', { isHttp2: true })
  })

  test('a client connects over IPv6, and the application gets its address, also through a relay', async () => {
    const { fra } = await failOver({ ipv6Address: '::1' })
    expect(await ask({ isIpv6: true })).toBe('iad')
    await fra.startApplication()
    await until('fra', { isIpv6: true, isHttp2: true })
    expect(new Set(received.map(({ site, client }) => `${site} ${client}`))).toEqual(new Set(['iad ::1', 'fra ::1']))
  })

  test('the application learns that the client used HTTPS, also through a relay, whatever the client claims', async () => {
    const { fra } = await failOver()
    const claim = { headers: { 'x-forwarded-proto': 'http' } }
    expect(await ask(claim)).toBe('iad')
    await fra.startApplication()
    await until('fra', claim)
  })

  test(`a body of 10 MiB is relayed, and a larger one ${recipe === 'nginx' ? 'gets status 413' : 'too'}`, async () => {
    await failOver()
    const body = 'x'.repeat(10 * 2 ** 20)
    await eventually(
      () => ask({ body }).catch(() => 'reset'),
      (got) => got === 'iad',
    )
    expect(await ask({ body: `${body}x`, isHttp2: true })).toBe(recipe === 'nginx' ? 413 : 'iad')
  })
})
