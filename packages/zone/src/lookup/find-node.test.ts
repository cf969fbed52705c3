import { ask, nameOf, serveZones, zoneOf } from '../testing/zones.ts'
import { foldWord } from './find-node.ts'
import { hashName } from './hash-name.ts'
import { findName } from './lookup.ts'

function hashOf(name: string): number {
  const octets = nameOf(name)
  return hashName(new DataView(octets.buffer), 0, octets.length - nameOf('example.').length)
}

// The hash takes @ and ` for two cases of one letter. The long names do not fit into their nodes.
describe.each([
  ['a\\@.example.', 'a`.example.'],
  [`${'a'.repeat(40)}\\@.example.`, `${'a'.repeat(40)}\`.example.`],
])('%s and %s, names with one hash,', (first, other) => {
  test('the right one of two names with equal hashes is found when both exist', () => {
    expect(hashOf(first)).toBe(hashOf(other))
    const zones = serveZones([zoneOf('example.', `${first} TXT "1"\n${other} TXT "2"`)])
    for (const name of [first, other]) expect(ask(zones, `${name} TXT`)).toBe(`rrset ${name} TXT in example.`)
  })

  test('the name that is missing is not found when only the other exists', () => {
    const zones = serveZones([zoneOf('example.', `${first} TXT "1"`)])
    expect(ask(zones, `${other} TXT`)).toBe('nxdomain below example. in example.')
    expect(ask(zones, `x.${other} TXT`)).toBe('nxdomain below example. in example.')
  })

  test('each is found as the apex of a zone', () => {
    const zones = serveZones([zoneOf(first, ''), zoneOf(other, '')])
    for (const name of [first, other]) expect(ask(zones, `x.${name} A`)).toBe(`nxdomain below ${name} in ${name}`)
  })
})

test('a failed scan finds no node', () => {
  expect(findName(serveZones([zoneOf('.', '')]), Uint8Array.from([0xc0, 0]))).toBeUndefined()
})

test('converts every ASCII letter to lower case and no other octet, at every position of the word', () => {
  for (let octet = 0; octet < 256; octet++) {
    const lower = octet >= 0x41 && octet <= 0x5a ? octet + 0x20 : octet
    for (const others of [0x00000000, 0x5a5a5a5a, 0x40404040, 0xffffffff]) {
      for (const shift of [0, 8, 16, 24]) {
        const kept = others & ~(0xff << shift)
        const folded = foldWord(kept | (octet << shift))
        expect((folded >>> shift) & 0xff).toBe(lower)
        expect(folded & ~(0xff << shift)).toBe(foldWord(kept) & ~(0xff << shift))
      }
    }
  }
})
