import { BUCKETS, bucketSeed } from '../answers/client-bucket.ts'
import { mixByDraw, NO_ADDRESS } from '../answers/mix.ts'
import type { Cohort } from '../decision.ts'
import type { BareDecision, StageResults, SteeringQuestion } from '../explain/trace.ts'
import { partialDrainPercent } from '../health/endpoint-health.ts'
import { healthOf } from '../health/health-table.ts'
import type { Endpoint } from '../service.ts'

/*
 * A partial drain of 25 % is a full drain for the clients in the first quarter of the buckets, and no drain for the others. Each
 * of these cohorts gets a whole decision of its own, so every policy works within it as it always does.
 */

/**
 * Seed of the client hash that finds the cohort. All services share it, so a client leaves a site with all of them. The hash of
 * `consistent` stays independent of it: the clients that stay keep their endpoints.
 */
export const COHORT_SEED: number = bucketSeed('partial drain')

/** The number of buckets that a drain of this percentage moves: those from 0 on. */
export function bucketsOfPercent(percent: number): number {
  return Math.round((percent * BUCKETS) / 100)
}

/**
 * The largest partial drain, in percent, that these findings ignore although they send clients to its endpoint by either family.
 * 0 if there is none.
 */
export function nextPartialDrain({ outcome, witnesses }: StageResults, { client, health }: SteeringQuestion): number {
  const applied = health.drainedFrom ?? 100
  let largest = 0
  const check = ({ index }: Endpoint): void => {
    const percent = partialDrainPercent(healthOf(health, index, client.view))
    if (percent > largest && percent < applied) largest = percent
  }
  for (const { endpoints } of outcome.variants) for (const endpoint of endpoints) check(endpoint)
  if (witnesses !== undefined) for (const endpoint of witnesses) check(endpoint)
  return largest
}

/** The answers of all cohorts together. The last cohort is the one that no partial drain moves. */
export function sumCohorts(cohorts: readonly Cohort[]): BareDecision {
  const decisions = cohorts.map(({ decision }) => decision)
  const parts = cohorts.map(({ start, end, decision }) => ({
    share: (end - start) / BUCKETS,
    spread: decision.variants.length === 0 ? NO_ADDRESS : decision,
  }))
  const { empty, basis } = decisions.at(-1)!
  return {
    variants: mixByDraw(parts).variants,
    buckets: undefined,
    cohorts,
    pick: 'client',
    empty,
    basis,
    ttl: Math.min(...decisions.map(({ ttl }) => ttl)),
    validUntil: Math.min(...decisions.map(({ validUntil }) => validUntil)),
    dependsOnClient: true,
  }
}
