import { hashToken } from '@windrose/system'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { findBarriers, keepPicture, signIn, textOf, untilHeading } from '../support/browser.ts'
import { Origin } from '../support/origins.ts'
import { startServer } from '../support/server.ts'
import { ZONE } from '../support/zone.ts'

const ADDRESSES = { fra: '127.0.9.1', iad: '127.0.9.2', sin: '127.0.9.3' }
const LIMITED = 'the-token-of-frankfurt'
const failing = new Set()
let browser
let origin
let server
let page

beforeAll(async () => {
  const port = await freePort('0.0.0.0')
  origin = Origin.http('0.0.0.0', port, ({ socket }, response) =>
    response.writeHead(failing.has(socket.localAddress) ? 503 : 200).end(),
  )
  await origin.open()
  const { fra, iad, sin } = ADDRESSES
  const files = {
    'windrose.yaml': `
health: { control: [] }
sites: { fra: { at: [50.1, 8.7] }, iad: { at: [39, -77.5] }, sin: { at: [1.4, 104] } }
checks: { app: { type: http, port: ${port}, host: gslb.example, interval: 2s, fast_interval: 200ms, timeout: 1900ms } }
services:
  web: { policy: nearest, pools: { fra: [${fra}, "2001:db8:1::1"], iad: [${iad}, "2001:db8:2::1"], sin: [${sin}] } }
  api: { policy: failover, checks: [app], pools: { iad: [${iad}], fra: [${fra}] } }
zones: { gslb.example: { records: zone, steer: { www: web, api: api } } }
`,
    zone: ZONE,
    'tokens.yaml': `fra-ops: { role: operate, sites: [fra], sha256: ${hashToken(LIMITED)} }\n`,
  }
  server = await startServer(files, { control: (own) => `listen: ${own}, tokens: tokens.yaml` })
  browser = await openBrowser()
  page = await browser.newPage()
  page.setDefaultTimeout(120_000)
  await signIn(page, server)
})

afterEach(async () => {
  failing.clear()
  for (const { id } of JSON.parse((await server.verb('override', 'list', '--json')).output))
    await server.verb('override', 'clear', id)
})

afterAll(async () => {
  await browser.close()
  await server.stop()
  await origin.close()
})

async function open(view, heading) {
  await page.goto(`${server.api}/#${view}`)
  await untilHeading(page, heading)
}

async function drain(...args) {
  expect((await server.verb('drain', ...args, '--reason', 'work')).code).toBe(0)
}

const rowOf = (section, text) => page.locator('section', { hasText: section }).locator('tr', { hasText: text })

/** Also at the width of a phone. */
async function look(name) {
  expect(await findBarriers(page)).toEqual([])
  await keepPicture(page, name)
  await page.setViewportSize({ width: 390, height: 800 })
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390)
  await keepPicture(page, `${name}-phone`)
  await page.setViewportSize({ width: 1280, height: 720 })
}

test('the preview of the last site in service says that its clients go to the drained one, before and during the drain', async () => {
  await drain('iad')
  await open('drain?site=fra&service=api', 'All clients of api go to iad, which is drained.')
  await rowOf('affected service', '100 % to iad').waitFor()
  await look('drain-to-drained')
  await drain('api/fra')
  await page.getByText('api at fra is drained. The drain sends all').waitFor()
  await rowOf('affected service', '100 % to iad').waitFor()
})

test('the preview warns of clients that lose their IPv6 address', async () => {
  await open('drain?site=sin&service=web', 'Draining web at sin sends')
  await server.verb('override', 'set', 'iad', 'down', '--reason', 'broken')
  await open('drain?site=fra&service=web', 'Some clients of web lose their IPv6 address.')
  await page.getByRole('button', { name: 'Drain web at fra anyway' }).waitFor()
})

test('a partial drain in force is shown with its effect, and is not offered again', async () => {
  await drain('api/iad', '--share', '25%')
  await open('drain?site=iad&service=api', 'api at iad is drained for 25 %.')
  await rowOf('affected service', '25 % to fra').waitFor()
  expect(await page.getByLabel('Clients to move').inputValue()).toBe('25')
  expect(await page.getByRole('button', { name: /^Drain / }).count()).toBe(0)
  await look('drain-partial')
})

