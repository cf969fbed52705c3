import type { AnswerCache } from './answer-cache.ts'
import { Variant } from './cache-words.ts'

/**
 * Counts one answer with the first `records` addresses of a variant. If they belong to several pools, each pool counts its
 * fraction. Also counts clients who are sent to another site than they prefer. An answer without addresses is not counted: the
 * client asks again.
 */
export function countLoad(cache: AnswerCache, variant: number, records: number, load: Float64Array): void {
  if (records === 0) return
  const { entries } = cache
  const cell = entries[variant + Variant.cell]!
  const move = entries[variant + Variant.move]!
  if (move >= 0) load[move]!++
  if (cell >= 0) {
    load[cell]! += 1
    return
  }
  for (let i = 0; i < records; i++) load[entries[~cell + i]!]! += 1 / records
}
