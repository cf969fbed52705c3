import type { Fleet } from '@windrose/fleet'
import { LoadGatherer } from './load-history.ts'

const MINUTE = 60_000

test('each step ends with a line that has the answers a second and the mean load of each site', () => {
  const gatherer = new LoadGatherer()
  let load = 0
  const fleet = { capacity: { sites: () => [{ site: 'fra', load }] } } as unknown as Fleet
  const poll = (minute: number, answers: number, present: number) => {
    load = present
    const pools = [
      { service: 'web', site: 'fra', answers },
      { service: 'api', site: 'fra', answers: 60 },
    ]
    return gatherer.poll(() => ({ pools, moved: [] }), fleet, 10 * 5 * MINUTE + minute * MINUTE)
  }
  expect([poll(0, 0, 100), poll(1, 500, 200), poll(4, 900, 300)]).toEqual([undefined, undefined, undefined])
  expect(poll(5, 1500, 900)).toEqual({ kind: 'load', at: 50 * MINUTE, answers: { fra: 5 }, load: { fra: 200 } })
  expect(poll(10, 1500, 0)).toMatchObject({ at: 55 * MINUTE, answers: { fra: 0 }, load: { fra: 900 } })
})
