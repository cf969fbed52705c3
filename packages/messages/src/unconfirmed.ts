import type { OverridesBody } from '@windrose/api'
import { formatList } from '@windrose/text'
import { targetName } from './status-words.ts'

/** Sentences that name the servers that lack an override or its end. Changes that the same servers lack share one. */
export function describeUnconfirmed({ unconfirmed }: Pick<OverridesBody, 'unconfirmed'>): readonly string[] {
  const groups = Map.groupBy(
    unconfirmed,
    ({ action, isEnded, missing }) => `${action === 'drain'} ${isEnded} ${missing}`,
  )
  return [...groups.values()].map((some) => {
    const { action, isEnded, missing } = some[0]!
    const targets = formatList([...new Set(some.map(({ target }) => targetName(target)))])
    const lack = `${action === 'drain' ? 'drain' : 'override'} of ${targets} has not reached ${formatList(missing)}.`
    if (isEnded) return `The end of the ${lack} It may still apply there.`
    return action === 'drain' ? `The ${lack} Clients may still get ${targets}, so do not shut it down.` : `The ${lack}`
  })
}
