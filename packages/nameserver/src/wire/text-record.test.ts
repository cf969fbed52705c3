import { asciiOctets, textRdata } from './text-record.ts'

const text = (octets: Uint8Array): string => String.fromCharCode(...octets)

test('each character that is not ASCII becomes a question mark', () => {
  expect(text(asciiOctets('area city:DE/Köln 🏙'))).toBe('area city:DE/K?ln ?')
})

test('a string is cut at 255 octets, the maximum length of a character-string', () => {
  const rdata = textRdata([asciiOctets('a'.repeat(300)), asciiOctets('b')])
  expect([rdata[0], rdata.length, text(rdata.subarray(256))]).toEqual([255, 258, '\x01b'])
})
