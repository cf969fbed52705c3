import type { PrefixList } from '@windrose/ip'
import { readServerAddress, SERVER_EXAMPLE, type SocketAddress } from '@windrose/ip'
import type { TsigKey } from '@windrose/nameserver'
import { type Compilation, reportError } from '../compilation.ts'
import { prefixListOrNone, readPrefixes } from '../geo/read-prefixes.ts'
import type { ZoneSettings } from '../schema/zone.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { readTsig } from './read-tsig.ts'

/** Other name servers that serve a copy of a zone. */
export interface Secondaries {
  /** Networks that may transfer the zone; left out: every client that has the key. */
  readonly allow?: PrefixList
  /** The key that transfers must be signed with. */
  readonly key?: TsigKey
  /** Servers that get a NOTIFY when the zone has changed. */
  readonly notify: readonly SocketAddress[]
}

/** Compiles the secondaries of a zone; undefined if it has none. */
export function compileSecondaries(
  compilation: Compilation,
  path: DocumentPath,
  { secondaries }: ZoneSettings,
): Secondaries | undefined {
  if (secondaries === undefined) return undefined
  const { allow, tsig, notify } = secondaries
  const at = [...path, 'secondaries']
  if (allow.length === 0 && tsig === undefined) {
    reportError(compilation, at, 'no client may transfer the zone', 'name a key with "tsig", or networks with "allow"')
  }
  const list = prefixListOrNone(readPrefixes(compilation, [...at, 'allow'], allow))
  const key = tsig === undefined ? undefined : readTsig(compilation, [...at, 'tsig'], tsig, 'error').key
  const notified = notify.flatMap((text, i) => {
    const read = readServerAddress(text)
    if (read !== undefined) return [read]
    reportError(compilation, [...at, 'notify', i], `"${text}" is not the address of a name server`, SERVER_EXAMPLE)
    return []
  })
  return { notify: notified, ...(list && { allow: list }), ...(key && { key }) }
}
