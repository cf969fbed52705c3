import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { PROBLEM_KINDS } from '@windrose/api'
import type { Browser, Page } from 'playwright-core'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { ROOT } from '../source-files.ts'
import { keepPicture, untilHeading } from '../support/browser.ts'
import { Running } from '../support/processes.ts'

const HTML = join(ROOT, 'scripts/manual/dist/html')
const PHONE = { width: 360, height: 740 }

let docs: Running
let browser: Browser
let page: Page
let url: string
/** Errors of scripts, failed requests, and requests to other hosts. */
let faults: string[]

beforeAll(async () => {
  docs = new Running(process.execPath, ['scripts/docs.mjs'])
  url = await new Promise((resolve, reject) => {
    docs.closed.then(() => reject(new Error(docs.output)))
    docs.process.stdout.on('data', () => {
      const found = /The manual is at (http:\/\/127\.0\.0\.1:\d+\/)/.exec(docs.output)
      if (found) resolve(found[1])
    })
  })
  browser = await openBrowser()
}, 900_000)

beforeEach(async () => {
  faults = []
  page = await browser.newPage()
  page.setDefaultTimeout(120_000)
  page.on('pageerror', ({ message }) => faults.push(message))
  page.on('console', (message) => message.type() === 'error' && faults.push(message.text()))
  page.on('request', (request) => request.url().startsWith(url) || faults.push(request.url()))
})

afterEach(async () => {
  const seen = [...faults]
  await page.close()
  expect(seen).toEqual([])
})

afterAll(() => Promise.all([browser?.close(), docs.stop()]))

/** Buttons work only after Vue has taken the page over. */
async function open(path: string): Promise<void> {
  await page.goto(url + path)
  await page.waitForFunction(`document.querySelector('#app').__vue_app__ !== undefined`)
}

/** The links of the results, the best first. */
async function search(words: string): Promise<string[]> {
  const results = page.locator('a.result')
  await page.getByRole('searchbox').clear()
  await results.first().waitFor({ state: 'detached' })
  await page.getByRole('searchbox').fill(words)
  await results.first().waitFor()
  return results.evaluateAll((links) => links.map((link) => link.getAttribute('href')))
}

/** Without excerpts, which take most of the time. */
async function openPlainSearch(): Promise<void> {
  await open('')
  await page.getByRole('button', { name: 'Search' }).click()
  await page.getByTitle('Display detailed list').click()
}

