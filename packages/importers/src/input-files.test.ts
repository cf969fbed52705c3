import { mkdirSync, mkdtempSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { importFrom } from './import.ts'
import { set } from './testing/hosted-zone.ts'
import { CITY, imported } from './testing/imported.ts'

const ZONE = '@ SOA ns1 hostmaster 1 7200 1800 86400 60\n@ NS ns1\nns1 A 192.0.2.53\n'

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-included-'))
  mkdirSync(join(folder, 'inc'))
})

afterEach(() => rmSync(folder, { recursive: true }))

const findingsOf = async (texts: Readonly<Record<string, string>>): Promise<string[]> => {
  for (const [path, text] of Object.entries(texts)) writeFileSync(join(folder, path), text)
  const { findings } = await importFrom('gdnsd', folder, { databases: [CITY] })
  return findings.map(({ position, message }) =>
    `${position.file}:${position.line} ${message}`.replaceAll(`${folder}/`, ''),
  )
}

test('files that include themselves through a symbolic link are reported', async () => {
  symlinkSync('.', join(folder, 'self'))
  mkdirSync(join(folder, 'zones'))
  const texts = { config: '$include{self/config}', 'zones/example.com': `${ZONE}$INCLUDE ../self/zones/example.com\n` }
  expect(await findingsOf(texts)).toEqual([
    'config:1 cannot read self/config: it includes itself',
    'zones/example.com:4 cannot read self/zones/example.com: it includes itself',
  ])
})

test('a symbolic link to itself is reported, for a file and for a folder', async () => {
  for (const name of ['zones', 'loop']) symlinkSync(name, join(folder, name))
  expect(await findingsOf({ config: '$include{loop}' })).toEqual([
    'config:1 cannot read loop: too many levels of symbolic links',
    'zones:1 cannot read zones: too many levels of symbolic links',
  ])
})

test('files that each include the next one twice are read 10,000 times in all', async () => {
  const texts = Object.fromEntries(
    Array.from({ length: 15 }, (_, i) => [`inc/${i}`, `$include{${i + 1}} $include{${i + 1}}`]),
  )
  const findings = await findingsOf({ config: '$include{inc/0}', ...texts, 'inc/15': '' })
  expect(findings).toContainEqual(expect.stringContaining('more than 10000 files are included'))
})

test('files that include files without end are reported', async () => {
  const texts = Object.fromEntries(Array.from({ length: 20 }, (_, i) => [`inc/${i}`, `$include{${i + 1}}`]))
  expect(await findingsOf({ config: '$include{inc/0}', ...texts })).toEqual([
    'inc/15:1 cannot read inc/16: includes are nested deeper than 16',
  ])
})

test('a file of more than 64 MiB and a packed file are refused', async () => {
  writeFileSync(join(folder, 'large'), '')
  truncateSync(join(folder, 'large'), (64 << 20) + 1)
  writeFileSync(join(folder, 'packed'), Buffer.of(0x1f, 0x8b, 8, 0))
  expect(await findingsOf({ config: '$include{large}\n$include{packed}' })).toEqual([
    expect.stringMatching(/^config:1 cannot read large: it has more than the 64 MiB/),
    expect.stringMatching(/^config:2 cannot read packed: .* if it is compressed/),
  ])
})

test('the output of PowerShell, in UTF-16 with CRLF, gives the same result as UTF-8', async () => {
  const text = JSON.stringify({ ResourceRecordSets: [set('www.', 'TXT', '"Köln"')] }, null, 2)
  const saved = [text, Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le')]
  const [plain, windows] = await Promise.all(saved.map((sets) => imported('route53', { sets }, { input: 'sets' })))
  expect(windows!.files['zones/example.com.zone']).toContain('TXT "Köln"')
  expect([windows!.files, windows!.findings]).toEqual([plain!.files, plain!.findings])
})
