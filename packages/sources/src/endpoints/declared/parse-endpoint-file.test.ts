import fc from 'fast-check'
import { stringify } from 'yaml'
import { parseEndpointFile, YAML_LENGTH_MAX } from './parse-endpoint-file.ts'

const anyAddress = fc.oneof(
  fc.nat(255).map((last) => `192.0.2.${last}`),
  fc.nat(65_535).map((last) => `2001:db8::${last.toString(16)}`),
)
const withPort = (address) => (address.includes(':') ? `[${address}]:443` : `${address}:443`)
const groupsOf = (addresses) => JSON.stringify([{ targets: addresses.map(withPort) }], undefined, 2)

test('lines give their addresses and weights, whatever spaces, ports and comments they have', async () => {
  const anyLine = fc.tuple(
    anyAddress,
    fc.option(fc.nat(65_535)),
    fc.boolean(),
    fc.constantFrom('', ' ', '\t# a 1', '\n'),
  )
  await fc.assert(
    fc.property(fc.array(anyLine), (lines) => {
      const text = lines.map(
        ([host, weight, hasPort, end]) => `${hasPort ? withPort(host) : host} ${weight ?? ''}${end}`,
      )
      const expected = lines.map(([address, weight]) => ({ address, weight: weight ?? 1 }))
      expect(parseEndpointFile(text.join('\n'), {})).toEqual(expected)
    }),
  )
})

test('JSON gives each address once, and is refused if its end is missing', async () => {
  await fc.assert(
    fc.property(fc.array(anyAddress), fc.nat(), (addresses, cut) => {
      const text = groupsOf(addresses)
      expect(parseEndpointFile(text, {})).toEqual([...new Set(addresses)].map((address) => ({ address })))
      expect(parseEndpointFile(text.slice(0, 1 + (cut % (text.length - 1))), {})).toHaveProperty('problem')
    }),
  )
})

test('any text gives endpoints or a short problem', async () => {
  const anyGroups = fc.array(fc.record({ targets: fc.jsonValue(), labels: fc.jsonValue() })).map(JSON.stringify)
  const unit = fc.constantFrom('- ', 'targets: ', 'labels: ', 'job: ', '<<: ', '192.0.2.1', ...' \n[]{}&*!"a')
  const anyYaml = fc.oneof(fc.string({ unit }), anyGroups).map((text) => `---\n${text}`)
  const anyText = fc.oneof(fc.string(), fc.json(), anyGroups, anyYaml)
  await fc.assert(
    fc.property(anyText, fc.constantFrom({}, { job: 'web' }), (text, labels) => {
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
  expect(parseEndpointFile('192.0.2.1\n', { job: 'web' })).toEqual({
    line: 1,
    problem: expect.stringMatching(/must be JSON.*found "192.0.2.1"/),
  })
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
  ['- targets:\n  - 192.0.2.1\n  - web.internal:80\n', 3, 'invalid endpoint "web.internal"'],
  ['- targets: []\n- target: [192.0.2.1]\n', 2, 'group 2: expected'],
  ['- targets: []\n  targets: [192.0.2.1]\n', 2, 'given twice'],
  ['- targets:\n\t- 192.0.2.1\n', 2, 'indent with spaces'],
  ['- targets: [192.0.2.1,', 1, 'not valid YAML'],
  ['targets: [192.0.2.1]\n', undefined, 'expected a list of groups'],
])('%j is refused', (text, line, problem) => {
  expect(parseEndpointFile(text, {})).toEqual({ line, problem: expect.stringContaining(problem) })
})

test('YAML in any style gives what JSON gives', async () => {
  const anyGroup = fc.record({
    targets: fc.array(anyAddress.map(withPort)),
    labels: fc.record({ job: fc.constantFrom('web', 'db') }),
  })
  const anyHead = fc.constantFrom('', '---\n', '# generated\n\n', '%YAML 1.1\n---\n')
  await fc.assert(
    fc.property(fc.array(anyGroup), anyHead, fc.constantFrom('any', 'flow'), (groups, head, collectionStyle) => {
      const read = (text) => parseEndpointFile(text, { job: 'web' })
      expect(read(head + stringify(groups, { collectionStyle }))).toEqual(read(JSON.stringify(groups)))
    }),
  )
})

test('labels in YAML are compared as they are written, and are refused in the wrong place', () => {
  const read = (labels) => parseEndpointFile(`- targets: [192.0.2.1]\n  labels:\n${labels}\n`, { version: '1.10' })
  expect([read('    version: 1.10'), read('    version: 1.1')]).toEqual([[{ address: '192.0.2.1' }], []])
  for (const wrong of ['  version: 1.10', '  - version: 1.10', '    version:1.10'])
    expect(read(wrong).problem).toContain('expected "labels"')
})

test('YAML without groups is an empty list, and too much YAML is refused', () => {
  for (const text of ['---\n', '# none\n', '# none\n[]\n']) expect(parseEndpointFile(text, { job: 'web' })).toEqual([])
  expect(parseEndpointFile('---'.padEnd(YAML_LENGTH_MAX + 1), {}).problem).toContain('256 KiB allowed for YAML')
})

test('octets that were not UTF-8 do no harm in a comment, and are refused in a label', () => {
  expect(parseEndpointFile('192.0.2.1 # K\ufffdln\n', {})).toEqual([{ address: '192.0.2.1', weight: 1 }])
  expect(parseEndpointFile('[{ "targets": [],\n"labels": { "city": "K\ufffdln" } }]', { city: 'Köln' })).toEqual({
    line: 2,
    problem: expect.stringContaining('save the file as UTF-8'),
  })
})
