import {
  copyRecord,
  type FileRr,
  formatName,
  formatRr,
  isMadeBySigner,
  isWildcard,
  nameKey,
  Rtype,
  scanMasterFile,
} from '@windrose/dns'
import type { ZoneSigning } from '@windrose/dnssec'
import type { Position, Problem } from '@windrose/text'
import { type BuiltZone, type CompiledZone, type Zone, ZoneBuilder, type ZoneSource } from '@windrose/zone'
import type { Compilation } from '../compilation.ts'
import { includeFrom } from '../files/bounded-include.ts'
import { buildKey } from '../files/build-key.ts'
import type { MasterFile } from '../files/file-reader.ts'
import { asciiName } from '../values/ascii-host.ts'
import { replacedBy } from './compile-transfer.ts'
import { isKeyRecord, signerRecords, withKeyTtl } from './sign-zone.ts'

/** Everything that a zone is made from. */
export interface ZoneInputs extends Required<Omit<ZoneSource, 'key'>> {
  readonly file: MasterFile
  /** They are added to those of the file. */
  readonly teamRecords: readonly FileRr[]
  /** Whether the file is the copy of a primary's zone. */
  readonly isTransferred: boolean
  readonly signing: ZoneSigning | undefined
  /** Errors that only the configuration can find in the zone, and all else that they depend on. */
  readonly check: {
    readonly inputs: unknown
    readonly run: (built: BuiltZone, steered: ZoneSource['steered']) => readonly Problem[]
  }
}

/** A compiled zone, or the problems that prevent it. */
export interface LoadedZone {
  /** Undefined after an error. */
  readonly zone?: Zone
  readonly problems: readonly Problem[]
  /** The first error, if the file itself cannot be read. */
  readonly syntaxError?: Problem
}

/** A zone without errors, as it is kept for the next compilation. */
interface KeptZone extends Omit<CompiledZone, 'hinted'> {
  readonly hinted: readonly (readonly number[])[]
  /** The master file, as positions name it. */
  readonly file: string
  /** The files of $INCLUDE in the order of reading, each with its digest. */
  readonly included: readonly (readonly [file: string, digest: string])[]
  readonly warnings: readonly Problem[]
  /** The positions in `steered` of names that the primary's records do not allow. */
  readonly givenUp: readonly number[]
  /** The owners that `everyChallenge` has added. */
  readonly challenges: readonly (readonly number[])[]
}

/** The zone of the compilation before, if its inputs are the same. Otherwise the master file is read into a new one. */
export function loadZone(compilation: Pick<Compilation, 'reader' | 'cache'>, inputs: ZoneInputs): LoadedZone {
  const { reader, cache } = compilation
  const key = zoneBuildKey(inputs)
  const known = asNamed(cache.find<KeptZone>(key), inputs.file.file)
  const isUnchanged = known?.included.every(([file, digest]) => {
    const found = reader.readMaster(file)
    return !('problem' in found) && found.digest === digest
  })
  const built = isUnchanged === true ? known! : buildAround(compilation, inputs)
  if (!('image' in built)) return built
  const { included, warnings, givenUp, challenges, image, records, soaPosition, hinted } =
    built.warnings.length > WARNINGS_MAX ? built : cache.keep(key, built)
  const { apex, isSigned, children, everyChallenge } = inputs
  const steered = [
    ...inputs.steered.filter((_, i) => !givenUp.includes(i)),
    ...challenges.map((octets) => ({ ...everyChallenge!, owner: Uint8Array.from(octets) })),
  ]
  const zone = {
    apex,
    steered,
    isSigned,
    children,
    key: buildKey([key, included]),
    image,
    records,
    soaPosition,
    hinted: hinted.map((octets) => Uint8Array.from(octets)),
  }
  return { zone, problems: warnings }
}

/** A plan has another path for the same file. Only a zone that names nothing but the position of its SOA record can take it. */
function asNamed(known: KeptZone | undefined, file: string): KeptZone | undefined {
  if (known === undefined || known.file === file) return known
  if (known.included.length + known.warnings.length > 0) return undefined
  return { ...known, file, soaPosition: { ...known.soaPosition, file } }
}

/** A zone with more warnings is not kept: they would be copied between threads at each compilation. */
const WARNINGS_MAX = 10_000

/** Positions in the configuration are left out of zones with a file: only errors name them. */
function zoneBuildKey(inputs: ZoneInputs): string {
  const { apex, steered, isSigned, children, file, teamRecords, isTransferred, signing, check } = inputs
  return buildKey([
    [formatName(apex), file.digest, isTransferred, isSigned, inputs.everyChallenge !== undefined],
    steered.map(({ owner, service }) => `${service} ${formatName(owner)}`),
    children.map(nameKey),
    signing?.records.map(formatRr),
    check.inputs,
    isTransferred && steered.map(({ position }) => position),
    ...teamRecords.map((record) => `${formatPosition(record.position)} ${formatRr(record)}`),
  ])
}

/**
 * Other people edit the zone of a primary, and do not know our names. If their records do not allow one of them, it is given up:
 * refusing the copy would freeze the whole zone.
 */
