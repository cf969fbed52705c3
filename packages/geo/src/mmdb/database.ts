import { formatAddress } from '@windrose/ip'
import type { NetworkRow, TableProblem } from '../geofeed/network-table.ts'
import { type Metadata, MmdbReader } from './maxmind-reader.ts'
import { recogniseSchema, type Schema } from './schema.ts'
import { dataStart, ipv4Start, METADATA_MARKER, readTreeRecord, type SearchTree } from './search-tree.ts'

/** An MMDB file or a geofeed that was read into memory and found usable. */
export interface Database {
  readonly path: string
  readonly tree: SearchTree
  readonly schema: Schema
  readonly metadata: Metadata
  /** The library's reader on the same octets: decodes whole records to show them to people. */
  readonly reader: MmdbReader
  /** Only for a geofeed: what is wrong with its lines. */
  readonly feedProblems?: readonly TableProblem[]
  /** Only for a geofeed: its networks that are not public. Client maps take no place for them from a database. */
  readonly privateRows?: readonly NetworkRow[]
}

/** Why a file is unusable, in one line: the problem, the file, the reason, and what to do. */
export interface DatabaseProblem {
  readonly problem: string
}

/** Number of records that are read to learn which fields a database has. */
const SAMPLES = 256

/** Opens an MMDB from octets in memory; `path` is only its name in messages. `records` replaces a sample of its records. */
export function openDatabaseOctets(
  path: string,
  octets: Buffer,
  records?: readonly unknown[],
): Database | DatabaseProblem {
  const refuse = (why: string): DatabaseProblem => ({ problem: `geo database ${path}: ${why}` })
  if (octets.length === 0) return refuse('the file is empty; download it again')
  if (octets[0] === 0x1f && octets[1] === 0x8b) return refuse('the file is compressed; unpack it with gunzip first')
  if (octets.lastIndexOf(METADATA_MARKER) < 0) {
    return refuse('not an MMDB file, or truncated; download it again in the .mmdb format')
  }
  let reader: MmdbReader
  try {
    reader = new MmdbReader(octets)
  } catch (error) {
    return refuse(`the metadata is damaged (${firstLineOfError(error)}); download the file again`)
  }
  const { metadata } = reader
  const tree: SearchTree = {
    octets,
    nodeCount: metadata.nodeCount,
    recordSize: metadata.recordSize,
    ipVersion: metadata.ipVersion,
  }
  if (metadata.binaryFormatMajorVersion !== 2) {
    return refuse(`MMDB format ${metadata.binaryFormatMajorVersion} is not known; use a file of format 2`)
  }
  if (!(tree.nodeCount > 0) || (tree.ipVersion !== 4 && tree.ipVersion !== 6)) {
    return refuse('the metadata is damaged (node count or IP version); download the file again')
  }
  if (dataStart(tree) > octets.lastIndexOf(METADATA_MARKER) || !hasSeparator(tree)) {
    return refuse('the file is shorter than its metadata says, or damaged; download it again')
  }
  try {
    const schema = recogniseSchema(metadata.databaseType, records ?? sampleRecords(tree, reader, SAMPLES))
    return 'problem' in schema ? refuse(schema.problem) : { path, tree, schema, metadata, reader }
  } catch (error) {
    return refuse(`the data is damaged (${firstLineOfError(error)}); download the file again`)
  }
}

/** Whether zero octets follow the tree. If they are missing, the tree does not have the length that the metadata declares. */
function hasSeparator(tree: SearchTree): boolean {
  const end = dataStart(tree)
  return tree.octets.subarray(end - 16, end).every((octet) => octet === 0)
}

/** The first line of an error's message. */
export function firstLineOfError(error: unknown): string {
  return (error instanceof Error ? error.message : String(error)).split('\n')[0]!
}

/**
 * Up to `count` decoded records from all over the database: half of them from the start of the IPv4 tree, the others from the
 * root. The same file always gives the same sample.
 */
function sampleRecords(tree: SearchTree, reader: MmdbReader, count: number): unknown[] {
  const records: unknown[] = []
  for (let sample = 0; sample < count; sample++) {
    const ofIpv4 = tree.ipVersion === 4 || sample % 2 === 0
    const address = descend(tree, ofIpv4, sample + 1)
    if (address === undefined) continue
    const [record] = reader.getWithPrefixLength(formatAddress(address))
    if (record !== null) records.push(record)
  }
  return records
}

/** An address with a record. Each bit is random, but if its branch is empty, the other one is taken. */
function descend(tree: SearchTree, ofIpv4: boolean, seed: number): Uint8Array | undefined {
  const address = new Uint8Array(ofIpv4 ? 4 : 16)
  let record = ofIpv4 ? ipv4Start(tree) : 0
  let state = Math.imul(seed, 0x9e3779b1) | 1
  for (let depth = 0; depth < address.length * 8 && record < tree.nodeCount; depth++) {
    // xorshift, Marsaglia 2003
    state ^= state << 13
    state ^= state >>> 17
    state ^= state << 5
    let bit = state & 1
    if (readTreeRecord(tree, record, bit) === tree.nodeCount) bit ^= 1
    record = readTreeRecord(tree, record, bit)
    address[depth >> 3] = address[depth >> 3]! | (bit << (7 - (depth & 7)))
  }
  return record > tree.nodeCount ? address : undefined
}
