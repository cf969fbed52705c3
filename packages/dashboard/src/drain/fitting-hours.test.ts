import type { LoadHistoryBody } from '@windrose/api'
import { fittingHours, nextFit } from './fitting-hours.ts'

test('a drain fits in the hours when the other sites had room for its load on the worst day', () => {
  const day = (busy: number): number[] => Array.from({ length: 24 }, (_, hour) => (hour >= 8 && hour < 20 ? busy : 20))
  const history = {
    from: '2026-12-16T00:00:00Z',
    stepSeconds: 3600,
    sites: [
      { site: 'fra', load: [...day(80), null] },
      { site: 'iad', load: [...day(70), 0] },
      { site: 'sin', load: [...day(10), 0] },
    ],
  } as unknown as LoadHistoryBody
  const load = (site: string, before: number, after: number) => ({ site, before, after, limit: 100, unit: 'queries' })
  const hours = fittingHours(history, [load('fra', 40, 0), load('iad', 30, 50), load('sin', 10, 30)], 'fra')
  expect([hours[7], hours[8], hours[19], hours[20]]).toEqual([0.3, 1.1, 1.1, 0.3])
  expect(nextFit(hours, Date.UTC(2026, 11, 17, 12, 5))).toBe(Date.UTC(2026, 11, 17, 20))
  expect(nextFit([], 0)).toBeUndefined()
})