test('every link in the built pages leads to a file of the site, and to an element in it', () => {
  const files = readdirSync(HTML, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.html'))
  const links = files.flatMap((file) =>
    [...readFileSync(join(HTML, file), 'utf8').matchAll(/<[^<>]* (?:href|src)="(?!https?:|data:)(.*?)"/g)].map(
      ([, link]) => new URL(link, url + file).href,
    ),
  )
  expect(links).toContain(`${url}docs/checks.html#when_unreliable`)
  const broken = [...new Set(links)].filter((link) => {
    const { pathname, hash } = new URL(link)
    const file = join(HTML, pathname.replace(/\/$/, '/index.html'))
    return !existsSync(file) || (hash !== '' && !readFileSync(file).includes(` id="${decodeURI(hash.slice(1))}"`))
  })
  expect(broken).toEqual([])
})

test('the navigation has every how-to and every page of the reference', async () => {
  await open('')
  const listed = await page.locator('.VPSidebar a').evaluateAll((links) => links.map((link) => link.pathname))
  const paths = ['docs', 'docs/how-to'].flatMap((folder) =>
    readdirSync(join(ROOT, folder))
      .filter((name) => /^[a-z].*\.md$/.test(name))
      .map((name) => `/${folder}/${name.replace('.md', '.html')}`),
  )
  expect(paths.filter((path) => !listed.includes(path))).toEqual([])
})

test('the first result for each kind of problem is its remedy', async () => {
  await openPlainSearch()
  const found = []
  for (const kind of PROBLEM_KINDS) found.push((await search(kind))[0])
  expect(found).toEqual(PROBLEM_KINDS.map((kind) => `/docs/how-to/troubleshooting.html#${kind}`))
}, 600_000)

test('the search takes a question, other forms of a word, a typo, an unfinished word and the name of an alert', async () => {
  await openPlainSearch()
  for (const [words, link] of [
    ['How long does a failover take?', 'what-happens-when.html#how-long-a-failover-takes'],
    ['rotating secrets', 'rotate-secrets.html'],
    ['deploying', 'deploy-without-errors.html'],
    ['pagerdutty', 'get-notified.html#pagerduty'],
    ['dnsec', 'dnssec'],
    ['failvoer', 'failover'],
    ['anyca', 'anycast.html'],
    ['WindroseStoresLost', 'troubleshooting.html#stores_lost'],
  ]) {
    expect((await search(words)).slice(0, 3)).toContainEqual(expect.stringContaining(link))
  }
})

test('the first result answers the questions of a new operator, as keywords or as a sentence', async () => {
  await openPlainSearch()
  const questions = {
    'production.html#add-another-administrator': ['second administrator', 'How do I give a colleague admin access?'],
    'troubleshooting.html#a-ddos-attack': ['DDoS', 'We are being flooded with DNS queries'],
    'recover-the-folder.html#re': ['lost folder', 'I lost the directory of init'],
    'add-a-server.html#change-a-name-server': ["a server's new address", 'How do I change the IP of a nameserver?'],
    'troubleshooting.html#a-drain-is-stuck': ['stuck drain', "The drain won't go away"],
    'report-availability.html#report': ['uptime report', 'Where are the monthly SLA numbers?'],
    'deploys.html#deploy-during': ['deploy with a dead server'],
    'zones.html#add-a-zone': ['second zone'],
    'services.html#change-the-ttl': ['TTL'],
    'services.html#sticky-sessions': ['persistence', 'Keep a user on the same backend'],
    'services.html#when-all-endpoints-are-down': ['sorry page'],
    'ports.html#ports': ['ports', 'Which ports must I open?'],
  }
  const missed = []
  for (const [link, wordings] of Object.entries(questions)) {
    for (const words of wordings) {
      const [first] = await search(words)
      if (!first.includes(link)) missed.push(`${words}: ${first}`)
    }
  }
  expect(missed).toEqual([])
}, 600_000)

test('the search finds an alert in its table', async () => {
  await openPlainSearch()
  expect((await search('WindroseThreadsCrash'))[0]).toContain('troubleshooting.html#other-alerts')
})

test('the navigation begins with the first week, and the other groups are closed', async () => {
  await open('docs/concepts.html')
  const titles = await page.locator('.VPSidebarItem.level-0:not(.collapsed) h2').allTextContents()
  expect(titles).toEqual(['The first week'])
})

test('an unknown address gets status 404, and a page with the search', async () => {
  await open('docs/no-such-page.html')
  await untilHeading(page, 'page not found')
  await page.getByRole('button', { name: 'Search' }).waitFor()
  expect(faults.splice(0)).toEqual([expect.stringContaining('404')])
})

test('text that looks like a template of Vue stays text', async () => {
  await open('docs/decisions/the-manual-is-a-site.html')
  expect(await page.locator('main').textContent()).toContain('{{ name }}')
})

test('on a phone, the search and the menu lead to a page', async () => {
  await page.setViewportSize(PHONE)
  await open('')
  await page.getByRole('button', { name: 'Search' }).click()
  await search('stores_lost')
  await page.locator('.excerpt mark').first().waitFor()
  await page.locator('a.result').first().click()
  await untilHeading(page, 'Troubleshooting')
  await page.getByRole('button', { name: 'Menu' }).click()
  await page.locator('.VPSidebar').getByRole('link', { name: 'Run a drill' }).click()
  await untilHeading(page, 'Run a drill')
  await keepPicture(page, 'manual-phone')
})

test('pages with wide tables, code and names fit the width of a phone', async () => {
  await page.setViewportSize(PHONE)
  for (const name of ['index', 'docs/comparison', 'docs/configuration-keys', 'docs/how-to/troubleshooting']) {
    await open(`${name}.html`)
    expect([name, await page.evaluate('document.documentElement.scrollWidth')]).toEqual([name, PHONE.width])
  }
})

test.each([
  ['concepts', 'resolver'],
  ['architecture', 'nameserver'],
])('the diagram of %s is drawn, and does not widen the page of a phone', async (name, label) => {
  await page.setViewportSize(PHONE)
  await open(`docs/${name}.html`)
  await page.locator('.diagram svg').getByText(label, { exact: true }).first().waitFor()
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(PHONE.width)
})
