import fc from 'fast-check'
import { fillSites, findHeadroom } from './fill-sites.ts'

const SITES = 5
const anyLimits = fc.array(
  fc.oneof({ weight: 9, arbitrary: fc.integer({ min: 1, max: 100 }) }, fc.constant(Number.POSITIVE_INFINITY)),
  { minLength: SITES, maxLength: SITES },
)
const anyDemands = fc.array(
  fc.record({ load: fc.nat(100), sites: fc.uniqueArray(fc.nat(SITES - 1), { minLength: 1, maxLength: 3 }) }),
)

const sum = (numbers) => numbers.reduce((all, number) => all + number, 0)

/** Hall's condition, for every set of sites: its limits, over the load that can go nowhere else. */
function headroomByBruteForce(limits, demands) {
  const factors = Array.from({ length: 2 ** SITES - 1 }, (_, i) => {
    const has = (site) => ((i + 1) >> site) & 1
    const load = sum(demands.filter(({ sites }) => sites.every(has)).map((demand) => demand.load))
    return sum(limits.filter((_, site) => has(site))) / load
  })
  return Math.min(...factors)
}

test('load spills to the next site of its demand, and pushes other load on from there', () => {
  const demands = [
    { load: 15, sites: [0, 1] },
    { load: 10, sites: [1, 2] },
  ]
  expect(fillSites([10, 10, 10], demands)).toEqual({ loads: [10, 10, 5], bottlenecks: [] })
  expect(fillSites([10, 10, 1, 1], demands).bottlenecks).toEqual([{ sites: [0, 1, 2], load: 25, limit: 21 }])
})

test('sites stay over their limits exactly if no distribution fits, and no load is lost', async () => {
  await fc.assert(
    fc.property(anyLimits, anyDemands, (limits, demands) => {
      const { loads, bottlenecks } = fillSites(limits, demands)
      expect(sum(loads)).toBe(sum(demands.map(({ load }) => load)))
      expect(bottlenecks.length > 0).toBe(headroomByBruteForce(limits, demands) < 1)
      for (const { sites, load } of bottlenecks) {
        const caught = demands.filter((demand) => demand.sites.every((site) => sites.includes(site)))
        expect(load).toBe(sum(caught.map((demand) => demand.load)))
      }
    }),
    { numRuns: 1000 },
  )
})

test('the headroom is that of the tightest set of sites', async () => {
  await fc.assert(
    fc.property(anyLimits, anyDemands, (limits, demands) => {
      expect(findHeadroom(limits, demands)).toBeCloseTo(headroomByBruteForce(limits, demands), 8)
    }),
    { numRuns: 1000 },
  )
})
