import type { WhatIf } from '@windrose/api'
import type { Configuration } from '@windrose/config'
import type { Override, OverrideTarget } from '@windrose/health'
import { Verdict } from '@windrose/steering'
import { knownNames, readKnownTarget } from './known-names.ts'
import type { AssumedVerdict } from './verdict-tables.ts'

/** The changes to simulate, as assumed verdicts of checks and assumed drains. */
export interface TriedChanges {
  readonly assumed: readonly AssumedVerdict[]
  readonly drains: readonly Override[]
  /** The changes in words. */
  readonly changes: readonly string[]
  /** Sentences about targets that match nothing. */
  readonly warnings: readonly string[]
}

export const NO_CHANGES: TriedChanges = { assumed: [], drains: [], changes: [], warnings: [] }

/** The changes as requested. */
export type WishedChanges = Pick<WhatIf, 'kill' | 'drain' | 'set'>

/** Reads targets with the names of the configuration after the change. An invalid one gives a sentence. */
export function readChanges(
  { kill, drain, set }: WishedChanges,
  configuration: Configuration,
): TriedChanges | { readonly problem: string } {
  const known = knownNames(configuration)
  const assumed: AssumedVerdict[] = []
  const drains: Override[] = []
  const changes: string[] = []
  const warnings: string[] = []
  const wishes = [
    ...kill.map((site) => ({ target: `site:${site}`, state: 'down' as const, change: `kill ${site}` })),
    ...drain.map((site) => ({ target: `site:${site}`, state: 'drained' as const, change: `drain ${site}` })),
    ...set.map(({ target, state }) => ({ target, state, change: `set ${target}=${state}` })),
  ]
  for (const { target: text, state, change } of wishes) {
    const read = readKnownTarget(text, known)
    if ('problem' in read) return read
    if (read.warning !== undefined) warnings.push(read.warning)
    changes.push(change)
    if (state === 'drained') drains.push(drainOf(read.target))
    else assumed.push({ target: read.target, verdict: Verdict[state] })
  }
  return { assumed, drains, changes, warnings }
}

/** The override as if it were made now, after all existing ones. */
function drainOf(target: OverrideTarget): Override {
  return { id: 'what-if', target, action: 'drain', reason: '', author: '', createdAt: Number.POSITIVE_INFINITY }
}
