import { hasId, type IdRange, type IdRanges, mergeIdRanges, numberOfId } from './id-ranges.ts'

/** An operator's instruction to all servers. It is in force until it expires or is cleared. */
export interface Instruction {
  readonly id: string
  /** When it was made, in epoch milliseconds. */
  readonly createdAt: number
  /** When it begins, in epoch milliseconds. Default: at once. */
  readonly startsAt?: number
  /** When it ends, in epoch milliseconds. Default: never, it must be cleared. */
  readonly expiresAt?: number
}

/** The tombstone of an instruction that an operator has cleared. */
export interface Clearing {
  /** The id of the instruction. */
  readonly id: string
  readonly by: string
  /** When it was cleared, in epoch milliseconds. */
  readonly at: number
}

/**
 * A two-phase set (a CRDT) of all known instructions and their tombstones, by id. Both sets only grow, an instruction never changes, and
 * merging is a union. So a server that was offline for a month cannot bring back what was cleared.
 */
export interface TwoPhaseSet<T extends Instruction> {
  readonly made: ReadonlyMap<string, T>
  readonly cleared: ReadonlyMap<string, Clearing>
  /** The ids of cleared instructions whose content is gone: see `foldCleared`. */
  readonly gone?: IdRanges
}

/** A set to which nothing was ever added. */
export const EMPTY_SET: TwoPhaseSet<never> = { made: new Map<string, never>(), cleared: new Map() }

/** The union of two sets. Returns `known` itself if `more` adds nothing. */
export function mergeSets<T extends Instruction>(known: TwoPhaseSet<T>, more: TwoPhaseSet<T>): TwoPhaseSet<T> {
  const made = union(known.made, more.made)
  const cleared = union(known.cleared, more.cleared)
  const gone = more.gone?.length ? mergeIdRanges(known.gone ?? [], more.gone) : known.gone
  if (made === known.made && cleared === known.cleared && gone === known.gone) return known
  return { made, cleared, ...(gone && { gone }) }
}

/** Whether the instruction with this id has a tombstone, with or without its content. */
export function isCleared({ cleared, gone = [] }: TwoPhaseSet<Instruction>, id: string): boolean {
  return cleared.has(id) || hasId(gone, id)
}

/** Instructions that have started and are neither cleared nor expired, oldest first. */
export function listInForce<T extends Instruction>(known: TwoPhaseSet<T>, timeMs: number): readonly T[] {
  return listStanding(known, timeMs).filter((instruction) => hasBegun(instruction, timeMs))
}

/** Instructions that start later and are not cleared, oldest first. */
export function listPlanned<T extends Instruction>(known: TwoPhaseSet<T>, timeMs: number): readonly T[] {
  return listStanding(known, timeMs).filter((instruction) => !hasBegun(instruction, timeMs))
}

function listStanding<T extends Instruction>(known: TwoPhaseSet<T>, timeMs: number): readonly T[] {
  return known.made
    .values()
    .filter((instruction) => !isCleared(known, instruction.id) && !isExpired(instruction, timeMs))
    .toArray()
    .sort((a, b) => a.createdAt - b.createdAt || (a.id < b.id ? -1 : 1))
}

/** Whether an instruction that is not cleared is in force at a time, in epoch milliseconds. */
export function isInForceAt(instruction: Instruction, timeMs: number): boolean {
  return hasBegun(instruction, timeMs) && !isExpired(instruction, timeMs)
}

function hasBegun({ startsAt = 0 }: Instruction, timeMs: number): boolean {
  return startsAt <= timeMs
}

/** Whether an instruction has expired at a time, in epoch milliseconds. */
export function isExpired({ expiresAt }: Instruction, timeMs: number): boolean {
  return expiresAt !== undefined && expiresAt <= timeMs
}

/**
 * Removes what is no longer needed, so that the set stays small enough to be exchanged:
 *
 * - a day after an instruction expires: the instruction and its clearing. The last `TEXTS_KEPT` stay, because the clock may be
 *   wrong;
 * - without an expiry: the text of all but the last `TEXTS_KEPT` that were cleared. Their ids are kept forever, because a server
 *   that was offline might still have the instruction.
 */
export function tidySet<T extends Instruction>(known: TwoPhaseSet<T>, timeMs: number): TwoPhaseSet<T> {
  const all = [...known.made.values()]
  const expired = all
    .filter(({ expiresAt }) => expiresAt !== undefined && expiresAt + DAY_MS <= timeMs)
    .sort((a, b) => b.expiresAt! - a.expiresAt! || (a.id < b.id ? -1 : 1))
    .slice(TEXTS_KEPT)
  const clearedAt = ({ id }: T): number => known.cleared.get(id)!.at
  const old = all
    .filter(({ id, expiresAt }) => expiresAt === undefined && known.cleared.has(id))
    .sort((a, b) => clearedAt(b) - clearedAt(a) || (a.id < b.id ? -1 : 1))
    .slice(TEXTS_KEPT)
  if (expired.length + old.length === 0) return known
  const made = new Map(known.made)
  const cleared = new Map(known.cleared)
  for (const { id } of [...expired, ...old]) made.delete(id)
  for (const { id } of expired) cleared.delete(id)
  for (const { id } of old) cleared.set(id, { id, by: '', at: 0 })
  return { ...known, made, cleared }
}

/**
 * Keeps only the ids of cleared instructions, as ranges: after a week, or when `TEXTS_KEPT` later ones were cleared. That is for ids
 * that are numbers. A range whose instructions have all expired goes as they would in `tidySet`.
 */
export function foldCleared<T extends Instruction>(known: TwoPhaseSet<T>, timeMs: number): TwoPhaseSet<T> {
  const { gone: before = [] } = known
  const folded = known.cleared
    .values()
    .filter(({ id }) => numberOfId(id) !== undefined)
    .toArray()
    .sort((a, b) => b.at - a.at || (a.id < b.id ? -1 : 1))
    .filter(({ at }, i) => i >= TEXTS_KEPT || at === 0 || at + TEXTS_MS <= timeMs)
  const returned = known.made
    .keys()
    .filter((id) => !known.cleared.has(id) && hasId(before, id))
    .toArray()
  const expired = new Set(
    before
      .filter(({ until }) => until + DAY_MS <= timeMs)
      .sort((a, b) => b.until - a.until || a.first - b.first)
      .slice(RANGES_KEPT),
  )
  if (folded.length + returned.length + expired.size === 0) return known
  const ranges = folded.flatMap(({ id }): IdRange | readonly [] => {
    const first = numberOfId(id)!
    const until = known.made.get(id)?.expiresAt ?? Number.POSITIVE_INFINITY
    return hasId(before, id) ? [] : { first, last: first, until }
  })
  const made = new Map(known.made)
  const cleared = new Map(known.cleared)
  for (const id of [...folded.map((clearing) => clearing.id), ...returned]) {
    made.delete(id)
    cleared.delete(id)
  }
  const kept = expired.size === 0 ? before : before.filter((range) => !expired.has(range))
  return { made, cleared, gone: mergeIdRanges(kept, ranges) }
}

function union<T>(known: ReadonlyMap<string, T>, more: ReadonlyMap<string, T>): ReadonlyMap<string, T> {
  const added = [...more].filter(([id]) => !known.has(id))
  return added.length === 0 ? known : new Map([...known, ...added])
}

const DAY_MS = 86_400_000
/** The number of cleared instructions that keep their content: more than operators clear in the week that the audit covers. */
const TEXTS_KEPT = 1000
const TEXTS_MS = 8 * DAY_MS
const RANGES_KEPT = 1000
