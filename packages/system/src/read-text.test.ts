import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import fc from 'fast-check'
import { readSecret, readText, streamLines } from './read-text.ts'
import { anySaving, save } from './testing/saved-forms.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-text-'))
afterAll(() => rmSync(folder, { recursive: true }))

function written(content, name = 'file') {
  writeFileSync(join(folder, name), content)
  return join(folder, name)
}

async function linesOf(path) {
  const all = []
  for await (const lines of streamLines(path)) all.push(...lines)
  return all
}

test('a text is the same, read whole or in pieces, however it was saved', async () => {
  const line = fc.stringMatching(/^[a-z]{2}[a-z :ü€]{0,20}$/)
  await fc.assert(
    fc.asyncProperty(fc.array(line, { minLength: 1 }), anySaving, async (lines, saving) => {
      const path = written(save(`${lines.join('\n')}\n`, saving))
      const expected = saving.hasLastBreak ? [...lines, ''] : lines
      expect(readText(path).split('\n')).toEqual(expected)
      expect(await linesOf(path)).toEqual(expected)
    }),
  )
})

test('a line break that two pieces share counts once', async () => {
  const lines = await linesOf(written(`${'a'.repeat(65_535)}\r\nb`))
  expect(lines.map(({ length }) => length)).toEqual([8192, 1])
})

test('Windows-1252 is read, and spaces in quotes stay', () => {
  expect(readText(written(Buffer.from('B\xfcro\xa0"a\xa0b" \x80', 'latin1')))).toBe('Büro "a\u00a0b" €')
})

test('a secret loses its mark and its line break, and nothing else', () => {
  expect(readSecret(written('\ufeff se\u00a0same \r\n'))).toBe(' se\u00a0same ')
  expect(readSecret(written(Buffer.from('\ufeffsesame\r\n', 'utf16le')))).toBe('sesame')
})

test.each([
  [Buffer.from('fffe000061000000', 'hex'), 'it is UTF-32'],
  [gzipSync('text'), 'compressed with gzip'],
  [Buffer.from('504b030414', 'hex'), 'an Office document'],
  [Buffer.from('abc\0def'), 'it is not text'],
])('a file that is no text is refused with the cause', (octets, why) => {
  expect(() => readText(written(octets))).toThrow(why)
})

test('a file without an end is refused at the limit', () => {
  expect(() => readText('/dev/zero', 1 << 20)).toThrow('more than the 1 MiB')
})

test('a log may be packed if its name says so', async () => {
  expect(await linesOf(written(gzipSync('a\nb'), 'log.gz'))).toEqual(['a', 'b'])
  await expect(linesOf(written(gzipSync('a')))).rejects.toThrow('compressed with gzip')
})
