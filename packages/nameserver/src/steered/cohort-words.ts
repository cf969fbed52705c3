import type { Cohort } from '@windrose/steering'

/*
 * Under a partial drain, a key of the answer cache has a list of entries: one for each cohort that has asked. Three words before
 * such an entry hold its buckets and the next entry.
 */

/** The number of 32-bit words that link a cache entry into the list of its cohorts. */
export const COHORT_WORDS = 3
const CohortWord = { start: -3, end: -2, next: -1 } as const

/** Puts an entry at the head of the list that begins with `next`; 0 is the empty list. */
export function linkCohort(words: Int32Array, entry: number, { start, end }: Cohort, next: number): void {
  words[entry + CohortWord.start] = start
  words[entry + CohortWord.end] = end
  words[entry + CohortWord.next] = next
}

/** The entry for a bucket in the list that begins with `head`, or 0 if there is none yet. */
export function findCohort(words: Int32Array, head: number, bucket: number): number {
  let entry = head
  while (entry !== 0 && (bucket < words[entry + CohortWord.start]! || bucket >= words[entry + CohortWord.end]!)) {
    entry = words[entry + CohortWord.next]!
  }
  return entry
}
