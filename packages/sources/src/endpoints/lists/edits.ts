import {
  type AddressEdits,
  familyIndexOf,
  isLaterList,
  type ListedEndpoint,
  listedIn,
  SOURCE_LIMITS,
  type SourceList,
} from './source-list.ts'
import { TOMBSTONE_MS } from './tombstones.ts'

/*
 * Lists that are changed address by address, as by DNS UPDATE. The machines of a site share one such list, and reach different
 * servers, so two versions are joined: for each address the last writer wins. Any other version changes all addresses at once.
 */

/** What one message does to a list, besides giving its endpoints. */
export interface ListEdit {
  /** The addresses that it adds or removes by name, also if that changes nothing on this server. */
  readonly named: readonly string[]
  /** The named addresses that it removes in favour of others. */
  readonly replaced?: readonly string[]
  /** The address families whose RRset it deletes. */
  readonly cleared: readonly (0 | 1)[]
}

/** The edits of the version `at` that follows `known`. Without that, all that is older than `floor` counts as removed. */
export function editsAfter(
  known: SourceList | undefined,
  { named, cleared, replaced = [] }: ListEdit,
  { endpoints, at }: Pick<SourceList, 'endpoints' | 'at'>,
  floor: number,
): AddressEdits {
  const before: AddressEdits = known === undefined ? { at: {}, others: [floor, floor] } : editsOf(known)
  const others = ([0, 1] as const).map((family) => (cleared.includes(family) ? at : before.others[family]!))
  const times = {
    ...before.at,
    ...Object.fromEntries(named.filter((address) => address !== '').map((address) => [address, at])),
  }
  const earlier = before.replaced?.filter((address) => times[address] !== at) ?? []
  return prune({ at: times, replaced: [...earlier, ...replaced] }, others, endpoints, at)
}

/** Merges two versions. Returns the later one if it has all changes, and otherwise a new version by `server`. */
export function joinLists(a: SourceList, b: SourceList, server: string): SourceList {
  const [later, earlier] = isLaterList(b, a) ? [b, a] : [a, b]
  const sides = [later, earlier].map((list) => {
    const indexes = new Map(list.endpoints.map(({ address }, i) => [address, i]))
    return { list, edits: editsOf(list), indexes, replacedThere: new Set(list.edits?.replaced) }
  })
  const timeOf = ({ edits }: Side, address: string): number => edits.at[address] ?? edits.others[familyIndexOf(address)]
  type Side = (typeof sides)[number]
  const [first, second] = sides as [Side, Side]
  const times: Record<string, number> = {}
  const replaced: string[] = []
  const kept: { readonly endpoint: ListedEndpoint; readonly since: number }[] = []
  for (const address of new Set(sides.flatMap(({ edits, indexes }) => [...Object.keys(edits.at), ...indexes.keys()]))) {
    const { list, edits, indexes, replacedThere } = timeOf(second, address) > timeOf(first, address) ? second : first
    if (edits.at[address] !== undefined) times[address] = edits.at[address]
    if (replacedThere.has(address)) replaced.push(address)
    const i = indexes.get(address)
    if (i !== undefined) kept.push({ endpoint: list.endpoints[i]!, since: list.since?.[i] ?? 0 })
  }
  // Each side may have filled the list. The latest additions go.
  const fitting = kept
    .sort((a, b) => a.since - b.since || (a.endpoint.address < b.endpoint.address ? -1 : 1))
    .slice(0, 2 * SOURCE_LIMITS.endpoints)
  const endpoints = fitting.map(({ endpoint }) => endpoint)
  const others = first.edits.others.map((time, family) => Math.max(time, second.edits.others[family]!))
  const edits = prune({ at: times, replaced }, others, endpoints, later.at)
  if (JSON.stringify(edits) === JSON.stringify(prune(first.edits, first.edits.others, later.endpoints, later.at)))
    return later
  return { ...later, endpoints, since: fitting.map(({ since }) => since), edits, at: later.at + 1, server }
}

function editsOf(list: SourceList): AddressEdits {
  const { at } = list
  return list.edits ?? { at: Object.fromEntries(listedIn(list).map(({ address }) => [address, at])), others: [at, at] }
}

/** Sorts edits, and drops the tombstones that `others` implies. Old tombstones, and those past the limit, raise `others`. */
function prune(
  edits: Omit<AddressEdits, 'others'>,
  given: readonly number[],
  endpoints: readonly ListedEndpoint[],
  now: number,
): AddressEdits {
  const listed = new Set(endpoints.flatMap(({ address, heldUntil }) => (heldUntil === undefined ? address : [])))
  const others: [number, number] = [given[0]!, given[1]!]
  const newestFirst = Object.entries(edits.at).sort(([a, aTime], [b, bTime]) => bTime - aTime || (a < b ? -1 : 1))
  for (const [i, [address, at]] of newestFirst.filter(([address]) => !listed.has(address)).entries()) {
    const family = familyIndexOf(address)
    if (i >= SOURCE_LIMITS.removedAddresses || at < now - TOMBSTONE_MS) others[family] = Math.max(others[family], at)
  }
  const kept = newestFirst.filter(([address, at]) => listed.has(address) || at > others[familyIndexOf(address)])
  const marked = new Set(edits.replaced)
  const replaced = kept.flatMap(([address]) => (marked.has(address) && !listed.has(address) ? address : []))
  return { at: Object.fromEntries(kept), others, ...(replaced.length > 0 && { replaced }) }
}
