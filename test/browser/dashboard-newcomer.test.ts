import { readFileSync } from 'node:fs'
import type { IncidentsBody } from '@windrose/api'
import type { Browser, Page } from 'playwright-core'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { findBarriers, keepPicture, openPage, openView, signIn, textOf, untilHeading } from '../support/browser.ts'
import { Origin } from '../support/origins.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { ZONE } from '../support/zone.ts'

const FRA = '127.0.16.10'
const IAD = '127.0.16.20'

let origins: readonly Origin[]
/** It has no `control.tokens`, no `health.vantage` and no store. */
let server: TestServer
let browser: Browser
let page: Page

beforeAll(async () => {
  const port = await freePort(FRA)
  origins = [Origin.http(FRA, port), Origin.http(IAD, port)]
  for (const origin of origins) await origin.open()
  const until = new Date(Date.now() + 86_400_000).toISOString()
  const networks = Array.from({ length: 23 }, (_, i) => ({ prefix: `198.18.${i}.0/24`, sites: ['fra'], until }))
  const settings = `geo: { networks: ${JSON.stringify(networks)} }
health: { control: [] }
sites: { fra: { at: [50.11, 8.68], country: DE }, iad: { at: [38.95, -77.45], country: US } }
checks: { app: { type: http, port: ${port}, interval: 2s, fast_interval: 200ms, timeout: 1900ms } }
services:
  web: { policy: nearest, checks: [app], pools: { fra: [${FRA}], iad: [${IAD}] } }
  six: { policy: nearest, pools: { fra: ["2001:db8:1::10"], iad: ["2001:db8:2::10"] } }
zones: { gslb.example: { records: zone, steer: { www: web, six: six } } }
`
  const zone = `${ZONE}www IN HTTPS 1 . alpn=h2\n`
  ;[server, browser] = await Promise.all([startServer({ 'windrose.yaml': settings, zone }), openBrowser()])
})
afterAll(async () => {
  await browser.close()
  await server.stop()
  for (const origin of origins) await origin.close()
})

beforeEach(async () => {
  page = await openPage(browser)
})
afterEach(() => page.close())

test('the sign-in page leads to the line of the log that names the token, and shows a stranger no path', async () => {
  await page.goto(server.api)
  await untilHeading(page, 'Sign in to see the dashboard.')
  const text = await textOf(page.locator('main'))
  expect(text).not.toMatch(/\/|keys token/)
  expect(await textOf(page.locator('header'))).not.toContain('connecting')
  expect(await findBarriers(page)).toEqual([])
  await keepPicture(page, 'sign-in')
  const [, searched] = /the line "(.+)"/.exec(text)!
  const line = server.running.output.split('\n').find((candidate) => candidate.includes(searched!))!
  const [, url, file] = /^dashboard at (\S+); sign in with the token in (.+)$/.exec(JSON.parse(line).msg)!
  const token = readFileSync(file!, 'utf8')
  expect(url).toBe(server.api)
  expect(server.running.output).not.toContain(token.trim())
  await page.getByLabel('Token').fill(token)
  await page.getByLabel('Token').press('Enter')
  await page.getByRole('button', { name: 'Sign out' }).waitFor()
  await page.locator('section', { hasText: 'Recent events', hasNotText: 'Loading' }).waitFor()
  expect(await page.getByText('Authorization: Bearer').count()).toBe(0)
})

