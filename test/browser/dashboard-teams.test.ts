import { join } from 'node:path'
import { hashToken } from '@windrose/system'
import type { Browser } from 'playwright-core'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import {
  findBarriers,
  keepPicture,
  listRows,
  openView,
  READ_TOKEN,
  READER,
  signIn,
  textOf,
  untilHeading,
} from '../support/browser.ts'
import { Origin } from '../support/origins.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { ZONE } from '../support/zone.ts'

const TOKEN = 'the-token-of-a-member-of-shop'
const failing = new Set<string>()
let browser: Browser
let origin: Origin
let server: TestServer

const serviceAt = (fra: string, iad: string) =>
  `{ policy: failover, checks: [app], pools: { fra: [${fra}], iad: [${iad}] } }`

beforeAll(async () => {
  const port = await freePort('0.0.0.0')
  origin = Origin.http('0.0.0.0', port, ({ socket: { localAddress = '' } }, response) => {
    response.writeHead(failing.has(localAddress) ? 503 : 200).end()
  })
  await origin.open()
  const teamFile = (name: string, net: string) => `services: { ${name}: ${serviceAt(`${net}.1`, `${net}.2`)} }
zones: { gslb.example: { steer: { ${name}: ${name} } } }`
  server = await startServer(
    {
      'windrose.yaml': `revisions: on
health: { control: [] }
sites: { fra: { title: Frankfurt, country: DE }, iad: { title: Ashburn, country: US } }
checks: { app: { type: http, port: ${port}, interval: 2s, fast_interval: 200ms, timeout: 1900ms } }
services: { web: ${serviceAt('127.0.7.1', '127.0.7.2')} }
zones: { gslb.example: { records: zone, steer: { www: web } } }
teams:
  shop: { names: [shop.gslb.example], networks: [127.0.8.0/24] }
  wiki: { names: [wiki.gslb.example], networks: [127.0.9.0/24] }
  mail: { names: [mail.gslb.example] }
`,
      zone: ZONE,
      'shop.yaml': teamFile('shop', '127.0.8'),
      'wiki.yaml': teamFile('wiki', '127.0.9'),
      'tokens.yaml': `${READER}ann: { role: operate, team: shop, sha256: ${hashToken(TOKEN)} }`,
    },
    { control: (own) => `listen: ${own}, tokens: tokens.yaml` },
  )
  for (const team of ['shop', 'wiki'])
    expect(await server.verb('apply', join(server.folder, `${team}.yaml`), '--team', team, '--yes')).toMatchObject({
      code: 0,
    })
  // An endpoint that has never been up begins no incident.
  await eventually(
    () => server.verb('status', '--check'),
    ({ code }) => code === 0,
  )
  failing.add('127.0.9.1')
  await eventually(
    () => server.verb('incident', 'list'),
    ({ output }) => output.includes('wiki'),
  )
  browser = await openBrowser()
})
afterAll(async () => {
  await browser?.close()
  await server?.stop()
  await origin?.close()
})

test('status and the list of incidents show only what concerns a team, and the exit code follows', async () => {
  const says = (code, text) => ({ code, output: expect.stringMatching(text) })
  expect(await server.verb('status', '--team', 'shop', '--check')).toMatchObject(says(0, /^all healthy(?!.*wiki)/s))
  expect(await server.verb('status', '--team', 'wiki', '--check')).toMatchObject(says(1, /1 of 2 endpoints are not up/))
  expect(await server.verb('status', '--team', 'shop', 'wiki')).toMatchObject(says(1, /services of team shop: shop;/))
  expect(await server.verb('incident', 'list', '--team', 'wiki')).toMatchObject(says(0, /fra .* wiki/))
  expect(await server.verb('incident', 'list', '--team', 'shop')).toMatchObject(says(0, /no incident of team shop/))
  for (const verb of [['status'], ['status', '--follow'], ['incident', 'list']])
    expect(await server.verb(...verb, '--team', 'shoe')).toMatchObject(says(1, /there is no team "shoe"/))
  expect(await server.verb('history')).not.toMatchObject(says(0, /loaded configuration \w+ for team shop/))
  expect(await server.verb('history')).toMatchObject(says(0, /apply \w+ of team shop/))
})

