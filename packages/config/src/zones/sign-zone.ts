import { readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { type FileRr, formatName, type Name, type Rr, Rtype, TTL_MAX } from '@windrose/dns'
import type { ZoneKey } from '@windrose/dnssec'
import { DNSKEY_TTL, holdKeys, type KeyProblem, readKeyFolder, signingOf, type ZoneSigning } from '@windrose/dnssec'
import type { Position } from '@windrose/text'
import type { Zone } from '@windrose/zone'
import { type Compilation, reportError, reportFinding, reportUnchecked } from '../compilation.ts'
import { buildKey } from '../files/build-key.ts'
import { relativeFile } from '../values/relative-file.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { sourceTextAt } from '../yaml/source-document.ts'
import type { Secondaries } from './compile-secondaries.ts'

/** A zone with its signing keys and its secondaries. */
export interface ConfiguredZone extends Zone {
  /** Whether it is to be signed. Away from the servers, its keys may be missing. */
  readonly hasDnssec?: true
  readonly signing?: Signed
  readonly secondaries?: Secondaries
}

/** How a zone is signed, and the folder of its keys. */
type Signed = ZoneSigning & { readonly folder: string }

/**
 * Signs the zone with its active keys; reports a problem and returns undefined if they cannot sign it. `unsigned` without a `folder`,
 * and where only the servers have the keys.
 */
export function signZone(
  compilation: Compilation,
  path: DocumentPath,
  apex: Name,
  folder: string | undefined,
): Signed | 'unsigned' | undefined {
  if (compilation.reader.sandbox !== undefined) return 'unsigned'
  const zone = formatName(apex)
  const now = Date.now() / 1000
  const directory = folder === undefined ? '' : relativeFile(sourceTextAt(compilation.document, path).file, folder)
  const keys = folder === undefined ? [] : readKeys(compilation, path, apex, { folder, directory })
  const chain = compilation.chains?.get(zone.toLowerCase())
  const held = chain ? holdKeys(apex, keys, chain, now) : compilation.heldKeys?.get(zone.toLowerCase())
  if (held !== undefined) {
    compilation.heldKeys?.set(zone.toLowerCase(), held)
    const used = held.keys.length > 0 ? held : { folder: resolve(directory), keys: 'problem' in keys ? [] : keys }
    const signing = signingOf(apex, used.keys, now)
    return signing === undefined ? 'unsigned' : { ...signing, folder: used.folder }
  }
  if (folder === undefined) return 'unsigned'
  if ('problem' in keys) {
    const isUnchecked = keys.isMissing && compilation.isOffServer
    if (isUnchecked) reportUnchecked(compilation, path, keys.problem)
    else reportError(compilation, path, keys.problem, keys.hint)
    return isUnchecked ? 'unsigned' : undefined
  }
  const generate = `windrose keys dnssec generate ${zone} --dir ${folder}`
  const signing = signingOf(apex, keys, now)
  if (signing !== undefined) return { ...signing, folder: resolve(directory) }
  if (keys.length === 0) reportError(compilation, path, `${folder} holds no key of ${zone}`, `make one: ${generate}`)
  else
    reportError(compilation, path, `no key of ${zone} is active now`, 'look at their dates: windrose keys dnssec list')
  return undefined
}

/** `folder` is as the configuration has it, and `directory` is its path. */
function readKeys(
  compilation: Compilation,
  path: DocumentPath,
  apex: Name,
  { folder, directory }: { readonly folder: string; readonly directory: string },
): readonly ZoneKey[] | KeyProblem {
  // Zones may share a folder.
  const pattern = resolve(directory, `K${formatName(apex)}*`)
  const known = compilation.knownKeys?.get(pattern)
  const keys = known ?? readKeyFolder(directory, apex)
  if ('problem' in keys) return keys
  compilation.zoneKeys?.set(pattern, keys)
  const [fleetKey] = (known === undefined ? readdirSync(directory) : []).filter((name) =>
    /^(server|agent)-.*\.pem$/.test(name),
  )
  if (fleetKey !== undefined) {
    const message = `${folder} goes to every server, and has the private fleet key ${fleetKey}`
    const hint = 'keep fleet keys in another folder, each on its own machine; replace those that were copied'
    reportFinding(compilation, { severity: 'warning', path, message, hint })
  }
  // The public halves count for the revision, so that servers with different keys notice each other: resolvers that ask both
  // would get answers that do not validate.
  for (const { name } of keys) compilation.reader.read(join(directory, `${name}.key`))
  compilation.secrets?.set(pattern, buildKey(keys.map(({ name, times }) => [name, times])))
  return keys
}

/** Limits the TTL of a DNSKEY record. Resolvers may cache keys for DNSKEY_TTL at most, because a rollover waits only that long. */
export function withKeyTtl(record: FileRr): FileRr {
  return record.rtype === Rtype.DNSKEY ? { ...record, ttl: Math.min(record.ttl, DNSKEY_TTL) } : record
}

/** Whether a record is a DNSKEY, CDS or CDNSKEY. */
export function isKeyRecord({ rtype }: Rr): boolean {
  return rtype === Rtype.DNSKEY || rtype === Rtype.CDS || rtype === Rtype.CDNSKEY
}

/** The records that the signer adds to the `known` key records of the file, which may be those of other providers (RFC 8901). */
export function signerRecords({ records }: ZoneSigning, known: readonly Rr[], position: Position): readonly FileRr[] {
  // A record with algorithm 0 asks the parent to remove the DS record. It must be alone: RFC 8078 section 4.
  const isLeaving = known.some(({ rtype, rdata }) => rtype !== Rtype.DNSKEY && rdata[rtype === Rtype.CDS ? 2 : 3] === 0)
  return records.flatMap((record) => {
    if (isLeaving && record.rtype !== Rtype.DNSKEY) return []
    const others = known.filter(({ rtype }) => rtype === record.rtype)
    if (others.some(({ rdata }) => Buffer.compare(rdata, record.rdata) === 0)) return []
    // All records of an RRset have the same TTL.
    const ttl = others.length === 0 ? record.ttl : others.reduce((least, { ttl }) => Math.min(least, ttl), TTL_MAX)
    return [{ ...record, ttl, position }]
  })
}
