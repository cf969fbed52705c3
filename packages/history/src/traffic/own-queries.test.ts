import { estimateOwnQueries } from './own-queries.ts'

/** Each minute also has 100 steered answers. The fleet can send three queries a second. */
function estimate(unsteered: number[], soa: number, { since = 0, rateMax = 3 } = {}) {
  const series = unsteered.map((queries, at) => [at, { queries: [['', queries + 100]], sites: [['fra', 100]] }])
  return estimateOwnQueries({ series, since, lists: { types: [['SOA', soa]] } }, () => 60, rateMax).map(Math.round)
}

test.each([
  ['all unsteered queries, if all asked for SOA', [35, 37, 12, 36], 120, [35, 37, 12, 36]],
  ['their steady part of a burst', [36, 5000, 36], 108, [36, 36, 36]],
  ['their steady part beside other static answers', [136, 236, 86], 108, [36, 36, 36]],
  ['little of a flood of SOA queries', [36, 90_000], 90_036, [36, 180]],
  ['nothing without SOA queries', [50, 1], 0, [0, 0]],
  ['nothing of answers that count for several sites', [-40, 36], 72, [0, 36]],
])("the fleet's own queries are %s", (_, unsteered, soa, own) => {
  expect(estimate(unsteered, soa)).toEqual(own)
})

test('steps from before the sum of the types get the rate of the later ones', () => {
  expect(estimate([90, 90, 90], 72, { since: 1 })).toEqual([36, 36, 36])
})

test('a fleet that does not check its name servers has no queries of its own', () => {
  expect(estimate([36, 36], 72, { rateMax: 0 })).toEqual([0, 0])
})