test('the dashboard shows the chosen team, keeps it in the URL, and names a team that does not exist', async () => {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
  page.setDefaultTimeout(120_000)
  await signIn(page, server)
  await openView(page, server.api)
  await untilHeading(page, 'Frankfurt is down for wiki')
  await page.getByRole('combobox', { name: 'Team' }).selectOption('shop')
  await untilHeading(page, 'All users of team shop reach a healthy site.')
  expect(page.url()).toMatch(/#now\?team=shop$/)
  await page.reload()
  await openView(page, page.url())
  expect(await listRows(page, 'Services')).toEqual(['shop'])
  expect(await textOf(page.locator('main > div:last-child'))).not.toMatch(/wiki|web/)
  expect(await findBarriers(page)).toEqual([])
  await keepPicture(page, 'team')

  // A drain moves the clients of all teams, so its view has the whole status.
  await page.getByRole('link', { name: 'Drain', exact: true }).click()
  await page.locator('.alarm', { hasText: 'wiki' }).waitFor()
  await page.getByRole('link', { name: 'Timeline', exact: true }).first().click()
  await untilHeading(page, 'No site went down for team shop')
  await keepPicture(page, 'team-timeline')

  await page.setViewportSize({ width: 375, height: 700 })
  await page.goto(`${server.api}/#now?team=wiki`)
  await untilHeading(page, 'Frankfurt is down for wiki')
  expect(await openView(page, page.url())).toBe(375)
  await keepPicture(page, 'team-phone')
  await page.goto(`${server.api}/#now?team=mail`)
  await untilHeading(page, 'Team mail has no endpoints.')
  await page.goto(`${server.api}/#now?team=shoe`)
  await untilHeading(page, 'There is no team "shoe".')
  await keepPicture(page, 'team-unknown')
  await page.getByRole('link', { name: 'Show all services' }).click()
  await untilHeading(page, 'Frankfurt is down for wiki')

  await page.goto(`${server.api}/#now?team=mail`)
  await untilHeading(page, 'Team mail has no endpoints.')
  server.write(
    'next.yaml',
    server.read('windrose.yaml').replace(/^( {2}mail|revisions|health|listen|control|state_dir):.*\n/gm, ''),
  )
  expect(await server.verb('apply', join(server.folder, 'next.yaml'), '--yes')).toMatchObject({ code: 0 })
  await untilHeading(page, 'There is no team "mail".')
})

test('a reader who signs in with a token that may not make or end the drain is told so', async () => {
  const page = await browser.newPage()
  page.setDefaultTimeout(120_000)
  const signInAsAnn = async () => {
    await page.getByLabel('Token').fill(TOKEN)
    await page.getByLabel('Token').press('Enter')
  }
  await server.verb('drain', 'web/iad', '--reason', 'of the platform')
  await signIn(page, server, READ_TOKEN)
  await openView(page, `${server.api}/#drain?site=iad&service=wiki`)
  await page.getByRole('button', { name: /^Drain wiki/ }).click()
  await page.getByLabel('Reason').fill('repairs')
  await page.getByLabel('Reason').press('Enter')
  await signInAsAnn()
  await page.locator('select[name=service] option', { hasText: 'All services of shop' }).waitFor({ state: 'attached' })
  await page.locator('dialog', { hasText: /Nothing was changed: "ann" is limited to the team shop/ }).waitFor()
  await keepPicture(page, 'team-refused')

  await signIn(page, server, READ_TOKEN)
  await openView(page, `${server.api}/?again#drain?site=iad&service=web`)
  await page.getByRole('button', { name: 'Undrain web/iad' }).click()
  await signInAsAnn()
  await page.locator('dialog', { hasText: /Still active: "ann" is limited to the team shop/ }).waitFor()
  await server.verb('undrain', 'web/iad')
  await page.close()
})

test('a member of a team is offered its own pools and drains, and no others', async () => {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
  page.setDefaultTimeout(120_000)
  const buttons = () =>
    page
      .locator('main')
      .getByRole('button', { name: /drain|force/i })
      .allInnerTexts()
  await signIn(page, server, TOKEN)
  await server.verb('drain', 'shop/fra', '--share', '5%', '--reason', 'of the platform')
  await openView(page, `${server.api}/#drain?site=fra`)
  await untilHeading(page, 'drain Frankfurt for team shop')
  expect(await page.locator('select[name=service] option').allInnerTexts()).toEqual(['All services of shop', 'shop'])
  await page.getByRole('button', { name: 'Drain Frankfurt for team shop …' }).click()
  await page.getByLabel('Reason').fill('repairs')
  await page.getByRole('button', { name: 'Drain Frankfurt for team shop', exact: true }).click()
  await untilHeading(page, 'Frankfurt for team shop is drained.')
  await page.locator('dialog').waitFor({ state: 'hidden' })
  expect(await buttons()).toEqual(['Extend the drain of Frankfurt for team shop …', 'Undrain team:shop/fra'])
  await openView(page, page.url())
  await keepPicture(page, 'team-drain')
  await page.goto(`${server.api}/#now`)
  await untilHeading(page, 'Frankfurt is down for wiki')
  expect(await buttons()).toEqual(['Undrain team:shop/fra'])
  await page.goto(`${server.api}/#service?name=wiki`)
  await page.getByRole('row', { name: '127.0.9.2' }).first().waitFor()
  expect(await buttons()).toEqual([])
})
