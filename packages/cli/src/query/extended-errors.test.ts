import { extendedErrorsOf, formatExtendedError } from './extended-errors.ts'

test.each([
  [15, '\0\x14', ['; EDE 20 (Not Authoritative)']],
  [15, '\x01\0why\0', ['; EDE 256: why']],
  [15, '\0\0a\n\x1bb', [expect.stringMatching(/^; EDE 0 \(Other\): a\P{Cc}*$/u)]],
  [15, '\0', []],
  [10, '\0\x14', []],
])('option %d with %j is printed only if it is an extended error', (code, text, lines) => {
  const edns = { options: [{ code, data: Buffer.from(text) }] }
  expect(extendedErrorsOf({ edns }).map(formatExtendedError)).toEqual(lines)
})
