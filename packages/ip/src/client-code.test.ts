import fc from 'fast-check'
import { readAddress } from './address.ts'
import { formatClientCode, readClientCode } from './client-code.ts'
import { maskAddress } from './prefix.ts'

const AT = Date.parse('2026-03-09T11:12:16Z')
const client = (text: string, length: number) => ({ address: readAddress(text)!, length })

test('a code contains the client and the time, in twelve characters for IPv4', () => {
  const coded = { at: AT + 999, prefix: client('81.2.69.160', 32), isResolver: false }
  const code = formatClientCode(coded)
  expect(code).toMatch(/^[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{4}$/)
  expect(readClientCode(code)).toEqual({ at: AT, prefix: client('81.2.69.0', 24), isResolver: false })
})

test('a code is read in any spelling, and refused with one wrong character', async () => {
  const lengths = fc.constantFrom(4, 16)
  const addresses = lengths.chain((length) => fc.uint8Array({ minLength: length, maxLength: length }))
  await fc.assert(
    fc.property(
      addresses,
      fc.boolean(),
      fc.nat(2 ** 29 - 1),
      fc.nat(),
      fc.nat(30),
      (address, isResolver, step, place, by) => {
        const length = address.length === 4 ? 24 : 56
        const coded = {
          at: 1_767_225_600_000 + step * 1000,
          prefix: { address: maskAddress(address, length), length },
          isResolver,
        }
        const code = formatClientCode(coded)
        expect(readClientCode(code.toLowerCase().replaceAll('-', ' '))).toEqual(coded)
        const letters = [...code.replaceAll('-', '')]
        const digits = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'
        const i = place % letters.length
        letters[i] = digits[(digits.indexOf(letters[i]!) + by + 1) % 32]!
        expect(readClientCode(letters.join(''))).toBeUndefined()
      },
    ),
  )
})

test.each(['', 'K7QM', 'www.example.com', 'K7QM-2XW9-T4F!'])('refuses "%s"', (text) => {
  expect(readClientCode(text)).toBeUndefined()
})
