/**
 * The part of a shared limit that is open to one caller: the limit, less half of what the others hold. A caller that is alone can
 * use all of it. One that takes all it can leaves half to the next, and all together stay below twice the limit.
 *
 * Switches share their buffers in this way (dynamic thresholds). It needs no list of callers.
 */
function partOfLimit(limit: number, heldByOthers: number): number {
  return Math.max(0, Math.floor(limit - heldByOthers / 2))
}

/** Why a caller may not have `wanted` of something, in the words of `what`; undefined if it may. See `partOfLimit`. */
export function findOveruse(what: string, wanted: number, limit: number, heldByOthers: number): string | undefined {
  const part = partOfLimit(limit, heldByOthers)
  if (wanted <= part) return undefined
  const why = part === limit ? '' : ` (${limit}, less half of the ${heldByOthers} of other callers)`
  return `too many ${what}: this caller would have ${wanted}, and its limit is ${part}${why}`
}

/**
 * The author that is recorded for a member of a team. It names the team, so that every server counts what it holds for that team,
 * also after its token is gone. The result fits into the 200 characters of the shortest field for an author.
 */
export function authorInTeam(name: string, team: string): string {
  return `${name.slice(0, 128)} (team ${team})`
}

/** The team that `authorInTeam` has named; undefined for any other author. */
export function teamOfAuthor(author: string): string | undefined {
  return author.endsWith(')') ? / \(team ([\w.-]+)\)$/.exec(author)?.[1] : undefined
}

/** Whose part of a shared limit an author takes. The members of a team share one part, so more tokens bring no more. */
export function limitHolderOf(author: string): string {
  const team = teamOfAuthor(author)
  return team === undefined ? author : authorInTeam('', team)
}

/** How much each caller holds of resources that all share. The name of a resource is a plural, such as `endpoints in web/fra`. */
export class SharedUsage {
  readonly #amounts = new Map<string, number>()

  /** A negative amount gives back. */
  add(resource: string, caller: string, amount: number): void {
    for (const key of [resource, usageKey(resource, caller)]) {
      const sum = (this.#amounts.get(key) ?? 0) + amount
      if (sum === 0) this.#amounts.delete(key)
      else this.#amounts.set(key, sum)
    }
  }

  of(resource: string, caller: string): number {
    return this.#amounts.get(usageKey(resource, caller)) ?? 0
  }

  /** The most that the caller may hold now. */
  partOf(resource: string, caller: string, limit: number): number {
    return partOfLimit(limit, this.#ofOthers(resource, caller))
  }

  /** Why the caller may not take so much more; undefined if it may. What does not grow is always allowed. */
  findOveruse(resource: string, caller: string, growth: number, limit: number): string | undefined {
    if (growth <= 0) return undefined
    return findOveruse(resource, this.of(resource, caller) + growth, limit, this.#ofOthers(resource, caller))
  }

  #ofOthers(resource: string, caller: string): number {
    return (this.#amounts.get(resource) ?? 0) - this.of(resource, caller)
  }
}

function usageKey(resource: string, caller: string): string {
  return `${resource}\n${limitHolderOf(caller)}`
}

/**
 * The items to drop so that the others fit into `room`. The caller that holds the most loses its last item first, so no caller
 * pushes out the items of one that holds less.
 */
export function findOverflow<T>(
  items: readonly T[],
  room: number,
  callerOf: (item: T) => string,
  sizeOf: (item: T) => number = () => 1,
): ReadonlySet<T> {
  const sums = new Map<string, number>()
  let total = 0
  const ranked = items.map((item) => {
    const caller = limitHolderOf(callerOf(item))
    const size = sizeOf(item)
    const sum = (sums.get(caller) ?? 0) + size
    sums.set(caller, sum)
    total += size
    return { item, size, sum }
  })
  const overflow = new Set<T>()
  if (total <= room) return overflow
  for (const { item, size } of ranked.sort((a, b) => a.sum - b.sum).reverse()) {
    overflow.add(item)
    total -= size
    if (total <= room) break
  }
  return overflow
}
