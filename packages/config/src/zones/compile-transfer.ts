import { join } from 'node:path'
import { formatName, type Name, nameKey, type Rr, Rtype } from '@windrose/dns'
import type { ServerAddress } from '@windrose/dns-client'
import { readServerAddress, SERVER_EXAMPLE } from '@windrose/ip'
import type { TsigKey } from '@windrose/nameserver'
import type { Problem } from '@windrose/text'
import { isChallenge, type SteeredName } from '@windrose/zone'
import { type Compilation, reportError, reportFinding } from '../compilation.ts'
import { stateDirOf } from '../process/state-dir.ts'
import type { ZoneSettings } from '../schema/zone.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { readTsig } from './read-tsig.ts'

/** A zone that is transferred from a primary. */
export interface TransferredZone {
  readonly apex: Name
  readonly primaries: readonly ServerAddress[]
  /** Absolute: a file with a TSIG key. */
  readonly keyFile?: string
  /** The key when the configuration was read: answers to NOTIFY are signed with it. */
  readonly key?: TsigKey
  /** Absolute path of the last copy. */
  readonly file: string
}

/** The primaries of a zone, and the file of its copy. Undefined for a zone with a master file. */
export function compileTransfer(
  compilation: Compilation,
  { path, apex, settings: { records } }: { path: DocumentPath; apex: Name; settings: ZoneSettings },
): TransferredZone | undefined {
  if (typeof records === 'string') return undefined
  const primaries = records.primaries.flatMap((text, i) => {
    const primary = readServerAddress(text)
    if (primary !== undefined) return [primary]
    const message = `"${text}" is not the address of a name server`
    reportError(compilation, [...path, 'records', 'primaries', i], message, SERVER_EXAMPLE)
    return []
  })
  const copy = `${encodeURIComponent(formatName(apex).slice(0, -1)) || 'root'}.zone`
  const transfer = { apex, primaries, file: join(stateDirOf(compilation), 'zones', copy) }
  if (records.tsig === undefined) return transfer
  const { file, key } = readTsig(compilation, [...path, 'records', 'tsig'], records.tsig, 'warning')
  return { ...transfer, keyFile: file, ...(key && { key }) }
}

/**
 * Reports a zone that has no copy yet, or only one with an error. This is only a warning: the zone is served after the next
 * transfer, other zones at once.
 */
export function reportMissingCopy(compilation: Compilation, path: DocumentPath, error?: Problem): void {
  const reason =
    error === undefined
      ? 'not transferred yet'
      : `the saved copy has an error in line ${error.position.line}: ${error.message}`
  reportFinding(compilation, {
    severity: 'warning',
    path: [...path, 'records'],
    message: `${reason}: the zone is served as soon as a primary has sent it`,
  })
}

/** Returns whether steering replaces a record of the primary here. */
export function replacedBy(steered: readonly SteeredName[]): (record: Rr) => boolean {
  const replaced = new Map(steered.map((name) => [nameKey(name.owner), isChallenge(name) ? TEXTS : ADDRESSES]))
  // Making a key is slow, and most records of a large zone are not looked up.
  const lengths = new Set(steered.map(({ owner }) => owner.length))
  return ({ owner, rtype }) => lengths.has(owner.length) && replaced.get(nameKey(owner))?.has(rtype) === true
}

const ADDRESSES: ReadonlySet<number> = new Set([Rtype.A, Rtype.AAAA, Rtype.CNAME])
const TEXTS: ReadonlySet<number> = new Set([Rtype.TXT, Rtype.CNAME])