test('a booking and a forced up leave the button for a drain now, and only a drain that lasts until the booking is warned of it', async () => {
  await drain('iad', '--from', '2099-01-04T02:00Z', '--for', '4h')
  await server.verb('override', 'set', 'sin', 'up', '--reason', 'checks are wrong')
  for (const site of ['iad', 'sin']) {
    await open(`drain?site=${site}`, `Draining ${site}`)
    await page.getByRole('button', { name: /^Drain / }).waitFor()
  }
  await open('drain?site=fra', 'Draining fra sends')
  expect(await page.getByText('overlaps').count()).toBe(0)
  await page.getByRole('button', { name: /^Drain / }).click()
  await page.getByLabel('Expires').selectOption('')
  await page
    .getByText(
      /from 2099-01-04T02:00Z, this overlaps the booked drain site:iad: work .* Then .*all clients of api go to iad/,
    )
    .waitFor()
  await look('drain-booked')
  await open('explain', 'Explain the answer')
  await page.locator('dialog').waitFor({ state: 'detached' })
  await drain('api/fra', '--for', '30m')
  await open('drain?site=fra&service=api', 'api at fra is drained.')
  await page.getByText('The drain moves no traffic.').waitFor()
  expect(await page.getByText('overlaps').count()).toBe(0)
})

test('the preview of a partial drain says how many clients go to a drained site', async () => {
  await drain('iad')
  await open('drain?site=fra&service=api&share=25', 'A quarter of the clients of api go to iad, which is drained.')
  await page.getByRole('button', { name: 'Drain api at fra anyway' }).waitFor()
  await look('drain-partial-to-drained')
})

test('the page lowers and extends a full drain without a gap, and the focus stays in the view', async () => {
  const listDrains = async () => JSON.parse((await server.verb('override', 'list', '--json')).output)
  const confirm = async () => {
    await page.getByLabel('Reason').press('Enter')
    await page.locator('dialog').waitFor({ state: 'detached' })
    await page.locator('main:focus').waitFor()
  }
  await open('drain?site=iad&service=api', 'Draining api at iad sends all')
  await page.getByRole('button', { name: /^Drain api/ }).press('Enter')
  await page.getByLabel('Reason').fill('power work')
  await confirm()
  const [first] = await listDrains()

  await page.getByRole('button', { name: /^Extend the drain/ }).click()
  await page.getByText('It replaces the drain by administrator without a gap').waitFor()
  expect(await page.getByLabel('Expires').inputValue()).toBe('8h')
  await look('drain-extend')
  await confirm()
  const [extended, ...others] = await listDrains()
  expect([extended.expiresAt > first.expiresAt, extended.reason, others]).toEqual([true, 'power work', []])

  await page.getByLabel('Clients to move, in %').fill('20')
  await untilHeading(page, /^Lowering the drain of api at iad to 20.% sends 80.% of .* back to iad/)
  await look('drain-lower')
  await page.getByRole('button', { name: /^Change the drain/ }).click()
  await confirm()
  expect(await listDrains()).toMatchObject([{ share: 0.2, expiresAt: extended.expiresAt }])
})

test('the page says that the full drain of another author stays beside a lower one', async () => {
  await drain('api/iad', '--author', 'bob')
  await open('drain?site=iad&service=api&share=30', 'Draining 30 % of api at iad moves no traffic.')
  expect(await page.getByText('keeps its other clients').count()).toBe(0)
  await page.getByRole('button', { name: /^Drain api/ }).click()
  await page.getByText('The drain by bob stays in force beside this one.').waitFor()
  await page.keyboard.press('Escape')
})

test.each([
  ['fails', (route) => route.fulfill({ status: 500, json: { detail: 'broken' } }), 'No preview: broken.'],
  ['never comes', () => {}, 'Calculating which clients move'],
])('the page makes a drain although its preview %s', async (_, handle, lead) => {
  await open('explain', 'Explain the answer')
  await page.route('**/overrides/preview?*', handle)
  await open('drain?site=sin', 'Preview: drain sin.')
  await page.getByText(lead).waitFor()
  await page.getByRole('button', { name: 'Drain sin' }).click()
  await page.getByLabel('Reason').fill('fire')
  await page.getByLabel('Reason').press('Enter')
  await untilHeading(page, 'sin is drained.')
  await page.unrouteAll({ behavior: 'ignoreErrors' })
})

