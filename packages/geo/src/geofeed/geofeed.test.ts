import fc from 'fast-check'
import { placeInIncluded } from '../databases/open-database.ts'
import { greatCircleKm } from '../distance/great-circle.ts'
import { placeRows } from './compose-geofeed.ts'
import { type NetworkRow, ROWS_MAX, readNetworkTable, TABLE_OCTETS_MAX } from './network-table.ts'

const read = (text, encoding?) =>
  readNetworkTable(Buffer.from(text, encoding), ([cell]) => cell === 'fra') as NetworkRow[]
const place = (text) => placeRows(read(text), placeInIncluded)

test.each([
  ['a header', 'prefix,site,comment\r\n10.20.0.0/16,fra,Büro #2\r\n'],
  ['no header', '10.20.0.0/16,fra,Büro #2'],
  [
    'a title, semicolons and empty rows',
    '\ufeffsep=;\nNetworks;;\n;;\nDescription;Site;Subnet\nBüro #2;fra;10.20.0.0/16\n;;',
  ],
  ['a netmask', 'address*,netmask*,EA-Site,comment\n10.20.0.0,255.255.0.0,fra,"Büro #2"'],
  ['a length', 'Network,CIDR,Site,Notes\r10.20.0.0,/16,fra,Büro #2'],
  ['a length as pandas writes it', 'network,mask,site,comment\n10.20.0.0,16.0,fra,Büro #2'],
  ['UTF-16 and tabs', '\ufeffCIDR\tSite\tComment\n10.20.0.0/16\tfra\tBüro #2', 'utf16le'],
])('a table with %s is read', (_, text, encoding = 'utf8') => {
  expect(read(text, encoding)).toMatchObject([{ prefix: '10.20.0.0/16', sites: 'fra', comment: 'Büro #2' }])
})

test('octets that are not UTF-8 are refused in a cell that is used, and do no harm in a comment or another column', () => {
  expect(read('prefix,site,comment\n10.20.0.0/16,fra,Büro', 'latin1')).toEqual({
    line: 2,
    problem: 'this is not UTF-8 text: save the file as UTF-8',
  })
  expect(read('# Büro\nprefix,site,owner\n10.20.0.0/16,fra,Jörg', 'latin1')).toMatchObject([{ sites: 'fra' }])
})

test.each([
  ['192.0.2.0/24,US,US-CA,San Jose,', 37.3, -121.9, 30],
  ['192.0.2.0/24,us,us-ca,, # west', 36, -120, 200],
  ['192.0.2.0/24,US,US-ME,Portland,', 43.7, -70.3, 30],
  ['192.0.2.0/24,US,US-OR,Portland,', 45.5, -122.7, 30],
  ['192.0.2.0/24,DE,DE-HE,Frankfurt,', 50.1, 8.7, 5],
  ['192.0.2.0/24,DE,DE-BB,Frankfurt,', 52.3, 14.6, 5],
  ['192.0.2.0/24,DE,,Frankfurt,', 50.1, 8.7, 5],
  ['192.0.2.0/24,DE,DE-BY,Hamburg,', 48.7, 11.4, 100],
  ['192.0.2.0/24,US,US-TX,El Paso,', 31.8, -106.4, 30],
  ['192.0.2.0/24,IT,IT-MI,Milan,', 45.5, 9.2, 10],
  ['2001:db8::/32,BR,,Sao Paulo,', -23.5, -46.6, 30],
  ['192.0.2.0/24,CN,CN-GD,No Such Town,', 23, 113.5, 200],
  ['8.8.8.0/24,US,,,', 37.4, -122, 300],
  ['8.8.8.0/24,JP,,,', 35.5, 137.9, 1],
  ['prefix,country,state\n192.0.2.0/24,United States,Washington', 47.4, -122, 200],
  ['prefix;lat;lon\n192.0.2.0/24;50,1;8,7', 50.1, 8.7, 1],
])('the entry %j is placed near %d, %d', (text, latitude, longitude, km) => {
  expect(greatCircleKm(place(text).placed[0].point, { latitude, longitude })).toBeLessThan(km)
})

test.each([
  ['8.8.8.0/24,US,,,', 'CA'],
  ['192.0.2.0/24,US,,San Francisco,', 'CA'],
  ['8.8.8.0/24,US,US-NY,,', 'NY'],
  ['8.8.8.0/24,US,,Portland,', ''],
  ['8.8.8.0/24,JP,,,', ''],
])('the entry %j is in the region %j', (text, code) => {
  expect(place(text).placed[0].regionCode).toBe(code)
})

test('a netmask is not taken for a number with separators of thousands', () => {
  expect(read('network,mask\n10.20.0.0,255.255.255.128')).toMatchObject([{ prefix: '10.20.0.0/25' }])
})

test('invalid entries are left out with their lines, and the others stay', () => {
  const { placed, problems } = place(`# A feed
prefix,country,region,city,lat,lon
192.0.2.0/24,US
192.0.2.0/33,US
192.0.3.0/24,UK
192.0.4.0/24,US,CA-ON
192.0.2.0/24,DE
192.0.5.0/24,DE,,,91,0
192.0.6.0/24,,,
192.0.7.0/24,DE,DE-XX`)
  expect(placed.map(({ line }) => line)).toEqual([3, 10])
  expect(problems.map(({ line, problem }) => `${line} ${problem.split(/[:;]/)[0]}`)).toEqual([
    '4 invalid prefix "192.0.2.0/33"',
    '5 invalid country "UK"',
    '6 the region CA-ON is not in US',
    '7 192.0.2.0/24 is already in line 3',
    '8 invalid coordinates "91 0"',
    '10 no point is known for "DE-XX"',
  ])
})

test('an open quote, too many rows and too many octets are refused', () => {
  expect(read('192.0.2.0/24,US\n"192.0.3.0/24,US').problem).toMatch(/^invalid CSV/)
  expect(read(`::/0,US\n${'x,\n'.repeat(ROWS_MAX)}`).problem).toMatch(/more than 500000 networks/)
  expect(read('::/0,US\n'.padEnd(TABLE_OCTETS_MAX + 1)).problem).toMatch(/larger than 64 MiB/)
})

test('a web page and a YAML list are not tables', () => {
  expect([read('<html>Sign in, please</html>'), read('- { prefix: 10.0.0.0/8, sites: [fra] }')]).toEqual([
    undefined,
    undefined,
  ])
})

test('whatever follows an entry, the entry is placed or the table is refused', async () => {
  const piece = fc.oneof(
    fc.constantFrom(...',,,\n\n"#;/'),
    fc.constantFrom('10.0.0.0/8', 'US', 'US-CA', '::'),
    fc.string(),
  )
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 40 }), (pieces) => {
      const rows = read(`192.0.2.0/24,DE\n${pieces.join('')}`)
      if (!Array.isArray(rows)) return expect(rows.problem).toMatch(/^invalid CSV/)
      expect(placeRows(rows, () => undefined).placed[0]).toMatchObject({ line: 1, country: 'DE' })
    }),
  )
})
