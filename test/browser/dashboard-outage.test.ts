import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { reportWith } from '../../packages/messages/src/testing/incident-report.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import {
  findBarriers,
  keepPicture,
  openView,
  READ_TOKEN,
  READER,
  signIn,
  textOf,
  untilHeading,
} from '../support/browser.ts'
import { TestFleet } from '../support/fleet.ts'
import { Origin } from '../support/origins.ts'
import { eventually, type Running } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { composeQuery, UdpClient } from '../support/udp-client.ts'
import { COUNTRIES, LONDON, ZONE } from '../support/zone.ts'

const SITES = {
  fra: 'title: Frankfurt am Main, at: [50.11, 8.68], country: DE',
  ams: 'title: Amsterdam, at: [52.31, 4.76], country: NL',
  iad: 'title: Ashburn, at: [38.95, -77.45], country: US',
  sjc: 'title: San Jose, at: [37.36, -121.93], country: US',
  sin: 'title: Singapore, at: [1.35, 103.99], country: SG',
  gru: 'title: São Paulo, at: [-23.43, -46.47], country: BR',
}
const EVERYWHERE = ['web', 'api', 'auth', 'mail', 'media', 'search', 'shop', 'static', 'vpn', 'ws', 'docs']
const CLIENTS = [LONDON, '128.59.0.0/24', '217.0.0.0/24', '128.32.0.0/24', '133.11.0.0/24', '200.160.0.0/24']
const POOLS = Object.keys(SITES).map((site, i) => `${site}: [127.0.9.${i + 1}]`)
const FRA = '127.0.9.1'
const BILLING_AT_AMS = '127.0.9.20'
const VIEWS = [
  'now',
  'explain?name=web.gslb.example&client=DE',
  'drain?site=iad',
  'traffic',
  'zones',
  'fleet',
  'timeline',
  'service?name=billing',
]
const HEADING = 'Frankfurt am Main is down; Amsterdam is down for billing: users of billing reach no healthy site.'
/** The height that a phone's browser leaves to the page. */
const PHONE = { width: 390, height: 660 }

const settings = (port: number, capacity: number): string => `${COUNTRIES}
sites:
${Object.entries(SITES)
  .map(([name, site]) => `  ${name}: { ${site}, capacity: ${capacity} }`)
  .join('\n')}
checks: { app: { type: http, port: ${port}, interval: 2s, fast_interval: 200ms, timeout: 1900ms } }
services:
${EVERYWHERE.map((name) => `  ${name}: { policy: nearest, ttl: 5s, checks: [app], pools: { ${POOLS.join(', ')} } }`).join('\n')}
  billing: { policy: [{ failover: [fra, ams] }], ttl: 5s, checks: [app], pools: { fra: [${FRA}], ams: [${BILLING_AT_AMS}] } }
zones: { gslb.example: { records: zone, steer: { web: web, api: api, billing: billing } } }
`

