import { findUndecoded, findUnreadable, formatUnreadable, lineComments } from './unreadable.ts'

const withoutComments = lineComments(/;/)

test.each([
  ['a\nb \ufffd', 'line 2, column 3: this is not UTF-8 text'],
  ['a "b;\ufffd"', 'line 1, column 6: this is not UTF-8 text'],
  ['a\\;\ufffd', 'line 1, column 4: this is not UTF-8 text'],
  ['; x\n"a"\u00a0b', 'line 2, column 4: a no-break space (U+00A0): replace it'],
  ['a 5"\u2009b', 'line 1, column 5: a typographic space (U+2009): replace it'],
  ['a\u200b', 'line 1, column 2: an invisible character (U+200B): delete it'],
])('%j is unreadable, with the place and the cause', (text, message) => {
  expect(formatUnreadable(findUnreadable(text, withoutComments)!)).toContain(message)
})

test.each(['Büro €', 'a ; \ufffd\u00a0', '"a\\"\u00a0b"'])('%j is readable', (text) => {
  expect(findUnreadable(text, withoutComments)).toBeUndefined()
})

test('only a file with a NUL is suspected of being an archive', () => {
  expect(findUndecoded('\ufffd')!.hint).toBe('save the file as UTF-8')
  expect(findUndecoded('\ufffd\n\0')!.hint).toContain('if it is compressed')
})

test('a line with a million quotes that do not close takes linear time', () => {
  expect(findUnreadable(`"${'\\"'.repeat(1_000_000)}\u00a0`, withoutComments)).toMatchObject({ column: 2_000_002 })
})
