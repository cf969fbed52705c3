import {
  equalNames,
  type FileRr,
  type Name,
  nameKey,
  printName,
  printRtype,
  Rtype,
  readMasterFile,
  readName,
} from '@windrose/dns'
import { WHOAMI_SERVICE } from '@windrose/nameserver'
import type { Endpoint, Service } from '@windrose/steering'
import { readSoaTimes } from '@windrose/transfer'
import { buildZone, checkZones, dropHints, type SteeredName } from '@windrose/zone'
import { boundedInclude } from './bounded-include.ts'
import { type Compilation, isLeftOut, reportAtKey, reportError } from './compilation.ts'
import { compileChallenges } from './compile-challenges.ts'
import { compileSecondaries } from './compile-secondaries.ts'
import { compileSteerFile } from './compile-steer-file.ts'
import { compileTransfer, reportMissingCopy, type TransferredZone, withoutSteered } from './compile-transfer.ts'
import type { DocumentPath } from './document-path.ts'
import { noService } from './draft-service.ts'
import { entriesInOrder } from './entries-in-order.ts'
import { servicesWithin } from './nest-services.ts'
import { relativeFile } from './relative-file.ts'
import type { ZoneSettings } from './schema/zone.ts'
import { type ConfiguredZone, signZone, withSignerRecords } from './sign-zone.ts'
import { positionOf, sourceOf } from './source-document.ts'
import { warnOfMissingDot } from './warn-of-missing-dot.ts'

/** The zones in file order, with their records and steered names, and the zones that are transferred. */
export function compileZoneFiles(
  compilation: Compilation,
  services: readonly Service[],
): { readonly zones: readonly ConfiguredZone[]; readonly transfers: readonly TransferredZone[] } {
  const { document, settings, problems } = compilation
  const zones: ConfiguredZone[] = []
  const transfers: TransferredZone[] = []
  const apexes = new Set<string>()
  const byName = new Map(services.map((service) => [service.name, service]))
  let isComplete = true
  for (const [text, zoneSettings] of entriesInOrder(document, ['zones'], settings.zones)) {
    const path = ['zones', text]
    const apex = readName(text.endsWith('.') ? text : `${text}.`)
    if ('problem' in apex) {
      const message = `not a name: ${apex.problem}`
      reportAtKey(compilation, { severity: 'error', path, message })
      continue
    }
    if (apexes.has(nameKey(apex))) {
      const message = `the zone ${printName(apex)} is listed twice`
      reportAtKey(compilation, { severity: 'error', path, message, hint: 'keep one of them' })
      continue
    }
    apexes.add(nameKey(apex))
    const transfer = compileTransfer(compilation, { path, apex, settings: zoneSettings })
    if (transfer !== undefined) transfers.push(transfer)
    const zone = compileZone(compilation, { path, apex, settings: zoneSettings, services, byName, transfer })
    if (zone === undefined) isComplete = false
    else zones.push(zone)
  }
  // Checked only if all zones were built: a missing zone would cause false findings in the others.
  if (isComplete) for (const problem of checkZones(zones)) problems.push(problem)
  const unhinted = dropHints(zones)
  // Those of a primary are left out without a warning, like its addresses: other servers may need them.
  const copies = new Set(transfers.map(({ file }) => file))
  for (const problem of unhinted.problems) if (!copies.has(problem.position.file)) problems.push(problem)
  return { zones: unhinted.zones, transfers }
}

interface ZoneToCompile {
  readonly path: DocumentPath
  readonly apex: Name
  readonly settings: ZoneSettings
  readonly services: readonly Service[]
  readonly byName: ReadonlyMap<string, Service>
  readonly transfer: TransferredZone | undefined
}

function compileZone(compilation: Compilation, source: ZoneToCompile): ConfiguredZone | undefined {
  const { path, apex, settings, transfer } = source
  const keys = settings.dnssec?.keys
  const isSigned = keys !== undefined
  const signing = isSigned ? signZone(compilation, [...path, 'dnssec', 'keys'], apex, keys) : undefined
  const secondaries = compileSecondaries(compilation, path, settings)
  const steered = [...compileSteeredNames(compilation, source), ...compileSteerFile(compilation, source, source.byName)]
  const { reader, problems } = compilation
  const read = readRecords(compilation, source)
  if (read === undefined) return undefined
  const include = boundedInclude((name, from) => reader.read(relativeFile(from, name), true))
  const file = readMasterFile({ file: read.file, text: read.text, origin: apex, include })
  const error = file.problems.find(({ severity }) => severity === 'error')
  if (error !== undefined && transfer !== undefined && reader.dropSaved(read.file)) {
    reportMissingCopy(compilation, path, error)
    return undefined
  }
  // One by one, here and below: a large zone can have more of them than a call can take arguments.
  for (const problem of file.problems) problems.push(problem)
  const names = [...steered, ...compileChallenges(compilation, source)]
  const records = transfer === undefined ? file.records : withoutSteered(file.records, names)
  refuseMisplacedCnames(compilation, { ...source, steered, records })
  // After an error the records are incomplete, and checks would report the missing ones as well.
  if (error !== undefined) return undefined
  const position = positionOf(compilation.document, path, 'key')
  const all = signing === undefined ? records : withSignerRecords(signing, records, position)
  const built = buildZone({ apex, records: all, steered: names, position, isSigned })
  for (const problem of built.problems) problems.push(problem)
  if (built.zone === undefined || (isSigned && signing === undefined)) return undefined
  return { ...built.zone, ...(signing && { signing }), ...(secondaries && { secondaries }) }
}

