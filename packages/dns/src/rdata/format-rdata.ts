import { Reader } from '../reader.ts'
import { formatHex } from './base-encodings.ts'
import { rdataLayout } from './layouts.ts'
import { isRdata } from './parse-rdata.ts'

/**
 * Formats rdata in presentation format. Rdata of an unknown type, and rdata that `readRdata` would refuse in its own format, are written as
 * in RFC 3597 section 5: `\# 4 0A000001`.
 */
export function formatRdata(rtype: number, rdata: Uint8Array): string {
  const fields = rdataLayout(rtype)
  if (fields === undefined || !isRdata(rtype, rdata)) return formatUnknown(rdata)
  const reader = new Reader(rdata)
  const texts = fields.map((field) => field.format(reader))
  if (fields.at(-1)?.mayBeEmpty === true && texts.at(-1) === '') texts.pop()
  return reader.short || texts.includes('') ? formatUnknown(rdata) : texts.join(' ')
}

function formatUnknown(rdata: Uint8Array): string {
  return rdata.length === 0 ? '\\# 0' : `\\# ${rdata.length} ${formatHex(rdata)}`
}
