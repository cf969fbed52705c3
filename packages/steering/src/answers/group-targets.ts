/** Something with a weight that may belong to a group. An answer contains at most one member of a group. */
export interface Grouped {
  readonly weight: number
  readonly group?: number | undefined
}

/** Positions by group, in the order of the groups' first members. A target without a group is a group by itself. */
export function groupPositions(targets: readonly Grouped[]): readonly (readonly number[])[] {
  const groups: number[][] = []
  const byGroup = new Map<number, number[]>()
  for (const [position, { group }] of targets.entries()) {
    const known = group === undefined ? undefined : byGroup.get(group)
    if (known !== undefined) {
      known.push(position)
      continue
    }
    const members = [position]
    groups.push(members)
    if (group !== undefined) byGroup.set(group, members)
  }
  return groups
}
