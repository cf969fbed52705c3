import { hash } from 'node:crypto'

/**
 * The targets that a server wants to have probed, in an order that all servers share: verdicts and details refer to positions in
 * it.
 */
export interface TargetList extends TargetIds {
  /** 16 hexadecimal digits of the SHA-256 over the ids. */
  readonly hash: string
  /** Ids of probe targets, ascending, without duplicates. */
  readonly ids: readonly string[]
}

/** Ids of probe targets without duplicates, in an order that only this process knows. */
export interface TargetIds {
  readonly ids: readonly string[]
}

/** Makes the list that all servers agree on: the ids sorted, without duplicates, and their hash. */
export function createTargetList(ids: Iterable<string>): TargetList {
  const sorted = [...new Set(ids)].sort()
  return { hash: hash('sha256', sorted.join(), 'hex').slice(0, 16), ids: sorted }
}

/** The position of each id. It is valid until the list is renewed: ask again instead of keeping it. */
export function positionsIn(list: TargetIds): ReadonlyMap<string, number> {
  const known = POSITIONS.getOrInsertComputed(list, () => new Map(list.ids.map((id, position) => [id, position])))
  return known
}

/**
 * The list with other targets. As few as possible change their position: new ones take the places of those that are `gone`, and the
 * last ones fill the rest.
 */
export function renewList(before: TargetIds, added: readonly string[], gone: readonly string[]): TargetIds {
  if (added.length + gone.length === 0) return before
  // The new list inherits the map: making one takes a hundred times as long as copying the ids.
  const positions = positionsIn(before) as Map<string, number>
  POSITIONS.delete(before)
  const ids = before.ids.slice()
  const put = (id: string, position: number): void => {
    ids[position] = id
    positions.set(id, position)
  }
  const free = gone.map((id) => positions.get(id)!).sort((a, b) => a - b)
  for (const id of gone) positions.delete(id)
  for (const id of added) put(id, free.pop() ?? ids.length)
  for (const position of free.reverse()) {
    const last = ids.pop()!
    if (position < ids.length) put(last, position)
  }
  const list = { ids }
  POSITIONS.set(list, positions)
  return list
}

/** The positions at which two lists differ, with those that only one of them has. */
export function changedPositions<T>(before: readonly T[], after: readonly T[]): number[] {
  const changed: number[] = []
  if (before === after) return changed
  const common = Math.min(before.length, after.length)
  for (let i = 0; i < common; i++) if (before[i] !== after[i]) changed.push(i)
  for (let i = common; i < Math.max(before.length, after.length); i++) changed.push(i)
  return changed
}

/** The ids that `before` has and `after` lacks. */
export function goneFrom(before: TargetIds, after: TargetIds): string[] {
  const ids = changedPositions(before.ids, after.ids).flatMap((position) => before.ids[position] ?? [])
  return ids.filter((id) => !positionsIn(after).has(id))
}

const POSITIONS = new WeakMap<TargetIds, Map<string, number>>()
