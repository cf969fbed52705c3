import type { WhatIf } from '@windrose/api'
import type { Configuration } from '@windrose/config'
import type { Override } from '@windrose/overrides'
import { Verdict } from '@windrose/steering'
import { type OverrideTarget, readPercent } from '@windrose/text'
import { listTargetNames, readKnownTarget } from './known-names.ts'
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

/** The empty set of changes. */
export const NO_CHANGES: TriedChanges = { assumed: [], drains: [], changes: [], warnings: [] }

/** The changes as requested. */
export type RequestedChanges = Pick<WhatIf, 'kill' | 'drain' | 'set'>

/** Reads the requested changes with the names of the configuration after the change, or says which target is invalid. */
export function readChanges(
  { kill, drain, set }: RequestedChanges,
  configuration: Configuration,
  author = '',
): TriedChanges | { readonly problem: string } {
  const known = listTargetNames(configuration)
  const assumed: AssumedVerdict[] = []
  const drains: Override[] = []
  const changes: string[] = []
  const warnings: string[] = []
  const requests: readonly Change[] = [
    ...kill.map((site) => ({ target: `site:${site}`, state: 'down' as const, change: `kill ${site}` })),
    ...drain.map(readDrain),
    ...set.map(({ target, state, share }: Omit<Change, 'change'>) => ({
      target,
      state,
      share,
      change: `set ${target}=${state}`,
    })),
  ]
  for (const { target: text, state, change, share = '100%' } of requests) {
    const percent = readPercent(share)
    if (percent === undefined)
      return { problem: `invalid share "${share}": expected a whole percentage from 1% to 100%` }
    const read = readKnownTarget(text, known)
    if ('problem' in read) return read
    if (read.warning !== undefined) warnings.push(read.warning)
    changes.push(change)
    if (state === 'drained') drains.push({ ...drainOf(read.target, author), ...(percent < 100 && { percent }) })
    else assumed.push({ target: read.target, verdict: Verdict[state] })
  }
  return { assumed, drains, changes, warnings }
}

interface Change {
  readonly target: string
  readonly state: 'up' | 'down' | 'drained'
  readonly change: string
  readonly share?: string | undefined
}

/** Reads a drain: `fra`, or `fra=25%` for a share of its clients. */
function readDrain(text: string): Change {
  const [, site = text, share] = /^([^=]*)=(.*)$/.exec(text) ?? []
  return { target: `site:${site}`, state: 'drained', change: `drain ${text}`, share }
}

/** The override as if it were made now, after all existing ones. */
function drainOf(target: OverrideTarget, author: string): Override {
  return { id: 'what-if', target, action: 'drain', reason: '', author, createdAt: Number.POSITIVE_INFINITY }
}
