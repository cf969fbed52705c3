import { shownProblems } from '@windrose/config'
import type { Compiled, CompileRefusal } from '@windrose/snapshot'
import { formatCount } from '@windrose/text'

/**
 * Refuses the slips that a change brings in, such as a missing final dot. Those that are served already stay warnings, or a zone that
 * was imported with one could take no urgent change. `remedy` tells how to overrule.
 */
export function refuseNewSlips(
  before: Pick<Compiled, 'slips'>,
  after: Pick<Compiled, 'slips'>,
  remedy: string,
): CompileRefusal | undefined {
  const known = new Set(before.slips?.map(({ slip }) => slip))
  const added = after.slips?.filter(({ slip }) => !known.has(slip)) ?? []
  if (added.length === 0) return undefined
  const them = added.length === 1 ? 'it' : 'them'
  return {
    refusal: `the zone files have ${formatCount(added.length, 'new slip')}: correct ${them}, or ${remedy}`,
    problems: shownProblems(added.map((slip) => ({ ...slip, severity: 'error' }))),
  }
}

/** The remedy for an apply. */
export const ALLOW_SLIPS = 'add --allow-slips (in the API: allowSlips)'
