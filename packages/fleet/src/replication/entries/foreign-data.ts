import * as z from 'zod'
import { fieldsOf } from './fields-of.ts'

/** The schema of epoch milliseconds that a Date can hold (ECMA-262, 21.4.1.1). */
export const TIME: z.ZodNumber = z.number().min(-8.64e15).max(8.64e15)

/** The schema of an amount. A negative number reads as 0. */
export const AMOUNT: z.ZodType<number> = z.number().transform((amount) => Math.max(0, amount))

/** A function that tests the type of a value. */
export type TypeGuard<T> = (value: unknown) => value is T

/** Makes a type guard from a schema. It does not copy the value, because a server passes on the fields that only a later release knows. */
export function guardOf<T>(schema: z.ZodType): TypeGuard<T> {
  return (value): value is T => schema.safeParse(value).success
}

/** Like `z.record`, but a malformed field is dropped and the others count. A value that is no object reads as an empty one. */
export function goodFields<T>(schema: z.ZodType<T>): z.ZodType<Readonly<Record<string, T>>> {
  return z
    .unknown()
    .optional()
    .transform((value) =>
      Object.fromEntries(
        Object.entries(fieldsOf(value)).flatMap(([key, field]) => {
          const read = schema.safeParse(field)
          return read.success ? [[key, read.data] as const] : []
        }),
      ),
    )
}
