import { formatName, type Name, nameKey, readName, readSoaTimes } from '@windrose/dns'
import type { Service } from '@windrose/steering'
import { checkZones, childApexes, dropHints } from '@windrose/zone'
import { type Compilation, reportAtKey, reportError } from '../compilation.ts'
import type { MasterFile } from '../files/file-reader.ts'
import type { ZoneSettings } from '../schema/zone.ts'
import { mayBeCname, refuseMisplacedCnames } from '../services/refuse-misplaced-cnames.ts'
import { asciiName } from '../values/ascii-host.ts'
import { relativeFile } from '../values/relative-file.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { entriesInOrder, positionOf, sourceTextAt } from '../yaml/source-document.ts'
import { compileChallenges } from './compile-challenges.ts'
import { compileSecondaries } from './compile-secondaries.ts'
import { compileSteerFile } from './compile-steer-file.ts'
import { compileSteeredNames } from './compile-steered.ts'
import { compileTransfer, reportMissingCopy, type TransferredZone } from './compile-transfer.ts'
import { compileUpdates, type UpdateRule } from './compile-updates.ts'
import { loadZone } from './load-zone.ts'
import { type ConfiguredZone, signZone } from './sign-zone.ts'

/** The zones in file order, each compiled alone, the zones that are transferred, and who may update them. */
export function compileZones(
  compilation: Compilation,
  services: readonly Service[],
  only?: string,
): {
  readonly zones: readonly ConfiguredZone[]
  readonly transfers: readonly TransferredZone[]
  readonly updates: readonly UpdateRule[]
} {
  const { problems, cache } = compilation
  const listed = listZones(compilation)
  const children = childApexes(listed.map(({ apex }) => apex))
  const steering = {
    services,
    byName: new Map(services.map((service) => [service.name, service])),
    withCnames: new Set(services.filter(mayBeCname).map(({ index }) => index)),
  }
  const transfers = listed.map((zone) => compileTransfer(compilation, zone))
  const updates: UpdateRule[] = []
  const zones = listed.flatMap((zone, i) => {
    if (only !== undefined && formatName(zone.apex).toLowerCase() !== only) return []
    return (
      compileZone(compilation, { ...zone, children: children[i]!, transfer: transfers[i] }, steering, updates) ?? []
    )
  })
  // Checked only if all zones were built: a missing zone would cause false findings in the others.
  if (zones.length === listed.length) for (const problem of checkZones(zones)) problems.push(problem)
  return { zones: dropHints(zones, cache), transfers: transfers.filter((transfer) => transfer !== undefined), updates }
}

interface ListedZone {
  readonly path: DocumentPath
  readonly apex: Name
  readonly settings: ZoneSettings
}

interface ZoneToCompile extends ListedZone {
  readonly children: readonly Name[]
  readonly transfer: TransferredZone | undefined
}

interface Steering {
  readonly services: readonly Service[]
  readonly byName: ReadonlyMap<string, Service>
  /** The indexes of the services that may answer with a CNAME record. */
  readonly withCnames: ReadonlySet<number>
}

/** The zones whose apexes are valid, each once. */
function listZones(compilation: Compilation): readonly ListedZone[] {
  const zones = new Map<string, ListedZone>()
  for (const [text, settings] of entriesInOrder(compilation.document, ['zones'], compilation.settings.zones)) {
    const path = ['zones', text]
    const apex = readName(asciiName(text.endsWith('.') ? text : `${text}.`))
    if ('problem' in apex) reportAtKey(compilation, { severity: 'error', path, message: `not a name: ${apex.problem}` })
    else if (zones.has(nameKey(apex))) {
      const message = `the zone ${formatName(apex)} is listed twice`
      reportAtKey(compilation, { severity: 'error', path, message, hint: 'keep one of them' })
    } else zones.set(nameKey(apex), { path, apex, settings })
  }
  return [...zones.values()]
}

/** Adds the zone's rules to `updates`, also if its records are not there yet. */
function compileZone(
  compilation: Compilation,
  source: ZoneToCompile,
  steering: Steering,
  updates: UpdateRule[],
): ConfiguredZone | undefined {
  const { path, apex, settings, children, transfer } = source
  const { document, reader } = compilation
  const keys = settings.dnssec?.keys
  const found = signZone(compilation, [...path, 'dnssec', 'keys'], apex, keys)
  const [isSigned, signing] = found === 'unsigned' ? [false, undefined] : [true, found]
  const secondaries = compileSecondaries(compilation, path, settings)
  const steered = [
    ...compileSteeredNames(compilation, source, steering.byName),
    ...compileSteerFile(compilation, source, steering.byName),
  ]
  const challenges = compileChallenges(compilation, source)
  const withChallenges = [...steered, ...challenges.listed]
  for (const rule of compileUpdates(compilation, { ...source, steered: withChallenges, services: steering.services }))
    updates.push(rule)
  const file = readRecords(compilation, source)
  if (file === undefined) return undefined
  const cnames = steered.filter(({ service }) => steering.withCnames.has(service))
  const { zone, problems, syntaxError } = loadZone(compilation, {
    apex,
    children,
    isSigned,
    signing,
    file,
    teamRecords: compilation.teams?.records.get(String(path[1])) ?? [],
    isTransferred: transfer !== undefined,
    steered: withChallenges,
    everyChallenge: challenges.every,
    position: positionOf(document, path, 'key'),
    check: {
      inputs: cnames.map(({ service }) => service),
      run: (built, kept) => {
        const names = new Set(kept)
        const own = cnames.filter((name) => names.has(name))
        return refuseMisplacedCnames(document, { apex, cnames: own, services: steering.services }, built)
      },
    },
  })
  if (syntaxError !== undefined && transfer !== undefined && reader.dropSaved(file.file)) {
    reportMissingCopy(compilation, path, syntaxError)
    return undefined
  }
  // One by one: a large zone can have more of them than a call can take arguments.
  for (const problem of problems) compilation.problems.push(problem)
  if (zone === undefined || (isSigned && signing === undefined)) return undefined
  return {
    ...zone,
    ...((keys !== undefined || isSigned) && { hasDnssec: true }),
    ...(signing && { signing }),
    ...(secondaries && { secondaries }),
  }
}

/** Reads the master file, or the copy of a transferred zone. */
function readRecords(
  compilation: Compilation,
  { path, settings: { records }, transfer }: ZoneToCompile,
): MasterFile | undefined {
  const { reader, document } = compilation
  if (typeof records === 'string') {
    const read = reader.readMaster(relativeFile(sourceTextAt(document, path).file, records))
    if (!('problem' in read)) return read
    reportError(compilation, [...path, 'records'], read.problem, 'the master file is relative to this file')
    return undefined
  }
  const copy = reader.readCopy(transfer!.file)
  // A damaged copy is like none: the primary sends the zone again.
  if (!('problem' in copy) && readSoaTimes(copy.text(SOA_OCTETS)) !== undefined) return copy
  reader.dropSaved(transfer!.file)
  reportMissingCopy(compilation, path)
  return undefined
}

/** A copy begins with its SOA record, which is within so many octets. */
const SOA_OCTETS = 8192
