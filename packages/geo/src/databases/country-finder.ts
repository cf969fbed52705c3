import { closeSync, constants, fstatSync, openSync, readSync } from 'node:fs'
import type { Address } from '@windrose/ip'
import { compilePath, FieldReader } from '../mmdb/field-reader.ts'
import { COUNTRY_PATHS } from '../mmdb/schema.ts'
import { dataOffset, dataStart, METADATA_MARKER, readTreeRecord, type SearchTree } from '../mmdb/search-tree.ts'
import { unwrapAddress } from '../places/locate.ts'
import { openDatabase } from './open-database.ts'

/**
 * Finds the countries of a few hundred addresses a second. The search tree is nearly all of a database, so it stays in the file,
 * which is open until `close`.
 */
export class CountryFinder {
  readonly #file: OpenFile
  /** The part of the search tree that is in memory. Its octets are the nodes from `#first` on. */
  readonly #tree: SearchTree
  readonly #fields: FieldReader
  readonly #ipv4Start: number
  /**
   * A cache of the record that follows the first 16 bits of an IPv4 address, or 0 until it is needed. Those first steps jump all over the
   * file.
   */
  readonly #shortcuts = new Uint32Array(2 ** 16)
  #first = -1

  /** Opens an MMDB file or a geofeed. Throws if it is unusable. */
  constructor(path: string) {
    this.#file = openMmdb(path) ?? openGeofeed(path)
    try {
      const { tree, data } = readSections(this.#file)
      this.#tree = tree
      this.#fields = new FieldReader({ section: data })
      this.#ipv4Start = tree.ipVersion === 4 ? 0 : this.#descend(0, new Uint8Array(12), 0, 96)
    } catch (error) {
      this.close()
      throw error
    }
  }

  /** The ISO 3166-1 code, in upper case; undefined if the database has none. May throw if the file is damaged. */
  find(client: Address): string | undefined {
    const address = unwrapAddress(client)
    const { nodeCount, ipVersion } = this.#tree
    if (address.length === 16 && ipVersion === 4) return undefined
    const record = address.length === 4 ? this.#findIpv4(address) : this.#descend(0, address, 0, 128)
    if (record <= nodeCount) return undefined
    const offset = dataOffset(this.#tree, record) - dataStart(this.#tree)
    return PATHS.map((path) => this.#fields.string(offset, path).toUpperCase()).find((code) => /^[A-Z]{2}$/.test(code))
  }

  close(): void {
    this.#file.close()
  }

  #findIpv4(address: Address): number {
    const top = (address[0]! << 8) | address[1]!
    this.#shortcuts[top] ||= this.#descend(this.#ipv4Start, address, 0, 16)
    return this.#descend(this.#shortcuts[top], address, 16, 32)
  }

  /** Follows the bits of an address from `from` up to `end`, or to a leaf before. */
  #descend(node: number, address: Address, from: number, end: number): number {
    const tree = this.#tree
    let record = node
    for (let bit = from; bit < end && record < tree.nodeCount; bit++) {
      const first = record - (record % NODES_READ)
      if (first !== this.#first) this.#file.read(tree.octets, (first * tree.recordSize) / 4)
      this.#first = first
      record = readTreeRecord(tree, record - first, (address[bit >> 3]! >> (7 - (bit & 7))) & 1)
    }
    return record
  }
}

/** How many nodes are read at once. Writers put a node near its parent, so one read serves several steps. */
const NODES_READ = 512
/** The largest size of the metadata. MaxMind DB file format 2.0, "Database Metadata". */
const METADATA_OCTETS_MAX = 128 * 1024
const PATHS = COUNTRY_PATHS.map(compilePath)

interface OpenFile {
  readonly size: number
  /** Fills `into` with the octets from a position on, as far as there are any. */
  read(into: Uint8Array, position: number): void
  close(): void
}

/** Opens an MMDB file. Undefined if the file is of another kind. */
function openMmdb(path: string): OpenFile | undefined {
  // Opening a pipe might never end.
  const fd = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK)
  const stats = fstatSync(fd)
  const file: OpenFile = {
    size: stats.size,
    read: (into, position) => void readSync(fd, into, 0, into.length, position),
    close: () => closeSync(fd),
  }
  if (stats.isFile() && readMetadata(file) !== undefined) return file
  file.close()
  return undefined
}

/** Converts a geofeed to an MMDB in memory, which is then read like a file. */
function openGeofeed(path: string): OpenFile {
  const database = openDatabase(path)
  if ('problem' in database) throw new Error(database.problem)
  const { octets } = database.tree
  return {
    size: octets.length,
    read: (into, position) => into.set(octets.subarray(position, position + into.length)),
    close: () => undefined,
  }
}

function readMetadata(file: OpenFile): FieldReader | undefined {
  const tail = readFrom(file, Math.max(0, file.size - METADATA_OCTETS_MAX))
  const at = tail.lastIndexOf(METADATA_MARKER)
  return at < 0 ? undefined : new FieldReader({ section: tail.subarray(at + METADATA_MARKER.length) })
}

/** The data, and the shape of the tree with room for NODES_READ nodes. */
function readSections(file: OpenFile): { readonly tree: SearchTree; readonly data: Uint8Array } {
  const metadata = readMetadata(file)
  const number = (key: string): number => metadata?.number(0, compilePath([key])) ?? Number.NaN
  const shape = { nodeCount: number('node_count'), recordSize: number('record_size'), ipVersion: number('ip_version') }
  const tree = { ...shape, octets: new Uint8Array(NODES_READ * 8) }
  if (!(dataStart(tree) < file.size)) throw new Error('the metadata is damaged')
  return { tree, data: readFrom(file, dataStart(tree)) }
}

function readFrom(file: OpenFile, position: number): Buffer {
  const octets = Buffer.alloc(file.size - position)
  file.read(octets, position)
  return octets
}
