import { formatName, formatRtype } from '@windrose/dns'
import { formatAddress, formatPrefix } from '@windrose/ip'
import fc from 'fast-check'
import { readQueryLog } from './read-query-log.ts'

/** Formats `NAME TYPE CLIENT|- RESOLVER TIME|- COUNT` for each query, then the invalid lines. */
function read(text: string): string[] {
  const { queries, bad } = readQueryLog(text)
  return [
    ...queries.map(({ line, qname, qtype, client, resolver, timeMs, count }) =>
      [
        line,
        formatName(qname),
        formatRtype(qtype),
        client === undefined ? '-' : formatPrefix(client),
        formatAddress(resolver),
        timeMs ?? '-',
        count,
      ].join(' '),
    ),
    ...bad.map(({ line, reason }) => `${line}: ${reason}`),
  ]
}

test.each([
  ['www.example.org A 192.0.2.0/24', '1 www.example.org. A 192.0.2.0/24 127.0.0.1 - 1'],
  ['www.example.org. aaaa 2001:db8::1', '1 www.example.org. AAAA 2001:db8::1/128 127.0.0.1 - 1'],
  ['www.example.org\tMX', '1 www.example.org. MX - 127.0.0.1 - 1'],
  ['www.example.org', '1 www.example.org. A - 127.0.0.1 - 1'],
  ['www.example.org A 192.0.2.1 198.51.100.53', '1 www.example.org. A 192.0.2.1/32 198.51.100.53 - 1'],
  ['{"name":"a.example","type":"AAAA","client":"192.0.2.0/24"}', '1 a.example. AAAA 192.0.2.0/24 127.0.0.1 - 1'],
  ['{"name":"a.example","resolver":"2001:db8::53","count":12,"rcode":0}', '1 a.example. A - 2001:db8::53 - 12'],
  ['{"name":"a.example","client":null,"time":1.5}', '1 a.example. A - 127.0.0.1 1500 1'],
  ['{"name":"a.example","time":"2026-03-01T00:00:01Z"}', '1 a.example. A - 127.0.0.1 1772323201000 1'],
])('%s is read', (line, query) => expect(read(line)).toEqual([query]))

test.each([
  ['www..example A 192.0.2.1', /^1: invalid name "www\.\.example": /],
  ['www.example.org A 192.0.2.0/33', /^1: invalid client "192\.0\.2\.0\/33": expected an address or a prefix/],
  ['www.example.org B 192.0.2.1', /^1: unknown record type "B"/],
  ['www.example.org A 192.0.2.1 dns', /^1: invalid resolver "dns": expected an address/],
  ['www.example.org A 192.0.2.1 192.0.2.53 more', /^1: 5 words: expected NAME/],
  ['{"name":', /^1: invalid JSON: /],
  ['{"type":"A"}', /^1: name missing/],
  ['{"name":"a.example","client":7}', /^1: invalid client "7"/],
  ['{"name":"a.example","time":"yesterday"}', /^1: invalid time "yesterday"/],
  ['{"name":"a.example","count":0}', /^1: invalid count "0"/],
])('%s is reported, and the other lines are read', (line, reason) => {
  const [good, bad] = read(`${line}\n\n# a remark\r\nwww.example.org A\n`)
  expect(good).toBe('4 www.example.org. A - 127.0.0.1 - 1')
  expect(bad).toMatch(reason)
})

test.each([
  ['name,count\na.example,"1,200"', 1200],
  ['name,count\na.example,1200.0', 1200],
  ['name,count\na.example,1.505E+02', 150.5],
  ['sep=;\nname;count\n;\na.example;1.200,0', 1200],
  ['\tQuery name\tCount\n0\ta.example\t1,200', 1200],
  ['name,note,count\na.example,"a; ""b"", c",7', 7],
  ['a.example\t\tA', 1],
  ['{"name":"a.example","count":"1200"}', 1200],
])('%j is one query with the count %d', (text, count) => {
  expect(read(text)).toEqual([`${text.split('\n').length} a.example. A - 127.0.0.1 - ${count}`])
})

test.each([
  ['name,count\na.example,1.200', '2: invalid count "1.200": it may mean 1.2 or 1200'],
  ['name;count\na.example;1,200', '2: invalid count "1,200": it may mean 1200 or 1.2'],
  ['name,count\n#N/A,900', '2: invalid name "#N/A"'],
  ['name,count,\na.example,1,200', '2: 3 cells, but the header has 2'],
  ['name,count\na.example,n/a', '2: invalid count "n/a": expected a number'],
  ['name,count\na.example,1,200', '2: 3 cells, but the header has 2'],
  ['name,type,count\nTotal,,1200', '2: a row of totals'],
  ['```csv', '1: invalid name'],
])('%j is refused with its cause', (text, reason) => {
  expect(read(text)).toEqual([expect.stringContaining(reason)])
})

test('any name and type that a server logs is read', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ minLength: 1 }), fc.nat(65_535), (label, qtype) => {
      const line = { name: formatName(Uint8Array.of(label.length, ...label, 0)), type: formatRtype(qtype) }
      expect(readQueryLog(JSON.stringify(line))).toMatchObject({ queries: [{ qtype }], bad: [] })
    }),
  )
})

test('any text is read without an error, and each line is a query, bad, or nothing', async () => {
  const anyLine = fc.oneof(
    fc.string(),
    fc.json(),
    fc.constantFrom('www.example.org A 192.0.2.1', '{"name":"a.example"}', '', '#'),
    fc.object().map((value) => JSON.stringify({ name: 'a.example', ...value })),
  )
  await fc.assert(
    fc.property(fc.array(anyLine, { maxLength: 8 }), (lines) => {
      const { queries, bad } = readQueryLog(lines.join('\n'))
      // A JSON array may have several entries on a line, and may never end.
      const arrayAt = lines.findIndex((line) => line.trimStart().startsWith('['))
      const numbers = [...queries, ...bad].map(({ line }) => line).filter((line) => arrayAt < 0 || line <= arrayAt)
      expect(new Set(numbers).size).toBe(numbers.length)
    }),
  )
})

test('a name with octets that were not UTF-8 is refused with the cause', () => {
  expect(read('b\ufffdro.example.org A')).toEqual([
    expect.stringMatching(/^1: invalid name .* save the file as UTF-8$/),
  ])
})
