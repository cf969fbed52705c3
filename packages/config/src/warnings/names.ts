import { lacksFinalDot, type Name, printName } from '@windrose/dns'
import { type Compilation, report } from '../compilation.ts'
import type { DocumentFinding } from '../yaml/source-document.ts'

/** `text` was read as `name` below `apex`. */
interface WrittenName {
  readonly text: string
  readonly name: Name
  readonly apex: Name
}

/** Warns, as in zone files, of a name that repeats its zone. */
export function warnOfMissingDot(
  compilation: Compilation,
  at: Pick<DocumentFinding, 'path' | 'at'>,
  name: WrittenName,
): void {
  const warning = missingDot(name)
  if (warning !== undefined) report(compilation, { severity: 'warning', ...at, ...warning })
}

export function missingDot({ text, name, apex }: WrittenName): { message: string; hint: string } | undefined {
  if (!lacksFinalDot(text, apex)) return undefined
  const relative = text.slice(0, -printName(apex).length) || '@'
  return { message: `"${text}" is relative and becomes ${printName(name)}`, hint: `write "${relative}" or "${text}."` }
}
