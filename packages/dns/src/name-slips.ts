import { isWithin, labelCount, type Name, ROOT } from './name.ts'
import { formatName, NOT_ASCII, NOT_ASCII_HINT, readName } from './name-text.ts'
import type { Rr } from './rr.ts'
import { Rtype } from './rtype.ts'

/** Finds what is legal in a name, but surely not meant. `text` was read as `name`. */
export function findNameSlips(text: string, name: Name, origin: Name): { message: string; hint: string }[] {
  const slips: { message: string; hint: string }[] = []
  if (lacksFinalDot(text, origin)) {
    slips.push({ message: `"${text}" is relative and becomes ${formatName(name)}`, hint: MISSING_DOT_HINT })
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

/** The `slip` of a problem with this record. That of an SOA record stays the same when its serial changes. */
export function slipKeyOf({ owner, rtype, rdata }: Pick<Rr, 'owner' | 'rtype' | 'rdata'>): string {
  return `${formatName(owner).toLowerCase()} ${rtype} ${rtype === Rtype.SOA ? rdata.subarray(0, -20) : rdata}`
}

const MISSING_DOT_HINT = 'names are relative to $ORIGIN; is a final dot missing?'

/**
 * Whether a relative name already ends in the origin, as `www.example.org` does below `example.org.`. This is the most common
 * mistake in master files: the name is read as www.example.org.example.org. Origins with one label are not checked, because there
 * it may be intended.
 */
export function lacksFinalDot(text: string, origin: Name): boolean {
  if (!text.includes('.') || text.endsWith('.') || labelCount(origin) < 2) return false
  const alone = readName(text, ROOT)
  return !('problem' in alone) && isWithin(alone, origin)
}
