import fc from 'fast-check'
import { parse } from 'yaml'
import { formatTokens, readTokens } from './control-tokens.ts'

const read = (more: object) =>
  readTokens(formatTokens([{ name: 'a', role: 'register', sha256: 'a'.repeat(64), ...more }]))

test('the token file keeps the limits of a token', () => {
  const limits = { sites: ['fra'], services: ['*.example.com'], sources: ['endpoint:*'], networks: ['2001:db8::/32'] }
  expect(read({ ...limits, team: 'shop' })).toMatchObject([{ ...limits, team: 'shop' }])
})

test('the token file keeps the domains of a token', () => {
  const domains = ['www.example.com', '*.example.com.', 'bücher.example']
  expect(read({ role: 'acme', domains })).toMatchObject([{ domains }])
})

test.each([
  [{ domains: ['example.com'] }, 'is for the role acme, not register'],
  [{ role: 'acme', domains: [] }, 'at least one entry'],
  ...['', 'www', '*', '**', 'web*.example.com', 'a..example', 'a.example,b.example', `${'a'.repeat(64)}.example`].map(
    (domain) => [{ role: 'acme', domains: [domain] }, 'expected the full name of a certificate'],
  ),
  [{ sites: [] }, 'at least one entry'],
  [{ sites: 'fra' }, 'expected a list'],
  [{ services: [''] }, 'invalid service ""'],
  [{ networks: ['192.0.2.1/24'] }, 'without host bits'],
  [{ networks: ['fra'] }, 'invalid network "fra"'],
  [{ role: 'administer', sites: ['fra'] }, 'is for the role register or alert or operate, not administer'],
  [{ team: 'a b' }, 'invalid team "a b"'],
  [{ team: ['shop'] }, 'expected the name of one team'],
  [{ role: 'alert', networks: ['192.0.2.0/24'] }, 'is for the role register, not alert'],
])('the token file refuses the limit %j', (more, text) => {
  expect(read(more)).toEqual({ problem: expect.stringContaining(text) })
})

test.each(['a', '1'])('the start of a token is a comment (hash of %s)', (digit) => {
  const earlier = { role: 'read', sha256: digit.repeat(64), expires: '2027-04-01T00:00:00Z' }
  const token = { name: 'a', ...earlier, issued: '2027-01-01T00:00:00Z' }
  const text = formatTokens([token])
  expect(parse(text)).toEqual({ a: earlier })
  expect(readTokens(text.replaceAll('\n', '\r\n'))).toEqual([token])
  expect(readTokens(text.replace('2027-01', '2027-13'))).toEqual([{ name: 'a', ...earlier }])
})

test('each token of a file keeps its own start, or its lack of one', async () => {
  const time = fc.nat().map((seconds) => new Date(seconds * 1000).toISOString().replace('.000', ''))
  const sha256 = fc.stringMatching(/^([0-9]{64}|[0-9a-f]{64})$/)
  const token = fc.record({ sha256, expires: time, issued: time }, { requiredKeys: ['sha256', 'expires'] })
  await fc.assert(
    fc.property(fc.uniqueArray(token, { selector: (kept) => kept.sha256 }), (drawn) => {
      const tokens = drawn.map((kept, i) => ({ name: `t${i}`, role: 'read', ...kept }))
      expect(readTokens(formatTokens(tokens))).toEqual(tokens)
    }),
  )
})

test('a token file with a no-break space is refused with the place', () => {
  expect(readTokens(`a:\u00a0{ role: read, sha256: ${'a'.repeat(64)} }`)).toEqual({
    problem: expect.stringContaining('line 1, column 3: a no-break space'),
  })
})
