import { readTime } from '@windrose/system'
import { printableText } from '@windrose/text'
import * as z from 'zod'

/* The fields that several families of routes share: first those of responses, then those of requests. */

/** A time, in ISO 8601 and UTC. */
export const time = z.string().meta({ format: 'date-time' })

/** A number of things. */
export const count = z.number()

/** A fraction of clients or queries. */
export const share = z.number().meta({ minimum: 0, maximum: 1 })

/** What shares of clients are weighted by. */
export type Weight = z.output<typeof Weight>
export const Weight = z
  .enum(['queries', 'population', 'networks'])
  .describe(
    'what shares are weighted by: recent queries; population, an estimate, if there are too few or the change splits the groups they are counted in; networks if no country is known',
  )

/** A text that a function parses. For an invalid text, it returns undefined or a `problem`. */
export function textFor<T>(read: (text: string) => T | InvalidText | undefined) {
  return z.string().transform((text, context) => {
    const value = read(text) ?? { problem: undefined }
    if (!(value instanceof Object && 'problem' in value)) return value
    context.addIssue({ code: 'custom', message: (value as InvalidText).problem })
    return z.NEVER
  })
}

/** Why a text is invalid. */
export interface InvalidText {
  readonly problem: string
}

/** One line of text for tables and logs, where a line break could forge a line. */
export const line = z
  .string()
  .max(500)
  .transform((text) => printableText(text, 500))

/** A field for a whole number from `min` to `max`. */
export function wholeNumber(min: number, max: number) {
  return z.coerce.number<string | number>().int().min(min).max(max)
}

/** The field that names the target of an override. */
export const target = z
  .string()
  .max(1000)
  .refine((text) => !/[\p{Cc}\p{Bidi_Control}]/u.test(text))
  .describe('a site, a service, service/site or service/site/endpoint; * stands for any characters')

/** A field for a time, which is read as epoch milliseconds. */
export const moment = textFor<number>((text) => {
  const read = readTime(text, { zone: 'required' })
  // The refusal of a request begins with the field and its value already.
  return typeof read === 'number' ? read : { problem: read.problem.replace(/^invalid time ".*": /s, '') }
})
  .optional()
  .describe('a time such as 2026-03-01T12:00:00Z or 2026-03-01T13:00[Europe/Berlin]')

/** The field that limits the length of a list. */
export const limit = wholeNumber(1, 1000).default(100).describe('a number from 1 to 1000')

/** The field that names who makes a change. */
export const author = line
  .default('')
  .describe('a name of at most 500 characters; used only with the token of state_dir')

/** The field with which a caller accepts the slips of a change. */
export const allowSlips = z
  .boolean()
  .optional()
  .describe('go on even if a zone file gets a record that is surely not meant, such as one without its final dot')
