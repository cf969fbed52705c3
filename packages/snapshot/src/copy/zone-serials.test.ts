import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Name, readMasterFile, readName } from '@windrose/dns'
import { realDisk } from '@windrose/system'
import { hashCopy, type NumberedContent, readSerials, serialFor, serialsFile } from './zone-serials.ts'

const NOW = 1_800_000_030
const DAY = 86_400
const at = (hash: string, serial: number): NumberedContent => ({ hash, serial })

test.each<[string, string, NumberedContent | undefined, NumberedContent[], number]>([
  ['the present second for the first content', 'a', undefined, [], NOW],
  ['the present second for new content', 'b', at('a', NOW - 5), [], NOW],
  ['one higher for a second change within a second', 'b', at('a', NOW), [], NOW + 1],
  ['unchanged for the same content', 'a', at('a', 7), [], 7],
  ['that of another server with the same content', 'b', at('a', 7), [at('b', 9)], 9],
  ['the highest that any server has for the same content', 'a', at('a', 7), [at('a', 9)], 9],
  ['unchanged while other servers already have new content', 'a', at('a', 7), [at('b', 9)], 7],
  ['a new one if this server gave that of another server to other content', 'b', at('a', 7), [at('b', 7)], NOW],
  ['the one that the content had elsewhere, for a server that lags', 'b', at('a', 7), [at('b', 8), at('c', 9)], 8],
  ['higher than those of other servers', 'c', at('a', 7), [at('b', NOW + 5)], NOW + 6],
  ['a new one when the content changes back', 'a', at('b', NOW + 5), [at('a', 7)], NOW + 6],
  ['higher for new content, even if the clock was set back', 'b', at('a', NOW + DAY), [], NOW + DAY + 1],
])('a serial is %s', (_, hash, own, others, serial) => {
  expect(serialFor(hash, own && { own, others }, NOW)).toBe(serial)
})

test('content that was overtaken gets a new serial, unless another server has given it one already', () => {
  const known = { own: at('a', 7), others: [at('b', 9)], isOvertaken: true }
  expect(serialFor('a', known, NOW)).toBe(NOW)
  expect(serialFor('a', { ...known, others: [at('b', 9), at('a', 10)] }, NOW)).toBe(10)
})

const apex = readName('example.org.') as Name
const zoneOf = (text: string) => readMasterFile({ file: 'zone', text: `$TTL 300\n${text}`, origin: apex }).records
const ZONE = zoneOf('@ SOA ns hostmaster 1 2 3 4 5\na A 192.0.2.1\nb A 192.0.2.2')

test('the hash of a copy does not depend on the order of its records or on the serial', () => {
  const other = zoneOf('b A 192.0.2.2\nA A 192.0.2.1\n@ SOA ns hostmaster 9 2 3 4 5')
  expect(hashCopy(other, false, NOW)).toBe(hashCopy(ZONE, false, NOW))
  expect(hashCopy(ZONE, false, NOW + DAY)).toBe(hashCopy(ZONE, false, NOW))
})

test.each(['a A 192.0.2.3', 'a 60 A 192.0.2.1', 'c A 192.0.2.1', 'a AAAA 2001:db8::1'])(
  'a copy with %s has another hash',
  (line) => {
    expect(hashCopy(zoneOf(`@ SOA ns hostmaster 1 2 3 4 5\n${line}\nb A 192.0.2.2`), false, NOW)).not.toBe(
      hashCopy(ZONE, false, NOW),
    )
  },
)

test('a signed copy has another hash every day, because its signatures expire', () => {
  expect(hashCopy(ZONE, true, NOW + DAY)).not.toBe(hashCopy(ZONE, true, NOW))
})

test('damaged entries in the file of serials are ignored', () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-serials-'))
  mkdirSync(join(folder, 'zones'))
  const readAs = (text: string) => {
    writeFileSync(serialsFile(folder), text)
    return readSerials(realDisk, folder, NOW)
  }
  const good = { own: at('a', 5), others: [at('b', 6)] }
  expect(readAs(JSON.stringify({ 'a.': good }))).toEqual({ 'a.': good })
  const far = at('c', NOW + 31 * DAY)
  expect(readAs(JSON.stringify({ 'a.': { own: at('a', 5), others: [far, null, 7] }, 'b.': { own: far } }))).toEqual({
    'a.': { own: at('a', 5), others: [] },
  })
  for (const text of ['', 'null', '[]', '7', '{"a.":null}', '{"a.":{}}', '{"a.":{"own":[]}}'])
    expect(readAs(text)).toEqual({})
  rmSync(folder, { recursive: true })
})
