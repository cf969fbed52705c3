/** Formats a list: `a`, `a and b`, `a, b and c`, or with another conjunction. Of more than `max` items, the last is a count: `5 more`. */
export function formatList(items: readonly string[], max = 4, conjunction = 'and'): string {
  const shown = items.length > max ? [...items.slice(0, max - 1), `${items.length - max + 1} more`] : items
  const last = shown.at(-1) ?? ''
  return shown.length < 2 ? last : `${shown.slice(0, -1).join(', ')} ${conjunction} ${last}`
}

/** Formats the first `max` items and a count of the rest: `a, b, c and 5 more`. */
export function formatFirst(items: readonly string[], max: number): string {
  return items.slice(0, max).join(', ') + formatMore(items.length - max)
}

/** The end of a shortened list, ` and 5 more`. Empty unless `leftOut` is positive. */
export function formatMore(leftOut: number): string {
  return leftOut > 0 ? ` and ${leftOut} more` : ''
}
