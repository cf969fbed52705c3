import type { OverridesBody } from '@windrose/api'
import { formatCount, formatList } from '@windrose/text'
import { targetName } from './status-words.ts'

/**
 * Sentences that name the servers that lack an override or its end. Changes that the same servers lack share one. Those that a server may
 * well have come last, so that they bury no real gap.
 */
export function describeUnconfirmed({ unconfirmed }: Pick<OverridesBody, 'unconfirmed'>): readonly string[] {
  const { gaps = [], doubts = [] } = Object.groupBy(unconfirmed, ({ isUnknown }) => (isUnknown ? 'doubts' : 'gaps'))
  const groups = Map.groupBy(gaps, ({ action, isEnded, missing }) => `${action === 'drain'} ${isEnded} ${missing}`)
  const sentences = [...groups.values()].map((some) => {
    const { action, isEnded, missing } = some[0]!
    const targets = formatList([...new Set(some.map(({ target }) => targetName(target)))])
    const lack = `${action === 'drain' ? 'drain' : 'override'} of ${targets} has not reached ${formatList(missing)}.`
    if (isEnded) return `The end of the ${lack} It may still apply there.`
    return action === 'drain' ? `The ${lack} Clients may still get ${targets}, so do not shut it down.` : `The ${lack}`
  })
  if (doubts.length === 0) return sentences
  const silent = formatList([...new Set(doubts.flatMap(({ missing }) => missing))])
  const changes = formatCount(doubts.length, 'earlier change')
  return [...sentences, `Cannot confirm ${changes} of overrides: this server has not heard ${silent} since it started.`]
}
