import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { composeMmdb } from '@windrose/geo'
import { formatPrefix, readPrefix } from '@windrose/ip'
import { readConfiguration } from '../read-configuration.ts'
import { ZONE_FILE } from '../testing/written-configuration.ts'

const COASTS = 'iad: { at: [39, -77.5] }, sjc: { at: [37.3, -121.9], title: San Jose }'

async function read(geo, files = {}, { sites = COASTS, policy = 'nearest' } = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-databases-'))
  mkdirSync(join(folder, 'state'))
  const text = `state_dir: state
geo: { ${geo} }
sites: { ${sites} }
services: { web: { policy: ${policy}, pools: { iad: [192.0.2.1], sjc: [192.0.2.2] } } }
zones: { example.org: { records: org.zone, steer: { www: web } } }`
  for (const [name, content] of Object.entries({ ...files, 'org.zone': ZONE_FILE, 'windrose.yaml': text })) {
    writeFileSync(join(folder, name), content)
  }
  const { configuration, problems } = await readConfiguration(join(folder, 'windrose.yaml'))
  rmSync(folder, { recursive: true })
  return {
    databases: configuration?.geo.databases.map((file) => basename(file)),
    isUpdated: configuration?.geo.updated !== undefined,
    rules: configuration?.geo.rules.map(({ prefix, sites }) => `${formatPrefix(prefix)} ${sites}`),
    messages: problems.map(({ position, message }) => `${basename(position.file)}:${position.line} ${message}`),
  }
}

const countries = (year) =>
  composeMmdb({
    databaseType: 'country',
    buildEpoch: Date.UTC(year) / 1000,
    ipVersion: 6,
    recordSize: 24,
    entries: ['0.0.0.0/0', '2000::/3'].map((text) => ({ ...readPrefix(text), record: { country_code: 'US' } })),
  })

test('a country file in the state folder is used only if it is newer, and then with a warning', async () => {
  expect(await read('', { 'state/countries.mmdb': countries(2020) })).toMatchObject({
    databases: ['included.mmdb'],
    messages: [],
  })
  const { databases, messages } = await read('', { 'state/countries.mmdb': countries(2040) })
  expect(databases).toEqual(['countries.mmdb'])
  expect(messages.join()).toContain('has only countries, and replaces the included database')
})

const cells = (databaseType) =>
  composeMmdb({
    databaseType,
    buildEpoch: Date.UTC(2040) / 1000,
    ipVersion: 6,
    recordSize: 24,
    entries: ['0.0.0.0/0', '2000::/3'].map((text) => ({
      ...readPrefix(text),
      record: {
        country_code: 'US',
        latitude: 37,
        longitude: -122,
        ...(databaseType.includes('States') && { region_code: 'CA' }),
      },
    })),
  })
const OLD_CELLS = cells('DBIP-City-Lite-Cells')
const byArea = (area) => ({ policy: `[{ geo: { areas: { "${area}": [sjc], default: [iad] } } }]` })

test.each(['CA', 'california', 'DC'])('the area subdivision:US/%s needs no database of its own', async (name) => {
  expect(await read('', {}, byArea(`subdivision:US/${name}`))).toMatchObject({
    databases: ['included.mmdb'],
    messages: [],
  })
})

test('a misspelt state gets a warning', async () => {
  const { messages } = await read('', {}, byArea('subdivision:US/Califronia'))
  expect(messages).toEqual([expect.stringContaining('no geo database has a subdivision "Califronia" in US')])
})

test('a newer update replaces the included database, unless release 0.7.0 made it without states', async () => {
  const withUpdate = (file) => read('', { 'state/regions.mmdb': file }, byArea('subdivision:US/CA'))
  expect(await withUpdate(cells('DBIP-City-Lite-States-Cells'))).toMatchObject({
    databases: ['regions.mmdb'],
    messages: [],
  })
  expect(await withUpdate(OLD_CELLS)).toMatchObject({
    databases: ['included.mmdb'],
    isUpdated: true,
    messages: [expect.stringContaining('regions.mmdb lacks the states')],
  })
})

test.each([
  ['subdivision:CA/ON', '', 'subdivisions of CA: the included one has only countries and the states of the US'],
  ['city:US/Boston', '', 'cities: the included one has only countries and the states of the US'],
  ['subdivision:US/CA', 'databases: [state/regions.mmdb]', 'subdivisions of US: regions.mmdb has only countries'],
])('beside an update of release 0.7.0, the area %s is refused with geo: { %s }', async (area, geo, message) => {
  const { databases, messages } = await read(geo, { 'state/regions.mmdb': OLD_CELLS }, byArea(area))
  expect(databases).toBeUndefined()
  expect(messages.join()).toContain(`no geo database knows ${message}`)
})

