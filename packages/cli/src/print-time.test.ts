import { readMoment } from './options/read-moment.ts'
import { printTime, printTimeHere } from './print-time.ts'

const TIME = '2026-03-09T11:19:40.000Z'

test('a time says its zone, and can be pasted into an option', () => {
  expect(printTime(TIME)).toBe('2026-03-09 11:19:40 UTC')
  expect(readMoment(printTime(TIME), new Date())).toBe(TIME)
})

test('the time of a drain is also shown in local time, unless that is UTC', () => {
  expect(printTimeHere(TIME, 0)).toBe('2026-03-09 11:19:40 UTC')
  expect(printTimeHere(TIME, -330)).toBe('2026-03-09 11:19:40 UTC (16:49 local time)')
})
