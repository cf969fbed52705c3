import fc from 'fast-check'
import { parseEndpointFile } from './parse-endpoint-file.ts'

const anyAddress = fc.oneof(
  fc.nat(255).map((last) => `192.0.2.${last}`),
  fc.nat(65_535).map((last) => `2001:db8::${last.toString(16)}`),
)
const withPort = (address) => (address.includes(':') ? `[${address}]:443` : `${address}:443`)
const groupsOf = (addresses) => JSON.stringify([{ targets: addresses.map(withPort) }], undefined, 2)

test('lines give their addresses and weights, whatever spaces, ports and comments they have', () => {
  const anyLine = fc.tuple(
    anyAddress,
    fc.option(fc.nat(65_535)),
    fc.boolean(),
    fc.constantFrom('', ' ', '\t# a 1', '\n'),
  )
  fc.assert(
    fc.property(fc.array(anyLine), (lines) => {
      const text = lines.map(([one, weight, hasPort, end]) => `${hasPort ? withPort(one) : one} ${weight ?? ''}${end}`)
      const expected = lines.map(([address, weight]) => ({ address, weight: weight ?? 1 }))
      expect(parseEndpointFile(text.join('\n'), {})).toEqual(expected)
    }),
  )
})

test('JSON gives each address once, and is refused if its end is missing', () => {
  fc.assert(
    fc.property(fc.array(anyAddress), fc.nat(), (addresses, cut) => {
      const text = groupsOf(addresses)
      expect(parseEndpointFile(text, {})).toEqual([...new Set(addresses)].map((address) => ({ address })))
      expect(parseEndpointFile(text.slice(0, 1 + (cut % (text.length - 1))), {})).toHaveProperty('problem')
    }),
  )
})

test('any text gives endpoints or a short problem', () => {
  const anyGroups = fc.array(fc.record({ targets: fc.jsonValue(), labels: fc.jsonValue() })).map(JSON.stringify)
  fc.assert(
    fc.property(fc.oneof(fc.string(), fc.json(), anyGroups), fc.constantFrom({}, { job: 'web' }), (text, labels) => {
      const read = parseEndpointFile(text, labels)
      expect(Array.isArray(read) || read.problem.length < 500).toBe(true)
    }),
  )
})

test('labels choose groups, and other groups may have any targets', () => {
  const groups = [
    { targets: ['192.0.2.1:80'], labels: { job: 'web', env: 'prod' } },
    { targets: ['db.internal:5432'], labels: { job: 'db', env: 'prod' } },
    { targets: null, labels: { job: 'web', env: 'prod' } },
    { targets: ['192.0.2.2'] },
  ]
  expect(parseEndpointFile(JSON.stringify(groups), { job: 'web', env: 'prod' })).toEqual([{ address: '192.0.2.1' }])
  expect(parseEndpointFile('192.0.2.1\n', { job: 'web' }).problem).toContain('must be JSON')
})

test.each([
  ['192.0.2.1\n\nweb.internal\n', 3, 'invalid endpoint "web.internal"'],
  ['192.0.2.1 192.0.2.2\n', 1, 'expected ADDRESS or ADDRESS WEIGHT'],
  ['192.0.2.1 1 1\n', 1, 'expected ADDRESS or ADDRESS WEIGHT'],
  ['192.0.2.1 65536\n', 1, 'invalid weight'],
  [groupsOf(['192.0.2.1', 'web.internal']), 5, 'invalid endpoint "web.internal"'],
  ['[\n{"targets": []}\n{"targets": []}\n]', 3, 'invalid JSON'],
  ['[\n{"targets": []},\n{"targets": [none, "192.0.2.1"]}\n]', 3, 'invalid JSON'],
  ['{"targets": []}', undefined, 'expected a list of groups'],
  ['["192.0.2.1"]', undefined, 'group 1: expected'],
  ['[{"targets": [1]}]', undefined, 'group 1: expected'],
])('%j is refused', (text, line, problem) => {
  expect(parseEndpointFile(text, {})).toEqual({ line, problem: expect.stringContaining(problem) })
})
