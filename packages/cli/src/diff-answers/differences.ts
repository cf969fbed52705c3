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
export function differencesOf(a: SeenAnswers, b: SeenAnswers, asks: number): DifferenceKind[] {
  if (a.isLost || b.isLost) return ['lost']
  const needed = neededCount(asks)
  const kinds: DifferenceKind[] = []
  if (mostOneSided(a.rcodes, b.rcodes) >= needed) kinds.push('rcode')
  // In large pools every record is rare, but equal pools overlap as soon as records repeat.
  const isOtherPool = a.repeats + b.repeats >= SURE && areDisjoint(a, b)
  if (isOtherPool || mostOneSided(a.records, b.records) >= needed) kinds.push('answers')
  const isSameScope = a.scopes.size === b.scopes.size && a.scopes.values().every((scope) => b.scopes.has(scope))
  if (!isSameScope) kinds.push('scope')
  return kinds
}

/** Whether the answers so far disagree, and the rest of `asks` tries is likely to show whether that is chance. */
export function isUndecided(a: SeenAnswers, b: SeenAnswers, asks: number): boolean {
  const count = Math.max(mostOneSided(a.rcodes, b.rcodes), mostOneSided(a.records, b.records))
  if (count === 0 || a.asked >= asks || differencesOf(a, b, asks).some((kind) => kind !== 'scope')) return false
  return a.asked < SAMPLE || count / a.asked >= neededCount(asks) / asks || areDisjoint(a, b)
}

/** How often one server must give a record or response code that the other never gives. */
function neededCount(asks: number): number {
  return Math.min(SURE, Math.max(LIKELY, Math.round(asks * NEEDED_SHARE)), Math.max(1, asks))
}

/** The highest count among the keys that only one of the two has; 0 if they have the same keys. */
function mostOneSided(a: ReadonlyMap<string, number>, b: ReadonlyMap<string, number>): number {
  let most = 0
  for (const [key, times] of a) if (times > most && !b.has(key)) most = times
  for (const [key, times] of b) if (times > most && !a.has(key)) most = times
  return most
}

function areDisjoint(a: SeenAnswers, b: SeenAnswers): boolean {
  return !a.records.keys().some((record) => b.records.has(record))
}
