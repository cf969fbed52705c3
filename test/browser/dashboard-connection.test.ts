import type { Browser, Page, Route } from 'playwright-core'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { openPage, openView, stopClock, untilHeading } from '../support/browser.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { WebProxy } from '../support/web-proxy.ts'
import { FILES } from '../support/zone.ts'

let server: TestServer
let browser: Browser
let proxy: WebProxy
let page: Page

beforeAll(async () => {
  const control = (own: string): string => `listen: ${own}, readers: [127.0.0.1]`
  ;[server, browser] = await Promise.all([startServer(FILES, { control }), openBrowser()])
})
afterAll(async () => {
  await browser.close()
  await server.stop()
})

beforeEach(async () => {
  proxy = await WebProxy.start(server.api)
  page = await openPage(browser)
  await page.addInitScript(`window.streams = []
    EventSource = class extends EventSource { constructor(url) { super(url); streams.push(this) } }`)
})
afterEach(async () => {
  await page.close()
  await proxy.stop()
})

const untilLive = () => page.locator('.live', { hasText: /^live/ }).waitFor()
const openStreams = (): Promise<number> => page.evaluate('streams.filter(({ readyState }) => readyState !== 2).length')

/** Opens a view, and stops the clock of the page just after an event. */
async function openAndStopClock(url: string): Promise<void> {
  await openView(page, url)
  await stopClock(page)
  await untilLive()
}

test('ten tabs of one browser all load their data, and all follow a change', async () => {
  const context = await browser.newContext()
  context.setDefaultTimeout(120_000)
  const tabs: Page[] = []
  for (let i = 0; i < 10; i++) {
    tabs.push(await context.newPage())
    await openView(tabs[i]!, `${server.api}/#zones`)
  }
  const { revision } = JSON.parse((await server.verb('status', '--json')).output).config
  server.write('windrose.yaml', server.read('windrose.yaml').replace('ttl: 30s', 'ttl: 31s'))
  expect(await server.reload()).toBe(200)
  for (const tab of tabs) await tab.locator('footer', { hasNotText: revision }).waitFor()
  await context.close()
})

test('replaces a stream that has fallen silent, within 5 s after the path works again', async () => {
  await openAndStopClock(`${proxy.url}/#fleet`)
  proxy.fallSilent()
  await eventually(
    async () => {
      await page.clock.runFor(20_000)
      return openStreams()
    },
    (count) => count === 3,
  )
  await untilHeading(page, 'Status unknown: no connection to this server')
  proxy.recover()
  await page.clock.runFor(5000)
  await untilLive()
  expect(await openStreams()).toBe(1)
})

test('is back within 5 s of a server that was stopped for a minute', async () => {
  await openAndStopClock(`${server.api}/#fleet`)
  await server.halt('SIGKILL')
  for (let seconds = 0; seconds < 60; seconds += 2) {
    await eventually(openStreams, (count) => count === 0)
    await page.clock.runFor(2000)
  }
  await eventually(openStreams, (count) => count === 0)
  await untilHeading(page, 'Status unknown: no connection to this server')
  await server.start()
  await page.clock.runFor(5000)
  await untilLive()
})

test('keeps a stream whose first event takes longer than the wait for its replacement', async () => {
  const held: Route[] = []
  await page.route('**/api/v1/events*', (route) => void held.push(route))
  await stopClock(page)
  await page.goto(`${server.api}/#fleet`)
  await eventually(
    async () => {
      await page.clock.runFor(100)
      return page.evaluate('streams.length')
    },
    (count) => count === 2,
  )
  await eventually(
    async () => held.length,
    (count) => count === 2,
  )
  await held[0]!.continue()
  await untilHeading(page, 'This is the only server.')
  expect(await page.evaluate('streams.map(({ readyState }) => readyState === 2)')).toEqual([false, true])
})

test('repeats a request that got no response before the stream was replaced', async () => {
  const asked = Promise.withResolvers<void>()
  await page.route('**/api/v1/zones', () => asked.resolve(), { times: 1 })
  await page.goto(`${server.api}/#zones`)
  await asked.promise
  await page.evaluate(`streams.at(-1).dispatchEvent(new Event('error'))`)
  await page.locator('td', { hasText: 'gslb.example' }).first().waitFor()
})

test('greys old data out although the clock of the browser is set back', async () => {
  await openAndStopClock(`${proxy.url}/#fleet`)
  proxy.fallSilent()
  await page.clock.setSystemTime(Date.now() - 3_600_000)
  await eventually(
    async () => {
      await page.clock.runFor(11_000)
      return page.locator('.live').innerText()
    },
    (text) => text.startsWith('disconnected'),
  )
})

test('an open dialog stays usable when the connection is lost', async () => {
  await openView(page, `${proxy.url}/#drain?site=sin`)
  await page.getByRole('button', { name: 'Drain sin …' }).click()
  await page.getByLabel('Reason').waitFor()
  proxy.fallSilent()
  await page.clock.fastForward(11_000)
  await untilHeading(page, 'Status unknown: no connection to this server')
  // Playwright refuses a click below an inert element, although a modal dialog is not inert there.
  const { x, y } = (await page.getByRole('button', { name: 'Cancel' }).boundingBox())!
  await page.mouse.click(x + 10, y + 10)
  await page.locator('dialog').waitFor({ state: 'detached' })
})

test('the first map comes from the request that the page preloads', async () => {
  const warnings: string[] = []
  page.on('console', (message) => warnings.push(message.text()))
  await page.goto(server.api)
  await page.getByText('the colour of the site that serves it').waitFor()
  expect(warnings.filter((text) => /preload .* is found, but is not used/.test(text))).toEqual([])
})
