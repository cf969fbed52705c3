import { listDependants } from '@windrose/guarantees'
import { decide, isAllDown, UNPLACED, wholeAnswer } from '@windrose/steering'
import { anyClient, anyFixture, anyShares, fixture, placedAt } from '@windrose/steering/testing/fixtures'
import fc from 'fast-check'
import { readAnswers } from './read-answers.ts'

/** `failing` and `unknown` are rows of the table. All others pass their probes. */
function read({ service, health }, failing, { classes = [UNPLACED], unknown = [], shares = undefined } = {}) {
  const endpoints = []
  for (const pool of service.pools) for (const { index } of pool.endpoints) endpoints[index] = { site: pool.site }
  const index = { configuration: { endpoints }, table: { health, shares }, maps: [{ classes }] }
  const of = (row) => (failing.includes(row) ? { wasReached: true } : unknown.includes(row) ? 'unknown' : 'passes')
  return readAnswers({ ...service, clientMap: 0 }, index, {
    of,
    isPassive: () => false,
    isSound: (row) => of(row) === 'passes',
  })
}

const FAILOVER = { steps: [{ kind: 'failover', tiers: [[0], [1]], trickle: 0 }], answers: 1 }

test.each([
  ['a failover that worked', [['D'], ['U']], [0], {}, 'passing', 0],
  ['a verdict that is wrong', [['U'], ['U']], [0], {}, 'failing', 1],
  ['an endpoint that is forced up', [['!U'], ['U']], [0], {}, 'failing', 1],
  ['a drained last pool', [['~D'], []], [0], {}, 'failing', 1],
  ['half of the answers', [['U', 'U'], []], [0], {}, 'passing', 0.5],
  ['most answers', [['U w3', 'U'], []], [0], {}, 'failing', 0.75],
  ['answers with a working address beside', [['U', 'U', 'U'], []], [0, 1], { answers: 3 }, 'passing', 0],
  ['a refusal although the probes pass', [['D'], ['D']], [], { onAllDown: 'nodata' }, 'failing', 1],
  ['endpoints that are all forced down', [['!D'], ['!D']], [0, 1], {}, 'withheld', 0],
  ['empty pools', [[], []], [], {}, 'removed', 0],
])('the alarm reads %s', (_, [fra, iad], failing, settings, state, failingShare) => {
  const reading = read(fixture({ fra, iad }, { ...FAILOVER, ...settings }), failing)
  expect(reading).toMatchObject({ groups: [{ state }], failingShare })
})

test('an address without a result neither fails nor passes, and is read again', () => {
  const reading = read(fixture({ fra: ['?'], iad: ['D'] }, FAILOVER), [1], { unknown: [0] })
  expect(reading).toMatchObject({ groups: [{ state: 'unknown' }], failing: [], isStable: false })
})

test('the clients of a dead site are found if only some of them go on to a failing one', () => {
  const classes = [placedAt(0, 1, 2), placedAt(0, 2, 1)]
  const nearest = fixture({ fra: ['D'], iad: ['U'], sin: ['!U'] }, { steps: [{ kind: 'nearest' }] })
  expect(read(nearest, [0, 2], { classes })).toMatchObject({ groups: [{ state: 'failing' }], failingShare: 0.5 })
  expect(read(nearest, [0, 2], { classes: [classes[0]] })).toMatchObject({ failing: [], isStable: true })
})

test('the share of failing answers is the same as with a decision for every class', async () => {
  const fixtures = anyFixture(['nearest', 'geo', 'failover', 'latency'])
  const orders = fc.array(fc.uniqueArray(fc.nat(6), { maxLength: 4 }), { minLength: 8, maxLength: 20 })
  await fc.assert(
    fc.property(
      fixtures,
      anyClient,
      orders,
      fc.array(fc.nat(12)),
      anyShares,
      (fixture, client, all, failing, shares) => {
        const classes = all.map((sites) => ({ ...client, sites }))
        const shareOf = ({ variants, basis }) =>
          variants
            .filter(({ endpoints }) => endpoints.length > 0)
            .filter((variant) => wholeAnswer(variant).every(({ index }) => failing.includes(index)))
            .reduce(
              (sum, { share }) => sum + share,
              Number(variants.length === 0 && isAllDown(basis) && fixture.service.onAllDown !== 'serve_all'),
            )
        const exact = listDependants(fixture.service, classes).flatMap(({ families, clients }) =>
          families.flatMap((family) =>
            clients.map((who) => shareOf(decide(fixture.service, family, who, fixture.health, shares))),
          ),
        )
        const mean = exact.reduce((sum, share) => sum + share / exact.length, 0)
        expect(read(fixture, failing, { classes, shares }).failingShare).toBeCloseTo(mean, 9)
      },
    ),
    { numRuns: 500 },
  )
})
