import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { packTeam, readConfiguration } from '@windrose/config'
import { formatRr, readMasterFile, readName } from '@windrose/dns'
import { formatProblems } from '@windrose/system'
import { explainFromFile, planFromFile, simulateFromFile } from '@windrose/what-if'
import { readInventory, TEAMS } from './company/inventory.ts'
import { ROOT } from './source-files.ts'
import { windrose } from './support/processes.ts'

const EXAMPLES = join(ROOT, 'examples')
const NAMES = readdirSync(EXAMPLES).filter((name) => name !== 'README.md')

// Networks that the included database places. They are only looked up.
const GERMANY = '84.160.0.0/24'
const BRITAIN = '81.2.69.0/24'
const USA = '8.8.8.0/24'
const JAPAN = '133.11.0.0/24'

const folder = mkdtempSync(join(tmpdir(), 'windrose-examples-'))
const fileOf = (example) => join(folder, example, 'windrose.yaml')

beforeAll(async () => {
  cpSync(EXAMPLES, folder, { recursive: true })
  for (const example of NAMES) appendFileSync(fileOf(example), 'state_dir: state\n')
  // The keys that the comment of this example asks for, and the copy that a transfer leaves.
  const hidden = join(folder, 'hidden-primary')
  const key = `key "transfer" { algorithm hmac-sha256; secret "${Buffer.alloc(32, 1).toString('base64')}"; };\n`
  writeFileSync(join(hidden, 'transfer.key'), key, { mode: 0o600 })
  await run('keys', 'dnssec', 'generate', 'example.com', '--dir', join(hidden, 'dnssec-keys'))
  mkdirSync(join(hidden, 'state/zones'), { recursive: true })
  const text = readFileSync(join(hidden, 'primary/example.com.zone'), 'utf8')
  const { records } = readMasterFile({ file: 'example.com.zone', text, origin: readName('example.com.') })
  writeFileSync(join(hidden, 'state/zones/example.com.zone'), records.map((record) => `${formatRr(record)}\n`).join(''))
})
afterAll(() => rmSync(folder, { recursive: true }))

test('examples/README.md lists every example', () => {
  const listed = readFileSync(join(EXAMPLES, 'README.md'), 'utf8').matchAll(/\]\((.+)\/windrose\.yaml\)/g)
  expect([...listed].map(([, name]) => name).sort()).toEqual([...NAMES].sort())
})

test.each(NAMES)('the example %s is valid without a warning', async (example) => {
  const { configuration, problems } = await readConfiguration(fileOf(example))
  expect(formatProblems(problems, { color: false })).toBe('')
  expect(configuration).toBeDefined()
})

test.each(NAMES)('the example %s has no changes when it is planned against itself', async (example) => {
  expect(await planFromFile(fileOf(example), fileOf(example))).toMatchObject({ changed: false, moved: 0, losses: [] })
})

test('active-passive answers Frankfurt while any endpoint there is up, and then Ashburn', async () => {
  expect(Object.keys(await sharesOf('active-passive', 'app.gslb.example.com', USA)).sort()).toEqual([
    'app/fra/192.0.2.10',
    'app/fra/192.0.2.11',
    'app/fra/192.0.2.12',
  ])
  const twoDown = ['app/fra/192.0.2.10', 'app/fra/192.0.2.11'].map((target) => ({ target, state: 'down' }))
  expect((await sitesAfter('active-passive', { set: twoDown }))('US')).toEqual(['fra'])
  expect((await sitesAfter('active-passive', { kill: ['fra'] }))('DE')).toEqual(['iad'])
})

test('nearest-of-three answers the nearest site for both families, and the next one when it is down', async () => {
  const name = 'www.gslb.example.com'
  expect(await sharesOf('nearest-of-three', name, BRITAIN)).toEqual({ 'web/fra/192.0.2.10': 1 })
  expect(await sharesOf('nearest-of-three', name, USA)).toEqual({ 'web/iad/198.51.100.10': 1 })
  expect(await sharesOf('nearest-of-three', name, JAPAN, 'AAAA')).toEqual({ 'web/sin/2001:db8:3::10': 1 })
  expect((await sitesAfter('nearest-of-three', { kill: ['fra'] }))('GB')).toEqual(['iad'])
})

