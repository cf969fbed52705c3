import { imported } from '../testing/imported.ts'

const SOA = '@ 300 SOA ns1 hostmaster 1 7200 1800 86400 60\n@ 300 NS ns1\nns1 300 A 192.0.2.53\n'

const powerdns = (records: string, encoding: BufferEncoding = 'utf8') =>
  imported(
    'powerdns',
    { 'example.com': Buffer.from(`${encoding === 'utf16le' ? '\ufeff' : ''}${SOA}${records}\n`, encoding) },
    { input: 'example.com' },
  )
const lua = (code: string) =>
  powerdns(`x 60 LUA A "${code.replaceAll('ONE', "'192.0.2.1'").replaceAll('TWO', "'192.0.2.2'")}"`)

test.each([
  [
    ";local pool; local part = continentCode(); if part == 'eu' then pool = {ONE} else pool = {TWO} end; return pickrandom(pool)",
    'continent:EU',
  ],
  [';local pools = {de = ONE} return pools[countryCode()] or TWO', 'country:DE'],
  ["countryCode():upper() == 'DE' and ONE or TWO", 'country:DE'],
  [";for _, c in ipairs({'de'}) do if country(c) then return ONE end end return TWO", 'country:DE'],
  ["geoiplookup(bestwho:toString(), GeoIPQueryAttribute.Continent) == 'eu' and ONE or TWO", 'continent:EU'],
  ["countryCode() == 'us' and regionCode() == 'va' and ONE or TWO", 'subdivision:US/VA'],
  [";local g = newNMG() g:addMask('10.0.0.0/8') if g:match(bestwho) then return ONE end return TWO", '10.0.0.0/8'],
  ["bestwho:toString() == '10.1.2.3' and ONE or TWO", '10.1.2.3/32'],
])('%s steers by one area', async (code, area) => {
  const { services, findings, warnings } = await lua(code)
  const { policy, pools } = services['x']
  const answers = Object.entries(policy[0].geo.areas).map(([key, [site]]) => [key, pools[site]])
  expect(answers).toEqual([
    [area, ['192.0.2.1']],
    ['default', ['192.0.2.2']],
  ])
  expect([findings, await warnings()]).toEqual([[], []])
})

test.each(["countryCode() == 'DE' and ONE or TWO", '({EU = ONE})[continentCode()] or TWO'])(
  'the code in capitals in %s matches nobody, as in PowerDNS, and that is said',
  async (code) => {
    const { files, findings } = await lua(code)
    expect(files['zones/example.com.zone']).toMatch(/^x +60 A 192\.0\.2\.2$/m)
    expect(findings).toEqual([expect.stringContaining('to do: x.example.com A: PowerDNS has codes in lower case')])
  },
)

test.each([
  `A ";if bestwho:isIPv4() then return bestwho:toString() else return '0.0.0.0' end"`,
  `TXT "'you are '..bestwho:toString()..' in '..countryCode()"`,
])('LUA %s becomes whoami', async (record) => {
  const { steer, findings } = await powerdns(`x 60 LUA ${record}`)
  expect(steer).toEqual({ x: 'whoami' })
  expect(findings).toEqual([expect.stringContaining('changed: x.example.com: the service "whoami"')])
})

test.each([
  ["bestwho:toString():match('^10') and ONE or TWO", 'windrose cannot steer by what "match" makes of'],
  ["geoiplookup('192.0.2.9', 3) == 'de' and ONE or TWO", 'expected bestwho or who'],
  ['pickrandom({ONE, TWO}) == ONE and ONE or TWO', 'the code can only return what a function has selected'],
  ["newNetmask('10.0.0.0/8'):match(who) and ONE or TWO", 'the code tests the resolver'],
  ['bestwho:isIPv6() and ONE or TWO', 'clients with IPv6 addresses get the answers of those with IPv4'],
  [';while true do end', 'the code takes more than 1000000 steps for all areas'],
  [';function f() return f() end return f()', 'recurses endlessly'],
  ["ifportup(443, {ONE}, {source='here'})", 'source here is not an address'],
  ["ifportup(443, {ONE}, {stringmatch='up'})", 'the check is imported without its option stringmatch'],
  ["ifurlup('https://example.com/', {ONE}, {method='HEAD'})", 'the check is imported without its option method'],
  [
    "ifurlextup({{[ONE]='https://example.com/'}}, {headers={A='b'}})",
    'the check is imported without its option headers',
  ],
  ["ifurlup('http://example.com/', {ONE})", 'PowerDNS follows a redirect to https'],
])('%s is listed', async (code, message) => {
  expect((await lua(code)).findings).toContainEqual(expect.stringContaining(message))
})

test('a check of a URL sends the headers, the login and the port that PowerDNS sends, and searches a long body', async () => {
  const options = "{headers={X_API_Key='k'}, useragent='u', stringmatch='up', failOnIncompleteCheck=true}"
  const { checks, findings } = await lua(`ifurlup('https://a:b%21@example.com:8443/', {ONE}, ${options})`)
  const headers = { 'User-Agent': 'u', Authorization: 'Basic YTpiIQ==', 'X-API-Key': 'k' }
  expect(checks).toMatchObject({ https: { host: 'example.com:8443', headers, expect: { body_limit: 1_048_576 } } })
  expect(findings).toEqual([])
})

test.each<[string, string, string, BufferEncoding?]>([
  ['a long string is split', `t 60 TXT "${'a'.repeat(256)}"`, `t 60 TXT "${'a'.repeat(255)}" "a"`],
  ['a string is split by octets', `t 60 SPF "${'a'.repeat(254)}é"`, `t 60 SPF "${'a'.repeat(254)}\\195" "\\169"`],
  ['words without quotes are one string', 't 60 TXT v=spf1 mx  -all ; mail', 't 60 TXT "v=spf1 mx  -all" ; mail'],
  ['a comment in Latin-1 does no harm', 't 60 A 192.0.2.1 ; Köln', 't 60 A 192.0.2.1 ; K\ufffdln', 'latin1'],
  ['a text in Latin-1 keeps its octets', 't 60 TXT "Köln\x80"', 't 60 TXT "K\\246ln\\128"', 'latin1'],
  ['UTF-16 is read', 't 60 TXT "Köln"', 't 60 TXT "Köln"', 'utf16le'],
  ['a record keeps the TTL of a steered one above it', 'a 7 ALIAS example.net.\nt A 192.0.2.1', 't 7 A 192.0.2.1'],
])('%s', async (_, record, line, encoding = 'utf8') => {
  const { files, findings, warnings } = await powerdns(record, encoding)
  expect(String(Buffer.from(files['zones/example.com.zone']))).toContain(`\n${line}\n`)
  expect([findings, await warnings()]).toEqual([[], []])
})
