import fc from 'fast-check'
import { formatColumns, paint, print, printJson, printNote, withForeignTexts } from './output.ts'

function captured(write: () => void): string {
  const texts: string[] = []
  const spies = [process.stdout, process.stderr].map((stream) =>
    jest.spyOn(stream, 'write').mockImplementation((text) => texts.push(String(text)) > 0),
  )
  try {
    write()
  } finally {
    for (const spy of spies) spy.mockRestore()
  }
  return texts.join('')
}

const ODD = 'a\u001b[31m\u009b\r\nFORGED\u202e\u2028'
const SHOWN = 'a\\u001b[31m\\u009b\\u000d\\nFORGED\\u202e\\u2028'

test('escapes, line breaks and marks of direction in the texts of others are shown as text', () => {
  const { name } = withForeignTexts({ name: ODD })
  expect(captured(() => print(`by ${name}\nnext`))).toBe(`by ${SHOWN}\nnext\n`)
  expect(captured(() => printNote(name))).toBe(`${SHOWN}\n`)
  expect(captured(() => print(formatColumns(['NAME', 'X'], [[ODD, 'x']])))).toBe(
    `${'NAME'.padEnd(SHOWN.length)}  X\n${SHOWN}  x\n`,
  )
})

test('on a terminal our own colours stay, and those in the text do not', () => {
  const { isTTY } = process.stdout
  Object.assign(process.stdout, { isTTY: true })
  process.env['FORCE_COLOR'] = '1'
  try {
    const shown = captured(() => print(paint('red', '$&\u001b[32m')))
    expect(shown.replace('\u001b[31m', '').replace('\u001b[39m', '')).toBe('$&\\u001b[32m\n')
  } finally {
    Object.assign(process.stdout, { isTTY })
    delete process.env['FORCE_COLOR']
  }
})

test('JSON has no raw control character, and a program reads the original text from it', async () => {
  const text = fc.string({
    unit: fc.oneof(fc.constantFrom(...ODD, '\\', '"'), fc.string({ unit: 'binary', maxLength: 1 })),
  })
  await fc.assert(
    fc.property(text, (drawn) => {
      const shown = captured(() => printJson(withForeignTexts([drawn])))
      expect(shown.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\p{Bidi_Control}]/u)
      expect(JSON.parse(shown)).toEqual([drawn])
    }),
  )
})