describe('after the sign-in', () => {
  beforeEach(() => signIn(page, server))

  const search = (text: string) => page.getByRole('searchbox').fill(text)
  const results = () => page.getByRole('list', { name: 'Results' })

  test('a failed sign-out says that the user is still signed in, and can be repeated', async () => {
    await openView(page, `${server.api}/#zones`)
    await page.route('**/api/v1/session', (route) => route.abort())
    await page.getByRole('button', { name: 'Sign out' }).click()
    const dialog = page.getByRole('dialog', { name: 'You are still signed in' })
    expect(await textOf(dialog.getByRole('alert'))).toBe('Sign-out failed: the server is not responding.')
    expect(await findBarriers(page)).toEqual([])
    await keepPicture(page, 'sign-out-failed')
    await page.unroute('**/api/v1/session')
    await dialog.getByRole('button', { name: 'Try again' }).click()
    await untilHeading(page, 'Sign in to see the dashboard.')
    expect(await page.getByRole('dialog').count()).toBe(0)
  })

  test.each([
    ['UK', 'in United Kingdom get'],
    ['usa', 'in United States get'],
    ['turkey', 'in Türkiye get'],
    ['https://WWW.gslb.example:8443/cart?id=1', /^This client gets/],
  ])('the search for %s opens what was meant', async (text, heading) => {
    await openView(page, `${server.api}/#zones`)
    await search(text)
    await page.getByRole('searchbox').press('Enter')
    await untilHeading(page, heading)
  })

  test('the search and the list of networks say that they leave entries out', async () => {
    await openView(page, `${server.api}/#fleet`)
    await page.getByText('and 3 more networks').waitFor()
    await search('s')
    await results().getByText('There are more matches: keep typing.').waitFor()
    await keepPicture(page, 'search-more')
  })

  test('Explain shows the site in an HTTPS record, and does not call a steered name unsteered for TXT', async () => {
    await page.goto(`${server.api}/#explain?name=www.gslb.example&type=HTTPS&client=81.2.69.0/24`)
    await untilHeading(page, 'This client gets fra.')
    await page.locator('tr', { hasText: FRA }).getByText('answered').waitFor()
    expect(await textOf(page.locator('pre'))).toContain(`ipv4hint=${FRA}`)
    await keepPicture(page, 'explain-https')
    await page.goto(`${server.api}/#explain?name=www.gslb.example&type=TXT&client=DE`)
    await untilHeading(page, 'This name has no TXT record.')
    await keepPicture(page, 'explain-txt')
  })

  test('Explain has IPv6 examples for a country and AAAA', async () => {
    await page.goto(`${server.api}/#explain?name=six.gslb.example&type=AAAA&client=DE`)
    await untilHeading(page, 'Clients in Germany get fra.')
    expect(await textOf(page.locator('td a.mono'))).toMatch(/^[\da-f:]+\/56$/)
    await page.getByText(/^The details below are for [\da-f:]+\/56\.$/).waitFor()
    await keepPicture(page, 'explain-ipv6')
  })

  test('a browser without a clipboard shows the command for dig', async () => {
    await page.addInitScript('delete Navigator.prototype.clipboard')
    await page.goto(`${server.api}/#explain?name=www.gslb.example`)
    await page.getByRole('button', { name: 'Copy as dig' }).click()
    await page.getByText(`dig @127.0.0.1 -p ${server.port} www.gslb.example. A`).waitFor()
    await keepPicture(page, 'explain-no-clipboard')
  })

  test('Redundancy says why the loss of a site may affect users, and what to do', async () => {
    await page.goto(server.api)
    expect(await textOf(page.locator('li', { hasText: 'If you lose fra or iad' }))).toBe(
      'If you lose fra or iad, users may be affected\nthe only name server may run there; add a second one at another site',
    )
    await keepPicture(page, 'redundancy')
  })

  test('the search finds an incident by a part of its id', async () => {
    await origins[0]!.close()
    const { incidents } = await eventually(
      async (): Promise<IncidentsBody> => (await page.request.get(`${server.api}/api/v1/incidents`)).json(),
      (body) => body.incidents.length > 0,
    )
    const { id } = incidents[0]!
    await openView(page, `${server.api}/#zones`)
    await search(id.slice(-12, -1).toLowerCase())
    await results().getByRole('link', { name: id }).waitFor()
    await keepPicture(page, 'search-incident')
    await page.getByRole('searchbox').press('Enter')
    await page.waitForURL(`${server.api}/#incident?id=${id}`)
  })
})
