import type { Browser, Page } from 'playwright-core'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { findBarriers, keepPicture, openView, signIn, textOf } from '../support/browser.ts'
import { Origin } from '../support/origins.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { ZONE } from '../support/zone.ts'

const STEADY = '127.0.11.1'
const SHAKY = '127.0.11.2'

let origin: Origin
let server: TestServer
let browser: Browser
let page: Page

// Every fourth probe of one address fails, so it never goes down.
beforeAll(async () => {
  const port = await freePort('0.0.0.0')
  let probes = 0
  origin = Origin.http('0.0.0.0', port, ({ socket }, response) => {
    response.writeHead(socket.localAddress === SHAKY && ++probes % 4 === 0 ? 503 : 200).end()
  })
  await origin.open()
  const settings = `health: { control: [] }
sites: { fra: { at: [50.11, 8.68] }, iad: { at: [38.95, -77.45] } }
checks: { app: { type: http, port: ${port}, interval: 2s, fast_interval: 200ms, timeout: 1900ms } }
services:
  plain: { policy: failover, pools: { fra: [${STEADY}] } }
  web: { policy: failover, checks: [app], pools: { fra: [${STEADY}] } }
  shop: { policy: failover, checks: [app], pools: { fra: [${SHAKY}], iad: [${STEADY}] } }
zones: { gslb.example: { records: zone, steer: { plain: plain, web: web, shop: shop } } }
`
  ;[server, browser] = await Promise.all([startServer({ 'windrose.yaml': settings, zone: ZONE }), openBrowser()])
  page = await browser.newPage()
  await signIn(page, server)
  page.setDefaultTimeout(120_000)
})

afterAll(async () => {
  await browser.close()
  await server.stop()
  await origin.close()
})

const section = (title: string) => page.locator('section', { has: page.locator('h2', { hasText: title }) })

test('the service that fails comes first, and neither days before the start nor an unchecked service look healthy', async () => {
  await openView(page, server.api)
  const strips = page.locator('.strips li')
  await strips.first().filter({ hasText: 'shop' }).locator('.poor').first().waitFor()
  // The test may run over midnight.
  expect(await strips.first().locator('.none').count()).toBeGreaterThanOrEqual(29)
  expect(await textOf(strips.last())).toMatch(/^plain\s+no data$/)
  expect(await strips.last().locator('.none').count()).toBe(31)
  expect(await textOf(section('Availability'))).toContain('Estimated for new connections from probes')
  expect(await findBarriers(page)).toEqual([])
})

test("a service's page shows single failures, the failed share, the latency and each site's own availability", async () => {
  await openView(page, `${server.api}/#service?name=shop`)
  await page.locator('tr', { hasText: SHAKY }).locator('.beats .single:not([d=""])').waitFor()
  await section('Failed requests')
    .getByRole('img', { name: /^At most [1-9]/ })
    .waitFor()
  await section('Probe latency')
    .getByText(/^fra [\d.,]+ ms$/)
    .waitFor()
  expect(await textOf(section('Availability'))).toMatch(/without steering:\s+fra \d\d?\.\d+ %\s+iad [\d.]+ %/)
  expect(await findBarriers(page)).toEqual([])
  await keepPicture(page, 'availability-service')
})

test('the field beats has no single failures', async () => {
  const { beats, probes } = await eventually(
    async () => (await (await fetchApi(`${server.api}/api/v1/services/shop`)).json()).endpoints[0].seen[0],
    (seen) => seen.probes.includes('!'),
  )
  expect(beats[probes.indexOf('!')]).toBe('+')
})
