import type { Override } from '@windrose/overrides'
import { formatFirst, formatOverrideTarget } from '@windrose/text'

/** A line for each override that has a target after a change of the configuration which it did not have before. */
export function noteMovedOverrides(before: readonly Override[], after: readonly Override[]): readonly string[] {
  const were = Map.groupBy(before, ({ id }) => id)
  const notes = [...Map.groupBy(after, ({ id }) => id)].flatMap(([id, shown]) => {
    const from = targetsOf(were.get(id) ?? shown)
    const to = targetsOf(shown)
    const had = new Set(from)
    if (to.every((target) => had.has(target))) return []
    const was = formatFirst(from, TARGETS_MAX)
    const is = formatFirst(to, TARGETS_MAX)
    return `override ${id} (${shown[0]!.action} ${was}) follows its addresses, and applies to ${is}`
  })
  const more = notes.length - NOTES_MAX
  return more > 1 ? [...notes.slice(0, NOTES_MAX), `and ${more} more overrides follow their addresses`] : notes
}

function targetsOf(shown: readonly Override[]): readonly string[] {
  return shown.map(({ target }) => formatOverrideTarget(target))
}

const NOTES_MAX = 10
const TARGETS_MAX = 3
