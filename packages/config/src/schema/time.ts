import { readTime } from '@windrose/system'
import * as z from 'zod'

/** A day, which begins at 00:00 UTC, or a time with its zone, as epoch milliseconds. */
export const timeSchema: z.ZodType<number, string> = z
  .string()
  .transform((text, context) => {
    const time = readTime(text, { zone: 'required' })
    if (typeof time === 'number') return time
    context.addIssue(`${time.problem}\nfor example 2026-12-24, 2026-12-24T18:00Z or 2026-12-24T18:00+01:00`)
    return z.NEVER
  })
  .meta({ title: 'time' })
