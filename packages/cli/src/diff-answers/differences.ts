import type { SeenAnswers } from './seen-answers.ts'

/*
 * Tells differences from chance. If two servers are equal, each of them is as likely as the other to give a record next, whatever
 * the record's share. So the chance that only one of them gives it halves with each occurrence.
 */

/** How the answers of two servers can differ. */
export type DifferenceKind = 'lost' | 'rcode' | 'answers' | 'scope' | 'ttl'

/** So many halvings leave about one chance in a billion, which is safe for a whole query log. */
const SURE = 30
/** With few tries the bar is lower, or only records that are in most answers could reach it. */
const LIKELY = 8
/** The share of the tries that sets the bar between these two. */
const NEEDED_SHARE = 0.075
/** Fewer tries say too little about how frequent a record is. */
const SAMPLE = 40

/** The differences on one question, which could be asked up to `asks` times. TTLs are compared by name over all clients. */
export function differencesOf(one: SeenAnswers, other: SeenAnswers, asks: number): DifferenceKind[] {
  if (one.isLost || other.isLost) return ['lost']
  const needed = neededCount(asks)
  const kinds: DifferenceKind[] = []
  if (mostOneSided(one.rcodes, other.rcodes) >= needed) kinds.push('rcode')
  // In large pools every record is rare, but equal pools overlap as soon as records repeat.
  const isOtherPool = one.repeats + other.repeats >= SURE && areDisjoint(one, other)
  if (isOtherPool || mostOneSided(one.records, other.records) >= needed) kinds.push('answers')
  const isSameScope =
    one.scopes.size === other.scopes.size && one.scopes.values().every((scope) => other.scopes.has(scope))
  if (!isSameScope) kinds.push('scope')
  return kinds
}

/** Whether the answers so far disagree, and the rest of `asks` tries is likely to show whether that is chance. */
export function isUndecided(one: SeenAnswers, other: SeenAnswers, asks: number): boolean {
  const count = Math.max(mostOneSided(one.rcodes, other.rcodes), mostOneSided(one.records, other.records))
  if (count === 0 || one.asked >= asks || differencesOf(one, other, asks).some((kind) => kind !== 'scope')) return false
  return one.asked < SAMPLE || count / one.asked >= neededCount(asks) / asks || areDisjoint(one, other)
}

/** How often one server must give a record or response code that the other never gives. */
function neededCount(asks: number): number {
  return Math.min(SURE, Math.max(LIKELY, Math.round(asks * NEEDED_SHARE)), Math.max(1, asks))
}

/** The highest count among the keys that only one of the two has; 0 if they have the same keys. */
function mostOneSided(one: ReadonlyMap<string, number>, other: ReadonlyMap<string, number>): number {
  let most = 0
  for (const [key, times] of one) if (times > most && !other.has(key)) most = times
  for (const [key, times] of other) if (times > most && !one.has(key)) most = times
  return most
}

function areDisjoint(one: SeenAnswers, other: SeenAnswers): boolean {
  return !one.records.keys().some((record) => other.records.has(record))
}