test('data-residency keeps clients in the EU at its sites while both are down, and moves all others', async () => {
  const name = 'portal.gslb.example.com'
  expect(await sharesOf('data-residency', name, GERMANY)).toEqual({ 'portal/fra/192.0.2.10': 1 })
  expect(await sharesOf('data-residency', name, USA)).toEqual({ 'portal/iad/198.51.100.10': 1 })
  const sitesOf = await sitesAfter('data-residency', { kill: ['fra', 'dub'] })
  expect(['DE', 'IE', 'GB', 'CH'].map(sitesOf)).toEqual([['fra'], ['dub'], ['iad'], ['iad']])
})

test('canary gives 5 % of the answers of Frankfurt to the canary, and both sites have a capacity', async () => {
  expect(await sharesOf('canary', 'api.gslb.example.com', GERMANY)).toEqual({
    'api/fra/192.0.2.10': expect.closeTo(0.5),
    'api/fra/192.0.2.11': expect.closeTo(0.45),
    'api/fra/192.0.2.20': expect.closeTo(0.05),
  })
  const { capacity, ipv4 } = await simulate('canary', { set: [{ target: 'api/fra/192.0.2.20', state: 'down' }] })
  expect(ipv4.moved).toBe(0)
  expect(Object.fromEntries(capacity.map((row) => [row.site, row.capacity]))).toEqual({ fra: 4000, iad: 6000 })
})

test('hidden-primary steers www, and signs the records of the primary', async () => {
  expect(await sharesOf('hidden-primary', 'www.example.com', USA)).toEqual({ 'web/iad/198.51.100.10': 1 })
  const zone = await run('zone', 'export', 'example.com', '-c', fileOf('hidden-primary'))
  expect(zone).toMatch(/\sMX\s+10 mail\.example\.com\./)
  expect(zone).toMatch(/\sRRSIG\s+MX 13 /)
})

test('company steers 40 services with pools of 1 to 12, and each address belongs to one endpoint', () => {
  const { labels, endpoints } = readInventory()
  expect(labels.size).toBe(40)
  expect(new Set(endpoints.map(({ service }) => service))).toEqual(new Set(labels.keys()))
  expect(new Set(endpoints.map(({ address }) => address)).size).toBe(endpoints.length)
  const sizes = endpoints.map(({ pool }) => endpoints.filter((endpoint) => endpoint.pool === pool).length)
  expect([Math.min(...sizes), Math.max(...sizes)]).toEqual([1, 12])
})

test('the files of the five teams of company fit their grants without a warning', async () => {
  const read = (path) => readFileSync(path, 'latin1')
  const pathOf = (name) => join(folder, 'company', name)
  const files = {
    'windrose.yaml': read(pathOf('gslb.yaml')),
    'gslb.example.com.zone': read(pathOf('gslb.example.com.zone')),
  }
  const teams = Object.fromEntries(TEAMS.map((team) => [team, packTeam(pathOf(`teams/${team}.yaml`))]))
  const { configuration, problems } = await readConfiguration(fileOf('company'), { revision: { files, teams } })
  expect(formatProblems(problems, { color: false })).toBe('')
  expect(configuration.teams.map(({ services }) => services.length)).toEqual([10, 8, 8, 8, 6])
})

async function run(...args) {
  const { code, output } = await windrose(...args)
  expect({ code, output }).toMatchObject({ code: 0 })
  return output
}

/** The answers that a client may get, each as its first endpoint with its share. */
async function sharesOf(example, name, client, type = 'A') {
  const { names } = await explainFromFile(fileOf(example), { name, type, client })
  return Object.fromEntries(names[0].decision.variants.map(({ endpoints, share }) => [endpoints[0], share]))
}

async function simulate(example, changes) {
  return (await simulateFromFile(fileOf(example), changes)).services[0]
}

/** Returns a function that gives the sites of a country's clients after the changes. */
async function sitesAfter(example, changes) {
  const { countries } = await simulate(example, changes)
  return (code) => countries.find(({ country }) => country === code).ipv4.after.map(({ site }) => site)
}
