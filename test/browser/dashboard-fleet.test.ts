import type { OverridesBody } from '@windrose/api'
import type { Browser, Page } from 'playwright-core'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { findBarriers, keepPicture, listRows, openView, textOf, untilHeading } from '../support/browser.ts'
import { dig } from '../support/dig.ts'
import { TestFleet } from '../support/fleet.ts'
import { Origin } from '../support/origins.ts'
import { eventually, type Running } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { COUNTRIES, ZONE } from '../support/zone.ts'

const EVERYWHERE = ['web', 'api', 'auth', 'mail', 'media', 'search', 'shop', 'static', 'vpn', 'ws']
const AMS = '127.0.8.10'
const ORD = '127.0.8.20'
const SIN = '127.0.8.30'

describe('the dashboard of three sites with twelve services, where admin runs only in Amsterdam', () => {
  let ams: TestServer
  let ord: TestServer
  let sin: TestServer
  /** Its first store is in Amsterdam. */
  let fleet: TestFleet
  let origins: Origin[]
  let agent: Running
  let browser: Browser
  let page: Page

  const configurationOf = (vantage: string, ttl = '2s'): string => `${COUNTRIES}
sites:
  ams: { title: Amsterdam, at: [52.31, 4.76], country: NL }
  ord: { title: Chicago, at: [41.98, -87.9], country: US }
  sin: { title: Singapore, at: [1.35, 103.99], country: SG }
checks: { app: { type: tcp, port: ${origins[0]!.port}, interval: 2s, fast_interval: 200ms, timeout: 1900ms } }
services:
${EVERYWHERE.map((name) => `  ${name}: { policy: nearest, ttl: ${ttl}, checks: [app], pools: { ams: [${AMS}], ord: [${ORD}], sin: [${SIN}] } }`).join('\n')}
  billing: { policy: [{ failover: { tiers: [ams, ord], failback: manual } }], ttl: 2s, checks: [app], pools: { ams: [${AMS}], ord: [${ORD}] } }
  admin: { policy: failover, ttl: 2s, checks: [app], pools: { ams: [${AMS}] } }
zones: { gslb.example: { records: zone, steer: { www: web, api: api, admin: admin, billing: billing, whoami: whoami } } }
${fleet.health(vantage)}
`

  beforeAll(async () => {
    fleet = await TestFleet.start({ servers: ['ams', 'ord', 'sin'], agents: ['eu'], stores: 2 })
    const port = await freePort(AMS)
    origins = [AMS, ORD, SIN].map((address) => Origin.http(address, port))
    for (const origin of origins) await origin.open()
    const start = async (vantage: string): Promise<TestServer> => {
      // This fleet has opened its dashboards, so the page asks for a token only before a change.
      const control = (own: string): string => `listen: ${own}, url: "http://${own}", readers: [127.0.0.1]`
      return startServer({ 'windrose.yaml': configurationOf(vantage), zone: ZONE }, { control })
    }
    ;[ams, ord, sin] = await Promise.all([start('ams'), start('ord'), start('sin')])
    agent = fleet.startAgent('eu', [fleet.stores[1]!])
    browser = await openBrowser()
    page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
    page.setDefaultTimeout(120_000)
    await page.clock.install()
  })

  afterAll(async () => {
    await browser.close()
    await agent.stop()
    for (const server of [ams, ord, sin]) await server.stop()
    await fleet.stop()
    for (const origin of origins) await origin.close()
  })

  const heading = (text: string) => untilHeading(page, text)
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const overridden = async (): Promise<readonly string[]> => {
    const { overrides } = (await (await fetchApi(`${ord.api}/api/v1/overrides`)).json()) as OverridesBody
    return overrides.map(({ target }) => target)
  }

  test('is green while everything is healthy, and offers the sign-in at the top', async () => {
    await openView(page, `${ord.api}/#now`)
    await page.locator('.answer.healthy', { hasText: 'All 33 endpoints at 3 sites are up.' }).waitFor()
    expect(await page.locator('header').getByRole('button', { name: 'Sign in' }).isVisible()).toBe(true)
    expect(await findBarriers(page)).toEqual([])
    await keepPicture(page, 'night-before')
  })

  test('warns before the sign-in that a drain of the site leaves admin without another site', async () => {
    await openView(page, `${ord.api}/#drain?site=ams`)
    await heading('Do not shut Amsterdam down: all clients of admin stay at Amsterdam.')
    expect((await listRows(page, '12 affected services'))[0]).toBe('admin')
    await keepPicture(page, 'night-preview')
    await button('Drain all 12 services at Amsterdam anyway …').click()
    await page.locator('dialog', { hasText: 'Warning: all clients of admin stay at ams' }).waitFor()
    expect(await page.getByLabel('Token').count()).toBe(0)
    await keepPicture(page, 'night-dialog')
    await button('Cancel').click()
  })

  test('drains only the service that is selected, and names it on the button', async () => {
    await page.locator('select[name=service]').selectOption('api')
    await heading('Draining api at Amsterdam sends')
    expect(await listRows(page, '1 affected service')).toEqual(['api'])
    await button('Drain api at Amsterdam …').click()
    await page.getByText('Affects 1 endpoint of 1 service: api.').waitFor()
    await page.getByLabel('Reason').fill('new release')
    await button('Drain api at Amsterdam').click()
    await page.getByLabel('Token').fill(ord.read('state/token').trim())
    await page.getByLabel('Token').press('Enter')
    await heading('api at Amsterdam is drained.')
    expect(await overridden()).toEqual(['api/ams'])
    await button('Undrain api/ams').click()
    await heading('Draining api at Amsterdam sends')
    expect(await overridden()).toEqual([])
  })

  test('names a server that is out of sync, and lists it first', async () => {
    await page.goto(`${ord.api}/#fleet`)
    await heading('All 3 servers are in sync.')
    await page.locator('tr', { hasText: 'probe-1' }).filter({ hasText: 'voting' }).waitFor()
    for (let i = 0; i < 20; i++) await dig('127.0.0.1', sin.port, 'www.gslb.example')
    const queries = page.locator('tr', { hasText: /ns1\s*sin/ }).locator('[data-label="Queries"]')
    await queries.filter({ hasText: /[1-9].*\/s/ }).waitFor()
    sin.write('windrose.yaml', configurationOf('sin', '3s'))
    expect(await sin.reload()).toBe(200)
    await heading('sin/ns1 is out of sync: the configuration differs.')
    expect(await textOf(page.locator('tbody tr').first())).toMatch(/^ns1\s+sin/)
    sin.write('windrose.yaml', configurationOf('sin'))
    expect(await sin.reload()).toBe(200)
    await heading('All 3 servers are in sync.')
  })

  test('greys the map out while the one after a change is loading', async () => {
    await openView(page, `${ord.api}/#now`)
    let release = (): void => {}
    const held = new Promise<void>((resolve) => {
      release = resolve
    })
    await page.route('**/api/v1/clients', (route) => held.then(() => route.continue()))
    expect(await ord.verb('drain', 'web/sin', '--reason', 'test')).toMatchObject({ code: 0 })
    const map = page.locator('section', { has: page.locator('h2', { hasText: /^Client map/ }) })
    await eventually(
      () => map.evaluate((section) => getComputedStyle(section).filter),
      (filter) => filter.startsWith('grayscale(1)'),
    )
    release()
    await map.and(page.locator('[aria-busy=false]')).getByText('rerouted clients').waitFor()
    await button('Undrain web/sin').click()
    await eventually(overridden, (targets) => targets.length === 0)
  })

  test('when Amsterdam is lost with its server and its store, names that cause first, and then admin', async () => {
    await Promise.all([origins[0]!.close(), ams.halt('SIGKILL'), fleet.stores[0]!.stop()])
    await heading('Amsterdam is down: users of admin reach no healthy site.')
    const cause = `ite ams is lost, with server ams/ns1 and store ${fleet.stores[0]!.url}`
    await page.locator('.lead', { hasText: new RegExp(`^S${cause}`) }).waitFor()
    const problems = page.locator('section', { has: page.locator('h2', { hasText: 'Problems' }) })
    expect(await textOf(problems.locator('li').first())).toMatch(new RegExp(`^Critical s${cause}`))
    expect(await textOf(problems)).not.toContain('Restore the site')
    await problems.locator('summary').first().click()
    expect(await textOf(problems)).toContain('Restore the site')
    expect(await problems.textContent()).not.toContain('docs/')
    // The other services have failed over, but the users of admin still get errors.
    await page.locator('.felt li', { hasText: 'still in the answers of admin' }).waitFor()
    expect(await textOf(page.locator('.felt li').first())).toMatch(/^Errors\s+Ongoing for .+ Users of admin$/)
    expect(await textOf(page.locator('.answer'))).not.toMatch(/\b(?:over|lasted|ended)\b/i)
    await page.locator('tr', { hasText: 'no healthy endpoint' }).waitFor()
    expect((await listRows(page, 'Services'))[0]).toBe('admin')
    expect((await listRows(page, 'Sites'))[0]).toBe('ams')
    expect(await findBarriers(page)).toEqual([])
  })

  test('counts all twelve services in the timeline, and draws no healthy line before the server started', async () => {
    await page.goto(`${ord.api}/#timeline`)
    await page.locator('.events li', { hasText: /ams is down for \w+, \w+, \w+ and 9 more/ }).waitFor()
    const [lane, line] = await Promise.all(
      ['.lane', '.lane .well'].map((selector) => page.locator(selector).first().boundingBox()),
    )
    expect(line!.width).toBeLessThan(lane!.width / 2)
  })

  test('lists the lost server and the lost store first', async () => {
    await page.goto(`${ord.api}/#fleet`)
    await heading('ams/ns1 is unreachable.')
    expect(await textOf(page.locator('tbody tr').first())).toMatch(/^ns1\s+ams/)
    expect(await textOf(page.locator('.problems li').first())).toMatch(/^down/)
    expect(await findBarriers(page)).toEqual([])
  })

  test('searches on a phone, in a zone with whoami', async () => {
    await page.setViewportSize({ width: 390, height: 844 })
    await page.getByRole('searchbox').fill('w')
    await page.getByRole('link', { name: 'www.gslb.example' }).click()
    await heading('This client gets')
  })

  test('leads to another server when its own is lost', async () => {
    await page.goto(`${ord.api}/#fleet`)
    await heading('ams/ns1 is unreachable.')
    await ord.halt('SIGKILL')
    await page.clock.fastForward(11_000)
    await heading('Status unknown: no connection to this server since')
    expect(await page.locator('.actions a').allInnerTexts()).toEqual(['Switch to sin/ns1'])
    await page.getByRole('link', { name: 'Switch to sin/ns1' }).click()
    await page.waitForURL(`${sin.api}/#fleet`)
    await page.getByText('Served by sin/ns1').waitFor()
  })
})
