import type * as z from 'zod'
// With `z.core`, the bundle would have zod's messages in all languages.
import { toDotPath } from 'zod/v4/core'

/** Reads a request by its schema. If it is invalid, returns one sentence that says why. */
export function parseRequest<Schema extends z.ZodObject>(
  schema: Schema,
  sent: object,
): { readonly value: z.output<Schema> } | { readonly problem: string } {
  // Without compiling the schema: that takes longer than reading a request, and the first one may be an urgent drain.
  const read = schema.safeParse(sent, { error: () => '', jitless: true })
  if (read.success) return { value: read.data }
  const issue = read.error.issues[0]!
  const [field] = issue.path
  if (field === undefined) {
    const known = Object.keys(schema.shape).join(', ')
    return { problem: 'keys' in issue ? `unknown parameter "${issue.keys[0]}": expected ${known}` : issue.message }
  }
  const valueAt = (path: readonly PropertyKey[]): string | undefined =>
    JSON.stringify(path.reduce<unknown>((outer, key) => Object(outer)[key], sent))
  // The beginning of a long list would not show the mistake.
  const path = (valueAt([field]) ?? '').length > SHOWN_MAX ? issue.path : [field]
  const name = toDotPath(path)
  const value = valueAt(path)
  const expected = issue.message || `expected ${(schema.shape as z.core.$ZodLooseShape)[String(field)].description}`
  const wrong = value === undefined ? `${name} missing` : `invalid ${name} ${value.slice(0, SHOWN_MAX)}`
  return { problem: `${wrong}: ${expected}` }
}

const SHOWN_MAX = 100
