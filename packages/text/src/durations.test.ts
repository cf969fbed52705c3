import fc from 'fast-check'
import { formatAge, formatDuration, formatRoughDuration, formatSpan, readDuration } from './durations.ts'

describe('a duration', () => {
  test.each([
    ['500ms', 500],
    ['5s', 5_000],
    ['2m', 120_000],
    ['1h30m', 5_400_000],
    ['1d', 86_400_000],
    ['1d2h3m4s5ms', 93_784_005],
    ['0s', 0],
    ['90m', 5_400_000],
    ['1m500ms', 60_500],
  ])('%s is %d milliseconds', (text, durationMs) => {
    expect(readDuration(text)).toBe(durationMs)
  })

  test.each(['', '5', '5 s', '-5s', '0.5s', '1e3s', 's', 'ms', '1s1s', '30m1h', '5S', '5sec', '1w', '12345678901s'])(
    '%p is not a duration',
    (text) => {
      expect(readDuration(text)).toBeUndefined()
    },
  )

  test('printing and reading a duration does not change it', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 1e14 }), (durationMs) => {
        expect(readDuration(formatDuration(durationMs))).toBe(durationMs)
      }),
    )
  })
})

test.each([
  [0, '0 s'],
  [119_400, '119 s'],
  [119_600, '2 min'],
  [170_000, '3 min'],
  [7_200_000, '2 h'],
  [172_800_000, '2 d'],
])('a span of %i ms is printed as %s', (ms, text) => {
  expect(formatSpan(ms)).toBe(text)
})

test.each([
  [-5_000, '0 s'],
  [11_600, '12 s'],
  [119_600, '2 min'],
  [170_000, '2 min'],
  [172_799_000, '47 h'],
])('an age of %i ms is printed as %s', (ms, text) => {
  expect(formatAge(ms)).toBe(text)
})

test.each([
  [-5_000, '0 s'],
  [89_000, '89 s'],
  [90_000, '2 min'],
  [5_400_000, '2 h'],
  [172_800_000, '2 days'],
])('a duration of %i ms is printed roughly as %s', (ms, text) => {
  expect(formatRoughDuration(ms)).toBe(text)
})
