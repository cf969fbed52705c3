import { reachesFamily } from './vantages.ts'

test.each([
  ['2001:db8::1', '2001:db8::2', true],
  ['fd00::1', 'fd00::2', true],
  ['fd00::1', '2001:db8::2', false],
  ['192.0.2.1', '2001:db8::2', false],
  ['fd00::1', '192.0.2.2', false],
])('whether a process that has reached %s has the address family of %s', (reached, other, expected) => {
  expect(reachesFamily(Uint8Array.of(1, 0), [{ address: reached }, { address: other }], 1)).toBe(expected)
})
