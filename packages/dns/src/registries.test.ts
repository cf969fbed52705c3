import { formatRcode, Rcode } from './header-codes.ts'
import { formatRclass, Rclass, rclassOf } from './rclass.ts'
import { formatRtype, isMetaRtype, RTYPE_MNEMONICS, Rtype, rtypeOf } from './rtype.ts'

test('every mnemonic of a type stands for one number, and every number for one mnemonic', () => {
  expect(new Set(Object.values(Rtype)).size).toBe(RTYPE_MNEMONICS.length)
  for (const mnemonic of RTYPE_MNEMONICS) expect(formatRtype(rtypeOf(mnemonic)!)).toBe(mnemonic)
})

test.each([
  ['aaaa', 28],
  ['TYPE1', 1],
  ['type65535', 65535],
  ['TYPE65536', undefined],
  ['TYPE01', undefined],
  ['TYPE', undefined],
  ['AAA', undefined],
  ['constructor', undefined],
])('%s is type %s', (text, rtype) => expect(rtypeOf(text)).toBe(rtype))

test('types without a mnemonic are printed by number', () => {
  expect(formatRtype(65400)).toBe('TYPE65400')
  expect(formatRclass(7)).toBe('CLASS7')
  expect(formatRcode(15)).toBe('RCODE15')
})

test('classes and response codes have their mnemonics', () => {
  expect([rclassOf('in'), rclassOf('CLASS1'), rclassOf('CLASS70000'), rclassOf('IT')]).toEqual([
    1,
    1,
    undefined,
    undefined,
  ])
  expect([formatRclass(Rclass.CH), formatRcode(Rcode.BADVERS)]).toEqual(['CH', 'BADVERS'])
})

test('distinguishes types for messages only from types for zones', () => {
  for (const rtype of [0, Rtype.OPT, Rtype.NXNAME, Rtype.TSIG, Rtype.AXFR, Rtype.ANY])
    expect(isMetaRtype(rtype)).toBe(true)
  for (const rtype of [Rtype.A, Rtype.SPF, Rtype.URI, Rtype.CAA, 127, 65400]) expect(isMetaRtype(rtype)).toBe(false)
})
