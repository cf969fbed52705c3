import { formatName } from '@windrose/dns'
import { formatPrefix } from '@windrose/ip'
import fc from 'fast-check'
import { condenseQueryLog } from './condense-query-log.ts'
import { readQueryLog } from './read-query-log.ts'

const query = fc.record({
  name: fc.constantFrom('www.example.com', 'a.example.com'),
  type: fc.constantFrom('A', 'aaaa'),
  client: fc.constantFrom('53.0.0.0/24', '2001:db8::/48'),
})

const FORMATS = {
  words: (queries) => queries.map((query) => Object.values(query).join(' ')).join('\n'),
  'JSON lines': (queries) => queries.map((query) => JSON.stringify({ ...query, note: '}"{' })).join('\n'),
  'a JSON array': (queries) => JSON.stringify(queries.map((query) => ({ ...query, more: { note: '}"{' } }))),
  'an indented array': (queries) => JSON.stringify(queries, null, 2),
  'indented objects': (queries) => queries.map((query) => JSON.stringify(query, null, 2)).join('\n'),
  'CSV without a header': (queries) => queries.map((query) => Object.values(query).join(',')).join('\n'),
  'CSV of a spreadsheet': (queries) =>
    `"Client";Notes;Query Name;Type\n${queries.map(({ name, type, client }) => `${client};"a; b";"${name}";${type}\n;;;\n`).join('')}`,
  'columns with tabs': (queries) =>
    `type\tname\tclient\n${queries.map(({ name, type, client }) => `${type}\t${name}\t${client}\n`).join('')}`,
}

function countsOf(text) {
  const counts = {}
  for (const { qname, qtype, client, count } of readQueryLog(text).queries) {
    const key = `${formatName(qname)} ${qtype} ${formatPrefix(client)}`
    counts[key] = (counts[key] ?? 0) + count
  }
  return counts
}

test('a log has the same queries in every format, in pieces of any size, and when it is condensed', async () => {
  const format = fc.constantFrom(...Object.keys(FORMATS))
  await fc.assert(
    fc.property(
      fc.array(query, { minLength: 1 }),
      format,
      fc.integer({ min: 1, max: 60 }),
      async (queries, name, size) => {
        const pieces = FORMATS[name](queries).match(new RegExp(`.{1,${size}}`, 'gs'))
        const { text, bad, oneIn } = await condenseQueryLog(pieces)
        expect({ bad, oneIn }).toEqual({ bad: [], oneIn: 1 })
        expect(countsOf(text)).toEqual(countsOf(FORMATS.words(queries)))
      },
    ),
    { numRuns: 400 },
  )
})

test('a condensed log keeps the first line of each query, and the time from the first to the last', async () => {
  const lines = ['a 100', 'a 160', 'b 130']
    .map((line) => line.split(' '))
    .map(([name, time]) => `{"name":"${name}","time":${time}}\n`)
  const { queries } = readQueryLog((await condenseQueryLog(lines)).text)
  expect(queries.map(({ line, count, timeMs }) => [line, count, timeMs])).toEqual([
    [1, 2, 100_000],
    [3, 1, 160_000],
  ])
})

test('of too many different queries a sample stands for all', async () => {
  const { text, oneIn } = await condenseQueryLog(
    Array.from({ length: 8000 }, (_, i) => `n${i}.example\n`),
    1500,
  )
  const total = readQueryLog(text).queries.reduce((sum, { count }) => sum + count, 0)
  expect(oneIn).toBe(8)
  expect(Math.abs(total - 8000)).toBeLessThan(800)
})

test.each([
  ['https://www.example.com/', 'invalid name'],
  [`{"name":"a","time":"04/03/2027 22:30"}`, 'day and month are ambiguous'],
  ['[{"name":"a"', 'invalid JSON'],
  ['a'.repeat(70_000), 'longer than 65536 characters'],
])('a line that is no query is reported', (text, reason) => {
  expect(readQueryLog(text)).toMatchObject({ queries: [], bad: [{ line: 1, reason: expect.stringContaining(reason) }] })
})
