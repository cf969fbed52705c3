import { capture } from '../../terminal/src/testing/capture.ts'
import { run } from './run.ts'
import { formatTimeHere, formatUtcTime, readMoment, readStart } from './times.ts'

const TIME = '2026-03-09T11:19:40.000Z'

test('a time names its zone, and can be pasted into an option', () => {
  expect(formatUtcTime(TIME)).toBe('2026-03-09 11:19:40 UTC')
  expect(readMoment(formatUtcTime(TIME), new Date())).toBe(TIME)
})

test('the time of a drain is also shown in local time, unless that is UTC', () => {
  expect(formatTimeHere(TIME, 0)).toBe('2026-03-09 11:19:40 UTC')
  expect(formatTimeHere(TIME, -330)).toBe('2026-03-09 11:19:40 UTC (16:49 local time)')
})

const NOW = new Date(2026, 2, 1, 14, 10)

test.each([
  ['22:30', new Date(2026, 2, 1, 22, 30)],
  ['9:00', new Date(2026, 2, 2, 9)],
  ['14:10', new Date(2026, 2, 2, 14, 10)],
  ['2026-03-04T08:00', new Date(2026, 2, 4, 8)],
  ['2026-03-04T08:00Z', new Date(Date.UTC(2026, 2, 4, 8))],
])('%s is read as the next time of day in the local time zone, or as its date', (text, time) => {
  expect(readMoment(text, NOW)).toBe(time.toISOString())
})

test('a start in the current minute means now, and one in the minute before means tomorrow', () => {
  const now = new Date('2026-03-01T13:10:40Z')
  expect(['14:10 Europe/Berlin', '13:09Z', '13:11Z'].map((text) => readStart(text, now))).toEqual([
    undefined,
    '2026-03-02T13:09:00.000Z',
    '2026-03-01T13:11:00.000Z',
  ])
})

test('for the past, a time of day is the last one', () => {
  expect(readMoment('22:30', NOW, 'past')).toBe(new Date(2026, 1, 28, 22, 30).toISOString())
  expect(readMoment('9:00', NOW, 'past')).toBe(new Date(2026, 2, 1, 9).toISOString())
})

test.each(['2230', 'tonight', ''])('"%s" is refused with an example', (text) => {
  expect(() => readMoment(text, NOW)).toThrow(`invalid time "${text}": expected one such as 22:30`)
})

test.each([
  ['drain fra --reason x', '--for'],
  ['acme present a b', '--for'],
  ['history', '--since'],
  ['geo update', '--every'],
])('%s asks for the missing unit of %s, and refuses what is not a duration', async (verb, option) => {
  const refusalOf = async (text: string): Promise<string> => {
    const [given, captured] = capture()
    expect(await run([...verb.split(' '), option, text, '--api', 'http://127.0.0.1:1'], given)).toBe(2)
    return captured.stderr
  }
  expect(await refusalOf('20')).toContain(`${option} 20: add a unit, such as 20m`)
  expect(await refusalOf('soon')).toContain(`${option} soon: expected a duration such as 30m, 2h or 1d`)
})
