/**
 * Ids as ranges of numbers. A process numbers its overrides from a random start, so all that it has made and that were cleared are
 * one range, with a gap for each that is in force. In ascending order; no two touch.
 */
export type IdRanges = readonly IdRange[]

/** The ids from `first` to `last`, both included. */
export interface IdRange {
  readonly first: number
  readonly last: number
  /** Epoch milliseconds at which the last of its instructions expires; Infinity if one never does. */
  readonly until: number
}

/** The number that an id of ten hexadecimal digits stands for; undefined for other ids. */
export function numberOfId(id: string): number | undefined {
  return /^[0-9a-f]{10}$/.test(id) ? Number.parseInt(id, 16) : undefined
}

/** The id of ten hexadecimal digits for a number. */
export function idOfNumber(number: number): string {
  return (number % 2 ** 40).toString(16).padStart(10, '0')
}

/** Whether one of the ranges contains the id. */
export function hasId(ranges: IdRanges, id: string): boolean {
  const number = ranges.length === 0 ? undefined : numberOfId(id)
  return number !== undefined && rangeOf(ranges, number) !== undefined
}

/** The union of two lists of ranges. Returns `known` itself if `more` adds nothing. `more` may be in any order. */
export function mergeIdRanges(known: IdRanges, more: readonly IdRange[]): IdRanges {
  const added = more.filter(({ first, last, until }) => {
    const around = rangeOf(known, first)
    return around === undefined || around.last < last || around.until < until
  })
  if (added.length === 0) return known
  const merged: IdRange[] = []
  for (const range of [...known, ...added].sort((a, b) => a.first - b.first)) {
    const before = merged.at(-1)
    if (before === undefined || before.last + 1 < range.first) merged.push(range)
    else {
      const last = Math.max(before.last, range.last)
      const until = Math.max(before.until, range.until)
      merged[merged.length - 1] = { first: before.first, last, until }
    }
  }
  return merged
}

/** Formats a range as `FIRST` or `FIRST-LAST`, with `@UNTIL` if it expires. */
export function formatIdRange({ first, last, until }: IdRange): string {
  const end = Number.isFinite(until) ? `@${Math.max(0, Math.ceil(until))}` : ''
  return `${idOfNumber(first)}${last === first ? '' : `-${idOfNumber(last)}`}${end}`
}

/** Parses the ranges that another process has sent, and drops what is malformed. */
export function readIdRanges(texts: readonly unknown[]): IdRanges {
  const ranges = texts.flatMap((text) => {
    const [, from, to = from, until = Number.POSITIVE_INFINITY] = (typeof text === 'string' && RANGE.exec(text)) || []
    if (from === undefined || to! < from) return []
    return { first: Number.parseInt(from, 16), last: Number.parseInt(to!, 16), until: Number(until) }
  })
  return mergeIdRanges([], ranges)
}

const RANGE = /^([0-9a-f]{10})(?:-([0-9a-f]{10}))?(?:@(\d{1,16}))?$/

function rangeOf(ranges: IdRanges, number: number): IdRange | undefined {
  let low = 0
  let high = ranges.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (ranges[middle]!.last < number) low = middle + 1
    else high = middle
  }
  return low < ranges.length && ranges[low]!.first <= number ? ranges[low] : undefined
}
