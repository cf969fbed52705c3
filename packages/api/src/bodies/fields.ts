import * as z from 'zod'

/** The type of a schema's value, with read-only fields. */
export type BodyOf<Schema extends z.ZodType> = Unchanged<z.output<Schema>>
export type Unchanged<T> = { readonly [Key in keyof T]: Unchanged<T[Key]> }

/** ISO 8601 in UTC. */
export const time = z.string().meta({ format: 'date-time' })

export const count = z.number()

/** A fraction of clients or queries. */
export const share = z.number().meta({ minimum: 0, maximum: 1 })

/** What shares of clients are weighted by. */
export type Weight = BodyOf<typeof Weight>
export const Weight = z
  .enum(['queries', 'population', 'networks'])
  .describe(
    'what shares are weighted by: recent queries; population if there are too few; networks if no country is known',
  )
