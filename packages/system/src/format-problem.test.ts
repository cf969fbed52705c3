import type { Problem } from '@windrose/text'
import { formatProblem } from './format-problem.ts'

const UNKNOWN_KEY: Problem = {
  severity: 'error',
  position: { file: 'windrose.yaml', line: 12, column: 5 },
  message: 'services.web: unknown key "polcy"',
  hint: 'did you mean "policy"?',
  sourceLine: '    polcy: nearest',
}

describe('a printed problem', () => {
  test('prints the position, the line, carets under the word, and the hint', () => {
    expect(formatProblem(UNKNOWN_KEY)).toBe(`windrose.yaml:12:5: services.web: unknown key "polcy"
    polcy: nearest
    ^^^^^
    did you mean "policy"?`)
  })

  test('marks a warning', () => {
    expect(formatProblem({ ...UNKNOWN_KEY, severity: 'warning' })).toMatch(
      /^windrose\.yaml:12:5: warning: services\.web: unknown key/,
    )
  })

  test('prints one line if there is neither a source line nor a hint', () => {
    const { severity, position } = UNKNOWN_KEY
    expect(formatProblem({ severity, position, message: 'no such file' })).toBe('windrose.yaml:12:5: no such file')
    expect(formatProblem({ severity, position, message: 'no such file', sourceLine: '  ' })).toBe(
      'windrose.yaml:12:5: no such file',
    )
  })

  test.each([
    ['a: "b c" d', 4, '^^^^^'],
    ["a: 'b c' d", 4, '^^^^^'],
    ['a: [1, 2]', 4, '^'],
    ['a: 192.0.2.1, b', 4, '^^^^^^^^^'],
    ['a: 2001:db8::1, b', 4, '^^^^^^^^^^^'],
    ['fra: { at: 5 }', 1, '^^^'],
    ['ab', 3, '^'],
    ['a: "open', 4, '^^^^^'],
  ])('a printed problem in %s at column %d has the carets %s', (sourceLine, column, carets) => {
    const printed = formatProblem({ ...UNKNOWN_KEY, sourceLine, position: { file: 'f', line: 1, column } })
    expect(printed.split('\n')[2]).toBe(`    ${' '.repeat(column - 1)}${carets}`)
  })

  test('shows the relevant part of a long line, with the carets in it', () => {
    const sourceLine = `${'a, '.repeat(500)}wrong, ${'b, '.repeat(500)}`
    const printed = formatProblem({ ...UNKNOWN_KEY, sourceLine, position: { file: 'f', line: 1, column: 1501 } })
    const [, line = '', carets = ''] = printed.split('\n')
    expect(line.length).toBeLessThanOrEqual(104)
    expect(line.slice(carets.indexOf('^'), carets.length)).toBe('wrong')
  })

  test('prints only visible characters to the terminal', () => {
    const printed = formatProblem({
      ...UNKNOWN_KEY,
      message: 'a\u001b[2Jb',
      sourceLine: '\tp\u001b]0;x\u0007: \u202ey',
      hint: '\r',
    })
    expect(printed.replaceAll('\n', '')).not.toMatch(/\p{C}/u)
  })

  test('uses colour only if asked to', () => {
    expect(formatProblem(UNKNOWN_KEY)).not.toContain('\u001b')
    expect(formatProblem(UNKNOWN_KEY, { color: true })).toContain('\u001b[31m^^^^^\u001b[39m')
  })
})
