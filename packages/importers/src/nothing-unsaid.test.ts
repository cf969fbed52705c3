import { imported } from './testing/imported.ts'

const SOA = '$TTL 300\n@ SOA ns1 hostmaster 1 7200 1800 86400 60\n@ NS ns1\nns1 A 192.0.2.53\n'
const powerdns = (records, others = {}) => imported('powerdns', { 'example.com.zone': `${SOA}${records}\n`, ...others })
const gdnsd = (config, files) => imported('gdnsd', { config, 'zones/example.com': SOA, ...files })
const geoip = (records, services) =>
  imported('powerdns', {
    'geo.yaml': `domains:
- domain: example.com
  ttl: 30
  records: { "@": [soa: ns.example.net h.example.net 1 1 1 1 1, ns: ns.example.net], all.@: [a: 192.0.2.9], ${records} }
  services: { ${services} }
`.replaceAll('@', 'example.com'),
  })
const route53 = (...sets) => {
  const soa = ['example.com.', 'SOA', 'ns.example.net. h.example.net. 1 1 1 1 1']
  const all = [soa, ['example.com.', 'NS', 'ns.example.net.'], ...sets]
  const ResourceRecordSets = all.map(([Name, Type, Value]) => ({ Name, Type, TTL: 60, ResourceRecords: [{ Value }] }))
  return imported('route53', { 'sets.json': JSON.stringify({ ResourceRecordSets }) }, { input: 'sets.json' })
}

test.each<[string, () => ReturnType<typeof imported>, string]>([
  ['a text that ends at a semicolon', () => powerdns('k TXT v=DKIM1; p=Key'), 'ends at the semicolon'],
  ['words that end at a semicolon', () => powerdns('k TXT a b; c'), 'ends at the semicolon'],
  ['a name that lacks its dot', () => powerdns('www.example.com A 192.0.2.1'), 'is relative'],
  ['TTLs that differ', () => powerdns('a 60 A 192.0.2.1\na 90 A 192.0.2.2'), 'all get 60'],
  ['a wrong address beside LUA', () => powerdns(`a A x\na LUA A "'192.0.2.1'"`), 'a A x: not an address'],
  ['a folder of zones', () => powerdns('', { 'more/example.net.zone': SOA }), 'more: folders in the input'],
  ['dblookup in another zone', () => powerdns(`a LUA A "dblookup('b.example.net', pdns.A)"`), 'not in this zone'],
  ['dblookup of texts', () => powerdns(`a LUA A "dblookup('b.example.com', pdns.TXT)"`), 'only for A, AAAA'],
  ['dblookup without records', () => powerdns(`a LUA A "dblookup('b.example.com', pdns.A)"`), 'got no answer'],
  [
    'dblookup of a service',
    () => geoip(`a.@: [lua: "A \\"dblookup('x.@', pdns.A)\\""]`, 'x.@: all.@'),
    'differ from query to query',
  ],
  ['a region of no country', () => geoip('zz-va.@: [a: 192.0.2.1]', 'x.@: ["%cc-%re.@", all.@]'), 'no country "zz"'],
  ['a file that names no zone', () => gdnsd('', { 'zones/a..b': SOA }), 'a..b: not a zone'],
  ['an NSID in octets', () => gdnsd('options => { nsid => 6162 }', {}), 'the NSID of windrose'],
  [
    'a second DYNA record',
    () => gdnsd('', { 'zones/example.com': `${SOA}a DYNA reflect!dns\na DYNA reflect!edns\n` }),
    'has a DYNA or DYNC record already',
  ],
  [
    'a record below a delegation',
    () => route53(['a.example.com.', 'NS', 'ns.example.net.'], ['b.a.example.com.', 'TXT', '"x"']),
    'b.a',
  ],
])('the import reports %s', async (_, run, finding) => {
  expect((await run()).findings).toContainEqual(expect.stringContaining(finding))
})

test('a folder that $INCLUDE leads into is no finding', async () => {
  expect((await powerdns('$INCLUDE more/a', { 'more/a': 'a A 192.0.2.1\n' })).findings).toEqual([])
})

/** The database of the tests has no AS numbers, so the area shows in a finding. */
const AS_AREA = expect.stringContaining('areas["asn:64500"]: no geo database knows AS numbers')

test.each(['as64500', '64500'])('%%as finds the name %s', async (label) => {
  const { findings } = await geoip(`${label}.@: [a: 192.0.2.1]`, 'x.@: ["%as.@", all.@]')
  expect(findings).toEqual([AS_AREA])
})

test('asnum takes the number as a legacy database has it', async () => {
  const { findings } = await powerdns(`a LUA A "asnum('AS64500') and '192.0.2.1' or '192.0.2.2'"`)
  expect(findings).toEqual([AS_AREA])
})

test('dblookup gives the records of the zone, also to other functions', async () => {
  const { files, services, findings } = await powerdns(`h A 192.0.2.1\nh AAAA 2001:db8::1\nc CNAME h
a LUA A "dblookup('H.example.com', pdns.A)"
b LUA AAAA "ifportup(443, dblookup('h.example.com.', pdns.AAAA))"
d LUA CNAME "dblookup('c.example.com', pdns.CNAME)[1]"`)
  expect(files['zones/example.com.zone']).toMatch(/^a +300 A 192.0.2.1\n(.*\n)*d +300 CNAME h.example.com.$/m)
  expect(services['b']).toMatchObject({ checks: ['tcp'], pools: { main: ['2001:db8::1'] } })
  expect(findings).toEqual(Array(3).fill(expect.stringMatching(/to do: .*it has a copy of the/)))
})

test('dblookup gives the records of a zone of the geoip backend', async () => {
  const { files } = await geoip(`a.@: [lua: "A \\"dblookup('all.@', pdns.A)\\""]`, '')
  expect(files['zones/example.com.zone']).toMatch(/^a +A 192.0.2.9$/m)
})
