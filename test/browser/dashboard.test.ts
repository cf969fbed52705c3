import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { get } from 'node:http'
import { buffer } from 'node:stream/consumers'
import { promisify } from 'node:util'
import { brotliDecompressSync, gunzipSync } from 'node:zlib'
import type { ExplanationBody } from '@windrose/api'
import type { Browser, Page } from 'playwright-core'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { type Authority, createAuthority } from '../../packages/agent/src/testing/certificates.ts'
import { formatTokens } from '../../packages/config/src/process/control-tokens.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { hashToken } from '../../packages/system/src/credentials/token-hash.ts'
import { findBarriers, keepPicture, READ_TOKEN, signIn } from '../support/browser.ts'
import { dig } from '../support/dig.ts'
import { Origin } from '../support/origins.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { COUNTRIES, ZONE } from '../support/zone.ts'

const TOKEN = 'token-of-an-operator'
const FRA = '127.0.6.10'
const IAD = '127.0.6.20'

/** The longest time that this process could not run: on a busy machine that is not the server's fault. */
function watchLag(): { stop(): number } {
  let last = performance.now()
  let max = 0
  const timer = setInterval(() => {
    max = Math.max(max, performance.now() - last - 50)
    last = performance.now()
  }, 50).unref()
  return {
    stop: () => {
      clearInterval(timer)
      return max
    },
  }
}

