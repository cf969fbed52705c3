import type { SimulationBody } from '@windrose/api'
import type { IncidentsBody } from '@windrose/api/routes/incidents'
import type { Browser, Page } from 'playwright-core'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import {
  findBarriers,
  keepPicture,
  listRows,
  openView,
  READ_TOKEN,
  READER,
  signIn,
  textOf,
} from '../support/browser.ts'
import { Origin } from '../support/origins.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { ZONE } from '../support/zone.ts'

/** 30 sites, each with one address, in this order. */
const SITES = 'de jp us sg nl gb fr es it pl se fi no ie ca mx br cl ar za ke ng eg ae in th kr tw au nz'.split(' ')
/** Long, except those of the sites that the tests name. */
const titleOf = (site: string): string =>
  ['de', 'jp', 'us', 'se', 'no'].includes(site) ? site : `Data centre of ${site.toUpperCase()}`
const addressOf = (site: string): string => `127.0.7.${SITES.indexOf(site) + 1}`

let browser: Browser
beforeAll(async () => {
  browser = await openBrowser()
})
afterAll(() => browser.close())

describe('the dashboard of a service at 30 sites', () => {
  const failing = new Set<string>()
  let origin: Origin
  let server: TestServer
  let page: Page

  beforeAll(async () => {
    const port = await freePort('0.0.0.0')
    // Every site reports 300 sessions, but Germany and Japan have more.
    const loads = new Map([
      [addressOf('de'), 600],
      [addressOf('jp'), 700],
    ])
    origin = Origin.http('0.0.0.0', port, ({ socket: { localAddress = '' } }, response) => {
      response.setHeader('x-load', loads.get(localAddress) ?? 300)
      response.writeHead(failing.has(localAddress) ? 503 : 200).end()
    })
    await origin.open()
    const capacity = 'capacity: { value: 1000, unit: sessions, source: { check: app, header: X-Load, combine: max } }'
    const files = {
      'windrose.yaml': `
health: { control: [] }
sites:
${SITES.map((site) => `  ${site}: { title: ${titleOf(site)}, country: ${site.toUpperCase()}, ${capacity} }`).join('\n')}
checks:
  app: { type: http, port: ${port}, interval: 2s, fast_interval: 200ms, timeout: 1900ms }
services:
  web: { policy: nearest, checks: [app], pools: { ${SITES.map((site) => `${site}: [${addressOf(site)}]`).join(', ')} } }
  api: { policy: [{ failover: [de, jp] }], checks: [app], pools: { de: [${addressOf('de')}], jp: [${addressOf('jp')}] } }
zones:
  gslb.example: { records: zone, steer: { www: web, api: api } }
`,
      zone: ZONE,
    }
    server = await startServer(
      { ...files, 'tokens.yaml': READER },
      { control: (own) => `listen: ${own}, tokens: tokens.yaml` },
    )
    page = await browser.newPage()
    await signIn(page, server, READ_TOKEN)
    page.setDefaultTimeout(120_000)
  })

  afterAll(async () => {
    await page.close()
    await server.stop()
    await origin.close()
  })

  const heading = (text: string) => page.locator('h1', { hasText: text }).first().waitFor()

  test('shows an outage that began and ended while the page had no connection', async () => {
    await page.addInitScript(
      'EventSource = class extends EventSource { constructor(url) { super(url); window.events = this } }',
    )
    await page.goto(`${server.api}/#timeline`)
    await heading('No site went down since this server started')
    await page.route('**/api/v1/events*', (route) => route.abort())
    await page.evaluate(`events.dispatchEvent(new Event('error'))`)
    const lasts = async (): Promise<readonly boolean[]> => {
      const { incidents } = (await (await fetchApi(`${server.api}/api/v1/incidents`)).json()) as IncidentsBody
      return incidents.map(({ upAt }) => upAt === null)
    }
    failing.add(addressOf('se'))
    await eventually(lasts, ([isOpen]) => isOpen === true)
    failing.clear()
    await eventually(lasts, ([isOpen]) => isOpen === false)
    await page.unroute('**/api/v1/events*')
    await heading('se went down for web at')
  })

  test('shows the same load after a drain as simulate: that of all services, not only of the one on the map', async () => {
    await page.goto(`${server.api}/#drain?site=de`)
    await heading('Draining de would put jp 25 % over its limit.')
    await page.getByText('It would send clients of 2 services to').waitFor()
    const { output } = await server.verb('simulate', '--drain', 'de', '--json')
    const { loads } = JSON.parse(output) as SimulationBody
    await page.getByRole('button', { name: 'Show all 30 sites' }).click()
    const order = await listRows(page, 'Sites after the drain')
    expect(order.slice(0, 2)).toEqual(['jp', 'de'])
    const table = page.locator('section', { hasText: 'Sites after the drain' }).locator('tbody')
    const shown = await table.locator('td:last-child small').allInnerTexts()
    expect(shown.map((text) => text.split(' ')[0])).toEqual(
      order.map((name) => Math.round(loads.find(({ site }) => site === name)!.after!).toLocaleString('en')),
    )
    expect(loads.find(({ site }) => site === 'jp')).toMatchObject({ before: 700, after: 1000 })
  })

  test('counts only the load of the selected service in the preview of its drain', async () => {
    await page.goto(`${server.api}/#drain?site=de&service=web`)
    await heading('Draining web at de')
    const loadOf = (site: string) =>
      page.locator('tr', { has: page.getByText(site, { exact: true }) }).locator('td:last-child small')
    await page.getByRole('button', { name: 'Show all 30 sites' }).click()
    expect(await textOf(loadOf('jp').last())).toMatch(/^700 of/)
  })

  test.each([390, 1440])('fits on a screen that is %i px wide', async (width) => {
    await page.setViewportSize({ width, height: 1080 })
    failing.add(addressOf('za'))
    for (const view of ['now', 'drain?site=de', 'explain?client=5.1.1.0/24', 'timeline', 'service?name=web']) {
      await openView(page, `${server.api}/#${view}`)
      if (view === 'now') {
        await page.locator('.dense tr', { hasText: 'Data centre of ZA' }).getByText('down').waitFor()
        expect((await listRows(page, 'Sites'))[0]).toBe('za')
      }
      if (view.startsWith('drain')) await page.getByText('shares are estimated').waitFor()
      if (view.startsWith('service')) expect((await listRows(page, 'Health checks'))[0]).toBe('za')
      expect([view, await page.evaluate('document.documentElement.scrollWidth')]).toEqual([view, width])
      expect(await findBarriers(page)).toEqual([])
      await keepPicture(page, `sites-${width}-${view.split('?')[0]}`)
    }
  })

  test('plans a drain, forces an endpoint up, and keeps a failed site out', async () => {
    await page.goto(`${server.api}/#drain?site=us`)
    await page.getByRole('button', { name: 'Drain us …' }).click()
    await page.getByLabel('Reason').fill('new router')
    const later = new Date(Date.now() + 7_200_000).toISOString().slice(11, 16)
    await page.getByLabel('Start').fill(later)
    await page.getByRole('button', { name: 'Drain us', exact: true }).click()
    await page.getByLabel('Token').fill(server.read('state/token').trim())
    await page.getByRole('button', { name: 'Sign in' }).last().click()
    await page.getByText(/^us will be drained by .+: new router$/).waitFor()
    await page.getByRole('button', { name: 'Cancel the drain of us' }).click()
    await page.getByRole('button', { name: 'Drain us …' }).waitFor()

    // Another site than in the first test: that one flaps, so it stays up for longer.
    failing.add(addressOf('no'))
    await page.goto(`${server.api}/#service?name=web`)
    const row = page.locator('tr', { hasText: addressOf('no') })
    await row.getByRole('button', { name: 'Force up …' }).click()
    await page.getByLabel('Reason').fill('the check is wrong')
    await page.getByRole('button', { name: 'Force up web/no/' }).click()
    await row.getByText('up, forced').waitFor()
    await page.getByRole('button', { name: 'Clear the override of web/no/' }).click()
    await row.getByText('down').first().waitFor()

    await page.getByRole('link', { name: 'Now' }).click()
    await page.getByRole('button', { name: 'Drain all services at Data centre of ZA …' }).waitFor()
    await page.getByRole('button', { name: 'Drain all services at no …' }).click()
    await page.getByLabel('Reason').fill('it fails again and again')
    await page.getByRole('button', { name: 'Drain all services at no', exact: true }).click()
    await page.getByText(/^no is drained by .+: it fails again and again$/).waitFor()
    expect(await page.getByRole('button', { name: 'Drain all services at no …' }).count()).toBe(0)
  })
})

test('a new dashboard makes no statement before the server answers, and then says where to add sites', async () => {
  const server = await startServer({ 'windrose.yaml': '' })
  try {
    const page = await browser.newPage()
    await signIn(page, server)
    await page.clock.install()
    // The page connects when its clock runs.
    await page.clock.pauseAt(Date.now() + 60_000)
    await page.goto(server.api)
    await page.locator('h1', { hasText: 'Connecting' }).waitFor()
    await keepPicture(page, 'loading')
    await page.clock.resume()
    await page.locator('h1', { hasText: 'There are no sites yet.' }).waitFor()
    expect(await findBarriers(page)).toEqual([])
    await keepPicture(page, 'empty')
  } finally {
    await server.stop()
  }
})
