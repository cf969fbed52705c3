import { formatName, lacksFinalDot, type Name } from '@windrose/dns'
import { readAddress } from '@windrose/ip'
import { type Compilation, reportMistake } from '../compilation.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import type { DocumentFinding } from '../yaml/source-document.ts'

/** `text` was read as `name` below `apex`. */
interface WrittenName {
  readonly text: string
  readonly name: Name
  readonly apex: Name
}

/** Refuses a name that repeats its zone, is several names, or is a URL. */
export function refuseNameSlip(
  compilation: Compilation,
  at: Pick<DocumentFinding, 'path' | 'at'>,
  name: WrittenName,
): void {
  const slip = findNameSlip(name)
  if (slip !== undefined) reportMistake(compilation, { ...at, ...slip })
}

/** Finds the slip in a name that repeats its zone, is several names, or is a URL. */
export function findNameSlip({ text, name, apex }: WrittenName): { message: string; hint: string } | undefined {
  if (/[,; ]/.test(text) && !text.includes('\\')) {
    return { message: `"${text}" is one name, ${formatName(name)}`, hint: 'give each name an entry of its own' }
  }
  if (text.includes('://'))
    return { message: `"${text}" is a URL, not a name`, hint: 'write the name relative to the zone' }
  if (!lacksFinalDot(text, apex)) return undefined
  const relative = text.slice(0, -formatName(apex).length) || '@'
  return { message: `"${text}" is relative and becomes ${formatName(name)}`, hint: `write "${relative}" or "${text}."` }
}

/** Refuses a `cname` or `alias` that is a legal name, but no host has it. */
export function refuseHostSlip(compilation: Compilation, path: DocumentPath, text: string): void {
  const refuse = (message: string, hint: string): void => reportMistake(compilation, { path, message, hint })
  const host = /^(?:\w+:\/\/)?([^/:,; ]*)/.exec(text)![1]!
  if (readAddress(text.replace(/\.$/, '')) !== undefined)
    refuse(`"${text}" is an address, but is read as a name`, `write { address: ${text} }`)
  else if (host !== text)
    refuse(
      `"${text}" is more than a host name`,
      `write ${host}: DNS has no scheme, port or path, and each name is an endpoint of its own`,
    )
}
