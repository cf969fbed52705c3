import { lacksFinalDot, MISSING_DOT_HINT } from './missing-dot.ts'
import type { Name } from './name.ts'
import { NOT_ASCII, NOT_ASCII_HINT, printName } from './name-text.ts'

/** What is legal in a name, and surely not meant. `text` was read as `name`. */
export function findNameSlips(text: string, name: Name, origin: Name): { message: string; hint: string }[] {
  const slips: { message: string; hint: string }[] = []
  if (lacksFinalDot(text, origin)) {
    slips.push({ message: `"${text}" is relative and becomes ${printName(name)}`, hint: MISSING_DOT_HINT })
  }
  if (NOT_ASCII.test(text)) slips.push({ message: `"${text}" is not ASCII`, hint: NOT_ASCII_HINT })
  if (/[^\\]\.@$/.test(text)) {
    const message = `"${text}" has a label "@", as exports of GoDaddy do, but @ means the zone only if it stands alone`
    slips.push({ message, hint: `write ${text.slice(0, -2)}` })
  }
  const host = /^https?:\/\/([^/:]*)/i.exec(text)?.[1]
  if (host !== undefined) slips.push({ message: `"${text}" is a URL, not a name`, hint: `write ${host}.` })
  return slips
}