/** Reads the master file, or the copy of a transferred zone. */
function readRecords(
  compilation: Compilation,
  { path, settings: { records }, transfer }: ZoneToCompile,
): { readonly file: string; readonly text: string } | undefined {
  const { reader, document } = compilation
  if (typeof records === 'string') {
    const read = reader.read(relativeFile(sourceOf(document, path).file, records), true)
    if (!('problem' in read)) return read
    reportError(compilation, [...path, 'records'], read.problem, 'the master file is relative to this file')
    return undefined
  }
  const copy = reader.readOwn(transfer!.file)
  // A damaged copy is like none: the primary sends the zone again.
  if (!('problem' in copy) && readSoaTimes(copy.text) !== undefined) return copy
  reader.dropSaved(transfer!.file)
  reportMissingCopy(compilation, path)
  return undefined
}

function compileSteeredNames(
  compilation: Compilation,
  { path, apex, settings, services, byName }: ZoneToCompile,
): SteeredKey[] {
  const steerPath = [...path, 'steer']
  return entriesInOrder(compilation.document, steerPath, settings.steer).flatMap(([text, serviceName]) => {
    const namePath = [...steerPath, text]
    const service = serviceName === 'whoami' ? WHOAMI_SERVICE : (byName.get(serviceName)?.index ?? -1)
    if (service === -1 && !isLeftOut(compilation, 'services', serviceName.split('/')[0]!)) {
      const { message, hint } = noService(services, serviceName)
      reportError(compilation, namePath, message, hint)
    }
    const owner = readName(text, apex)
    if ('problem' in owner) {
      reportAtKey(compilation, { severity: 'error', path: namePath, message: `not a name: ${owner.problem}` })
      return []
    }
    const at = { path: namePath, at: { path: namePath, part: 'key' } } as const
    warnOfMissingDot(compilation, at, { text, name: owner, apex })
    const answers = service === WHOAMI_SERVICE ? { answers: [Rtype.A, Rtype.AAAA, Rtype.TXT] } : {}
    return [{ owner, service, position: positionOf(compilation.document, namePath, 'key'), path: namePath, ...answers }]
  })
}

/** A steered name and where the file steers it. */
interface SteeredKey extends SteeredName {
  readonly path: DocumentPath
}

interface SteeredZone extends ZoneToCompile {
  readonly steered: readonly SteeredKey[]
  readonly records: readonly FileRr[]
}

/**
 * Refuses a service with a CNAME endpoint at the apex, which has an SOA record, and beside other records: a CNAME must be alone
 * at its name (RFC 1034 section 3.6.2).
 */
function refuseMisplacedCnames(compilation: Compilation, { apex, steered, services, records }: SteeredZone): void {
  const cnames = steered.filter(({ service }) => {
    const steering = services[service]
    const within = steering === undefined ? [] : servicesWithin(steering)
    return within.some(({ pools }) => pools.some(({ endpoints }) => endpoints.some(isCname)))
  })
  if (cnames.length === 0) return
  const beside = new Map<string, FileRr>()
  for (const record of records) {
    if (!STANDS_BESIDE_CNAME.has(record.rtype)) beside.set(nameKey(record.owner), record)
  }
  for (const { owner, service, path } of cnames) {
    const isApex = equalNames(owner, apex)
    const other = beside.get(nameKey(owner))
    if (!isApex && other === undefined) continue
    const reason = isApex
      ? 'the apex has an SOA record'
      : `${printName(owner)} has a record of type ${printRtype(other?.rtype ?? 0)} (${other?.position.file}:${other?.position.line})`
    const message = `"${services[service]?.name}" has a CNAME endpoint, and ${reason}: a CNAME is alone at its name`
    const hint = isApex
      ? 'write alias: in place of cname:, or steer a name below the apex'
      : 'remove the record, or give the service addresses'
    reportAtKey(compilation, { severity: 'error', path, message, hint })
  }
}

function isCname({ kind, isAlias }: Endpoint): boolean {
  return kind === 'name' && isAlias !== true
}

/** RFC 4035 section 2.5; A, AAAA and CNAME are refused beside every steered name. */
const STANDS_BESIDE_CNAME: ReadonlySet<number> = new Set([Rtype.RRSIG, Rtype.NSEC, Rtype.A, Rtype.AAAA, Rtype.CNAME])
