import type { Problem } from '@windrose/text'
import type { Name } from '../name.ts'
import { RDATA_OCTETS_MAX } from '../rdata/parse-rdata.ts'
import type { ToAscii } from '../rdata/words.ts'
import type { FileRr } from '../rr.ts'
import { Writer } from '../writer.ts'
import { readDate, readDefaultTtl, readInclude, readOrigin, refuseDirective } from './directives.ts'
import { EntryReader, findUnreadableInMaster, isDirective, type MasterFileEntry } from './entries.ts'
import { readGenerate } from './generate.ts'
import { addError, addWarning, type Include, type MasterFileState, type OpenFile } from './master-file-state.ts'
import { PlainRecords } from './plain-records.ts'
import { readMasterRecord } from './record.ts'
import { settleRrsets } from './settle-rrsets.ts'

/**
 * Reads a master file (RFC 1035 section 5, RFC 2308 section 4, RFC 3597 section 5, and BIND's TTL units and $GENERATE). Hands
 * each record to `take` in order, which must copy the octets that it keeps, and returns all problems. Reading continues after an
 * error, so that all errors are found at once; with an error the records are incomplete.
 *
 * It opens no file: `include` provides the text of files that $INCLUDE names. It does not check whether the records make a valid
 * zone (one SOA, nothing beside a CNAME, nothing outside).
 */
export function scanMasterFile(source: MasterFileSource, take: (record: FileRr) => void): Problem[] {
  const reading: MasterFileState = {
    take,
    problems: [],
    include: source.include,
    toAscii: source.toAscii,
    defaultTtl: undefined,
    lastTtl: undefined,
    isGuessReported: false,
    scratch: new Writer(SCRATCH),
    countGenerated: source.countGenerated,
    generated: 0,
  }
  readFile(reading, openFile(source, source.origin))
  return reading.problems
}

/** The records of a small master file as a list, without duplicates and with one TTL for each RRset. */
export function readMasterFile(source: MasterFileSource): { records: FileRr[]; problems: Problem[] } {
  const records: FileRr[] = []
  const problems = scanMasterFile(source, (record) => records.push(copyRecord(record)))
  const settled = settleRrsets(records)
  return { records: settled.records, problems: [...problems, ...settled.problems] }
}

/** A record from `scanMasterFile` with octets of its own. */
export function copyRecord(record: FileRr): FileRr {
  return { ...record, owner: record.owner.slice(), rdata: record.rdata.slice() }
}

/** A master file to read, with what its directives need. */
export interface MasterFileSource {
  /** The name of the file, for messages, and for `include` to resolve paths. */
  readonly file: string
  readonly text: string
  /** The origin of names without a final dot, until $ORIGIN changes it: the zone's apex. */
  readonly origin: Name
  readonly include?: Include
  /** Converts a name outside ASCII. Without it, such names have the octets of the file. */
  readonly toAscii?: ToAscii
  /** Gets the number of records that $GENERATE would make. With it, $GENERATE makes none. */
  readonly countGenerated?: (records: number) => void
}

/** The buffer for the rdata of one record at a time. Clearing a new one takes longer than reading a small zone. */
const SCRATCH = new Uint8Array(RDATA_OCTETS_MAX)

/** Files may include files to this depth. */
const INCLUDE_DEPTH_MAX = 16

/** Starts to read a file. As in BIND, an included file continues the last owner of the file that includes it. */
function openFile({ file, text }: Pick<OpenFile, 'file' | 'text'>, origin: Name, from?: OpenFile): OpenFile {
  const { chain = [], owner, isOwnerLost = false } = from ?? {}
  return { file, text, chain: [...chain, file], origin, owner, isOwnerLost }
}

function readFile(reading: MasterFileState, open: OpenFile): void {
  const unreadable = findUnreadableInMaster(open.text)
  if (unreadable !== undefined) {
    addError(reading, open, unreadable, unreadable)
    return
  }
  warnOfExport(reading, open)
  const entries = new EntryReader(open.text, new PlainRecords(reading, open))
  for (let entry = entries.next(); entry !== undefined; entry = entries.next()) {
    if (entry.fault !== undefined) addError(reading, open, entry.fault, entry.fault)
    else if (isDirective(entry)) readDirective(reading, open, entry)
    else readMasterRecord(reading, open, entry)
  }
}

function readDirective(reading: MasterFileState, open: OpenFile, entry: MasterFileEntry): void {
  const read = DIRECTIVES[entry.words[0]!.text.toUpperCase()] ?? refuseDirective
  read(reading, open, entry)
}

/** Reads the file of an $INCLUDE. The including file keeps its origin and owner (RFC 1035 section 5.1). */
function includeFile(reading: MasterFileState, open: OpenFile, entry: MasterFileEntry): void {
  const request = readInclude(reading, open, entry)
  if (request === undefined) return
  const path = request.path.text.replace(/\\(.)/g, '$1')
  const found = reading.include?.(path, open.file) ?? { problem: '$INCLUDE is not possible here' }
  if ('problem' in found) {
    addError(reading, open, request.path, { message: `cannot include '${path}': ${found.problem}` })
  } else if (open.chain.includes(found.file)) {
    const circle = [...open.chain.slice(open.chain.indexOf(found.file)), found.file].join(' -> ')
    addError(reading, open, request.path, { message: `the file includes itself: ${circle}` })
  } else if (open.chain.length > INCLUDE_DEPTH_MAX) {
    addError(reading, open, request.path, {
      message: `includes are nested deeper than ${INCLUDE_DEPTH_MAX}`,
    })
  } else readFile(reading, openFile(found, request.origin, open))
}

const DIRECTIVES: Readonly<Record<string, (reading: MasterFileState, open: OpenFile, entry: MasterFileEntry) => void>> =
  {
    $ORIGIN: readOrigin,
    $TTL: readDefaultTtl,
    $INCLUDE: includeFile,
    $GENERATE: readGenerate,
    $DATE: readDate,
  }

/** Warns once if the file is an export of Cloudflare, which is legal but means something else. */
function warnOfExport(reading: MasterFileState, open: OpenFile): void {
  if (!/^;; purposes ONLY and MUST be edited/m.test(open.text.slice(0, 1000))) return
  const automatic = /^\S+\s+1\s+IN\s/m.exec(open.text)
  if (automatic === null) return
  const line = open.text.slice(0, automatic.index).split('\n').length
  addWarning(
    reading,
    open,
    { line, column: 1 },
    {
      message: 'this is an export of Cloudflare, where the TTL 1 means "automatic"; here it is one second',
      hint: 'replace it by 300, name your own servers in SOA and NS, and note that proxied names now show your addresses',
    },
  )
}
