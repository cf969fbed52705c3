import { fieldsOf } from '@windrose/fleet'
import type { SourceList } from './source-list.ts'

/** The latest known `at` of each server, by `KIND SERVER`: see `TombstoneWatermarks`. */
export type Watermarks = Readonly<Record<string, number>>

/**
 * Stands in for expired tombstones. It has a mark for each server that has written lists: all lists of that server up to that `at`
 * were known here, so one that is no longer known was removed. This stops a backup of any age from bringing a list back.
 *
 * A mark never passes what was really received from its server, so a new server, or one side of a long split, covers nothing that
 * only the others have. Leases are forgotten sooner than other lists, and have marks of their own.
 */
export class TombstoneWatermarks {
  #marks: Watermarks = {}
  /** The latest `at` that was seen of each server. */
  readonly #latest = new Map<string, number>()

  /** A new object after each change, so callers can compare by identity. */
  get marks(): Watermarks {
    return this.#marks
  }

  /** A new list must be later than this. */
  get floor(): number {
    return Object.values(this.#marks).reduce((max, at) => Math.max(max, at), 0)
  }

  get saved(): { readonly marks: Watermarks; readonly latest: Watermarks } {
    return { marks: this.#marks, latest: Object.fromEntries(this.#latest) }
  }

  /** Takes what `saved` gave, and returns its marks. */
  restore(saved: unknown): Watermarks {
    const { marks, latest } = fieldsOf(saved)
    for (const [server, at] of Object.entries(readWatermarks(latest))) this.note({ server, at })
    return readWatermarks(marks)
  }

  note({ server, at }: Pick<SourceList, 'server' | 'at'>): void {
    if (at <= (this.#latest.get(server) ?? 0)) return
    // The map is in the order of the last write, so the server that has been silent longest is evicted.
    this.#latest.delete(server)
    this.#latest.set(server, at)
    if (this.#latest.size > SERVERS_MAX) this.#latest.delete(this.#latest.keys().next().value!)
  }

  /** Raises the marks past tombstones that have expired. */
  pass(forgotten: readonly SourceList[]): void {
    const upTo = (lists: readonly SourceList[]): number => lists.reduce((max, { at }) => Math.max(max, at), 0)
    const ends = { lease: upTo(forgotten), list: upTo(forgotten.filter(({ isLeasedOnly }) => !isLeasedOnly)) }
    const marks = Object.entries(ends).flatMap(([kind, end]) =>
      [...this.#latest].map(([server, latest]) => [`${kind} ${server}`, Math.min(end, latest)] as const),
    )
    this.adopt(Object.fromEntries(marks))
  }

  isBehind(other: Watermarks): boolean {
    return exceeds(other, this.#marks)
  }

  isAhead(other: Watermarks): boolean {
    return exceeds(this.#marks, other)
  }

  /** Takes the higher marks of another server. First take all its lists, and drop the other lists that its marks cover. */
  adopt(other: Watermarks): void {
    if (!this.isBehind(other)) return
    const higher = Object.entries(other).filter(([key, at]) => at > (this.#marks[key] ?? 0))
    const all = Object.entries({ ...this.#marks, ...Object.fromEntries(higher) })
    this.#marks = Object.fromEntries(
      all.sort(([a, aMark], [b, bMark]) => bMark - aMark || (a < b ? -1 : 1)).slice(0, MARKS_MAX),
    )
  }
}

function exceeds(marks: Watermarks, other: Watermarks): boolean {
  return Object.entries(marks).some(([key, at]) => at > (other[key] ?? 0))
}

/** Whether the server that has published these watermarks has known this version of a list. */
export function coversVersion(marks: Watermarks, { server, at, expiresAt, isLeasedOnly }: SourceList): boolean {
  return at <= (marks[`${expiresAt !== undefined || isLeasedOnly ? 'lease' : 'list'} ${server}`] ?? -1)
}

/** Reads what another server or the disk has. */
export function readWatermarks(body: unknown): Watermarks {
  const good = Object.entries(fieldsOf(body)).filter(
    (entry): entry is [string, number] => Number.isSafeInteger(entry[1]) && (entry[1] as number) < MARK_MAX,
  )
  return Object.fromEntries(good.slice(0, MARKS_MAX))
}

/** The year 33,658. A later mark would leave no valid time for new lists. */
const MARK_MAX = 1e15
const SERVERS_MAX = 500
const MARKS_MAX = 2 * SERVERS_MAX
