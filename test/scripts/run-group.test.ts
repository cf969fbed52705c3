import { evaluate } from '../support/scripts.ts'

const runGroup = (isBackground: boolean, ...args: string[]) => {
  const group = { name: 'texts', files: 'packages/text/', isBackground }
  return evaluate(['run-group'], `await runGroup(${JSON.stringify(group)}, ${JSON.stringify(args)})`).stdout
}

test.each([
  ['passed', 0, 'durations'],
  ['FAILED', 1, 'missing'],
])('a group in the background that has %s gives the exit code %i and its duration', (result, code, file) => {
  const summary = expect.stringMatching(`^texts: ${result} in [\\d.]+ min, cores \\d+ % idle$`)
  expect(JSON.parse(runGroup(true, file).trim().split('\n').at(-1))).toEqual({ code, summary })
})

test('tests in the background have ten times as long as others', () => {
  const timeoutOf = (isBackground: boolean) =>
    Number(/"testTimeout": (\d+)/.exec(runGroup(isBackground, '--showConfig'))[1])
  expect(timeoutOf(true)).toBe(10 * timeoutOf(false))
})
