import assert from 'node:assert/strict'
import fc from 'fast-check'
import { BUCKETS } from '../answers/client-bucket.ts'
import { UNPLACED } from '../client-map.ts'
import { decide } from '../decide.ts'
import type { Decision } from '../decision.ts'
import { withFullDrain } from '../health/endpoint-health.ts'
import type { HealthTable } from '../health/health-table.ts'
import { healthOf, mapHealth } from '../health/health-table.ts'
import type { Family } from '../service.ts'
import { withPartialDrain } from '../testing/cells.ts'
import { anyComposition } from '../testing/compositions.ts'
import { anyClient, type Fixture, fixture, probabilities, SMALL_DECISION_MAX, served } from '../testing/fixtures.ts'

/** Drains each endpoint for the percentage at its index. */
const drain = (health: HealthTable, percents: readonly number[]): HealthTable =>
  mapHealth(health, (cell, row) => withPartialDrain(cell, percents[row] ?? 0))
const decideWith = ({ service, health }: Fixture, ...percents: number[]) =>
  decide(service, 'ipv4', UNPLACED, drain(health, percents))
const cohortsOf = ({ cohorts }: Decision) =>
  cohorts?.map(({ start, end, decision }) => [start, end, ...served(decision)])
const answersOf = ({ variants, buckets, basis, ttl }: Decision) => [variants, buckets?.join(), basis, ttl]

test('every percentage moves its share to within a bucket, and a larger share includes the smaller one', () => {
  const two = fixture({ a: ['U'], b: ['U'] })
  for (let percent = 1; percent < 100; percent++) {
    const decision = decideWith(two, percent)
    const end = decision.cohorts![0]!.end
    assert.deepEqual(cohortsOf(decision), [
      [0, end, 'b1'],
      [end, BUCKETS, 'a1'],
    ])
    assert.ok(Math.abs(probabilities(decision, 'first')['b1']! - percent / 100) <= 0.5 / BUCKETS)
  }
})

test('a weighted site loses the share of its own clients', () => {
  const weighted = fixture({ a: ['U w3'], b: ['U'] }, { steps: [{ kind: 'weighted' }], answers: 1 })
  expect(probabilities(decideWith(weighted, 25), 'first')['a1']).toBeCloseTo(0.75 * 0.75, 9)
})

test('clients that leave one site also leave the next if its partial drain includes them', () => {
  const three = fixture({ a: ['U'], b: ['U'], c: ['U'] })
  expect(cohortsOf(decideWith(three, 50, 25))).toEqual([
    [0, 1024, 'c1'],
    [1024, 2048, 'b1'],
    [2048, 4096, 'a1'],
  ])
  expect(cohortsOf(decideWith(three, 25, 50))).toEqual([
    [0, 1024, 'c1'],
    [1024, 4096, 'a1'],
  ])
})

test('a partial drain moves nobody if nothing else is up', () => {
  expect(served(decideWith(fixture({ a: ['U'], b: ['D'] }), 25))).toEqual(['a1'])
})

test('a partial drain of a site that gets no clients makes no cohorts', () => {
  expect(decideWith(fixture({ a: ['U'], b: ['U'] }), 0, 25).cohorts).toBeUndefined()
})

test('the trace of each cohort names the share', () => {
  const texts = decideWith(fixture({ a: ['U'], b: ['U'] }), 25).cohorts!.map(({ decision }) =>
    decision.trace.map(({ text }) => text),
  )
  expect(texts[0]).toContain('a: a1 dropped: drained for 25 % of the clients, up')
  for (const lines of texts) expect(lines).toContain('other clients may get a different answer')
  expect(texts[1]).toContain('a: a1 kept: up, drained for another 25 % of the clients')
})

// So the laws of every policy, fences among them, hold for each client.
test('in every composition of policies, a cohort gets the decision of full drains, and the others that of no drain', async () => {
  const anyPercents = fc.array(fc.constantFrom(0, 10, 25, 99), { minLength: 90, maxLength: 90 })
  let split = 0
  const property = fc.property(
    anyComposition,
    anyClient,
    fc.constantFrom<Family>('ipv4', 'ipv6'),
    anyPercents,
    ({ service, health, shares }, client, family, drawn) => {
      // A cell has one drain.
      const percents = drawn.map((percent, index) => (healthOf(health, index, client.view).drain ? 0 : percent))
      const whole = decide(service, family, client, drain(health, percents), shares)
      const percentOf = (index: number) => percents[index % health.endpoints]!
      const { cohorts = [{ start: 0, end: BUCKETS, decision: whole }] } = whole
      if (cohorts.length > 1) split++
      assert.deepEqual([0, ...cohorts.map(({ end }) => end)], [...cohorts.map(({ start }) => start), BUCKETS])
      for (const { start, end, decision } of cohorts) {
        const reach = (index: number) => Math.round((percentOf(index) * BUCKETS) / 100)
        const { cells } = mapHealth(health, (cell, row) => (reach(row) >= end ? withFullDrain(cell) : cell))
        assert.deepEqual(answersOf(decision), answersOf(decide(service, family, client, { ...health, cells }, shares)))
        // No drain of an answered endpoint ends in the middle of a cohort.
        const answered = decision.variants.flatMap(({ endpoints }) => endpoints)
        assert.ok(answered.every(({ index }) => reach(index) <= start || reach(index) >= end))
        assert.ok(whole.ttl <= decision.ttl)
      }
      assert.ok(whole.variants.length <= SMALL_DECISION_MAX)
      if (whole.variants.length > 0)
        assert.ok(Math.abs(whole.variants.reduce((sum, { share }) => sum + share, 0) - 1) < 1e-9)
    },
  )
  await fc.assert(property, { numRuns: 200 })
  expect(split).toBeGreaterThan(20)
})
