/**
 * The `maxmind` library as used here: on octets in memory, for records of any schema.
 *
 * The library's types only describe MaxMind's own schemas, so a record is `unknown` until a schema defines where its fields are.
 */
import * as maxmind from 'maxmind'

/** The metadata of the file. */
export interface Metadata {
  readonly binaryFormatMajorVersion: number
  readonly binaryFormatMinorVersion: number
  readonly buildEpoch: Date
  readonly databaseType: string
  readonly nodeCount: number
  readonly recordSize: number
  readonly ipVersion: number
}

/** The part of the `maxmind` library's reader that is used here. */
export interface MmdbReader {
  readonly metadata: Metadata
  /** The record of an address, null if there is none, and the length of its prefix. */
  getWithPrefixLength(address: string): [unknown, number]
}

/** The library's reader, typed for records of any schema. */
export const MmdbReader: new (octets: Buffer) => MmdbReader = maxmind.Reader
