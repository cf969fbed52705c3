import { memoizedMix } from '../answers/memoized-spreads.ts'
import { type MixPart, mixByClient, mixByDraw, NO_ADDRESS } from '../answers/mix.ts'
import { shorterLifetime } from '../answers/ttl.ts'
import type { StageResults, SteeringQuestion } from '../explain/trace.ts'
import { mixHash } from '../mix-hash.ts'
import { pickPart } from './spill.ts'

/**
 * Lets pools below `panic` keep the share of their clients that they can carry. These clients get a whole decision in which the pools
 * count as healthy, so both families, capacity and `minAnswers` work for them as they always do.
 *
 * As with full sites, clients are shared by draw if answers are drawn, and in whole buckets if answers are picked by client.
 */
export function keepShares(
  question: SteeringQuestion,
  evaluate: (question: SteeringQuestion) => StageResults,
): StageResults {
  const moved = evaluate(question)
  if (moved.thin.length === 0) return moved
  const parts: { readonly share: number; readonly findings: StageResults }[] = []
  let left = 1
  for (const { share, positions } of moved.thin) {
    parts.push({ share: left * share, findings: evaluate({ ...question, carrying: positions }) })
    left *= 1 - share
  }
  if (left > 0) parts.push({ share: left, findings: moved })
  const all = [moved, ...parts.map(({ findings }) => findings)]
  const outcomes = all.map(({ outcome }) => outcome)
  const byClient = outcomes.some(({ pick }) => pick === 'client')
  const spreads = parts.map(
    ({ share, findings: { outcome } }): MixPart => ({
      share,
      spread: outcome.variants.length === 0 ? NO_ADDRESS : outcome,
    }),
  )
  const shares = parts.map(({ share }) => share)
  const partOf = (bucket: number): number => pickPart(shares, (mixHash(bucket ^ KEEP_SEED) >>> 0) / 2 ** 32)
  const { variants, buckets } = memoizedMix(spreads, () =>
    byClient ? mixByClient(spreads, partOf) : mixByDraw(spreads),
  )
  // IPv6 follows IPv4 to its sites, and may be in another state at each.
  const worst = all.reduce((a, b) => (b.choice.level > a.choice.level ? b : a))
  return {
    ...moved,
    choice: {
      ...moved.choice,
      level: worst.choice.level,
      endpoints: [...new Set(parts.flatMap(({ findings }) => findings.choice.endpoints))],
      nested: [...new Map(all.flatMap(({ choice }) => choice.nested.map((inner) => [inner.service, inner]))).values()],
    },
    witnesses: all.flatMap(({ witnesses = [] }) => witnesses),
    lifetime: all.map(({ lifetime }) => lifetime).reduce(shorterLifetime),
    outcome: {
      variants,
      buckets,
      pick: byClient ? 'client' : 'random',
      empty: moved.outcome.empty,
      basis: worst.outcome.basis,
      ttl: Math.min(...outcomes.map(({ ttl }) => ttl)),
      validUntil: Math.min(...outcomes.map(({ validUntil }) => validUntil)),
      dependsOnClient: outcomes.some(({ dependsOnClient }) => dependsOnClient),
    },
  }
}

/** The seed that makes the buckets that stay independent of their answers, of ramps and of full sites. */
const KEEP_SEED = 0x6b43a9b5
