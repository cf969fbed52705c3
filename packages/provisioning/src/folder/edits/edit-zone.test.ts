import { editZone } from './edit-zone.ts'

const ZONE = `$TTL 1h
@ SOA ns1 hostmaster ( 1 1h 15m 1w 30s ) ; mine
@ 2h NS ns1
@ 2h NS NS2.example.org.
ns1 A 192.0.2.1
ns1 AAAA 2001:db8::1
ns2 A 192.0.2.2
`
const NS3 = { host: 'ns3.example.org', model: 'ns1.example.org', addresses: [{ address: '192.0.2.3', family: 4 }] }
const leaves = (name, model) => ({ host: `${name}.example.org`, model: `${model}.example.org`, addresses: undefined })

test('a new server gets records where the model has them, once, and takes them along when it leaves', () => {
  const grown = editZone('example.org', ZONE, NS3)
  expect(grown).toBe(`${ZONE}example.org. 7200 IN NS ns3.example.org.\nns3.example.org. 3600 IN A 192.0.2.3\n`)
  expect(editZone('example.org', grown, NS3)).toBe(grown)
  expect(editZone('example.org', grown, leaves('ns3', 'ns1'))).toBe(ZONE)
})

test('another zone of the fleet gets only the NS record, and a zone of other servers stays as it is', () => {
  const other = '$TTL 60\n@ SOA a b 1 1 1 1 1\n@ NS ns1.example.org.\n'
  expect(editZone('example.net', other, NS3)).toBe(`${other}example.net. 60 IN NS ns3.example.org.\n`)
  expect(editZone('example.net', other, { ...NS3, model: 'ns9.example.org' })).toBe(other)
})

test('the SOA record names a server that stays', () => {
  expect(editZone('example.org', ZONE, leaves('ns1', 'ns2'))).toBe(
    '$TTL 1h\n@ SOA ns2 hostmaster ( 1 1h 15m 1w 30s ) ; mine\n@ 2h NS NS2.example.org.\nns2 A 192.0.2.2\n',
  )
})

test.each([
  ['a record that would get another owner', 'example.org', `${ZONE}  TXT "of ns2"\n`],
  ['a record on two lines', 'example.org', ZONE.replace('A 192.0.2.2', 'A (\n192.0.2.2 )')],
  ['an included file', 'example.org', `${ZONE}$INCLUDE more\n`],
  ['an invalid apex', 'a..b', ZONE],
])('a file with %s is left to a person', (_, apex, text) => {
  expect(editZone(apex, text, leaves('ns2', 'ns1'))).toBeUndefined()
})
