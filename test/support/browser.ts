import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { hashToken } from '@windrose/system'
import type { Browser, Locator, Page } from 'playwright-core'
import { ROOT } from '../source-files.ts'
import type { TestServer } from './server.ts'

/** Saves a screenshot of the whole page in test/output for people to look at. With PICTURES=all, it saves both themes. */
export async function keepPicture(page: Page, name: string): Promise<void> {
  const save = (file: string) => page.screenshot({ path: join(ROOT, 'test/output', `${file}.png`), fullPage: true })
  await save(name)
  if (process.env['PICTURES'] !== 'all') return
  await page.evaluate(`document.documentElement.dataset.theme = 'dark'`)
  await save(`${name}-dark`)
  await page.evaluate('delete document.documentElement.dataset.theme')
}

/** Signs the page's browser in, by default with the server's own token. */
export async function signIn(page: Page, server: TestServer, token = server.read('state/token').trim()): Promise<void> {
  const headers = { authorization: `Bearer ${token}` }
  const response = await page.request.post(`${server.api}/api/v1/session`, { headers, data: {} })
  expect(response.status()).toBe(200)
}

export const READ_TOKEN = 'the-token-of-a-reader'
/** The entry of READ_TOKEN in a file of `control.tokens`. */
export const READER: string = `reader: { role: read, sha256: ${hashToken(READ_TOKEN)} }\n`

/** Waits until the page has a heading with this text. */
export function untilHeading(page: Page, text: string | RegExp): Promise<void> {
  return page.locator('h1', { hasText: text }).first().waitFor()
}

/** The visible text of an element, with its line breaks. */
export async function textOf(element: Locator): Promise<string> {
  await element.waitFor()
  return (await element.allInnerTexts()).join()
}

/** The first word of each row in the table of a section. */
export async function listRows(page: Page, section: string): Promise<readonly string[]> {
  const cells = page.locator('section', { has: page.locator('h2', { hasText: section }) }).locator('td:first-child')
  return (await cells.allInnerTexts()).map((text) => text.trim().split(/\s/)[0]!)
}

/** Opens a view, waits for its data, and returns the width that the page needs. */
export async function openView(page: Page, url: string): Promise<number> {
  await page.goto(url)
  await page.locator('main :is(table, .events, .traffic, .map)').first().waitFor()
  await page.locator('main', { hasNotText: /(?:Loading|Calculating)[a-z ]* …/ }).waitFor()
  return page.evaluate('document.documentElement.scrollWidth')
}

const AXE = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8')

/** Accessibility problems that axe-core finds, with the elements. */
export async function findBarriers(page: Page): Promise<readonly string[]> {
  if (await page.evaluate('!globalThis.axe')) await page.evaluate(AXE)
  // It would describe thousands of elements without a problem, too.
  return page.evaluate(
    `axe.run({ resultTypes: ['violations'], selectors: false }).then(({ violations }) => violations.map(({ id, nodes }) => id + ': ' + nodes.map(({ html }) => html).join(' ')))`,
  )
}

/** Presses Tab until the element has the focus. Fails if the keyboard cannot reach it. */
export async function tabTo(element: Locator): Promise<void> {
  await element.waitFor({ state: 'attached' })
  for (let presses = 0; presses < 200; presses++) {
    if (await element.evaluate((node) => node.matches(':focus'))) return
    await element.page().keyboard.press('Tab')
  }
  throw new Error(`the key Tab does not reach ${element}`)
}

/** Opens a page with a clock that the test can move, and without the cookies of other pages. Closing the page closes its context. */
export async function openPage(browser: Browser, timeMs: number = Date.now()): Promise<Page> {
  const page = await browser.newPage({ ignoreHTTPSErrors: true })
  page.setDefaultTimeout(120_000)
  await page.clock.install({ time: timeMs })
  return page
}

/** Stops the clock of the page, so that only the test moves it. */
export async function stopClock(page: Page): Promise<void> {
  await page.clock.pauseAt((await page.evaluate<number>('Date.now()')) + 60_000)
}
