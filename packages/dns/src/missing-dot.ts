import { isWithin, labelCount, type Name, ROOT } from './name.ts'
import { readName } from './name-text.ts'

export const MISSING_DOT_HINT = 'names are relative to $ORIGIN; is a final dot missing?'

/**
 * True when a relative name already ends in the origin, as `www.example.org` does below `example.org.`. This is the most common
 * mistake in master files: the name is read as www.example.org.example.org. Origins with one label are not checked, because there
 * it may be intended.
 */
export function lacksFinalDot(text: string, origin: Name): boolean {
  if (!text.includes('.') || text.endsWith('.') || labelCount(origin) < 2) return false
  const alone = readName(text, ROOT)
  return !('problem' in alone) && isWithin(alone, origin)
}
