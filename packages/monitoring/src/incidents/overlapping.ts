/** Groups the items whose times overlap, directly or through others. Groups and their items come in the order of their beginnings. */
export function groupOverlapping<Item>(
  items: readonly Item[],
  spanOf: (item: Item) => readonly [from: number, to: number],
): readonly (readonly Item[])[] {
  const groups: Item[][] = []
  let until = Number.NEGATIVE_INFINITY
  for (const { item, span } of items
    .map((member) => ({ item: member, span: spanOf(member) }))
    .sort((a, b) => a.span[0] - b.span[0])) {
    if (span[0] > until) groups.push([])
    groups.at(-1)!.push(item)
    until = Math.max(until, span[0], span[1])
  }
  return groups
}
