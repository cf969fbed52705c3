import { readFileSync, writeFileSync } from 'node:fs'
import type { ServerResponse } from 'node:http'
import { networkInterfaces } from 'node:os'
import { join } from 'node:path'
import type { OverridesBody } from '@windrose/api'
import { formatTokens } from '@windrose/config'
import { hashToken } from '@windrose/system'
import type { Browser, Page } from 'playwright-core'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { type Authority, createAuthority } from '../../packages/agent/src/testing/certificates.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { findBarriers, keepPicture, openPage, openView, textOf, untilHeading } from '../support/browser.ts'
import { headersOf, startServer, type TestServer } from '../support/server.ts'
import { WebProxy } from '../support/web-proxy.ts'
import { FILES } from '../support/zone.ts'

const ALICE = 'token-of-alice'
const BOB = 'token-of-bob'
/** The server trusts no proxy on loopback, so the proxy connects from this machine's other address. */
const PROXY_ADDRESS = Object.values(networkInterfaces())
  .flatMap((addresses) => addresses ?? [])
  .find(({ family, internal }) => family === 'IPv4' && !internal)!.address
const tokensOf = (...tokens: readonly string[]): string =>
  formatTokens(tokens.map((token) => ({ name: token.split('-').at(-1)!, role: 'operate', sha256: hashToken(token) })))

let authority: Authority
let server: TestServer
let browser: Browser
let proxy: WebProxy
let page: Page
/** The URL for other machines. */
let remote: string
/** The server runs this script at each start, so a test can move its wall clock. */
let clockFile: string

beforeAll(async () => {
  authority = createAuthority()
  const identity = authority.issue('IP:127.0.0.1,IP:127.0.14.53')
  const port = await freePort('0.0.0.0')
  remote = `https://127.0.14.53:${port}`
  let control = `cert_file: ${identity.certFile}, key_file: ${identity.keyFile}, tokens: tokens.yaml, url: "${remote}"`
  control += `, proxy: { addresses: [${PROXY_ADDRESS}], header: X-Remote-User, role: operate }`
  clockFile = join(authority.directory, 'clock.cjs')
  writeFileSync(clockFile, '')
  ;[server, browser, proxy] = await Promise.all([
    startServer(
      { ...FILES, 'tokens.yaml': tokensOf(ALICE, BOB) },
      { control: (own) => `listen: [${own}, 0.0.0.0:${port}], ${control}`, node: ['--require', clockFile] },
    ),
    openBrowser(),
    WebProxy.start(remote, { tls: { ...identity, ca: readFileSync(authority.caFile) }, localAddress: PROXY_ADDRESS }),
  ])
})
afterAll(async () => {
  await browser.close()
  await proxy.stop()
  await server.stop()
  authority.remove()
})

beforeEach(async () => {
  page = await openPage(browser)
})
afterEach(async () => {
  await page.close()
  proxy.user = proxy.refuse = undefined
  for (const { id } of await listOverrides()) await server.verb('override', 'clear', id)
})

async function listOverrides(): Promise<OverridesBody['overrides']> {
  const response = await fetch(`${server.api}/api/v1/overrides`, { headers: headersOf(server) })
  return ((await response.json()) as OverridesBody).overrides
}

const button = (name: string) => page.getByRole('button', { name, exact: true })
const endedDialog = () => page.getByRole('dialog', { name: 'Your session has ended' })

async function enterToken(token: string): Promise<void> {
  await page.getByLabel('Token').fill(token)
  await page.getByLabel('Token').press('Enter')
}

async function fillInDrain(): Promise<void> {
  await button('Drain sin …').click()
  await page.getByLabel('Reason').fill('new switch')
}

/** Ends the session as a sign-out in another tab does, and keeps the page from noticing before its next change. */
async function endSessionUnnoticed(): Promise<void> {
  let isUnnoticed = true
  await page.route('**/api/v1/session', (route) => (isUnnoticed ? route.abort() : route.continue()))
  await page.route('**/api/v1/overrides', (route) => {
    if (route.request().method() === 'POST') isUnnoticed = false
    return route.continue()
  })
  await page.context().clearCookies()
}

test('a user signs in over TLS at another address, and drains a site under their name', async () => {
  await page.goto(`${remote}/#drain?site=sin`)
  await enterToken(ALICE)
  await fillInDrain()
  await button('Drain sin').click()
  await untilHeading(page, 'sin is drained')
  expect(await listOverrides()).toMatchObject([{ author: 'alice' }])
  await button('Sign out').click()
  await untilHeading(page, 'Sign in to see the dashboard.')
  expect(await page.getByRole('dialog').count()).toBe(0)
})

test('the log names control.url first, and each address of the dashboard in a form that a browser opens', () => {
  const { port } = new URL(remote)
  expect(server.running.output).toContain(
    `dashboard at ${remote}, ${server.api}, https://localhost:${port}; sign in with`,
  )
})

test('a sign-in over TLS and through a proxy serves ten tabs, and a sign-out in one ends it in all', async () => {
  const context = await browser.newContext({ ignoreHTTPSErrors: true })
  context.setDefaultTimeout(120_000)
  const first = await context.newPage()
  await first.goto(proxy.url)
  await first.getByLabel('Token').fill(ALICE)
  await first.getByLabel('Token').press('Enter')
  await first.locator('.who', { hasText: 'alice' }).waitFor()
  for (let i = 1; i < 10; i++) await openView(await context.newPage(), `${proxy.url}/#zones`)
  await first.getByRole('button', { name: 'Sign out' }).click()
  await untilHeading(first, 'Sign in to see the dashboard.')
  for (const tab of context.pages().slice(1))
    await tab.getByRole('dialog', { name: 'Your session has ended' }).waitFor()
  expect(await context.cookies()).toEqual([])
  await context.close()
})