describe('the dashboard of twelve services at six sites, when Frankfurt is lost and billing fails in Amsterdam', () => {
  let fleet: TestFleet
  let origin: Origin
  let fra: TestServer
  let iad: TestServer
  let agent: Running
  let client: UdpClient
  let queries: NodeJS.Timeout
  let browser: Browser
  let page: Page

  beforeAll(async () => {
    const failing = new Set<string | undefined>()
    const port = await freePort('0.0.0.0')
    origin = Origin.http('0.0.0.0', port, ({ socket }, response) => {
      response.writeHead(failing.has(socket.localAddress) ? 503 : 200).end()
    })
    await origin.open()
    fleet = await TestFleet.start({ servers: ['fra', 'iad'], agents: ['sin'], stores: 2 })
    agent = fleet.startAgent('sin')
    const start = (vantage: string): Promise<TestServer> =>
      startServer(
        {
          'windrose.yaml': `revisions: on\n${settings(port, 150)}${fleet.health(vantage)}`,
          'new.yaml': settings(port, 200),
          'tokens.yaml': READER,
          zone: ZONE,
        },
        { control: (own) => `listen: ${own}, tokens: tokens.yaml` },
      )
    ;[fra, iad, browser] = await Promise.all([start('fra'), start('iad'), openBrowser()])
    client = new UdpClient('127.0.0.1', iad.port)
    queries = setInterval(() => {
      for (const name of ['web', 'web', 'api', 'billing']) {
        for (const subnet of CLIENTS) client.send(composeQuery({ name: `${name}.gslb.example`, subnet }))
      }
    }, 250)
    page = await browser.newPage()
    await signIn(page, iad, READ_TOKEN)
    page.setDefaultTimeout(120_000)
    await page.goto(`${iad.api}/#fleet`)
    await untilHeading(page, 'servers are in sync.')
    const applied = await iad.verb('apply', join(iad.folder, 'new.yaml'), '--yes', '--reason', 'new racks')
    expect(applied).toEqual(expect.objectContaining({ code: 0 }))
    failing.add(FRA).add(BILLING_AT_AMS)
    await Promise.all([fra.halt('SIGKILL'), fleet.stores[0]!.stop()])
    await page.goto(`${iad.api}/#now`)
    await untilHeading(page, HEADING)
    await page.locator('.lead', { hasText: 'Site fra is lost, with server' }).waitFor()
  })

  afterAll(async () => {
    clearInterval(queries)
    client.close()
    await browser.close()
    for (const part of [agent, fra, iad, fleet]) await part.stop()
    await origin.close()
  })

  const open = (view: string) => openView(page, `${iad.api}/#${view}`)
  const section = (title: string | RegExp) => page.locator('section', { has: page.locator('h2', { hasText: title }) })
  const button = (name: string) => page.getByRole('button', { name, exact: true })

  /** Opens a view, and holds the responses of a route back while `look` runs. */
  async function whileLoading(view: string, route: RegExp, look: () => Promise<void>): Promise<void> {
    await open('zones')
    await page.route(route, () => {})
    await page.goto(`${iad.api}/#${view}`)
    await look()
    await open('zones')
    await page.unroute(route)
  }

  test.each([{ width: 1440, height: 900 }, PHONE])(
    'shows the outage in the header of every view, $width px wide',
    async (size) => {
      await page.setViewportSize(size)
      for (const view of VIEWS) {
        expect([view, await open(view)]).toEqual([view, size.width])
        expect(await textOf(page.locator(view === 'now' ? '.alarmed + main h1' : 'header .alarm'))).toContain(HEADING)
        expect(await page.locator('.healthy').count()).toBe(0)
        await keepPicture(page, `outage-${size.width}-${view.split('?')[0]}`)
      }
      expect(await findBarriers(page)).toEqual([])
    },
  )

  test('says on the first screen of a phone what is wrong and what to do', async () => {
    await page.setViewportSize(PHONE)
    await open('now')
    for (const text of [HEADING, 'Repair an endpoint of billing', 'Report for Frankfurt']) {
      const { y, height } = (await page.getByText(text).boundingBox())!
      expect(y + height).toBeLessThan(PHONE.height)
    }
    expect(await findBarriers(page)).toEqual([])
  })

  test('offers no drain below the advice that it does not help, and does not ask what if Frankfurt is lost', async () => {
    await open('now')
    expect(await page.locator('.remedies button').count()).toBe(0)
    expect(await textOf(section('Redundancy'))).not.toMatch(/If you lose.*fra/)
  })

  test('says that connected clients stay at a site that responds with errors, and names the remedy', async () => {
    await open('now')
    expect(await textOf(page.locator('.staying'))).toMatch(
      /^Frankfurt am Main .*with errors, so connected clients stay there .*docs\/connected-clients\.md/,
    )
  })

  test('gives each problem one line, also on a phone', async () => {
    await page.setViewportSize(PHONE)
    await open('now')
    expect((await section('Problems').locator('li').first().boundingBox())!.height).toBeLessThan(44)
  })

  test('has one large button, which leads to the service without an endpoint; a dead endpoint can be drained there', async () => {
    await open('now')
    await page.locator('.remedies .main').click()
    await untilHeading(page, 'billing has no healthy endpoint.')
    await page.locator('tr', { hasText: BILLING_AT_AMS }).getByRole('button', { name: 'Drain …' }).click()
    expect(await page.getByLabel('Expires').inputValue()).toBe('')
    await button('Cancel').click()
  })

  test('shows all twelve services in two groups', async () => {
    await open('now')
    expect(await page.locator('.services a').count()).toBe(12)
    expect(await page.locator('.group').allInnerTexts()).toEqual([
      expect.stringContaining('errors: 1 service'),
      expect.stringContaining('out of service: 11 services'),
    ])
  })

  test('filters the timeline by a service, and leads to a report that fits on a phone', async () => {
    await page.setViewportSize(PHONE)
    await open('timeline')
    await page.getByLabel('Filter').fill('VPN')
    await page.locator('.events', { hasText: 'fra is down', hasNotText: 'ams is down' }).waitFor()
    await page.getByRole('link', { name: /^fra, from/ }).click()
    await untilHeading(page, 'Site Frankfurt am Main failed for 12 services')
    await page.getByText(/^Clients of billing had no healthy address for/).waitFor()
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(PHONE.width)
    expect(await findBarriers(page)).toEqual([])
    await keepPicture(page, 'outage-report')
  })

  test('shows the text of users in a report as text', async () => {
    await page.route('**/incidents/made-up', (route) => route.fulfill({ json: reportWith({ title: '<i>fra</i>' }) }))
    await page.goto(`${iad.api}/#incident?id=made-up`)
    await untilHeading(page, 'Site <i>fra</i> failed')
    expect(await page.locator('main i').count()).toBe(0)
  })

  test('previews a share of a drain for all services, and refuses an invalid share', async () => {
    await page.goto(`${iad.api}/#drain?site=sin&share=0`)
    await untilHeading(page, 'Cannot preview this share.')
    await open('drain?site=sin&share=50')
    await untilHeading(page, 'Draining 50 % of Singapore')
    expect(await page.locator('.affected td', { hasText: '% to ' }).count()).toBeGreaterThan(8)
    await page.getByRole('button', { name: /^Drain / }).click()
    expect(await page.getByLabel('Share').inputValue()).toBe('50')
    await button('Cancel').click()
  })

  test('draws both incidents on one time scale', async () => {
    await open('now')
    expect(await page.locator('.felt h2').allInnerTexts()).toEqual(['Frankfurt am Main', 'Amsterdam'])
    expect(await page.locator('.axis').count()).toBe(1)
  })

  test('counts the answers for billing in the traffic of a site, although the map shows web', async () => {
    await open('now')
    expect(await page.getByLabel('Service on the map').inputValue()).toBe('web')
    const cell = section(/^Sites/)
      .locator('tr', { hasText: 'Frankfurt' })
      .locator('td.n', { hasText: '%' })
    // A quarter of the queries are for billing, which has no better site.
    expect(Number.parseFloat(await textOf(cell))).toBeGreaterThan(10)
  })

  test('shows no load after a drain before it is calculated', () =>
    whileLoading('drain?site=ams', /v1\/clients/, async () => {
      expect(await textOf(section('Sites after the drain').locator('tbody'))).not.toMatch(/\d/)
    }))

  test.each(['now', 'timeline'])('shows no events in the view %s before all have arrived', (view) =>
    whileLoading(view, /v1\/transitions/, async () => {
      await page.locator('section', { hasText: /Timeline\s*Loading …/ }).waitFor()
      expect(await page.locator('.events, .lanes').count()).toBe(0)
    }),
  )

  test('names an apply in the timeline by its reason, and not by a hash', async () => {
    await open('timeline')
    for (const part of ['.lead', '.lanes', '.events']) expect(await textOf(page.locator(part))).toContain('new racks')
    expect(await textOf(page.locator('main'))).not.toMatch(/[\da-f]{12}/)
  })

  test('lists names without the final dot, which would get a line of its own on a phone', async () => {
    await open('traffic')
    expect(await section('Names').locator('.mono').allInnerTexts()).toContain('billing.gslb.example')
  })

  test.each([
    ['fra', ''],
    ['ams&service=billing', ''],
    ['ams', '2h'],
  ])('suggests an end only for a drain of something healthy: site=%s', async (target, span) => {
    await open('zones')
    await open(`drain?site=${target}`)
    await page
      .getByRole('button', { name: /^Drain / })
      .first()
      .click()
    expect(await page.getByLabel('Expires').inputValue()).toBe(span)
    await button('Cancel').click()
  })

  test('drains a share of a failed site and then all of it, both without an end', async () => {
    const drain = async (verb: string, percent?: string): Promise<void> => {
      const title = `${verb} all 12 services at Frankfurt am Main`
      await page.getByRole('button', { name: new RegExp(`^${title}.* …`) }).click()
      await page.getByLabel('Reason').fill('fire')
      if (percent !== undefined) await page.getByLabel('Share').fill(percent)
      await page.getByText('Affects 12 endpoints').waitFor()
      await keepPicture(page, 'outage-dialog')
      await button(title).click()
    }
    const untilShare = (share?: number) =>
      eventually(
        async () => (await (await fetchApi(`${iad.api}/api/v1/overrides`)).json()).overrides,
        (overrides) => overrides.length === 1 && overrides[0].share === share,
      )
    await open('now')
    await page.getByRole('link', { name: 'drained', exact: true }).click()
    await untilHeading(page, 'a drain keeps clients away when it returns.')
    await drain('Drain', '29')
    await page.getByLabel('Token').fill(iad.read('state/token').trim())
    await page.getByLabel('Token').press('Enter')
    expect(await untilShare(0.29)).toMatchObject([{ target: 'site:fra', expiresAt: null }])
    await untilHeading(page, /is drained for 29 %|^Do not shut/)
    await page.getByLabel('Clients to move, in %', { exact: true }).fill('100')
    await drain('Change the drain of')
    expect(await untilShare(undefined)).toMatchObject([{ target: 'site:fra', expiresAt: null }])
  })
})