test('two sites in one country get a warning with country data, also if they name no country', async () => {
  const { messages, isUpdated } = await read('databases: [c.mmdb]', { 'c.mmdb': countries(2020) })
  expect(messages).toEqual([
    expect.stringContaining('sites.sjc: is in US like "iad", and the geo data has only countries'),
  ])
  expect(isUpdated).toBe(false)
})

test('two sites get a warning if they are too near for cells', async () => {
  const { messages } = await read('', {}, { sites: 'iad: { at: [39, -77.5] }, sjc: { at: [39.3, -76.6] }' })
  expect(messages).toEqual([expect.stringMatching(/is 8\d km from "iad", and the geo data has cells of 500 km/)])
})

test.each(['[feed.csv]', '[feed.csv, included]'])('with the databases %s, areas match the geofeed', async (list) => {
  const areas = '"subdivision:US/CA": [sjc], "subdivision:US/Oregon": [sjc], "city:US/San Jose": [sjc], default: [iad]'
  const files = { 'feed.csv': '5.0.0.0/24,US,US-CA,San Jose,\n5.0.1.0/24,US,US-OR,,\n10.0.0.0/8,US,US-WA' }
  expect(await read(`databases: ${list}`, files, { policy: `[{ geo: { areas: { ${areas} } } }]` })).toMatchObject({
    databases: ['feed.csv', 'included.mmdb'],
    isUpdated: true,
    rules: ['10.0.0.0/8 1,0'],
    messages: [],
  })
})

test.each([
  ['networks', 'a.csv', 'Prefix;Site\n10.1.0.0/16;San Jose\n10.2.0.0/16;IAD sjc', ['10.1.0.0/16 1', '10.2.0.0/16 0,1']],
  ['databases', 'a.csv', 'prefix,site\n10.1.0.0/16,sjc', ['10.1.0.0/16 1']],
  ['networks', 'a.csv', '10.1.0.0/16,US,US-CA,,', ['10.1.0.0/16 1,0']],
  ['networks', 'a.yaml', '# offices\r- { prefix: 10.1.0.0/16, sites: [sjc] }\r', ['10.1.0.0/16 1']],
  ['networks', 'a.yaml', '# offices\n  - { prefix: 10.1.0.0/16, sites: [sjc] }\n', ['10.1.0.0/16 1']],
])('under geo.%s, the file %s with %j gives networks their sites', async (key, name, text, rules) => {
  expect(await read(`${key}: [${name}]`, { [name]: text })).toMatchObject({
    rules,
    messages: [],
    databases: ['included.mmdb'],
  })
})

test.each([
  ['networks', 'prefix,site\n10.1.0.0/16,sjc\n10.2.0.0/16,lax', 'a.csv:3 there is no site "lax"'],
  [
    'networks',
    'prefix,site,until\n10.1.0.0/16,sjc,01/02/2030',
    'a.csv:2 until: invalid time "01/02/2030": day and month are ambiguous',
  ],
  ['networks', 'prefix,site\n10.1.0.0/16,"sjc', 'a.csv:2 invalid CSV'],
  ['networks', '10.1.0.0/16,lax\n10.2.0.0/16,sjc', 'a.csv:1 there is no site "lax"'],
  ['networks', 'prefix,vlan\n10.1.0.0/16,7', 'a.csv:1 no line has a usable network'],
  ['networks', 'Office,10.1.0.0/16', 'a.csv:1 not a table of networks'],
  ['databases', 'prefix,vlan\n10.1.0.0/16,7', 'a.csv:1: no network has a place'],
])('under geo.%s, the table %j is refused', async (key, text, message) => {
  const { databases, messages } = await read(`${key}: [a.csv]`, { 'a.csv': text })
  expect(databases).toBeUndefined()
  expect(messages.join()).toContain(message)
})

describe.each(['databases', 'networks'])('under geo.%s', (key) => {
  test.each([
    ['10.1.0.0/16,USA,US-CA,San Jose,', 'US,US-CA,San Jose,', 'invalid country "USA"'],
    ['10.1.0.0/33,US,US-CA,San Jose,', 'US,US-CA,San Jose,', 'invalid prefix'],
    ['10.1.0.O/16,sjc', 'sjc iad', 'invalid prefix'],
    ['10.1.0.0/16,', 'SJC IAD', 'the network has no site'],
  ])('the wrong first line %s gets one warning, and the next line counts', async (first, next, warning) => {
    expect(await read(`${key}: [a.csv]`, { 'a.csv': `${first}\n10.2.0.0/16,${next}\n` })).toMatchObject({
      rules: ['10.2.0.0/16 1,0'],
      messages: [expect.stringContaining(`a.csv:1 ${warning}`)],
    })
  })
})