test('a sign-out that a proxy cannot pass on leaves the user signed in, and says so', async () => {
  await page.goto(proxy.url)
  await enterToken(ALICE)
  await button('Sign out').waitFor()
  proxy.refuse = (response) => response.writeHead(502).end()
  await button('Sign out').click()
  expect(await textOf(page.getByRole('alert'))).toBe('Sign-out failed: the server returned status 502.')
  await button('Cancel').click()
  proxy.refuse = undefined
  await page.reload()
  await page.locator('.who', { hasText: 'alice' }).waitFor()
})

test('a token with a character such as € is called wrong, and the server is not blamed', async () => {
  await page.goto(remote)
  await enterToken('50€')
  expect(await textOf(page.getByRole('alert'))).toBe(
    'Sign-in failed: a token has only ASCII characters; copy it again.',
  )
})

test('a drain that is confirmed after the end of the session asks for a sign-in, and is then made once', async () => {
  await page.goto(`${remote}/#drain?site=sin`)
  await enterToken(ALICE)
  await fillInDrain()
  await endSessionUnnoticed()
  await button('Drain sin').click()
  await endedDialog().getByText('Nothing has been changed yet.').waitFor()
  expect(await listOverrides()).toEqual([])
  expect(await findBarriers(page)).toEqual([])
  await keepPicture(page, 'session-ended')
  await enterToken(BOB)
  await untilHeading(page, 'sin is drained')
  expect(await listOverrides()).toMatchObject([{ author: 'bob', reason: 'new switch' }])
})

test('a drain whose sign-in is cancelled is not made by a later sign-in', async () => {
  await page.goto(`${remote}/#drain?site=sin`)
  await enterToken(ALICE)
  await fillInDrain()
  await endSessionUnnoticed()
  await button('Drain sin').click()
  await endedDialog().getByRole('button', { name: 'Cancel' }).click()
  await untilHeading(page, 'Sign in to see the dashboard.')
  await enterToken(ALICE)
  await untilHeading(page, 'Draining sin')
  expect(await listOverrides()).toEqual([])
})

test('a user behind a proxy signs in with a token if the proxy names nobody', async () => {
  await page.goto(`${proxy.url}/#drain?site=sin`)
  await enterToken(ALICE)
  await fillInDrain()
  await button('Drain sin').click()
  await untilHeading(page, 'sin is drained')
  expect(await listOverrides()).toMatchObject([{ author: 'alice' }])
})

test.each([
  ['a redirect', (response: ServerResponse) => response.writeHead(302, { location: `${remote}/login` }).end()],
  ['the status 401', (response: ServerResponse) => response.writeHead(401).end()],
  ['the status 403', (response: ServerResponse) => response.writeHead(403).end()],
])('the user of a proxy needs no token, and is asked to sign in when the proxy answers with %s', async (_, refuse) => {
  proxy.user = 'carol'
  await page.goto(`${proxy.url}/#drain?site=sin`)
  await fillInDrain()
  await button('Drain sin').click()
  await untilHeading(page, 'sin is drained')
  expect(await listOverrides()).toMatchObject([{ author: 'carol' }])
  proxy.refuse = refuse
  await page.clock.fastForward(5000)
  await endedDialog().getByText('The proxy in front of this server needs a new sign-in.').waitFor()
  await keepPicture(page, 'session-ended-proxy')
  // The page must not get its session back before the click.
  await page.route('**/api/v1/session', (route) => route.abort())
  page.once('framenavigated', () => void page.unroute('**/api/v1/session'))
  proxy.refuse = undefined
  await Promise.all([page.waitForEvent('load'), button('Reload and sign in').click()])
  await page.locator('.who', { hasText: 'carol' }).waitFor()
})

test('after 12 hours the page asks for a sign-in, makes no statement meanwhile, and keeps what was typed', async () => {
  await page.goto(`${remote}/#drain?site=sin`)
  await enterToken(ALICE)
  await fillInDrain()
  await server.halt()
  writeFileSync(clockFile, `const { now } = Date; Date.now = () => now() + ${12 * 3_600_000}`)
  await server.start()
  await endedDialog().waitFor()
  expect(await page.title()).toMatch(/^Status unknown: your session has ended/)
  await enterToken(ALICE)
  await page.locator('.live', { hasText: /^live/ }).waitFor()
  expect(await page.getByLabel('Reason').inputValue()).toBe('new switch')
})

test('where everybody may read, the header drops a revoked user, and no dialog covers the page', async () => {
  const open = await startServer(
    { ...FILES, 'tokens.yaml': tokensOf(ALICE, BOB) },
    { control: (own) => `listen: ${own}, tokens: tokens.yaml, readers: [127.0.0.1]` },
  )
  try {
    await page.goto(open.api)
    await button('Sign in').click()
    await enterToken(BOB)
    await page.locator('.who', { hasText: 'bob' }).waitFor()
    open.write('tokens.yaml', tokensOf(ALICE))
    expect(await open.reload()).toBe(200)
    await page.locator('header').getByRole('button', { name: 'Sign in' }).waitFor()
    expect(await page.getByRole('dialog').count()).toBe(0)
  } finally {
    await open.stop()
  }
})
