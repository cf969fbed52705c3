import fc from 'fast-check'
import { decide } from './decide.ts'
import type { Decision } from './decision.ts'
import type { Family } from './service.ts'
import { anyComposition } from './testing/compositions.ts'
import { anyClient, SMALL_DECISION_MAX } from './testing/fixtures.ts'

const anyQuestion = fc.record({
  composition: anyComposition,
  family: fc.constantFrom<Family>('ipv4', 'ipv6'),
  client: anyClient,
})

/** A decision without its explanation, and with its table of buckets as text. */
function outcome({ trace: _, leftOut: __, buckets, ...rest }: Decision): object {
  return { ...rest, buckets: buckets?.join() }
}

describe('a composition of services', () => {
  test('shares are above 0 and sum to 1, the answers are bounded, buckets refer to existing ones, and clients get equal decisions if the decision does not depend on the client', async () => {
    await fc.assert(
      fc.property(anyQuestion, anyClient, ({ composition, family, client }, other) => {
        const { service, health, shares } = composition
        const decision = decide(service, family, client, health, shares)
        const { variants, buckets, dependsOnClient } = decision
        if (!dependsOnClient) {
          expect(outcome(decide(service, family, other, health, shares))).toEqual(outcome(decision))
        }
        if (variants.length === 0) return
        expect(variants.length).toBeLessThanOrEqual(SMALL_DECISION_MAX)
        expect(Math.min(...variants.map(({ share }) => share))).toBeGreaterThan(0)
        expect(Math.abs(variants.reduce((sum, { share }) => sum + share, 0) - 1)).toBeLessThan(1e-9)
        if (buckets === undefined) return
        const counts = new Array<number>(variants.length).fill(0)
        for (const variant of buckets) counts[variant]!++
        const wrong = variants.filter(({ share }, i) => Math.abs(counts[i]! / buckets.length - share) > 1e-9)
        expect(wrong).toEqual([])
      }),
      { numRuns: 800 },
    )
  })

  test('the decision is always the same, even if its parts are read in another order', async () => {
    await fc.assert(
      fc.property(anyQuestion, ({ composition, family, client }) => {
        const { service, health, shares } = composition
        const turned = {
          ...service,
          pools: service.pools.map((pool) => ({ ...pool, endpoints: pool.endpoints.toReversed() })),
        }
        const decision = outcome(decide(service, family, client, health, shares))
        expect(outcome(decide(turned, family, client, health, shares))).toEqual(decision)
      }),
      { numRuns: 500 },
    )
  })
})
