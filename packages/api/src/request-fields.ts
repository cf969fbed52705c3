import { printableText } from '@windrose/text'
import * as z from 'zod'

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
