import { formatRr } from '@windrose/dns'
import { zoneOf } from '../testing/zones.ts'
import { dropHints } from './drop-hints.ts'
import { zoneRecords } from './edit-zone.ts'

const service = zoneOf('gslb.example.', 'www HTTPS 1 . alpn=h2 ipv4hint=192.0.2.1', [['www', 0]])

function hintsOf(text: string): readonly string[] {
  const zones = dropHints([zoneOf('example.org.', text, [['www', 0]]), service])
  return [...zoneRecords(zones[0]!)].slice(2).map((record) => formatRr(record).replace(/^.* IN /, ''))
}

test.each([
  ['www HTTPS 1 . alpn=h2 ipv4hint=192.0.2.1', 'HTTPS 1 . alpn="h2"'],
  ['x SVCB 1 WWW port=53 ipv6hint=2001:db8::1', 'SVCB 1 WWW.example.org. port=53'],
  ['x HTTPS 1 www.gslb.example. ipv4hint=192.0.2.1', 'HTTPS 1 www.gslb.example.'],
  ['x HTTPS 1 www mandatory=ipv4hint ipv4hint=192.0.2.1', 'HTTPS 1 www.example.org.'],
  ['x HTTPS 1 www mandatory=alpn,ipv6hint alpn=h2 ipv6hint=::1', 'HTTPS 1 www.example.org. mandatory=alpn alpn="h2"'],
])('%s loses its address hints, because its target is steered', (text, record) => {
  expect(hintsOf(text)).toEqual([record])
})

test.each([
  ['foo.app', 'HTTPS 1 foo.app.example.org.'],
  ['a.b.app', 'HTTPS 1 a.b.app.example.org.'],
  ['own.app', 'HTTPS 1 own.app.example.org. ipv4hint=192.0.2.1'],
  ['a.own.app', 'HTTPS 1 a.own.app.example.org. ipv4hint=192.0.2.1'],
  ['app', 'HTTPS 1 app.example.org. ipv4hint=192.0.2.1'],
])('a record that leads to %s has address hints only if the steered *.app does not stand for it', (target, record) => {
  const text = `x HTTPS 1 ${target} ipv4hint=192.0.2.1\nx.own.app TXT x`
  const zones = dropHints([zoneOf('example.org.', text, [['*.app', 0]])])
  expect(formatRr([...zoneRecords(zones[0]!)][2]!)).toBe(`x.example.org. 300 IN ${record}`)
})

test('records that differ only in their address hints become one', () => {
  const records = hintsOf('www HTTPS 1 . ipv4hint=192.0.2.1\nwww HTTPS 1 . ipv4hint=192.0.2.2\nwww HTTPS 2 .')
  expect(records).toEqual(['HTTPS 1 .', 'HTTPS 2 .'])
})

test('a record that leads to a name without steering keeps its address hints', () => {
  const text = 'www HTTPS 1 a.test. ipv4hint=192.0.2.1\nx HTTPS 1 . ipv4hint=192.0.2.1\nwww HTTPS 2 . alpn=h2'
  const records = ['HTTPS 1 a.test. ipv4hint=192.0.2.1', 'HTTPS 2 . alpn="h2"', 'HTTPS 1 . ipv4hint=192.0.2.1']
  expect(hintsOf(text)).toEqual(records)
})
