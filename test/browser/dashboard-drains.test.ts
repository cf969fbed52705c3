import type { OverridesBody } from '@windrose/api'
import type { Browser, Page } from 'playwright-core'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { findBarriers, keepPicture, openView, signIn, untilHeading } from '../support/browser.ts'
import { TestFleet } from '../support/fleet.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { COUNTRIES, ZONE } from '../support/zone.ts'

describe('drains in the dashboard of a fleet of two servers', () => {
  let fra: TestServer
  let iad: TestServer
  let fleet: TestFleet
  let browser: Browser
  let page: Page

  beforeAll(async () => {
    fleet = await TestFleet.start({ servers: ['fra', 'iad'], stores: 1 })
    const configurationOf = (vantage: string): string => `${COUNTRIES}
sites:
  fra: { title: Frankfurt, at: [50.11, 8.68], country: DE }
  iad: { title: Ashburn, at: [38.95, -77.45], country: US }
services: { web: { policy: nearest, ttl: 2s, pools: { fra: [192.0.2.1], iad: [192.0.2.2] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }
${fleet.health(vantage)}
`
    const start = (vantage: string) => startServer({ 'windrose.yaml': configurationOf(vantage), zone: ZONE })
    ;[fra, iad] = await Promise.all([start('fra'), start('iad')])
    browser = await openBrowser()
    await eventually(
      async () => JSON.parse((await fra.verb('status', '--json')).output).servers.length,
      (count) => count === 2,
    )
  })

  beforeEach(async () => {
    page = await browser.newPage({ viewport: { width: 1280, height: 900 } })
    page.setDefaultTimeout(60_000)
    await signIn(page, fra)
  })

  afterEach(async () => {
    for (const { id } of await listOverrides()) await fra.verb('override', 'clear', id)
    await page.close()
  })

  afterAll(async () => {
    await browser.close()
    for (const server of [fra, iad]) await server.stop()
    await fleet.stop()
  })

  async function listOverrides(): Promise<OverridesBody['overrides']> {
    const { output } = await fra.verb('override', 'list', '--json')
    return JSON.parse(output.replace(/^warning: .*$/gm, ''))
  }

  async function openDialog(): Promise<void> {
    await openView(page, `${fra.api}/#drain?site=fra`)
    await page.getByRole('button', { name: /^Drain .*…$/ }).click()
    await page.getByLabel('Reason').fill('power work')
  }

  async function keepPictures(name: string): Promise<void> {
    expect(await findBarriers(page)).toEqual([])
    await keepPicture(page, name)
    await page.setViewportSize({ width: 390, height: 844 })
    await keepPicture(page, `${name}-phone`)
  }

  const confirm = () => page.locator('dialog button[type=submit]')
  const inDialog = (text: string | RegExp) => page.locator('dialog', { hasText: text }).waitFor()

  test('a double click makes one drain', async () => {
    await openDialog()
    let requests = 0
    page.on('request', (request) => {
      if (request.method() === 'POST') requests++
    })
    await page.evaluate(`for (const _ of [1, 2]) document.querySelector('dialog button[type=submit]').click()`)
    await page.getByRole('button', { name: 'Undrain fra' }).first().waitFor()
    expect([requests, (await listOverrides()).length]).toEqual([1, 1])
  })

  test('a lost response is called unknown, and the second attempt makes no second booking', async () => {
    await openDialog()
    await page.getByLabel('Start').fill(new Date(Date.now() + 6 * 3_600_000).toISOString().slice(11, 16))
    await page.route('**/api/v1/overrides', (route) => route.fetch().then(() => route.abort()), { times: 1 })
    await confirm().click()
    await inDialog('The outcome is unknown')
    await keepPictures('drain-unknown')
    await confirm().click()
    await page.locator('dialog').waitFor({ state: 'detached' })
    expect(await listOverrides()).toHaveLength(1)
    await page.route('**/api/v1/overrides/*', (route) => route.abort(), { times: 1 })
    await page.getByRole('button', { name: 'Cancel the drain of fra' }).click()
    await inDialog('The outcome is unknown')
  })

  test('a start of the current minute is now, and the dialog names the day of an earlier one', async () => {
    await openDialog()
    const typeStart = (time: number) => page.getByLabel('Start').fill(new Date(time).toISOString().slice(11, 16))
    const earlier = Date.now() - 120_000
    await typeStart(earlier)
    const [day, time] = new Date(earlier + 86_400_000).toISOString().split('T')
    await inDialog(`, ${day}, at ${time.slice(0, 5)} UTC.`)
    // The page takes its time from the server, so no test can stop it, and the minute may end before it is typed.
    await eventually(
      () => typeStart(Date.now() - 2000).then(() => page.locator('dialog').innerText()),
      (text) => text.includes('Starts now.'),
    )
    await confirm().click()
    await page.getByRole('button', { name: 'Undrain fra' }).waitFor()
  })

  test('the dialog warns of the bookings that overlap its start and duration', async () => {
    const from = new Date(Date.now() + 6 * 3_600_000).toISOString()
    await fra.verb('drain', 'iad', '--reason', 'switch swap', '--from', from, '--for', '4h')
    await openDialog()
    await inDialog('Affects 1 endpoint')
    expect(await page.locator('dialog').innerText()).not.toContain('switch swap')
    await page.getByLabel('Expires').selectOption('8h')
    await inDialog(/Warning: .*switch swap/)
    await page.getByLabel('Expires').selectOption('2h')
    await page.getByLabel('Start').fill(from.slice(11, 16))
    await page.getByLabel('Share of the clients').fill('25')
    await inDialog(/Warning: .*switch swap/)
    await keepPictures('drain-overlap')
  })

  test('a drain is not called done while a dead server lacks it', async () => {
    await iad.halt('SIGKILL')
    await openDialog()
    await confirm().click()
    await untilHeading(page, 'Do not shut Frankfurt down: iad/ns1 has not confirmed the drain.')
    await keepPictures('drain-dead-server')
    await iad.start()
    await untilHeading(page, 'Frankfurt is drained.')
  })

  test('without the store, the page names the server that lacks an undrain, and a drain', async () => {
    await fra.verb('drain', 'iad', '--reason', 'switch swap')
    await eventually(
      () => iad.verb('override', 'list'),
      ({ output }) => output.includes('switch swap'),
    )
    await openView(page, `${fra.api}/#drain?site=iad`)
    await page.locator('.unconfirmed').waitFor({ state: 'detached' })
    await fleet.stores[0]!.stop()
    await page.getByRole('button', { name: 'Undrain iad' }).click()
    await page.getByText('The end of the drain of iad has not reached iad/ns1.').waitFor()
    await openDialog()
    await confirm().click()
    await page.getByText(/The drain of fra has not reached iad\/ns1.* do not shut it down/).waitFor()
    await page.getByText('Not yet at iad/ns1.').waitFor()
    await keepPictures('drain-unconfirmed')
  })

  test('after a restart without the store, the page tells the real gaps from the changes that it cannot confirm', async () => {
    await fra.halt()
    await fra.start()
    await signIn(page, fra)
    await openView(page, `${fra.api}/#drain?site=fra`)
    await page.getByText(/^Cannot confirm \d+ earlier changes of overrides/).waitFor()
    await page
      .getByText(/^The end of the drain of (iad|fra|iad and fra|fra and iad) has not reached iad\/ns1/)
      .waitFor()
    await keepPictures('drain-cannot-confirm')
  })
})
