import { second } from '../../../messages/src/testing/incident.ts'
import { siteShares } from './site-shares.ts'

const sharesOf = (fra, iad, before?: number) => {
  const sites = Object.entries({ fra, iad }).map(([site, answers]) => ({ site, answers }))
  return Object.fromEntries(siteShares({ from: second(0), stepSeconds: 60, queries: fra, sites }, before))
}

test('the traffic of a site is its share of the latest answers, and none if they are old', () => {
  expect(sharesOf([null, 5, 1], [null, 5, 3])).toEqual({ fra: 0.25, iad: 0.75 })
  expect(sharesOf([null, 5, 0], [null, 5, 0])).toEqual({ fra: 0.5, iad: 0.5 })
  expect(sharesOf([5, 0, 0], [5, 0, 0])).toEqual({})
})

test('the traffic before an outage leaves out the minute in which it began', () => {
  expect(sharesOf([6, 3, 0], [4, 7, 10], Date.parse(second(90)))).toEqual({ fra: 0.6, iad: 0.4 })
  expect(sharesOf([6, 3, 0], [4, 7, 10], Date.parse(second(-90)))).toEqual({})
})