describe('the dashboard', () => {
  let fra: Origin
  let iad: Origin
  let server: TestServer
  let browser: Browser
  let page: Page
  let authority: Authority
  /** The code of a user in London, from the time when fra was up. */
  let code: string
  /** The port for other machines. */
  let elsewhere: number
  const requests: { url: string; size: Promise<number> }[] = []

  beforeAll(async () => {
    authority = createAuthority()
    const { certFile, keyFile } = authority.issue('IP:127.0.0.1')
    const port = await freePort(FRA)
    fra = Origin.http(FRA, port)
    iad = Origin.http(IAD, port)
    for (const origin of [fra, iad]) await origin.open()
    const files = {
      'windrose.yaml': `${COUNTRIES}
health: { control: [] }
sites:
  fra: { at: [50.11, 8.68], country: DE }
  iad: { at: [38.95, -77.45], country: US }
checks:
  http: { type: http, port: ${port}, interval: 2s, fast_interval: 200ms, timeout: 1900ms }
services:
  web: { policy: nearest, checks: [http], pools: { fra: [${FRA}], iad: [${IAD}] } }
zones:
  gslb.example: { records: gslb.example.zone, steer: { www: web, whoami: whoami } }
`,
      'gslb.example.zone': ZONE,
      'tokens.yaml': formatTokens([
        { name: 'alice', role: 'operate', sha256: hashToken(TOKEN) },
        { name: 'reader', role: 'read', sha256: hashToken(READ_TOKEN) },
      ]),
    }
    elsewhere = await freePort('0.0.0.0')
    const control = (own: string): string =>
      `listen: [${own}, 0.0.0.0:${elsewhere}], cert_file: ${certFile}, key_file: ${keyFile}, tokens: tokens.yaml`
    ;[server, browser] = await Promise.all([startServer(files, { control }), openBrowser()])
    page = await browser.newPage()
    page.setDefaultTimeout(120_000)
    page.on('requestfinished', (request) => {
      requests.push({ url: request.url(), size: request.sizes().then(({ responseBodySize }) => responseBodySize) })
    })
    await page.clock.install()
    await signIn(page, server, READ_TOKEN)
    await page.goto(server.api)
  })

  afterAll(async () => {
    await browser.close()
    await server.stop()
    for (const origin of [fra, iad]) await origin.close()
    authority.remove()
  })

  const heading = (text: string) => page.locator('h1', { hasText: text }).first().waitFor()
  /** The table row of a site, as text. */
  const row = (site: string, text: string) => page.locator('tr', { hasText: site }).filter({ hasText: text }).waitFor()

  /** The address in the answer to a client. */
  const siteOf = async (client: string): Promise<string | undefined> => {
    const asked = await fetchApi(`${server.api}/api/v1/explain?name=www.gslb.example&client=${client}`)
    const { response } = (await asked.json()) as ExplanationBody
    return response.answers[0]?.split(' ').at(-1)
  }

  test('says that all users reach a healthy site, and that no site has traffic yet', async () => {
    await heading('All users reach a healthy site.')
    await row('fra', 'none')
    expect(await page.title()).toBe('All users reach a healthy site · windrose')
    expect(await findBarriers(page)).toEqual([])
    await keepPicture(page, 'now')
  })

  test('shows the same effect of a drain as simulate, and makes it after sign-in', async () => {
    await page.goto(`${server.api}/#drain?site=fra`)
    await page
      .locator('h1', { hasText: /^Draining fra sends .+ (clients \(by population\)|recent queries) to iad\.$/ })
      .waitFor()
    const { output } = await server.verb('simulate', '--drain', 'fra', '--json')
    const [{ ipv4 }] = JSON.parse(output).services
    const [{ site, share }] = ipv4.after
    expect([site, share]).toEqual(['iad', 1])
    await row('iad', '100 %')
    expect(await findBarriers(page)).toEqual([])
    await keepPicture(page, 'drain')

    await page.getByRole('button', { name: 'Drain fra …' }).click()
    await page.getByLabel('Reason').fill('kernel update')
    await page.getByText('Affects 1 endpoint of 1 service: web.').waitFor()
    expect(await findBarriers(page)).toEqual([])
    await page.getByRole('button', { name: 'Drain fra', exact: true }).click()
    await page.getByText(`use its own token in ${server.folder}/state/token`).waitFor()
    await keepPicture(page, 'sign-in-dialog')
    const token = page.getByLabel('Token')
    await token.fill('wrong')
    await page.getByRole('button', { name: 'Sign in' }).last().click()
    await page.getByRole('alert').filter({ hasText: 'Sign-in failed: wrong token for this server' }).waitFor()
    expect(await findBarriers(page)).toEqual([])
    await token.fill(TOKEN)
    await page.getByRole('button', { name: 'Sign in' }).last().click()
    await heading('fra is drained.')
    await page.getByText('fra is drained by alice until').waitFor()
    await page.locator('tr', { hasText: 'web' }).getByText('drained').waitFor()
    expect(await siteOf('81.2.69.0/24')).toBe(IAD)
    expect(await page.evaluate('document.cookie')).toBe('')

    await page.getByRole('button', { name: 'Undrain' }).click()
    await page.locator('h1', { hasText: /^Draining fra sends/ }).waitFor()
    expect(await siteOf('81.2.69.0/24')).toBe(FRA)
  })

  test('finds a service by an address, shows the view of each vantage, and drains one endpoint', async () => {
    await page.keyboard.press('/')
    await page.keyboard.type(IAD)
    await page.getByRole('link', { name: `web/iad/${IAD}` }).click()
    await heading('web is served from fra and iad.')
    await row(IAD, 'ms')
    await page.locator('tr', { hasText: FRA }).getByRole('button', { name: 'Drain …' }).click()
    await page.getByLabel('Reason').fill('new disk')
    await page.getByRole('button', { name: `Drain web/fra/${FRA}` }).click()
    await heading('web is served from iad.')
    await page.getByRole('button', { name: 'Undrain' }).click()
    await heading('web is served from fra and iad.')
    await page.getByRole('button', { name: 'Sign out' }).click()
    await heading('Sign in to see the dashboard.')
    expect(await page.locator('main').innerText()).not.toContain(server.folder)
    await page.getByLabel('Token').fill(READ_TOKEN)
    await page.getByLabel('Token').press('Enter')
    await heading('web is served from fra and iad.')
    expect(await findBarriers(page)).toEqual([])
    await keepPicture(page, 'service')
  })

  test('explains the answer of a client, and of a country', async () => {
    await page.getByRole('link', { name: 'Explain', exact: true }).click()
    await page.getByLabel('Name', { exact: true }).fill('www.gslb.example')
    await page.getByLabel('Client').fill('81.2.69.0/24')
    await page.getByRole('button', { name: 'Explain' }).click()
    await heading('This client gets fra.')
    await row('iad', 'tier 2')
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await page.getByRole('button', { name: 'Copy as dig' }).click()
    await page.getByRole('button', { name: 'Copied' }).waitFor()
    const [, ...command] = String(await page.evaluate('navigator.clipboard.readText()')).split(' ')
    const { stdout } = await promisify(execFile)('dig', [...command, '+short'])
    expect(stdout.trim()).toBe(FRA)
    expect(await findBarriers(page)).toEqual([])
    await keepPicture(page, 'explain')
    await page.getByRole('textbox', { name: 'Client' }).fill('de')
    await page.getByRole('button', { name: 'Explain' }).click()
    await heading('Clients in Germany get fra.')
    await row('fra', '100 %')
    expect(await findBarriers(page)).toEqual([])
    await keepPicture(page, 'explain-country')
    await page.getByRole('link', { name: 'Now' }).click()
    await heading('All users reach a healthy site.')
    const ask = async (): Promise<readonly [string, string]> => {
      const { answer } = await dig('127.0.0.1', server.port, 'whoami.gslb.example', 'TXT', '+subnet=81.2.69.0/24')
      const [, signInCode] = /code ([-\w]+)/.exec(answer.join())!
      return [signInCode!, (await server.verb('explain', signInCode!)).output]
    }
    // A code has the time in whole seconds, and the end of the drain may be in the same one.
    ;[code] = await eventually(ask, ([, explained]) => explained.includes(`A ${FRA}`))
  })

  test('says whether all servers give the same answers', async () => {
    await page.getByRole('link', { name: 'Fleet' }).click()
    await heading('This is the only server.')
    const build = /\d+\.\d+\.\d+ \((?:[\da-f]{12}|unknown)/
    expect(await page.locator('footer.foot').textContent()).toMatch(build)
    expect(await findBarriers(page)).toEqual([])
    await page.getByRole('link', { name: 'Now' }).click()
  })

  test('shows nothing to other machines before somebody signs in', async () => {
    const context = await browser.newContext({ ignoreHTTPSErrors: true })
    const other = await context.newPage()
    await other.clock.install()
    let release = (): void => {}
    const held = new Promise<void>((resolve) => {
      release = resolve
    })
    await other.route('**/api/v1/events*', (route) => held.then(() => route.continue()))
    await other.goto(`https://127.0.0.1:${elsewhere}`)
    await other.locator('h1', { hasText: 'Sign in to see the dashboard.' }).waitFor()
    expect(await findBarriers(other)).toEqual([])
    await other.getByLabel('Token').fill(TOKEN)
    // A slow sign-in is no lost connection.
    await other.clock.pauseAt(Date.now() + 60_000)
    await other.getByRole('button', { name: 'Sign in' }).first().click()
    await other.locator('h1', { hasText: 'Connecting' }).waitFor()
    await other.clock.resume()
    release()
    await other.locator('h1', { hasText: 'All users reach a healthy site.' }).waitFor()
    expect(await context.cookies()).toMatchObject([{ httpOnly: true, secure: true, sameSite: 'Strict' }])
    await context.close()
  })

  test('fits on a phone, and is readable in the dark theme', async () => {
    const context = await browser.newContext({ viewport: { width: 390, height: 800 }, colorScheme: 'dark' })
    const phone = await context.newPage()
    await signIn(phone, server, READ_TOKEN)
    for (const view of ['now', 'explain?name=www.gslb.example', 'drain', 'fleet', 'timeline', 'service?name=web']) {
      await phone.goto(`${server.api}/#${view}`)
      await phone.locator('.wide table, .wide .events').first().waitFor()
      // Names, paths and reasons come from outside and may be long words.
      const long = `small:not(.n small), .mono:not(.n .mono)`
      await phone.evaluate(`for (const one of document.querySelectorAll('${long}')) one.append('/long'.repeat(40))`)
      expect([view, await phone.evaluate('document.documentElement.scrollWidth')]).toEqual([view, 390])
      expect(await findBarriers(phone)).toEqual([])
      await keepPicture(phone, `phone-${view.split('?')[0]}`)
    }
    await context.close()
  })

  test('loads at most 90 kB of script, and nothing from another host', async () => {
    expect(requests.filter(({ url }) => !url.startsWith(server.api) && !url.startsWith('data:'))).toEqual([])
    const scripts = requests.filter(({ url }) => url.endsWith('.js'))
    const [size] = await Promise.all(scripts.map((script) => script.size))
    expect(scripts).toHaveLength(1)
    expect(size).toBeLessThanOrEqual(90_000)
  })

  test('sends its page compressed only to a client that asks for that', async () => {
    const request = async (headers: Record<string, string>): Promise<readonly [string | undefined, Buffer]> => {
      const [response] = await once(get(server.api, { headers }), 'response')
      expect(response.headers.vary).toBe('accept-encoding')
      return [response.headers['content-encoding'], await buffer(response)]
    }
    const [none, plain] = await request({})
    const [gzip, packed] = await request({ 'accept-encoding': 'gzip' })
    expect([none, gzip]).toEqual([undefined, 'gzip'])
    expect(plain.toString()).toMatch(/^<!doctype html>/)
    expect(gunzipSync(packed)).toEqual(plain)
    const [br, smallest] = await request({ 'accept-encoding': 'gzip, br' })
    expect([br, brotliDecompressSync(smallest)]).toEqual(['br', plain])
  })

  test('shows within 2 s of the first changed answer that a site is down, since when, and where its users go', async () => {
    const lag = watchLag()
    const hasChanged = eventually(
      () => siteOf('81.2.69.0/24'),
      (site) => site === IAD,
    )
    await fra.close()
    await hasChanged
    const changedAt = performance.now()
    await heading('fra is down')
    expect(performance.now() - changedAt - lag.stop()).toBeLessThan(2000)
    await row('fra', 'down for')
    expect(await page.title()).toMatch(/^✕ fra is down/)
    await page.locator('.lead', { hasText: 'DNS now sends its web traffic to iad' }).waitFor()
    await page.locator('.felt li', { hasText: 'DNS' }).filter({ hasText: 'failover at' }).waitFor()
    expect(await findBarriers(page)).toEqual([])
    await keepPicture(page, 'down')
  })

  test('the dashboard has a timeline with the failure, the drain and the configuration', async () => {
    await page.getByRole('link', { name: 'Timeline' }).first().click()
    await page.locator('h1', { hasText: /^fra went down at .+\d\.$/ }).waitFor()
    const events = page.locator('.events')
    for (const text of ['fra is down for web', 'drained by alice: kernel update', 'Configuration']) {
      await events.getByText(text).first().waitFor()
    }
    await page.getByLabel('Overrides').uncheck()
    expect(await events.getByText('drained by alice').count()).toBe(0)
    expect(await findBarriers(page)).toEqual([])
    await keepPicture(page, 'timeline')
    await page.getByRole('link', { name: 'Now' }).click()
  })

  test('explains what a user with a code got, although the site is down and has left the configuration', async () => {
    const ask = async (): Promise<void> => {
      await page.keyboard.press('/')
      await page.keyboard.type(code)
      await page.getByRole('link', { name: `Explain the answer for ${code}` }).click()
      await page.locator('h1', { hasText: /^At [\d:]+ this client got fra\.$/ }).waitFor()
    }
    await ask()
    expect(await page.locator('.map .site', { hasText: 'fra' }).getAttribute('class')).toBe('site')
    await page.getByRole('link', { name: 'Now' }).click()
    await heading('fra is down')
    const text = server.read('windrose.yaml').replace(`fra: [${FRA}], `, '')
    server.write('windrose.yaml', text)
    expect(await server.verb('reload')).toMatchObject({ code: 0 })
    expect((await server.verb('explain', code)).output).toContain(`A ${FRA}`)
    await ask()
    expect(await findBarriers(page)).toEqual([])
    await keepPicture(page, 'code')
  })

  test('makes no statement about users when the server is lost', async () => {
    await page.getByRole('link', { name: 'Now' }).click()
    await heading('All users reach a healthy site.')
    // Events still arrive while the page's clock stands.
    await page.clock.pauseAt(Date.now() + 60_000)
    await page.locator('.live', { hasText: 'live' }).waitFor()
    await server.halt('SIGKILL')
    await page.clock.runFor(6000)
    await page.locator('.live', { hasText: 's old' }).waitFor()
    expect(await page.locator('main > div').evaluate((view) => getComputedStyle(view).filter)).toContain('grayscale')
    await keepPicture(page, 'stale')
    await page.clock.runFor(5000)
    await heading('Status unknown: no connection to this server since')
    expect(await page.title()).toMatch(/^Status unknown/)
    expect(await page.getByText('All users reach a healthy site.').isVisible()).toBe(false)
  })
})
