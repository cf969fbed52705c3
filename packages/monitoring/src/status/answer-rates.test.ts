import { AnswerRates } from './answer-rates.ts'

const MINUTE = 60_000

test('the answers a second of each minute are kept for an hour, by service and site', () => {
  const rates = new AnswerRates(0)
  const take = (minute: number, fra: number, iad: number) => {
    const pools = [
      { service: 'web', site: 'fra', answers: fra },
      { service: 'web', site: 'iad', answers: iad },
    ]
    rates.take({ pools }, minute * MINUTE)
  }
  expect(rates.of('web', 'fra')).toEqual([])
  take(1, 600, 0)
  take(2, 600, 12_000)
  // A late measurement covers two minutes.
  take(4, 606, 12_000)
  expect(rates.of('web', 'fra')).toEqual([10, 0, 0.05])
  expect(rates.of('web', 'iad')).toEqual([0, 200, 0])
  expect(rates.of('api', 'fra')).toEqual([0, 0, 0])
  for (let minute = 5; minute <= 62; minute++) take(minute, 606 + 60 * (minute - 4), 12_000)
  expect(rates.of('web', 'fra')).toEqual([0, 0.05, ...Array(58).fill(1)])
  expect(rates.of('web', 'iad')).toEqual([200, ...Array(59).fill(0)])
  take(63, 606, 12_000)
  expect(rates.of('web', 'iad')).toEqual(Array(60).fill(0))
})
