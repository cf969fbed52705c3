import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { composeMmdb, locate, openDatabase } from '@windrose/geo'
import { readAddress, readPrefix } from '@windrose/ip'
import { composeGeoipCountry } from './geoip-country.ts'
import { registryOf } from './npm-registry.ts'
import { repeatAtInterval } from './repeat.ts'
import { updateGeo } from './update-geo.ts'

const CONFIG = `
sites: { fra: { country: DE }, sin: { country: SG } }
services: { web: { policy: nearest, pools: { fra: [192.0.2.10], sin: [203.0.113.1] } } }
zones: { gslb.example: { records: gslb.zone, steer: { www: web } } }
state_dir: state
`
const ZONE = '@ 300 IN SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ 300 IN NS ns1\nns1 300 IN A 192.0.2.53\n'

let folder: string
let registry: Server
let asked: (string | undefined)[]
/** The file of the package. */
let archive: Buffer
const printed: string[] = []

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-geo-'))
  writeFileSync(join(folder, 'windrose.yaml'), CONFIG)
  writeFileSync(join(folder, 'gslb.zone'), ZONE)
  asked = []
  registry = createServer((request, response) => {
    asked.push(request.url)
    // A kept-alive connection may close while a busy machine packs the next file.
    response.setHeader('connection', 'close')
    if (request.url?.endsWith('.tgz')) response.end(archive)
    else {
      const integrity = `sha512-${createHash('sha512').update(archive).digest('base64')}`
      // Mirrors return the address of the public registry.
      const dist = { tarball: 'https://registry.example/@free/countries/-/countries-1.2.3.tgz', integrity }
      response.end(
        JSON.stringify({ 'dist-tags': { latest: '1.2.3' }, versions: { '1.2.3': { version: '1.2.3', dist } } }),
      )
    }
  })
  await new Promise<void>((resolve) => registry.listen(0, '127.0.0.1', resolve))
  process.env['npm_config_registry'] = `http://127.0.0.1:${(registry.address() as AddressInfo).port}/npm/`
  jest.spyOn(process.stdout, 'write').mockImplementation((text) => printed.push(String(text)) > 0)
  jest.spyOn(process.stderr, 'write').mockImplementation(() => true)
})

afterEach(() => {
  jest.restoreAllMocks()
  printed.length = 0
  delete process.env['npm_config_registry']
  registry.close()
  rmSync(folder, { recursive: true })
})

const update = (): Promise<void> =>
  updateGeo({ api: 'http://127.0.0.1:1', config: join(folder, 'windrose.yaml'), package: '@free/countries' })

/** A package with one file. */
function pack(octets: Uint8Array): void {
  mkdirSync(join(folder, 'package'), { recursive: true })
  writeFileSync(join(folder, 'package/countries.mmdb'), octets)
  archive = execFileSync('tar', ['-C', folder, '--format=ustar', '-czf', '-', 'package/countries.mmdb'])
}

/** As if an update had installed it. */
function install(octets: Uint8Array): void {
  mkdirSync(join(folder, 'state'))
  writeFileSync(join(folder, 'state/countries.mmdb'), octets)
}

/** All clients are in Singapore. */
const newer = (year: number): Uint8Array => compose(year, { country_code: 'SG' })

const compose = (
  year: number,
  record: Record<string, string | number>,
  networks = ['0.0.0.0/0', '2000::/3'],
): Uint8Array =>
  composeMmdb({
    databaseType: 'country',
    buildEpoch: Date.UTC(year) / 1000,
    ipVersion: 6,
    recordSize: 24,
    entries: networks.map((text) => ({ ...readPrefix(text)!, record })),
  })

test('a newer database is downloaded from the configured registry alone, and installed after its effect on clients was shown', async () => {
  pack(newer(2040))
  await update()
  expect(asked).toEqual(['/npm/@free%2fcountries', '/npm/@free/countries/-/countries-1.2.3.tgz'])
  expect(printed.join('')).toMatch(
    /^web: [1-9][\d.]+ % of IPv4 and [1-9][\d.]+ % of IPv6 clients move to another site\n/,
  )
  const installed = openDatabase(join(folder, 'state/countries.mmdb'))
  expect('metadata' in installed && installed.metadata.buildEpoch.getUTCFullYear()).toBe(2040)
})

test('clients that a newer database no longer knows are among those that move', async () => {
  install(newer(2039))
  pack(compose(2040, { country_code: 'DE' }, ['192.0.2.0/24', '2001:db8::/32']))
  await update()
  expect(Number(/^web: ([\d.]+) % of IPv4/.exec(printed.join(''))?.[1])).toBeGreaterThan(10)
})

test('an unusable download and an older database change nothing', async () => {
  const before = Buffer.from(newer(2040))
  install(before)
  pack(Buffer.from('<html>'))
  await expect(update()).rejects.toThrow(/not usable, keeping .*regions.mmdb/)
  pack(compose(2041, { autonomous_system_number: 64_500 }))
  await expect(update()).rejects.toThrow(/cannot locate all clients, keeping the current one/)
  pack(newer(2039))
  await update()
  expect(printed.at(-1)).toMatch(/^@free\/countries has nothing newer than the database in use, built 2040-01-01/)
  expect(readFileSync(join(folder, 'state/countries.mmdb')).equals(before)).toBe(true)
  expect(existsSync(join(folder, 'state/.regions.mmdb.next'))).toBe(false)
})

test("the registry is that of npm's own configuration", () => {
  const npmrc = `registry = https://mirror.example/npm
@free:registry=https://free.example/
//mirror.example/npm/:_authToken=\${TOKEN}`
  const read = (file: string): string => (file === '/etc/npmrc' ? npmrc : '')
  const env = { TOKEN: 'secret' }
  expect(registryOf('countries', env, read)).toMatchObject({
    url: 'https://mirror.example/npm/',
    headers: { authorization: 'Bearer secret' },
  })
  expect(registryOf('@free/countries', env, read)).toEqual({
    url: 'https://free.example/',
    headers: {},
    proxies: { except: '' },
  })
  expect(registryOf('countries', {}, () => '').url).toBe('https://registry.npmjs.org/')
})

test('the ranges of geoip-country become a database', () => {
  const ipv4 = Buffer.from('01000003010000064155' + '010000070100ffff434e', 'hex')
  const ipv6 = Buffer.from('2001020000000000' + '20010200ffffffff' + '4a50', 'hex')
  const files = new Map([
    ['package/data/geoip-country.dat', ipv4],
    ['package/data/geoip-country6.dat', ipv6],
  ])
  const file = join(folder, 'countries.mmdb')
  writeFileSync(file, composeGeoipCountry(files, '5.0.202609260156')!)
  const database = openDatabase(file)
  if ('problem' in database) throw new Error(database.problem)
  expect(database.metadata.buildEpoch.toISOString()).toBe('2026-09-26T00:00:00.000Z')
  const countryOf = (text: string): string | undefined => locate([database], readAddress(text)!)[0]?.place.country
  expect(
    ['1.0.0.2', '1.0.0.3', '1.0.0.6', '1.0.0.7', '1.0.255.255', '1.1.0.0', '2001:200::1', '2001:201::'].map(countryOf),
  ).toEqual([undefined, 'AU', 'AU', 'CN', 'CN', undefined, 'JP', undefined])
})

test('a repeated update needs a sensible interval', async () => {
  await expect(repeatAtInterval('5s', update)).rejects.toThrow('--every 5s: expected a minute or more, such as 7d')
  expect(asked).toEqual([])
})
