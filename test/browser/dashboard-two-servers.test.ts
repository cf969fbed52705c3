import { join } from 'node:path'
import type { OverridesBody } from '@windrose/api'
import { realClock, realDisk } from '@windrose/system'
import type { Browser, Page } from 'playwright-core'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { DayFiles } from '../../packages/monitoring/src/availability/day-files.ts'
import { createTally, DAY_MS, startOfDay } from '../../packages/monitoring/src/availability/tally.ts'

import { realCompression } from '../../packages/server/src/host/real-host.ts'

import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { findBarriers, keepPicture, openPage, openView, signIn, textOf, untilHeading } from '../support/browser.ts'
import { dig } from '../support/dig.ts'
import { TestFleet } from '../support/fleet.ts'
import { Origin } from '../support/origins.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { COUNTRIES, ZONE } from '../support/zone.ts'

const FRA = '127.0.15.10'
const IAD = '127.0.15.20'
const HOUR_MS = 3_600_000

let fleet: TestFleet
let origins: readonly [Origin, Origin]
/** The servers stand outside the sites, so that they outlast them. */
let first: TestServer
let two: TestServer
let browser: Browser
let page: Page

beforeAll(async () => {
  fleet = await TestFleet.start({ servers: ['one', 'two'] })
  const port = await freePort(FRA)
  origins = [Origin.http(FRA, port), Origin.http(IAD, port)]
  for (const origin of origins) await origin.open()
  const start = (vantage: string): Promise<TestServer> => {
    const settings = `${COUNTRIES}
sites: { fra: { at: [50.11, 8.68], country: DE }, iad: { at: [38.95, -77.45], country: US } }
checks: { app: { type: http, port: ${port}, interval: 2s, fast_interval: 200ms, timeout: 1900ms } }
services:
  web: { policy: nearest, ttl: 2s, checks: [app], pools: { fra: [${FRA}], iad: [${IAD}] } }
  admin: { policy: failover, ttl: 2s, checks: [app], pools: { fra: [${FRA}] } }
zones: { gslb.example: { records: zone, steer: { www: web, admin: admin } } }
${fleet.health(vantage)}
`
    const control = (own: string): string => `listen: ${own}, url: "http://${own}"`
    return startServer({ 'windrose.yaml': settings, zone: ZONE }, { control })
  }
  ;[first, two, browser] = await Promise.all([start('one'), start('two'), openBrowser()])
  page = await openPage(browser)
  await signIn(page, first)
})

afterAll(async () => {
  await browser.close()
  for (const server of [first, two]) await server.stop()
  await fleet.stop()
  for (const origin of origins) await origin.close()
})

const section = (title: string) => page.locator('section', { has: page.locator('h2', { hasText: title }) })
const read = async <Body>(path: string): Promise<Body> => (await page.request.get(`${first.api}/api/v1/${path}`)).json()

async function ask(server: TestServer, name: string, times: number): Promise<void> {
  for (let i = 0; i < times; i++) await dig('127.0.0.1', server.port, `${name}.gslb.example`)
}

test('Fleet links to the other server, which asks for its own sign-in and leaves the first one signed in', async () => {
  await page.goto(`${first.api}/#fleet`)
  await untilHeading(page, 'Both servers are in sync.')
  await page.locator('tr', { hasText: 'two' }).getByRole('link', { name: 'ns1' }).click()
  await page.waitForURL(`${two.api}/#fleet`)
  await page.getByLabel('Token').fill(two.read('state/token').trim())
  await page.getByLabel('Token').press('Enter')
  await page.getByText('Served by two/ns1').waitFor()
  await page
    .locator('tr', { hasText: /ns1\s*one/ })
    .getByRole('link', { name: 'ns1' })
    .click()
  await page.getByText('Served by one/ns1').waitFor()
})

test('Traffic shows the sum of both servers on each of them', async () => {
  await ask(first, 'www', 5)
  await ask(two, 'www', 7)
  for (const server of [first, two]) {
    await page.goto(`${server.api}/#traffic`)
    await untilHeading(page, '12 queries in the last hour, on 2 servers.')
  }
})

