import { type Name, Rclass, type Rr } from '@windrose/dns'
import type { AnswerCache } from './answer-cache.ts'
import { Variant } from './cache-words.ts'
import { RECORD_FIXED } from './compose-variant.ts'

/** Reads a cached variant as records of this owner, for use in a longer answer. */
export function variantRecords(cache: AnswerCache, variant: number, owner: Name): Rr[] {
  const start = cache.entries[variant + Variant.start]!
  return recordsBetween(cache.bodyOctets, start, start + cache.entries[variant + Variant.length]!, owner)
}

/** Like variantRecords, for the records in this range of octets. */
export function recordsBetween(octets: DataView, start: number, end: number, owner: Name): Rr[] {
  const records: Rr[] = []
  for (let at = start; at < end;) {
    const rtype = octets.getUint16(at + 2)
    const ttl = octets.getUint32(at + 6)
    const rdata = octets.byteOffset + at + RECORD_FIXED
    const length = octets.getUint16(at + 10)
    at += RECORD_FIXED + length
    records.push({ owner, rtype, rclass: Rclass.IN, ttl, rdata: new Uint8Array(octets.buffer, rdata, length).slice() })
  }
  return records
}
