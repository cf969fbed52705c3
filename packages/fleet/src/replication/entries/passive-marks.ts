import { packStates, positionsIn, type TargetList, TargetState, unpackStates } from '@windrose/health'

/**
 * The passive targets of a process, as its heartbeat carries them: by the hash of a target list, packed like states, with "up" for a
 * passive one.
 */
export type PackedMarks = Readonly<Record<string, string>>

/** The passive targets of a process that has none. */
export const NO_MARKS: ReadonlySet<string> = new Set()

/** Packs the ids of passive targets for a heartbeat. Gives undefined if the lists have none of them, so that other fleets send nothing. */
export function packMarks(lists: readonly TargetList[], passive: ReadonlySet<string>): PackedMarks | undefined {
  const packed = lists.flatMap((list) => {
    const positions = [...passive].flatMap((id) => positionsIn(list).get(id) ?? [])
    if (positions.length === 0) return []
    const marks = new Uint8Array(list.ids.length)
    for (const position of positions) marks[position] = TargetState.up
    return [[list.hash, packStates(marks)] as const]
  })
  return packed.length === 0 ? undefined : Object.fromEntries(packed)
}

/** Unpacks the ids of the passive targets from a heartbeat. Skips unknown lists and malformed entries. */
export function unpackMarks(
  packed: PackedMarks | undefined,
  listOf: (hash: string) => TargetList | undefined,
): ReadonlySet<string> {
  if (packed === undefined) return NO_MARKS
  return new Set(
    Object.entries(packed).flatMap(([hash, text]) => {
      const ids = listOf(hash)?.ids ?? []
      const marks = unpackStates(text, ids.length)
      return ids.filter((_, position) => marks?.[position] === TargetState.up)
    }),
  )
}
