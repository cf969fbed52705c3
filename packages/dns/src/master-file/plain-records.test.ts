import fc from 'fast-check'
import { readName } from '../name-text.ts'
import { PlainRecords } from './plain-records.ts'
import { copyRecord, scanMasterFile } from './read-master-file.ts'

const origin = readName('example.org.')

function scan(text) {
  const records = []
  const problems = scanMasterFile({ file: 'z', text, origin }, (record) => records.push(copyRecord(record)))
  return { records, problems }
}

const of = fc.constantFrom
const long = (octets) => `${'a'.repeat(63)}.`.repeat(3) + 'b'.repeat(octets)
const name = fc.oneof(
  {
    weight: 4,
    arbitrary: of('www', 'a.b', 'Mail.Example.org.', '*._x', 'h-1', '1.2', '192.0.2.1', '192.0.2.1.', 'IN', 'A'),
  },
  of('@', '.', 'a..b', '.a', 'www.example.org', 'example.org', 'a\\.b', 'ü', '"q"', 'a'.repeat(63), 'a'.repeat(64)),
  of(long(48), long(49), `${long(61)}.`, `${long(62)}.`, `${long(63)}.${long(63)}`, `${'a'.repeat(64)}.b`),
)
const data = fc.oneof(
  of('192.0.2.1', '0.0.0.0', '255.255.255.255', '256.1.1.1', '01.1.1.1', '1.1.1', '1.1.1.1.1', '::1').map(
    (address) => `A ${address}`,
  ),
  of('2001:db8::1', '::ffff:192.0.2.1', '192.0.2.1', '::1(', '1::2::3').map((address) => `AAAA ${address}`),
  fc.tuple(of('CNAME', 'NS', 'PTR', 'ns', 'MX', 'AA', 'NSA'), name).map((words) => words.join('\t')),
)
const record = fc
  .tuple(
    fc.oneof(name, of('')),
    of(' ', '\t', '  ', ' ', ''),
    of('', '', '0 ', '300 ', '007 ', '1h ', '2147483647 ', '2147483648 ', '5'),
    of('', 'IN ', 'IN ', 'in ', 'IN IN ', 'CH ', 'IN 60 ', 'IN'),
    data,
    of('', '', '', ' ', '\r', ' ; note', ';(', ' x', ' (', ')', '\rx'),
  )
  .map((parts) => parts.join(''))
const line = fc.oneof(
  { weight: 8, arbitrary: record },
  of('', '; c', '$TTL 60', '$ORIGIN sub', '$ORIGIN org.', 'x TXT (', ' "a" )'),
)

test('the shortcut gives the same records, positions and problems as the reader without it', async () => {
  await fc.assert(
    fc.property(of('$TTL 5\n', '$TTL 5\n', ''), fc.array(line, { maxLength: 12 }), of('\n', ''), (head, lines, end) => {
      const text = head + lines.join('\n') + end
      const quick = scan(text)
      const off = jest.spyOn(PlainRecords.prototype, 'read').mockReturnValue(-1)
      const slow = scan(text)
      off.mockRestore()
      expect(quick).toEqual(slow)
    }),
    { numRuns: 4000 },
  )
})

test('the shortcut takes the usual lines of a large zone', () => {
  const read = jest.spyOn(PlainRecords.prototype, 'read')
  scan('$TTL 5\na A 192.0.2.1\n\t60 IN AAAA ::1 ; v6\n1.2 PTR h.example.net.\r\nb.example.org. 5 IN CNAME a\n')
  expect(read.mock.results.map(({ value }) => value >= 0)).toEqual([false, true, true, true, true])
  read.mockRestore()
})
