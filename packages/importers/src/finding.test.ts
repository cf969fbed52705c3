import { groupFindings } from './finding.ts'

const countsOf = (...messages: string[]): number[] =>
  groupFindings(
    messages.map((message) => ({ kind: 'changed', position: { file: '', line: 1, column: 1 }, message })),
  ).map(({ length }) => length)

test.each([
  ['a.example A: no values', 'b.example MX: no values'],
  ['a: resolves for lb.example.net.', 'b: resolves for d1.cloudfront.net.'],
  ['a: clients in country:DE got no answer', 'a: clients in 10.0.0.0/8 got no answer'],
  ['check x probed y: 192.0.2.1', 'check z probed y: 192.0.2.2, 2001:db8::1'],
  ['a: there is no pool "eu"', 'b: there is no pool "us"'],
])('"%s" and "%s" have one cause', (first, other) => {
  expect(countsOf(first, other)).toEqual([2])
})

test('findings about different settings are not joined', () => {
  expect(
    countsOf('a: without octodns.cloudflare', 'a: without octodns.azuredns', 'b: without octodns.cloudflare'),
  ).toEqual([2, 1])
})
