import { formatName } from '@windrose/dns'
import fc from 'fast-check'
import { listProblems, readWritten, ZONE_FILE } from '../testing/written-configuration.ts'
import { readSteerFile } from './read-steer-file.ts'

const files = (names) => ({
  'windrose.yaml': `sites: { fra: {} }
services:
  web: { policy: all, pools: { fra: [192.0.2.1] } }
  api: { policy: all, pools: { fra: [192.0.2.2] } }
zones:
  example.org: { records: org.zone, steer: { www: web }, steer_file: names }
`,
  'org.zone': ZONE_FILE,
  ...(names === undefined ? {} : { names }),
})

test('the names of a steer_file follow those of steer, and their services count as used', async () => {
  const { configuration, zones, problems } = await readWritten(files('# shops\r\n@ api # apex\r\n\r\n  *.app\tweb/fra'))
  expect(problems).toEqual([])
  const { services } = configuration
  expect(zones[0].steered.map(({ owner, service }) => `${formatName(owner)} ${services[service].name}`)).toEqual([
    'www.example.org. web',
    'example.org. api',
    '*.app.example.org. web/fra',
  ])
})

test('a change in a steer_file changes the revision', async () => {
  const [a, b] = await Promise.all(['a api', 'b api'].map((names) => readWritten(files(names))))
  expect(a.configuration.revision).not.toBe(b.configuration.revision)
})

test.each([
  ['a api\n  b\n', 'names:2:3: a name without a service'],
  ['a api web\n', 'names:1:7: more than two words'],
  ['a api/\n', 'names:1:3: not a service'],
  ['a  apo\n', 'names:1:4: there is no service "apo"'],
  ['a api/iad\n', 'names:1:3: "api" has no pool at "iad"'],
  ['a..b api\n', 'names:1:1: not a name'],
  ['a.example.org api\n', 'names:1:1: "a.example.org" is relative'],
  ['a api\nwww api\n', 'names:2:1: '],
  ['a\n'.repeat(200), 'steer_file: stopped reading after 100 errors'],
  ['', 'names:1:1: warning: the file has no names'],
  ['# NAME SERVICE\n\n', 'names:1:1: warning: the file has no names'],
  [undefined, 'steer_file: cannot read names: no such file'],
])('reports a mistake in a steer_file with its position (%#)', async (names, expected) => {
  expect(await listProblems(files(names))).toContain(expected)
})

test('refuses a steer_file with too many lines', () => {
  expect([...readSteerFile('f', 'a web\nb web\n', 2)]).toHaveLength(2)
  expect([...readSteerFile('f', 'a web\nb web\nc web\nd web\n', 2)]).toMatchObject([
    { message: 'more than 2 lines', position: { line: 3 } },
  ])
})

test('every line of a steer_file is empty, a comment, an error, or two words at their columns', async () => {
  const anyLine = fc.string({ unit: fc.constantFrom('a', 'web', '/', '#', ' ', ' ', '\t', '\r', '*', 'é') })
  await fc.assert(
    fc.property(fc.array(anyLine), (lines) => {
      const entries = [...readSteerFile('f', lines.join('\n'))]
      const filled = lines.flatMap((line, i) => (/^\s*(#|$)/.test(line) ? [] : [i + 1]))
      expect(entries.map((entry) => entry.line ?? entry.position.line)).toEqual(filled)
      for (const { line, name, nameColumn, service, serviceColumn } of entries.filter((entry) => 'name' in entry)) {
        const wordAt = (column) => lines[line - 1].slice(column - 1).split(/\s/)[0]
        expect([wordAt(nameColumn), wordAt(serviceColumn)]).toEqual([name, service])
      }
    }),
  )
})
