import type { Browser, Page } from 'playwright-core'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { findBarriers, keepPicture, openPage, openView, tabTo, untilHeading } from '../support/browser.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { FILES } from '../support/zone.ts'

let server: TestServer
let browser: Browser
let page: Page

beforeAll(async () => {
  const control = (own: string): string => `listen: ${own}, readers: [127.0.0.1]`
  ;[server, browser] = await Promise.all([startServer(FILES, { control }), openBrowser()])
  page = await openPage(browser)
})
afterAll(async () => {
  await browser.close()
  await server.stop()
})
beforeEach(() => openView(page, `${server.api}/#fleet`))

const results = () => page.getByRole('list', { name: 'Results' })
const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
const untilHash = (hash: string) => page.waitForURL(`${server.api}/${hash}`)

async function search(text: string): Promise<void> {
  await untilHeading(page, 'This is the only server.')
  await page.keyboard.press('/')
  await page.keyboard.type(text)
}

test.each([
  ['shop.app.gslb.example', '#explain?name=shop.app.gslb.example.'],
  ['static.gslb.example', '#explain?name=static.gslb.example.'],
  ['stat', '#explain?name=static.gslb.example.'],
  ['germany', '#explain?client=DE'],
  ['JP', '#explain?client=JP'],
  ['fra', '#drain?site=fra'],
  ['fra-20270108T113214Z', '#incident?id=fra-20270108T113214Z'],
])('the search for %s opens %s', async (text, hash) => {
  await search(text)
  await page.keyboard.press('Enter')
  await untilHash(hash)
})

test('Enter opens the first result although it is pressed before the results arrive', async () => {
  const pressed = Promise.withResolvers<void>()
  await page.route('**/api/v1/find?*', (route) => pressed.promise.then(() => route.continue()))
  await search('web')
  await page.keyboard.press('Enter')
  pressed.resolve()
  await untilHash('#service?name=web')
  await page.unrouteAll({ behavior: 'ignoreErrors' })
})

test('the arrow keys move through the results, and Escape returns to an empty field', async () => {
  await search('fra')
  await results().getByRole('link', { name: 'site fra' }).waitFor()
  expect(await findBarriers(page)).toEqual([])
  await keepPicture(page, 'search')
  const focused = () => page.locator(':focus').textContent()
  await page.keyboard.press('ArrowDown')
  expect(await focused()).toBe('sitefra')
  await page.keyboard.press('ArrowDown')
  expect(await focused()).toBe('countryFrance')
  await page.keyboard.press('ArrowUp')
  expect(await focused()).toBe('sitefra')
  await page.keyboard.press('Escape')
  await results().waitFor({ state: 'hidden' })
  expect(await page.locator(':focus').inputValue()).toBe('')
})

test.each([
  ['a click elsewhere', () => page.locator('h1').click()],
  ['a change of tab', () => page.getByRole('link', { name: 'Zones' }).click()],
  ['the button Back', () => page.goBack()],
])('the results close after %s', async (_, leave) => {
  await search('web')
  await results().waitFor()
  await leave()
  await results().waitFor({ state: 'hidden' })
})

test('the keyboard alone reaches every tab, and switches the map to IPv6', async () => {
  for (const name of ['Explain', 'Drain', 'Traffic', 'Zones', 'Timeline', 'Fleet', 'Now']) {
    await tabTo(page.getByRole('navigation').getByRole('link', { name }))
    await page.keyboard.press('Enter')
    await untilHash(`#${name.toLowerCase()}`)
  }
  await tabTo(page.getByRole('radio', { name: 'IPv4' }))
  await page.keyboard.press('ArrowRight')
  await page.getByRole('radio', { name: 'IPv6', checked: true }).waitFor({ state: 'attached' })
})

test('the keyboard alone signs in, drains a site and undrains it, and a cancelled dialog returns the focus', async () => {
  const press = async (name: string | RegExp): Promise<void> => {
    await tabTo(button(name))
    await page.keyboard.press('Enter')
  }
  const typeInto = async (label: string, text: string): Promise<void> => {
    await page.getByLabel(label).and(page.locator(':focus')).waitFor()
    await page.keyboard.type(`${text}\n`)
  }
  await search('sin\n')
  await press('Drain sin …')
  await press('Cancel')
  await button('Drain sin …').and(page.locator(':focus')).waitFor()
  await page.keyboard.press('Enter')
  await typeInto('Reason', 'new switch')
  await typeInto('Token', server.read('state/token').trim())
  await untilHeading(page, 'sin is drained')
  await press(/^Undrain/)
  await untilHeading(page, 'Draining sin')
})
