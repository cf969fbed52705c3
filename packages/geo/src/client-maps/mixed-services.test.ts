import assert from 'node:assert/strict'
import { maskAddress, readAddress, readPrefix } from '@windrose/ip'
import fc from 'fast-check'
import { openDatabase } from '../databases/open-database.ts'
import { defaultDatabase } from '../mmdb/default-database.ts'
import { mapPlaces } from '../places/place-map.ts'
import { compileMap, compileMaps, findClass, table } from '../testing/areas.ts'
import { makeDatabase } from '../testing/mmdb.ts'
import { compileClientMaps } from './compile-client-maps.ts'

const [SYD, IAD, FRA, AMS, PAR, LON, SJC, SIN] = [
  [-33.9, 151.2],
  [38.95, -77.45],
  [50.11, 8.68],
  [52.3, 4.8],
  [48.9, 2.4],
  [51.5, -0.1],
  [37.4, -121.9],
  [1.3, 103.8],
].map(([latitude, longitude], index) => ({ index, latitude, longitude, bias: 0 }))
const ALL = [SYD, IAD, FRA, AMS, PAR, LON, SJC, SIN]
const prefix = (text) => readPrefix(text).prefix

describe('with the included database', () => {
  const databases = [openDatabase(defaultDatabase())]
  const rules = [
    { prefix: prefix('53.1.0.0/17'), sites: [SIN.index], at: SIN, comment: '' },
    { prefix: prefix('2003:40::/33'), sites: [IAD.index], at: IAD, comment: '' },
  ]
  const slowFrankfurt = new Map(
    [FRA, AMS, LON].map(({ index }) => [index, { ms: index === FRA.index ? 90 : 0, votes: 9 }]),
  )
  const learnt = { hash: 'a', until: 1, groups: new Map([['53.2.0.0/20', slowFrankfurt]]) }
  const specs = [
    { sites: [IAD, FRA, SIN], rules },
    { sites: ALL, rules, learnt, isAlongCables: true },
    { sites: [{ ...LON, bias: 40 }, PAR, SJC], preferred: 1 },
    { areas: [table('country:DE', ['continent:AS', '53.3.0.0/18', '2600::/20'])], rules },
    { sites: [IAD, SJC], areas: [table('country:CA')], views: { countries: [['FR', 1]], nearest: [] } },
  ]
  const maps = compileMaps(databases, specs)
  const octets = (length) => fc.uint8Array({ minLength: length, maxLength: length })
  const within = (texts, length) =>
    fc
      .tuple(fc.constantFrom(...texts.map(prefix)), octets(length))
      .map(([{ address, length }, rest]) => inside(address, length, rest))
  const anyClient = fc.oneof(
    octets(4),
    within(['53.0.0.0/14', '80.0.0.0/5'], 4),
    within(['2003::/25', '2600::/20', '2607:fb90::/32', '2a02::/20', '2400:cb00::/35'], 16),
  )

  function inside(address, length, rest) {
    const kept = maskAddress(address, length)
    const cleared = maskAddress(rest, length)
    return rest.map((octet, i) => kept[i] | (octet ^ cleared[i]))
  }

  test('all services share one map of the world', () => {
    expect(new Set(maps.map(({ world }) => world)).size).toBe(1)
  })

  test.each([...specs.keys()])('service %i has the same key and classes as it would have alone', async (i) => {
    const alone = compileMap(databases, specs[i])
    expect([maps[i].key, maps[i].classes]).toEqual([alone.key, alone.classes])
    let lostBits = 0
    const clients = await fc.sample(anyClient, { numRuns: 2000, seed: 1 })
    for (const client of clients) {
      const shared = findClass(maps[i], client)
      const own = findClass(alone, client)
      assert.equal(shared.number, own.number)
      assert(shared.length >= own.length)
      lostBits += shared.length - own.length
    }
    expect(lostBits / clients.length).toBeLessThan(1)
  })

  test('a service by continent keeps its IPv6 scopes beside one with four nearest sites', () => {
    const spec = { areas: [table('continent:EU')] }
    const alone = compileMap(databases, spec)
    const [shared] = compileMaps(databases, [spec, { sites: [FRA, IAD, SJC, SIN] }])
    for (const address of ['2600:1700:1234::', '2607:fb90:1234::', '2600:1010:1234::'].map((text) =>
      readAddress(text),
    )) {
      expect(findClass(shared, address).length).toBe(findClass(alone, address).length)
    }
  })

  test('every address within a scope has the same class and the same scope, in both families', async () => {
    const anyRests = fc.array(octets(16), { minLength: 20, maxLength: 20 })
    await fc.assert(
      fc.property(anyClient, anyRests, (client, rests) => {
        for (const map of maps) {
          const found = findClass(map, client)
          for (const rest of rests) {
            assert.deepEqual(findClass(map, inside(client, found.length, rest.subarray(0, client.length))), found)
          }
        }
      }),
      { numRuns: 1000 },
    )
  })
})

describe('the sites beyond the preferred ones', () => {
  const databases = [makeDatabase({ '53.0.0.0/8': { latitude: 50, longitude: 9, country_code: 'DE' } })]
  const orderIn = (spec, text) => {
    const map = compileMap(databases, spec)
    const { sites, others = [] } = map.classes[findClass(map, readAddress(text)).number]
    return [...new Set([...sites, ...others])].map((index) => ALL[index])
  }

  test('follow by their distance from the nearest site, not in the order of the file', () => {
    expect(orderIn({ sites: ALL }, '53.0.0.1')).toEqual([FRA, AMS, PAR, LON, IAD, SJC, SIN, SYD])
  })

  test('follow a bias too', () => {
    const sites = ALL.map((site) => (site === SIN ? { ...site, bias: 50 } : site))
    expect(orderIn({ sites }, '53.0.0.1')).toEqual([FRA, AMS, PAR, LON, SIN, IAD, SJC, SYD])
  })

  test('follow the first site of a network placed by hand, even if the service is not there', () => {
    const rules = [{ prefix: prefix('10.0.0.0/8'), sites: [AMS.index], at: AMS, comment: '' }]
    expect(orderIn({ sites: [SYD, IAD, LON], rules }, '10.0.0.1')).toEqual([AMS, LON, IAD, SYD])
  })
})

test('services that name one large prefix beside their own add one district each', () => {
  const databases = [makeDatabase({ '80.0.0.0/9': { country_code: 'DE' }, '80.128.0.0/9': { country_code: 'US' } })]
  const specs = Array.from({ length: 200 }, (_, i) => ({ areas: [table('80.0.0.0/8', `80.1.${i}.0/24`)] }))
  const maps = compileMaps(databases, specs)
  const areaOf = (map, text) => map.classes[findClass(map, readAddress(text)).number].areas[0]
  expect(['80.1.7.1', '80.1.8.1', '80.200.0.1', '81.0.0.1'].map((text) => areaOf(maps[7], text))).toEqual([2, 1, 1, 0])
  expect(maps[0].classOf.length).toBe(3 + specs.length)
})

test('tables above the limit are refused before they are built', () => {
  const rules = Array.from({ length: 17_000 }, (_, i) => ({
    prefix: prefix(`10.${i >> 8}.${i & 255}.0/24`),
    sites: [i],
    comment: '',
  }))
  const specs = new Array(8000).fill({ sites: [], preferred: 0, rules })
  expect(compileClientMaps(mapPlaces([]), specs).problem).toMatch(/^8,000 sets .* more than 16,777 groups/)
})