test('the page shows five warnings, and offers the rest', async () => {
  const warnings = Array.from({ length: 9 }, (_, i) => `trouble ${i + 1}`)
  await page.route('**/overrides/preview?*', async (route) =>
    route.fulfill({ json: { ...(await (await route.fetch()).json()), warnings } }),
  )
  await open('drain?site=fra&service=web', 'Draining web at fra')
  expect(await page.getByText('Warning: trouble').count()).toBe(5)
  await page.getByRole('button', { name: 'Show all 9 warnings' }).click()
  await page.getByText('Warning: trouble 9').waitFor()
  await page.unrouteAll({ behavior: 'ignoreErrors' })
})

test('the field for the share, the preview and the dialog agree while it is typed, and after the button Back', async () => {
  await open('drain?site=iad&service=api', 'Draining api at iad sends all')
  const field = page.getByLabel('Clients to move, in %')
  await field.fill('10')
  await field.press('Enter')
  await page.waitForURL(/share=10/)
  await page.goBack()
  await untilHeading(page, 'Draining api at iad sends all')
  expect(await field.inputValue()).toBe('100')
  await field.fill('25')
  await page.getByRole('button', { name: /^Drain api/ }).click({ delay: 100 })
  expect(await page.getByRole('dialog').getByLabel('Share of the clients').inputValue()).toBe('25')
  await page.keyboard.press('Escape')
})

test('a drain in force is not credited with the moves of an outage, and Explain names that outage', async () => {
  failing.add(ADDRESSES.iad)
  await open('explain?name=api.gslb.example&client=81.2.69.142', 'This client gets fra, because iad is down.')
  await page.getByText('the policy does not use the location').waitFor()
  await drain('api/fra')
  await open('drain?site=fra&service=api', 'Do not shut fra down: all clients of api stay at fra.')
  await page.getByText('The drain moves no traffic.').waitFor()
  expect(await textOf(rowOf('affected service', 'api').locator('td').nth(2))).toBe('none')
})

test('Explain marks an answer of dead endpoints', async () => {
  failing.add(ADDRESSES.iad).add(ADDRESSES.fra)
  await open('explain?name=api.gslb.example&client=81.2.69.142', 'which is down: no site is healthy.')
  await rowOf('Endpoints', 'down, but answered').waitFor()
  await rowOf('Endpoints', /down; .*tier 2/).waitFor()
  await look('explain-down')
})

test('Explain divides a country under a partial drain, also by its name and while a team is chosen', async () => {
  await drain('web/fra', '--share', '25%')
  await open('explain?team=shop', 'Explain the answer that a client gets.')
  await page.getByText('Enter a name, and the address').waitFor()
  await page.getByLabel('Name', { exact: true }).fill('www.gslb.example')
  await page.getByRole('textbox', { name: 'Client' }).fill('Germany')
  await page.getByRole('button', { name: 'Explain' }).click()
  await untilHeading(page, 'Three quarters of client networks in Germany get fra.')
  await page.locator('tr', { hasText: /iad\s*25 %/ }).waitFor()
  await look('explain-partial')
})

test('Explain tells a static name from one that does not exist, and from one in a foreign zone', async () => {
  await open('explain?name=ns1.gslb.example&client=DE', 'This name is not steered.')
  expect(await page.getByText('no address').count()).toBe(0)
  await open('explain?name=nothing.gslb.example', 'This name does not exist.')
  await open('explain?name=example.org', "This name is in none of the server's zones.")
})

test('a token that is limited to a site is offered only that site', async () => {
  await drain('iad')
  await drain('web/fra')
  await signIn(page, server, LIMITED)
  await page.goto(`${server.api}/?again#drain?site=iad`)
  await untilHeading(page, /fra/)
  expect(await page.getByLabel('Site').locator('option').allInnerTexts()).toEqual(['fra'])
  await page.goto(`${server.api}/#now`)
  await page.getByRole('button', { name: /^Undrain web/ }).waitFor()
  expect(await page.getByRole('button', { name: 'Undrain iad' }).count()).toBe(0)
})
