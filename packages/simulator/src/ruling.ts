type Group = 'A' | 'C' | 'H' | 'R' | 'S' | 'T'

/** The id of an exception in docs/specification/promises.md. A test holds the judges to that page. */
export type Exception = `E${Group}${number}`

/** The id of a promise. Words may follow it, for a line of its own in the table of a search: `R2 outcome`. */
export type Line = `${Group}${number}` | `${Group}${number} ${string}`

/**
 * What a judge finds for one sample: the promise is kept, it is broken, or an exception allows whatever the server did. A judge
 * gives no ruling only if the promise does not apply: a promise about outages says nothing about a healthy pool.
 */
export type Ruling = typeof KEPT | Exception | { readonly broken: string }

/** The ruling for a sample in which the promise holds. */
export const KEPT = 'kept'

/** Returns the ruling for a broken promise. `how` is for the person who replays the history. */
export function broken(how: string): Ruling {
  return { broken: how }
}

/** Returns the ruling "broken" if there is a flaw, and else "kept". */
export function brokenBy(flaw: string | false | undefined): Ruling {
  return flaw ? broken(flaw) : KEPT
}

/** Whether a ruling is the id of an exception. */
export function isException(value: unknown): value is Exception {
  return typeof value === 'string' && value.startsWith('E')
}
