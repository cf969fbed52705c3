import { CounterRates } from './counter-rates.ts'
import { readLoadFigure } from './read-load-figure.ts'

function readings(type: string, name: string, values: number[]) {
  const rates = new CounterRates()
  return values.map((value, i) => {
    const body = Buffer.from(`# TYPE ${type}\n${name} ${value}\n`)
    const load = readLoadFigure({ in: 'metric', name, labels: {} }, { header: () => undefined, body, isCut: false })
    const converted = rates.convert(
      'id',
      { outcome: 'success', reason: '', degraded: false, durationMs: 1, load },
      i * 2000,
    )
    return 'figure' in converted.load ? converted.load.figure : 'none'
  })
}

test.each([
  ['requests_total counter', 'requests_total'],
  ['requests counter', 'requests_total'],
  ['seconds histogram', 'seconds_count'],
  ['seconds summary', 'seconds_sum'],
])('with the type "%s", the load of %s is its rate, and unknown at the start and after a reset', (type, name) => {
  expect(readings(type, name, [9000, 9100, 9100, 10, 30])).toEqual(['none', 50, 0, 'none', 10])
})

test.each([
  ['sessions_total gauge', 'sessions_total'],
  ['sessions_opened counter', 'sessions'],
  ['seconds summary', 'seconds'],
])('with the type "%s", the load of %s is its value', (type, name) => {
  expect(readings(type, name, [9000, 10])).toEqual([9000, 10])
})