function buildAround(compilation: Pick<Compilation, 'reader'>, inputs: ZoneInputs): KeptZone | LoadedZone {
  const built = buildZone(compilation, inputs)
  if ('image' in built || !inputs.isTransferred) return built
  const ours = new Map(inputs.steered.map(({ position }, i) => [formatPosition(position), i]))
  const clashes = built.problems.filter(
    ({ severity, position }) => severity === 'error' && ours.has(formatPosition(position)),
  )
  if (clashes.length === 0) return built
  const givenUp = clashes.map(({ position }) => ours.get(formatPosition(position))!)
  const again = buildZone(compilation, { ...inputs, steered: inputs.steered.filter((_, i) => !givenUp.includes(i)) })
  if (!('image' in again)) return again
  const warnings = clashes.map(
    (clash): Problem => ({
      ...clash,
      severity: 'warning',
      message: `${clash.message}; it is served as transferred`,
    }),
  )
  return { ...again, givenUp, warnings: [...warnings, ...again.warnings] }
}

function formatPosition({ file, line, column }: Position): string {
  return `${file}:${line}:${column}`
}

function buildZone({ reader }: Pick<Compilation, 'reader'>, inputs: ZoneInputs): KeptZone | LoadedZone {
  const { apex, file, steered, isTransferred, signing, position, check } = inputs
  const builder = new ZoneBuilder(inputs, Math.ceil(file.size / LINE_OCTETS))
  const included: [string, string][] = []
  const include = includeFrom(reader, (found) => {
    included.push([found.file, found.digest])
    return found.text()
  })
  const isReplaced = replacedBy(isTransferred ? steered : [])
  const keyRecords: FileRr[] = []
  const leftOut = new LeftOutRecords(inputs)
  const ofFile = scanMasterFile(
    { file: file.file, text: file.text(), origin: apex, include, toAscii: asciiName },
    (record) => {
      if (signing !== undefined && isKeyRecord(record)) keyRecords.push(withKeyTtl(copyRecord(record)))
      else if (!isReplaced(record) && !leftOut.takes(record)) builder.add(record)
    },
  )
  // After an error the records are incomplete, and checks would report the missing ones as well.
  const syntaxError = ofFile.find(({ severity }) => severity === 'error')
  if (syntaxError !== undefined) return { problems: [...ofFile, ...builder.abandon()], syntaxError }
  for (const record of [...keyRecords, ...inputs.teamRecords]) builder.add(record)
  for (const record of signing === undefined ? [] : signerRecords(signing, keyRecords, position)) builder.add(record)
  const built = builder.build()
  const refused = check.run(built, steered)
  const problems = [...(isTransferred ? [] : ofFile), ...leftOut.warnings, ...refused, ...built.problems]
  if (built.zone === undefined || refused.length > 0) return { problems }
  const { image, records, soaPosition, hinted } = built.zone
  return {
    file: file.file,
    image,
    records,
    soaPosition,
    hinted: hinted.map((name) => [...name]),
    included,
    warnings: problems,
    givenUp: [],
    challenges: built.zone.steered.slice(steered.length).map(({ owner }) => [...owner]),
  }
}

/** A short line of a master file. */
const LINE_OCTETS = 16

/** Leaves out the records of a valid zone that windrose cannot serve, and warns once of each kind. */
class LeftOutRecords {
  readonly warnings: Problem[] = []
  readonly #kinds = new Set<string>()
  readonly #isSigned: boolean
  readonly #isTransferred: boolean

  constructor({ isSigned, isTransferred }: { readonly isSigned: boolean; readonly isTransferred: boolean }) {
    this.#isSigned = isSigned
    this.#isTransferred = isTransferred
  }

  takes(record: FileRr): boolean {
    const { rtype, owner } = record
    if (rtype === Rtype.NS && this.#isTransferred && isWildcard(owner)) {
      const message = `the NS records of ${formatName(owner)} are left out: a wildcard cannot delegate (RFC 4592 section 4.2)`
      return this.#warn('wildcard', record, message, 'delegate each name separately')
    }
    // A file that is signed, in a zone without keys, is refused by the checks: its owner can choose.
    if (!isMadeBySigner(rtype) || !(this.#isSigned || this.#isTransferred)) return false
    if (!this.#isSigned) {
      const message =
        'the primary signs the zone, but it is served unsigned: with a DS record in the parent, validating resolvers refuse it'
      return this.#warn(
        'unsigned',
        record,
        message,
        'have windrose sign with the same keys: "windrose keys dnssec import"',
      )
    }
    if (this.#isTransferred) return true
    const message =
      'the file is signed: windrose makes its own signatures, but serves its DNSKEY, CDS and CDNSKEY records'
    return this.#warn(
      'signed twice',
      record,
      message,
      'before the next rollover, take the file as it was before signing',
    )
  }

  #warn(kind: string, { position }: FileRr, message: string, hint: string): true {
    if (!this.#kinds.has(kind)) this.warnings.push({ severity: 'warning', position, message, hint })
    this.#kinds.add(kind)
    return true
  }
}
