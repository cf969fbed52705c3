import assert from 'node:assert/strict'
import { CommandFailure } from '@windrose/terminal'
import fc from 'fast-check'
import { formatReportDay, readRange } from './availability-range.ts'

const NOW = Date.parse('2028-03-09T12:00:00Z')
const read = (options) => readRange({ since: '30d', ...options }, NOW)

test.each([
  [{ month: '2028-02' }, '2028-02-01', '2028-03-01'],
  [{ month: '2027-12' }, '2027-12-01', '2028-01-01'],
  [{ month: '2028-03' }, '2028-03-01', '2028-04-01'],
  [{ from: '2028-02-29', to: '2028-02-29' }, '2028-02-29', '2028-03-01'],
  [{ from: '2028-03-09' }, '2028-03-09', undefined],
])('%j lasts from %s until before %s', (options, from, to) => {
  expect(read(options)).toEqual({ from: Date.parse(from), to: to && Date.parse(to) })
})

test('a report begins later if the first days of its month have expired, and a note says so', () => {
  const note = 'servers keep 400 days, from 2027-02-04 on, so the report begins there'
  expect(read({ month: '2027-02' })).toEqual({ from: Date.parse('2027-02-04'), to: Date.parse('2027-03-01'), note })
})

test.each([
  [{ month: 'March' }, '--month March: expected a month such as 2026-03'],
  [{ month: '2028-03-01' }, '--month 2028-03-01: expected a month such as 2026-03'],
  [{ month: '2027-13' }, '--month 2027-13: the calendar does not have this; expected a month such as 2026-03'],
  [{ month: '2028-04' }, '--month 2028-04: this is in the future; in UTC, today is 2028-03-09'],
  [{ month: '2027-01' }, '--month 2027-01: this is too long ago; servers keep 400 days, from 2027-02-04 on'],
  [{ from: '03/04/2027' }, '--from 03/04/2027: expected a date such as 2026-03-01'],
  [{ from: '2028-03-01T08:00Z' }, '--from 2028-03-01T08:00Z: expected a date'],
  [{ from: '2028-03-10' }, '--from 2028-03-10: this is in the future'],
  [{ from: '2027-02-01', to: '2027-02-29' }, '--to 2027-02-29: the calendar does not have this'],
  [{ from: '2027-02-01', to: '2027-02-03' }, '--to 2027-02-03: this is too long ago'],
  [{ from: '2028-03-02', to: '2028-03-01' }, '--to 2028-03-01: this is before --from 2028-03-02; swap the two dates'],
  [{ to: '2028-03-01' }, '--to 2028-03-01: add the first day with --from'],
  [{ since: '2028-03-01' }, 'for a date use --from, and for a month --month'],
])('%j is refused: %s', (options, message) => {
  expect(() => read(options)).toThrow(message)
})

test('any text is refused, or begins on the day that it names', async () => {
  const text = fc.oneof(fc.string(), fc.stringMatching(/^(202[78]|\d{4})-[01]\d(-[0-3]\d)?$/))
  await fc.assert(
    fc.property(fc.constantFrom('month', 'from'), text, (option, given) => {
      try {
        const { from, note } = read({ [option]: given })
        assert.ok(note !== undefined || (formatReportDay(from).startsWith(given) && from % 86_400_000 === 0))
      } catch (error) {
        if (!(error instanceof CommandFailure)) throw error
      }
    }),
  )
})