test('Traffic merges the lists of both servers, and keeps the queries of one that is lost', async () => {
  await ask(two, 'admin', 3)
  await page.goto(`${first.api}/#traffic`)
  await untilHeading(page, '15 queries in the last hour, on 2 servers.')
  await two.halt()
  for (const span of ['hour', 'day', 'week']) {
    await page.goto(`${first.api}/#traffic?span=${span}`)
    await untilHeading(page, `15 queries in the last ${span}, on 2 servers.`)
    expect(await textOf(section('Services').locator('tbody'))).toMatch(/^web\s+12\s+80 %\s+admin\s+3\s+20 %$/)
    await page.locator('figcaption', { hasText: 'fra' }).waitFor()
    await keepPicture(page, `two-traffic-${span}`)
  }
  await two.start()
})

test('a page that loses its server links to the same view on the other one', async () => {
  await page.goto(`${first.api}/#fleet`)
  await untilHeading(page, 'Both servers are in sync.')
  await openView(page, `${first.api}/#service?name=admin`)
  await page.route(`${first.api}/api/**`, (route) => route.abort())
  const link = page.getByRole('link', { name: 'Switch to two/ns1' })
  await link.waitFor()
  await keepPicture(page, 'two-switch')
  await link.click()
  await page.unroute(`${first.api}/api/**`)
  await page.getByText('Served by two/ns1').waitFor()
  await untilHeading(page, 'admin is served from fra.')
})

test('the strip has a bar for each day in its place, also for days that only the other server has counted', async () => {
  await two.halt()
  const files = new DayFiles(
    { clock: realClock, disk: realDisk, compression: realCompression },
    join(two.folder, 'state'),
  )
  const today = startOfDay(Date.now())
  const days = [
    { day: today - 5 * DAY_MS, hours: 24, lostMs: 0, grade: 'good' },
    { day: today - 4 * DAY_MS, hours: 24, lostMs: 5 * 60_000, grade: 'fair' },
    { day: today - 2 * DAY_MS, hours: 12, lostMs: HOUR_MS, grade: 'poor' },
  ]
  for (const { day, hours, lostMs } of days) {
    const tally = { ...createTally(), measuredMs: hours * HOUR_MS, lostMs }
    await files.write(day, [{ service: 'web', team: null, blocks: [{ from: 0, to: hours * HOUR_MS, tally }] }])
  }
  await two.start()
  await page.goto(`${first.api}/#now`)
  const strip = page.locator('.strips li', { hasText: 'web' })
  const bar = (day: number) => strip.locator(`.day[title^="${new Date(day).toISOString().slice(0, 10)}"]`)
  for (const { day, hours, grade } of days) {
    await bar(day)
      .and(page.locator(`.${grade}`))
      .waitFor()
    expect(await bar(day).evaluate((day) => day.style.getPropertyValue('--v'))).toBe(String(hours / 24))
  }
  expect(await bar(today - 3 * DAY_MS).getAttribute('class')).toBe('day none')
  // 65 minutes of 60 hours were lost.
  expect(await textOf(strip)).toMatch(/^web\s+98\.\d+ %/)
  await keepPicture(page, 'days')
})

test("a service's page has the same days on both servers, and they fit on a phone", async () => {
  const phone = await browser.newPage({ viewport: { width: 390, height: 844 } })
  phone.setDefaultTimeout(120_000)
  for (const server of [first, two]) {
    await signIn(phone, server)
    await openView(phone, `${server.api}/#service?name=web`)
    const bars = phone.locator('.days .day')
    await bars.and(phone.locator('.poor')).first().waitFor()
    const classes = await bars.evaluateAll((all) => all.map(({ className }) => className).join())
    expect(classes).toContain('day none,day good,day fair,day none,day poor,day none')
    expect(await phone.evaluate('document.documentElement.scrollWidth')).toBe(390)
  }
  await keepPicture(phone, 'two-service-days')
  await phone.close()
})

