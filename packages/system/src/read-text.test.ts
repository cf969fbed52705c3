import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import fc from 'fast-check'
import { readSecret, readText, streamLines } from './read-text.ts'
import { anySaving, SPOILINGS, save } from './testing/saved-forms.ts'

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
    fc.property(fc.array(line, { minLength: 1 }), anySaving, async (lines, saving) => {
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

test('octets that are not UTF-8 do no harm in a comment, and are refused in a value with their place', () => {
  const latin1 = (text: string): string => written(Buffer.from(text, 'latin1'))
  expect(readText(latin1('# B\xfcro\na: b ; K\xf6ln\n'))).toContain('a: b')
  expect(() => readText(latin1('# B\xfcro\na: K\xf6ln\n'))).toThrow(
    'line 2, column 5: this is not UTF-8 text: save the file as UTF-8',
  )
})

test('what stands around the blocks of a PEM file is a comment', () => {
  const pem = (body: string): string =>
    written(Buffer.from(`friendlyName: B\xfcro\n-----BEGIN X-----\n${body}\n-----END X-----\n`, 'latin1'))
  for (const read of [readText, readSecret]) {
    expect(read(pem('abc'))).toContain('abc')
    expect(() => read(pem('a\xfcc'))).toThrow('line 3, column 2')
  }
})

test.each([
  ['Windows-1252', Buffer.from('s\xe9same', 'latin1')],
  ['Windows-1252 after what would start a comment', Buffer.from('#s\xe9same', 'latin1')],
  ['UTF-16 without a mark', Buffer.from('sesame', 'utf16le')],
])('a secret in %s is refused, and not quoted', (_, octets) => {
  expect(() => readSecret(written(octets))).toThrow(
    /^line 1, column \d: this is not UTF-8 text: save the file as UTF-8(?!.*same)/,
  )
})

test('a secret loses its mark and its line break, and nothing else', () => {
  expect(readSecret(written('\ufeff se\u00a0same \r\n'))).toBe(' se\u00a0same ')
  expect(readSecret(written(Buffer.from('\ufeffsesame\r\n', 'utf16le')))).toBe('sesame')
})

test.each(SPOILINGS)('a text with %s is refused with the cause', (_, spoil, cause) => {
  expect(() => readText(written(spoil('# keys\na: b\n')))).toThrow(cause)
})

test('a file without an end is refused at the limit', () => {
  expect(() => readText('/dev/zero', 1 << 20)).toThrow('more than the 1 MiB')
})

test('a log may be packed if its name says so', async () => {
  expect(await linesOf(written(gzipSync('a\nb'), 'log.gz'))).toEqual(['a', 'b'])
  await expect(linesOf(written(gzipSync('a')))).rejects.toThrow('if it is compressed')
})
