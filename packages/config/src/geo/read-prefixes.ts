import { buildPrefixList, formatPrefix, type Prefix, type PrefixList, readPrefix } from '@windrose/ip'
import { type Compilation, reportError, reportMistake } from '../compilation.ts'
import type { DocumentPath } from '../yaml/document-path.ts'

/** Reads a list of prefixes at `path`. Invalid ones are reported and left out. */
export function readPrefixes(
  compilation: Compilation,
  path: DocumentPath,
  texts: readonly string[],
): readonly Prefix[] {
  return texts.flatMap((text, i) => readPrefixAt(compilation, [...path, i], text) ?? [])
}

/** Reads the prefix at `path`. Undefined if it is invalid; this was reported. */
export function readPrefixAt(compilation: Compilation, path: DocumentPath, text: string): Prefix | undefined {
  const read = readPrefix(text)
  if (read === undefined) {
    reportError(compilation, path, `"${text}" is not a prefix`, 'for example 192.0.2.0/24 or "2001:db8::/32"')
  } else if (read.hostBitsSet) {
    const taken = formatPrefix(read.prefix)
    const message = `${text} has bits set beyond its length: taken as ${taken}`
    const hint = `write ${taken}, or ${text.slice(0, text.indexOf('/'))} for one address`
    reportMistake(compilation, { path, message, hint })
  }
  return read?.prefix
}

/** A prefix list; undefined if there are no prefixes, because a list takes half a megabyte. */
export function prefixListOrNone(prefixes: readonly Prefix[]): PrefixList | undefined {
  return prefixes.length === 0 ? undefined : buildPrefixList(prefixes)
}