test('the IPv6 map of a service without IPv6 says why it is grey', async () => {
  await openView(page, `${first.api}/#now`)
  const map = section('Client map')
  await map.getByText('the colour of the site that serves it').waitFor()
  await map.getByText('IPv6', { exact: true }).click()
  await map.getByText('The map is grey because no client gets an IPv6 address of web.').waitFor()
  expect(await textOf(map)).not.toContain('colour')
  await keepPicture(page, 'grey-map')
  await map.getByText('IPv4', { exact: true }).click()
})

test('the map and Redundancy show a service whose only site is down, while another has a site left', async () => {
  await openView(page, `${first.api}/#now`)
  await origins[0].close()
  await section('Redundancy').getByText('No healthy site is left for admin.').waitFor()
  const map = section('Client map')
  await map.getByText(/^Strong colours/).waitFor()
  expect(await map.locator('.dead').count()).toBe(0)
  await map.getByRole('combobox').selectOption('admin')
  await map.getByText('Hatched: clients get fra, where admin is down.').waitFor()
  await map.getByRole('combobox').selectOption('web')
})

test('a report adds up the answers of both servers, and reads the same on each', async () => {
  const { incidents } = await read('incidents')
  await ask(first, 'admin', 3)
  await ask(two, 'admin', 4)
  for (const server of [first, two]) {
    await page.goto(`${server.api}/#incident?id=${incidents[0]!.id}`)
    await untilHeading(page, 'Site fra')
    await page.getByText(/^Answers that named the failed site: about 7\b/).waitFor()
  }
})

test('with all sites down, no country has the colour of a site, and Redundancy says that nothing is left', async () => {
  await origins[1].close()
  await page.goto(`${first.api}/#now`)
  await section('Redundancy').getByText('No redundancy is left: no service has a healthy site.').waitFor()
  const map = section('Client map')
  await map.getByText(/^Hatched: clients get (fra and iad|iad and fra), where web is down\./).waitFor()
  expect(await textOf(map)).not.toContain('colour')
  expect(await map.locator('svg g:not(.site) > path[fill]:not(.dead, [fill=transparent])').count()).toBe(0)
  expect(await findBarriers(page)).toEqual([])
  await keepPicture(page, 'all-down')
  await page.setViewportSize({ width: 390, height: 844 })
  await keepPicture(page, 'all-down-phone')
  for (const origin of origins) await origin.open()
})

describe.each([
  ['two days behind', -2 * DAY_MS],
  ['two days ahead', 2 * DAY_MS],
])('in a browser whose clock is %s', (_, offsetMs) => {
  let wrong: Page
  beforeAll(async () => {
    wrong = await openPage(browser, Date.now() + offsetMs)
    await signIn(wrong, first)
  })
  afterAll(() => wrong.close())

  test('the page is live, and the Timeline has the events that have happened', async () => {
    await wrong.goto(`${first.api}/#timeline`)
    await wrong.locator('.live', { hasText: /^live/ }).waitFor()
    await wrong
      .locator('.events li', { hasText: /fra is down for/ })
      .first()
      .waitFor()
  })

  test("a drain is booked by the server's clock", async () => {
    const start = new Date(Date.now() + 2 * HOUR_MS).toISOString().slice(0, 16)
    await wrong.goto(`${first.api}/#drain?site=iad`)
    await wrong.getByRole('button', { name: /^Drain .*iad.* …$/ }).click()
    await wrong.getByLabel('Reason').fill('new switch')
    await wrong.getByLabel(/^Start/).fill(start.slice(11))
    await wrong.getByLabel('Reason').press('Enter')
    const { planned } = await eventually(
      () => read<OverridesBody>('overrides'),
      (body) => body.planned.length > 0,
    )
    await first.verb('override', 'clear', planned[0]!.id)
    expect(planned[0]!.startsAt.slice(0, 16)).toBe(start)
  })
})

test('without its store, Fleet names the store, and does not call the other server unreachable', async () => {
  await page.goto(`${first.api}/#fleet`)
  await fleet.stores[0]!.stop()
  await untilHeading(page, 'This server cannot reach any store.')
  await page.getByText('It cannot see whether two/ns1 is up.').waitFor()
  await keepPicture(page, 'no-store')
})
