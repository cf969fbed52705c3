import { rootCertificates } from 'node:tls'
import fc from 'fast-check'
import { createHierarchy } from '../../testing/hierarchy.ts'
import { readPemAuthorities, withoutCircles } from './authorities.ts'

test('a file of authorities gives its whole certificates, whatever text and broken blocks stand between them', async () => {
  const whole = fc.constantFrom(...rootCertificates.slice(0, 5))
  const cut = fc.tuple(whole, fc.nat(400)).map(([pem, length]) => pem.slice(0, length))
  const hollow = fc.base64String().map((text) => `-----BEGIN CERTIFICATE-----\n${text}\n-----END CERTIFICATE-----`)
  const parts = fc.array(fc.oneof(whole, cut, hollow, fc.string({ unit: 'binary' })))
  await fc.assert(
    fc.property(parts, fc.constantFrom('\n', '\r\n'), (texts, lineEnd) => {
      const read = readPemAuthorities(texts.join('\n').replaceAll('\n', lineEnd))
      expect(read.map(({ pem }) => pem.replaceAll('\r', ''))).toEqual(
        texts.filter((text) => rootCertificates.includes(text)),
      )
    }),
    { numRuns: 100 },
  )
})

test('cross-signatures are left out only if they form a circle, and a circle without a root is refused', () => {
  const made = createHierarchy({ a: {}, b: {}, ab: { as: 'a', by: 'b' }, ba: { as: 'b', by: 'a' }, c: { by: 'a' } })
  const kept = (names) =>
    withoutCircles(readPemAuthorities(made.pem(names)))
      ?.map(({ pem }) => `${pem}\n`)
      .join('')
  const found = ['c ab a b', 'c ab ba a b', 'c ab ba b', 'c ab ba'].map(kept)
  const expected = [...['c ab a b', 'c a b', 'c ab b'].map(made.pem), undefined]
  made.remove()
  expect(found).toEqual(expected)
})
