import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readConfiguration } from '@windrose/config'
import { formatProblems } from '@windrose/system'
import { explainFromFile, simulateFromFile } from '@windrose/what-if'
import { ROOT } from './source-files.ts'

// Networks that the included database places. They are only looked up.
const GERMANY = '84.160.0.0/24'
const USA = '8.8.8.0/24'

const folder = mkdtempSync(join(tmpdir(), 'windrose-f5-'))
const file = join(folder, 'windrose.yaml')

beforeAll(() => {
  const [, example] = /^```yaml\n(.*?)^```$/ms.exec(readFileSync(join(ROOT, 'docs/coming-from-f5.md'), 'utf8'))!
  writeFileSync(file, `${example}state_dir: state\n`)
  mkdirSync(join(folder, 'zones'))
  const zone =
    '$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\n@ NS ns2\nns1 A 192.0.2.53\nns2 A 198.51.100.53\n'
  writeFileSync(join(folder, 'zones/gslb.example.com.zone'), zone)
})
afterAll(() => rmSync(folder, { recursive: true }))

test('the example for users of F5 is valid without a warning', async () => {
  expect(formatProblems((await readConfiguration(file)).problems, { color: false })).toBe('')
})

test('Topology chooses the pool of www, and Ratio its member', async () => {
  expect(await sharesOf('www', GERMANY)).toEqual({ 'web/fra/192.0.2.10': 0.75, 'web/fra/192.0.2.11': 0.25 })
  expect(await sharesOf('www', USA)).toEqual({ 'web/iad/198.51.100.10': 1 })
})

test('the last resort pool answers for www when all its members are down', async () => {
  expect(await germanSitesAfter('web', ['web'])).toEqual(['iad'])
})

test('Global Availability gives all clients of billing Frankfurt, and Dulles when Frankfurt is down', async () => {
  expect(await sharesOf('billing', USA)).toEqual({ 'billing/fra/192.0.2.20': 1 })
  expect(await germanSitesAfter('billing', ['billing/fra'])).toEqual(['iad'])
})

test('Static Persist chooses one address of cart by the network of the client, from both sites', async () => {
  const { pick, variants } = await decisionOf('cart', GERMANY)
  expect(pick).toBe('client')
  expect(variants.map(({ endpoints }) => endpoints)).toEqual([['cart/fra/192.0.2.30'], ['cart/iad/198.51.100.30']])
})

async function decisionOf(label: string, client: string) {
  return (await explainFromFile(file, { name: `${label}.gslb.example.com`, type: 'A', client })).names[0].decision
}

/** The answers that a client may get, each as its endpoints with its share. */
async function sharesOf(label: string, client: string) {
  const { variants } = await decisionOf(label, client)
  return Object.fromEntries(variants.map(({ endpoints, share }) => [endpoints.join(), share]))
}

async function germanSitesAfter(service: string, down: readonly string[]) {
  const { services } = await simulateFromFile(file, { service, set: down.map((target) => ({ target, state: 'down' })) })
  return services[0].countries.find(({ country }) => country === 'DE').ipv4.after.map(({ site }) => site)
}
