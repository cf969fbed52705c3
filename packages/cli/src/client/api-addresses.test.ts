import fc from 'fast-check'
import { readFallbacks } from './api-addresses.ts'

test('fallbacks are read in their order, between commas or spaces', async () => {
  const lists = fc.array(
    fc.ipV4().map((address) => `https://${address}:8053`),
    { maxLength: 32, size: 'max' },
  )
  await fc.assert(
    fc.property(lists, fc.constantFrom(',', ' ', ', ', '\n'), (urls, gap) => {
      expect(readFallbacks(urls.map((url) => `${url}/${gap}`).join(''))).toEqual(urls)
    }),
  )
})

test('any text gives HTTP URLs, or a usage error that names the variable', async () => {
  await fc.assert(
    fc.property(fc.array(fc.oneof(fc.string(), fc.webUrl(), fc.constantFrom(',', 'http://'))), (pieces) => {
      try {
        for (const url of readFallbacks(pieces.join(''))) expect(url).toMatch(/^https?:\/\/[^/]+$/)
      } catch (error) {
        expect(error).toMatchObject({ code: 2, message: expect.stringContaining('WINDROSE_API_FALLBACKS') })
      }
    }),
  )
})

test.each([
  ['invalid API address "ns2:8053" in WINDROSE_API_FALLBACKS: expected a URL', 'https://ns1 ns2:8053'],
  ['invalid API address "ftp://***@ns2"', 'ftp://me:secret@ns2'],
  ['has 33 URLs, the limit is 32', 'https://ns2 '.repeat(33)],
])('wrong fallbacks are refused with: %s', (message, text) => {
  expect(() => readFallbacks(text)).toThrow(message)
})
