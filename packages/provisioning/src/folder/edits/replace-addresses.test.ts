import fc from 'fast-check'
import { combineAddressChanges, replaceAddresses } from './replace-addresses.ts'

const MOVED = { '192.0.2.5': '198.51.100.200', '2001:db8::5': '2001:db8:1::6' }

test.each([
  ['fra: [192.0.2.5, 192.0.2.53]', 'fra: [198.51.100.200, 192.0.2.53]'],
  ['rediss://192.0.2.5:6380 http://192.0.2.5/24', 'rediss://198.51.100.200:6380 http://198.51.100.200/24'],
  ['"[2001:DB8:0:0::5]:53" "[2001:db8::5:1]:53"', '"[2001:db8:1::6]:53" "[2001:db8::5:1]:53"'],
  ['2001:db8::5: { weight: 2 } # 2001:db8::5.', '2001:db8:1::6: { weight: 2 } # 2001:db8:1::6.'],
  ['allow: [192.0.2.5/32, 2001:db8::5/128]', 'allow: [198.51.100.200/32, 2001:db8:1::6/128]'],
  ['@ TXT "v=spf1 ip4:192.0.2.5 ip6:2001:db8::5 -all"', '@ TXT "v=spf1 ip4:198.51.100.200 ip6:2001:db8:1::6 -all"'],
  ['@ TXT ( "v=spf1 ip4:192.0."\n "2.5 -all" )', '@ TXT ( "v=spf1 ip4:198.51.100.200 -all" )'],
  ['@ HTTPS 1 . ipv4hint=192.0.2.4,192.0.2.5', '@ HTTPS 1 . ipv4hint=192.0.2.4,198.51.100.200'],
])('replaces the addresses in %j', (text, expected) => {
  expect(replaceAddresses(text, MOVED)).toBe(expected)
})

test.each([
  '192.0.2.5/24 2001:db8::5/64',
  '192.0.2.5.example.org. host-192.0.2.5 10.192.0.2.5 12001:db8::5 1:2001:db8::5',
  '@ TXT "v=spf1 ip4:192.0.2.5" "3 -all"',
])('leaves networks, names and longer addresses alone in %j', (text) => {
  expect(replaceAddresses(text, MOVED)).toBe(text)
})

test('cuts an SPF string that grows past 255 characters', () => {
  const strings = replaceAddresses(`@ TXT "${'v=spf1 ip4:192.0.2.5 '.padEnd(255, 'a')}"`, MOVED).match(/"[^"]*"/g)
  expect(strings.map(({ length }) => length - 2)).toEqual([255, 5])
})

test('two moves in turn change a text as their combination does, which changes nothing the second time', async () => {
  const addresses = ['192.0.2.5', '192.0.2.53', '192.0.2.55', '2001:db8::5', '2001:db8::5:1', '2001:db8::']
  const move = fc
    .tuple(fc.constantFrom(0, 3), fc.nat(2), fc.integer({ min: 1, max: 2 }))
    .map(([family, from, step]) => ({ [addresses[family + from]]: addresses[family + ((from + step) % 3)] }))
  const word = fc.oneof(fc.constantFrom(...addresses), fc.string())
  const text = fc
    .array(fc.tuple(word, fc.constantFrom(' ', ', ', '\n', ']:53 ', '" "')))
    .map((all) => all.flat().join(''))
  await fc.assert(
    fc.property(text, move, move, (before, first, second) => {
      const [[from, to]] = Object.entries(first)
      fc.pre(!(from in second) && (to in second || !Object.values(second).includes(from)))
      const both = combineAddressChanges(first, second)
      const after = replaceAddresses(before, both)
      expect(after).toBe(replaceAddresses(replaceAddresses(before, first), second))
      expect(replaceAddresses(after, both)).toBe(after)
    }),
  )
})
