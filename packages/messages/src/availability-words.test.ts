import { formatAvailability, formatAvailabilityFigures, formatTimeLost } from './availability-words.ts'

test.each([
  [null, 'no data'],
  [0, '0.00 %'],
  [0.57, '57.00 %'],
  [0.998_999, '99.89 %'],
  [0.999_95, '99.995 %'],
  [1 - 1e-15, '99.999 %'],
  [1, '100 %'],
])('an availability of %p is printed as %p, never rounded up', (availability, text) => {
  expect(formatAvailability(availability)).toBe(text)
})

test.each([
  [0, '0 s'],
  [0.001, '< 1 s'],
  [59.6, '1 min'],
  [252, '4 min 12 s'],
  [3601, '1 h'],
  [97_300, '1 d 3 h'],
])('%p seconds are printed as %p', (seconds, text) => {
  expect(formatTimeLost(seconds)).toBe(text)
})

test('the last resort, announced outages and time without data are named apart from the figure', () => {
  const nothing = { availability: null, lostSeconds: 0, lastResortSeconds: 0, announcedSeconds: 0, noDataSeconds: 300 }
  expect(formatAvailabilityFigures(nothing)).toBe('no data')
  expect(formatAvailabilityFigures({ ...nothing, lastResortSeconds: 60 })).toBe(
    'last resort for 1 min, no data for 5 min',
  )
  expect(formatAvailabilityFigures({ ...nothing, availability: 0.9995, lostSeconds: 43, announcedSeconds: 3600 })).toBe(
    '99.95 %, 43 s lost, announced outage for 1 h, no data for 5 min',
  )
})
