import { splitLinks } from './map-words.ts'

test('finds the HTTPS links of an attribution, without the punctuation after them, and loses no text', () => {
  const text = 'By DB-IP, https://db-ip.com; see https://example.com/a-b/. Not javascript:alert(1)'
  const parts = splitLinks(text)
  expect(parts.filter(({ isLink }) => isLink).map((part) => part.text)).toEqual([
    'https://db-ip.com',
    'https://example.com/a-b/',
  ])
  expect(parts.map((part) => part.text).join('')).toBe(text)
})
