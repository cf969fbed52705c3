import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { composeMmdb, openDatabase } from '@windrose/geo'
import { readPrefix } from '@windrose/ip'
import { interruptible } from '@windrose/terminal'
import { registryOf } from './npm-registry.ts'
import { repeatAtInterval } from './repeat.ts'
import { findSizeLimit } from './size-limit.ts'
import { updateGeo } from './update-geo.ts'

const compose = (year, record) =>
  composeMmdb({
    databaseType: 'DBIP-City-Lite',
    buildEpoch: Date.UTC(year) / 1000,
    ipVersion: 6,
    recordSize: 28,
    entries: ['0.0.0.0/0', '2000::/3'].map((text) => ({ ...readPrefix(text), record })),
  })
const COUNTRY = { country: { iso_code: 'SG' } }
const CITY = gzipSync(compose(2040, { ...COUNTRY, location: { latitude: 1.3, longitude: 103.8 } }))

let folder: string
let origin: string
let server: Server
let asked: string[]
/** The next bodies; null is status 404. */
let bodies: unknown[]
let written: string[]

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-geo-'))
  mkdirSync(join(folder, 'state'))
  writeFileSync(
    join(folder, 'windrose.yaml'),
    `state_dir: state
sites: { fra: { country: DE } }
services: { web: { policy: failover, pools: { fra: [192.0.2.10] } } }
zones: { gslb.example: { records: z.zone, steer: { www: web } } }`,
  )
  writeFileSync(
    join(folder, 'z.zone'),
    '@ 300 IN SOA ns1 h 1 1h 15m 1w 30s\n@ 300 IN NS ns1\nns1 300 IN A 192.0.2.53\n',
  )
  asked = []
  written = []
  server = createServer(({ url }, response) => {
    asked.push(url)
    const body = bodies.shift()
    response.writeHead(body === null ? 404 : 200, { connection: 'close' }).end(body)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  origin = `http://127.0.0.1:${server.address().port}`
  process.env.npm_config_registry = origin
  for (const stream of [process.stdout, process.stderr]) {
    jest.spyOn(stream, 'write').mockImplementation((text) => written.push(text) > 0)
  }
})

afterEach(() => {
  jest.restoreAllMocks()
  delete process.env.npm_config_registry
  server.close()
  rmSync(folder, { recursive: true })
})

const update = (options) => updateGeo({ api: 'http://127.0.0.1:1', config: join(folder, 'windrose.yaml'), ...options })

test("last month's file is reduced if this month has none, and it replaces a newer country file", async () => {
  writeFileSync(join(folder, 'state/countries.mmdb'), compose(2041, COUNTRY))
  bodies = [null, CITY]
  await update({ url: `${origin}/{month}.mmdb.gz`, reduce: true })
  expect(asked).toEqual([expect.stringMatching(/^\/\d{4}-\d\d\.mmdb\.gz$/), expect.stringMatching(/^\/\d{4}-\d\d\./)])
  expect(asked[1] < asked[0]).toBe(true)
  expect(openDatabase(join(folder, 'state/regions.mmdb')).schema).toMatchObject({ vendor: 'DB-IP', hasCells: true })
  expect(existsSync(join(folder, 'state/countries.mmdb'))).toBe(false)
})

test.each([
  ['a login page', '<html>Sign in</html>', { reduce: true }, 'not an MMDB file'],
  ['an archive that is cut off', CITY.subarray(0, 60), {}, 'cannot unpack the download'],
  ['countries to be reduced', compose(2040, COUNTRY), { reduce: true }, 'it has no coordinates'],
  ['a geofeed in place of the whole database', '5.0.0.0/24,DE\n2a00::/32,DE', {}, 'cannot locate all clients'],
  ['a login page of the registry', '<html>', { url: undefined, package: 'p' }, 'has no latest version of p'],
])('%s is refused and leaves no file', async (_, body, options, message) => {
  bodies = [body]
  await expect(update({ url: origin, ...options })).rejects.toThrow(message)
  expect(readdirSync(join(folder, 'state'))).toEqual([])
})

test('a registry that is not a URL is refused', async () => {
  process.env.npm_config_registry = 'mirror'
  await expect(update({ package: 'p' })).rejects.toThrow('invalid registry')
})

function limitMemory(limitMb, availableMb) {
  jest.spyOn(process, 'constrainedMemory').mockReturnValue(limitMb * 2 ** 20)
  jest.spyOn(process, 'availableMemory').mockReturnValue(availableMb * 2 ** 20)
}

test('the file cache of a container counts as free memory', async () => {
  // No processes fill such a limit, so the rest of what is in use is the cache.
  limitMemory(2 ** 24, 100)
  bodies = [CITY]
  await update({ url: origin })
  expect(readdirSync(join(folder, 'state'))).toHaveLength(1)
})

test.each([
  ['a large download', 165, Buffer.alloc(2 << 20), 1],
  ['a small download that unpacks to a large file', 165, gzipSync(Buffer.alloc(2 << 20)), 1],
  ['any download', 100, CITY, 0],
])('%s is refused if only %d MB of memory are free', async (_, free, body, fits) => {
  limitMemory(free, free)
  bodies = [body]
  await expect(update({ url: origin })).rejects.toThrow(`${free} MB are free, which is enough for a file of ${fits} MB`)
  expect(readdirSync(join(folder, 'state'))).toEqual([])
})

test("DB-IP's file is not even requested on a machine of 512 MB", async () => {
  limitMemory(400, 400)
  jest.replaceProperty(process, 'env', {
    ...process.env,
    https_proxy: origin,
    HTTPS_PROXY: origin,
    no_proxy: '',
    NO_PROXY: '',
  })
  await expect(update({ to: join(folder, 'state/regions.mmdb') })).rejects.toThrow('not enough memory')
})

test("DB-IP's file fits into 600 MB, and no machine takes a file above 1 GiB", () => {
  expect(findSizeLimit(600 << 20).octets).toBeGreaterThan(134e6)
  expect(findSizeLimit(2 ** 40)).toMatchObject({
    octets: 2 ** 30,
    refusal: { message: 'the database is larger than 1024 MiB' },
  })
})

test.each([
  ['//mirror.example/:_authToken="secret"', 'Bearer secret'],
  ['//mirror.example/npm/:_auth=dTpw ; a comment', 'Basic dTpw'],
  ['//mirror.example/npm/:username=u\n//mirror.example/npm/:_password=cA==', 'Basic dTpw'],
  ['//mirror.example.org/:_authToken=secret', undefined],
])('with %j in .npmrc the login is %s', (line, authorization) => {
  const read = () => `registry="https://mirror.example/npm"\nproxy=http://proxy.example\n${line}`
  const { headers, proxies } = registryOf('p', {}, read)
  expect([headers.authorization, proxies.https]).toEqual([authorization, 'http://proxy.example'])
})

test('a repeated update survives any error, tries again sooner, and ends at SIGTERM', async () => {
  const on = jest.spyOn(process, 'once')
  const repeating = interruptible((signal) =>
    repeatAtInterval('7d', () => Promise.reject(new TypeError('broken')), signal),
  )
  await new Promise(setImmediate)
  expect(written).toEqual(['windrose: broken; trying again in 1h\n'])
  on.mock.calls.find(([name]) => name === 'SIGTERM')[1]()
  await repeating
})
