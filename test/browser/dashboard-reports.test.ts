import type { Browser, Page } from 'playwright-core'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { findBarriers, keepPicture, openView, signIn, textOf, untilHeading } from '../support/browser.ts'
import { TestFleet } from '../support/fleet.ts'
import { Origin } from '../support/origins.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { composeQuery, UdpClient } from '../support/udp-client.ts'
import { COUNTRIES, LONDON, ZONE } from '../support/zone.ts'

const FRA = '127.0.19.1'
const IAD = '127.0.19.2'
const SIN = '127.0.19.3'
const SIZES = [
  { width: 1440, height: 900 },
  { width: 390, height: 660 },
]

const settings = (port: number): string => `${COUNTRIES}
sites: { fra: { at: [50.11, 8.68] }, iad: { at: [38.95, -77.45] }, sin: { at: [1.35, 103.99] } }
checks: { app: { type: http, port: ${port}, interval: 2s, fast_interval: 200ms, timeout: 1900ms, rise: 2 } }
services:
  web: { policy: failover, ttl: 2s, checks: [app], pools: { fra: [${FRA}], iad: [${IAD}], sin: [${SIN}] } }
  api: { policy: failover, ttl: 2s, checks: [app], pools: { fra: [${FRA}], iad: [${IAD}] } }
zones: { gslb.example: { records: zone, steer: { web: web, api: api } } }
`

describe('the dashboard of two servers, when iad fails after it has taken the clients of fra', () => {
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

  async function lookAt(name: string): Promise<void> {
    for (const size of SIZES) {
      await page.setViewportSize(size)
      await keepPicture(page, `reports-${name}-${size.width}`)
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(size.width)
    }
    expect(await findBarriers(page)).toEqual([])
  }

  beforeAll(async () => {
    const port = await freePort('0.0.0.0')
    origin = Origin.http('0.0.0.0', port, ({ socket }, response) => {
      response.writeHead(failing.has(socket.localAddress) ? 503 : 200).end()
    })
    await origin.open()
    fleet = await TestFleet.start({ servers: ['fra', 'iad'], agents: [], stores: 1 })
    const start = (vantage: string) =>
      startServer({ 'windrose.yaml': `${settings(port)}${fleet.health(vantage)}`, zone: ZONE })
    ;[browser, ...servers] = await Promise.all([openBrowser(), start('fra'), start('iad')])
    clients = servers.map((server) => new UdpClient('127.0.0.1', server.port))
    queries = setInterval(() => {
      for (const client of clients) client.send(composeQuery({ name: 'web.gslb.example', subnet: LONDON }))
    }, 250)
    page = await browser.newPage()
    // No time on the page may come from the clock of the browser.
    await page.clock.setSystemTime(Date.now() - 3_600_000)
    await signIn(page, servers[0]!)
    page.setDefaultTimeout(120_000)
    await page.goto(`${servers[0]!.api}/#traffic`)
    await untilHeading(page, 'on 2 servers')
    await page.goto(`${servers[0]!.api}/#now`)
    await untilHeading(page, 'All users reach a healthy site.')
    failing.add(FRA)
    await page.locator('.felt li', { hasText: 'Ended for new connections by' }).waitFor()
    // The next failure may have begun up to a probe before it is seen.
    await page.locator('.felt li', { hasText: /Rerouted\s*Ongoing for (\d\d s|\d+ min)/ }).waitFor()
    failing.add(IAD)
    await untilHeading(page, 'users of api reach no healthy site')
  })

  afterAll(async () => {
    clearInterval(queries)
    for (const client of clients) client.close()
    await browser.close()
    for (const part of [...servers, fleet]) await part.stop()
    await origin.close()
  })

  test('keeps the first errors of fra apart from those that began with the failure of iad', async () => {
    const rows = page.locator('.felt li', { hasText: /^Errors/ })
    await rows.locator('.bar + .bar').waitFor()
    expect(await rows.locator('.bar').count()).toBe(3)
    await lookAt('now')
  })

  test('lists each destination in the timeline at its own time', async () => {
    await open('timeline')
    await page
      .locator('.events li', { hasText: /Clients of fra:.* rerouted/ })
      .first()
      .waitFor()
    expect(await textOf(page.locator('.events li', { hasText: 'fra is down' }))).toContain('mostly to iad')
    expect(await textOf(page.locator('.events'))).toContain('Cached answers for fra have expired')
    await lookAt('timeline')
  })

  test('gives the range of a day its dates', async () => {
    await open('timeline?span=day')
    await page.locator('h2', { hasText: /^\d\d-\d\d \d\d:\d\d to \d\d-\d\d \d\d:\d\d$/ }).waitFor()
  })

  test('reports where the clients of fra went in each period, from the records of both servers', async () => {
    failing.clear()
    await open('timeline')
    await page.getByRole('link', { name: /^fra, from .* to / }).click()
    await untilHeading(page, 'Site fra failed for')
    await page.locator('main', { hasNotText: /are (missing|incomplete)/ }).waitFor()
    expect(await textOf(section('Where clients went'))).toMatch(/web.*iad ~100 %.*web.*sin ~100 %/s)
    await lookAt('report')
  })

  test('says in the traffic of all servers that one has lost queries in a crash', async () => {
    await servers[1]!.halt('SIGKILL')
    await servers[1]!.start()
    await page.goto(`${servers[0]!.api}/#traffic`)
    await page.locator('.lead', { hasText: /Server iad\/\S+ started after a crash/ }).waitFor()
    await lookAt('traffic')
  })
})
