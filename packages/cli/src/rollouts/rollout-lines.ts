import type { RolloutBody } from '@windrose/api'
import { foreignLines } from '@windrose/terminal'

/** Formats the title of a rollout: `apply 3f2a829e by alice: new site`. */
export function formatRolloutTitle({
  kind,
  id,
  team,
  author,
  reason,
}: Pick<RolloutBody, 'kind' | 'id' | 'team' | 'author' | 'reason'>): string {
  return `${kind} ${id}${team === undefined ? '' : ` of team ${team}`}${author === '' ? '' : ` by ${author}`}${reason === '' ? '' : `: ${reason}`}`
}

/** The lines of the plan that its author sent. Indent them, so that none can pass for a line of ours. */
export function planLines({ plan }: RolloutBody): readonly string[] {
  return foreignLines(plan).filter((line) => line !== '')
}
