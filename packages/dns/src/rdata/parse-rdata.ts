import { Reader } from '../reader.ts'
import { Rtype } from '../rtype.ts'
import { Writer } from '../writer.ts'
import type { NameCase } from './field.ts'
import { rdataLayout } from './layouts.ts'
import { name } from './name-fields.ts'

/** The longest rdata. RDLENGTH has 16 bits. */
export const RDATA_OCTETS_MAX = 0xffff

/**
 * Parses `length` octets of rdata at the reader's position, and decompresses names, so that the result does not depend on the
 * message. Fails the reader if a field of a known type is malformed or octets are left over. `scratch` is a writer of 65535
 * octets that is overwritten.
 */
export function parseRdata(reader: Reader, rtype: number, length: number, scratch: Writer): Uint8Array {
  const fields = rdataLayout(rtype)
  if (fields === undefined) return reader.take(length)
  const inner = new Reader(reader.octets, reader.start, reader.position + length)
  inner.position = reader.position
  reader.skip(length)
  if (reader.short) return EMPTY
  scratch.rollback(0)
  for (const field of fields) field.parse(inner, scratch, 'kept')
  if (inner.short || inner.remaining > 0 || scratch.full) reader.fail()
  return scratch.octets.slice(0, scratch.position)
}

/** Whether the rdata is well formed for its type and has no compressed name; always true for types without a layout. */
export function isRdata(rtype: number, rdata: Uint8Array): boolean {
  const copy = copyRdata(rtype, rdata, 'kept')
  // A compressed name would be copied as different octets.
  return copy !== undefined && copy.length === rdata.length && copy.every((octet, i) => octet === rdata[i])
}

/**
 * The rdata in canonical form (RFC 4034 section 6.2): names of the older types are in lower case. Two records are duplicates if
 * their canonical rdata are equal.
 */
export function canonicalRdata(rtype: number, rdata: Uint8Array): Uint8Array {
  if (rdataLayout(rtype)?.includes(name) !== true && rtype !== Rtype.A6) return rdata
  return copyRdata(rtype, rdata, 'folded') ?? rdata
}

function copyRdata(rtype: number, rdata: Uint8Array, nameCase: NameCase): Uint8Array | undefined {
  const fields = rdataLayout(rtype)
  if (fields === undefined) return rdata.length <= RDATA_OCTETS_MAX ? rdata : undefined
  const reader = new Reader(rdata)
  const writer = new Writer(new Uint8Array(rdata.length))
  for (const field of fields) field.parse(reader, writer, nameCase)
  return reader.short || reader.remaining > 0 || writer.full ? undefined : writer.octets.slice(0, writer.position)
}

const EMPTY = new Uint8Array(0)
