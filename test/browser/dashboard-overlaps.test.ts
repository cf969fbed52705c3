import type { Browser, Page } from 'playwright-core'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { findBarriers, keepPicture, openView, signIn, textOf, untilHeading } from '../support/browser.ts'
import { dig } from '../support/dig.ts'
import { TestFleet } from '../support/fleet.ts'
import { Origin } from '../support/origins.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { composeQuery, UdpClient } from '../support/udp-client.ts'
import { COUNTRIES, LONDON, ZONE } from '../support/zone.ts'

const FRA = '127.0.23.1'
const IAD = '127.0.23.2'

/** The pools of api are listed in another order than that of its policy. canary comes first, and has few queries. */
const settings = (port: number): string => `${COUNTRIES}
sites: { fra: { at: [50.11, 8.68] }, iad: { at: [38.95, -77.45] } }
checks: { app: { type: http, port: ${port}, interval: 2s, fast_interval: 200ms, timeout: 1900ms, rise: 2 } }
services:
  canary: { policy: nearest, ttl: { min: 12s, max: 12s }, checks: [app], pools: { fra: [${FRA}], iad: [${IAD}] } }
  api: { policy: { failover: [iad, fra] }, ttl: { min: 12s, max: 12s }, checks: [app], pools: { fra: [${FRA}], iad: [${IAD}] } }
zones: { gslb.example: { records: zone, steer: { canary: canary, api: api } } }
`

describe('the dashboard of two servers, when both sites fail in turn during a drain', () => {
  const failing = new Set<string | undefined>()
  let fleet: TestFleet
  let origin: Origin
  let servers: TestServer[]
  let clients: UdpClient[]
  let queries: NodeJS.Timeout
  let browser: Browser
  let page: Page

  const open = (view: string) => openView(page, `${servers[0]!.api}/#${view}`)
  const section = (title: string) => page.locator('section', { has: page.locator('h2', { hasText: title }) })
  const askApi = async () => JSON.stringify(await dig('127.0.0.1', servers[0]!.port, 'api.gslb.example'))

  async function lookAt(name: string): Promise<void> {
    for (const width of [390, 1440]) {
      await page.setViewportSize({ width, height: 800 })
      await keepPicture(page, `overlaps-${name}-${width}`)
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width)
    }
    expect(await findBarriers(page)).toEqual([])
  }

  beforeAll(async () => {
    const port = await freePort('0.0.0.0')
    origin = Origin.http('0.0.0.0', port, ({ socket }, response) => {
      response.writeHead(failing.has(socket.localAddress) ? 503 : 200).end()
    })
    await origin.open()
    fleet = await TestFleet.start({ servers: ['one', 'two'], agents: [], stores: 1 })
    const start = (vantage: string) =>
      startServer({ 'windrose.yaml': `${settings(port)}${fleet.health(vantage)}`, zone: ZONE })
    ;[browser, ...servers] = await Promise.all([openBrowser(), start('one'), start('two')])
    clients = servers.map((server) => new UdpClient('127.0.0.1', server.port))
    queries = setInterval(() => {
      for (const client of clients)
        for (const name of ['canary', ...Array(10).fill('api')])
          client.send(composeQuery({ name: `${name}.gslb.example`, subnet: LONDON }))
    }, 100)
    page = await browser.newPage()
    await signIn(page, servers[0]!)
    page.setDefaultTimeout(120_000)
    await page.goto(`${servers[0]!.api}/#traffic`)
    await untilHeading(page, 'on 2 servers')
    await open('now')
    await untilHeading(page, 'All users reach a healthy site.')
  })

  afterAll(async () => {
    clearInterval(queries)
    for (const client of clients) client.close()
    await browser.close()
    for (const part of [...servers, fleet]) await part.stop()
    await origin.close()
  })

  test('names the site that the policy prefers as serving, and the other as its fallback', async () => {
    expect(await askApi()).toContain(IAD)
    const cell = section('Services').locator('tr', { hasText: 'api.gslb' }).locator('td').nth(1)
    expect(await textOf(cell)).toMatch(/^iad\s+fallback: fra$/)
    await lookAt('calm')
    await open('service?name=api')
    await untilHeading(page, 'api is served from iad.')
    expect(await textOf(page.locator('.lead'))).toContain('Fallback: fra.')
    await lookAt('service')
  })

  test('says that a drained site serves the clients of the failed one', async () => {
    expect(await servers[0]!.verb('drain', 'api/fra', '--reason', 'work')).toMatchObject({ code: 0 })
    failing.add(IAD)
    await open('now')
    await page.locator('.felt li', { hasText: 'caches expired' }).waitFor()
    await section('Services').locator('tr', { hasText: 'only drained endpoints' }).waitFor()
    expect(await askApi()).toContain(FRA)
    await page.locator('.felt li', { hasText: /Rerouted\s*Ongoing for (\d\d s|\d+ min)/ }).waitFor()
    await lookAt('drained')
  })

  test('advises the repair of the busiest service, and says that the first site is in the answers again', async () => {
    failing.add(FRA)
    await untilHeading(page, 'users reach no healthy site')
    await page.getByText('Repair an endpoint of api first').waitFor()
    expect(await askApi()).toContain(IAD)
    await page
      .locator('.felt li', { hasText: /^Errors\s*Ongoing for (\d\d s|\d+ min)/ })
      .first()
      .waitFor()
    expect(await textOf(page.locator('.felt'))).not.toContain('caches expired')
    await lookAt('dead')
  })

  test('gives the same report on both servers, with the drain and without a failover', async () => {
    failing.clear()
    await open('timeline')
    const link = page.getByRole('link', { name: /^iad, from .* to / })
    const view = (await link.getAttribute('href'))!
    await lookAt('timeline')
    const tables: string[] = []
    for (const server of servers) {
      await signIn(page, server)
      await page.goto(`${server.api}/${view}`)
      await page.locator('main', { hasText: 'The incident ended', hasNotText: /are (missing|incomplete)/ }).waitFor()
      const text = await textOf(page.locator('main'))
      expect(text).toMatch(
        /DNS ran out of healthy sites for api and canary\. In all, new connections could fail for \d/,
      )
      expect(text).not.toMatch(/DNS failed over|unknown/)
      expect(await textOf(section('Actions'))).toMatch(/drain.*api\/fra.*work/)
      // Caches may expire between the two looks.
      tables.push((await textOf(section('Services').locator('table'))).replaceAll('due ', ''))
    }
    expect(tables[1]).toBe(tables[0])
    await lookAt('report')
  })
})
