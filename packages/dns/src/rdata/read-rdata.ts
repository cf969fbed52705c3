import { formatRtype } from '../rtype.ts'
import type { Writer } from '../writer.ts'
import { readHex } from './base-encodings.ts'
import { rdataLayout } from './layouts.ts'
import { isRdata } from './parse-rdata.ts'
import type { Words } from './words.ts'

/**
 * Reads the rdata of a record from its remaining words. Any type may be written as `\# LENGTH HEX` (RFC 3597 section 5); for a
 * known type the octets are checked as well. After a problem, which is in `words.problem`, the result has no meaning. `scratch`
 * is a writer of 65535 octets that is overwritten.
 */
export function readRdata(words: Words, rtype: number, scratch: Writer): Uint8Array {
  scratch.rollback(0)
  const first = words.peek()
  const fields = rdataLayout(rtype)
  if (first?.text === '\\#' && !first.quoted) readUnknown(words, rtype, scratch)
  else if (fields !== undefined) for (const field of fields) field.read(words, scratch)
  else if (first === undefined) words.next('rdata')
  else {
    words.refuse(first, `${formatRtype(rtype)} has no text form of its own`, 'write the rdata as \\# LENGTH HEX')
  }
  const extra = words.peek()
  if (extra !== undefined) words.refuse(extra, `unexpected "${extra.text}" at the end of the record`, EXTRA_HINT)
  if (scratch.full && first !== undefined) words.refuse(first, 'the rdata is longer than 65535 octets')
  return scratch.octets.slice(0, scratch.position)
}

const EXTRA_HINT = 'a comment begins with ;'

function readUnknown(words: Words, rtype: number, scratch: Writer): void {
  const marker = words.next('rdata')!
  const length = words.next('the length of the rdata')
  if (length === undefined) return
  let digits = ''
  while (!words.atEnd) digits += words.next('hexadecimal digits')!.text
  const rdata = readHex(digits)
  if (!/^[0-9]{1,5}$/.test(length.text)) words.invalid(length, 'length', 'octets, in decimal')
  else if (rdata === undefined) words.refuse(length, 'the rdata after the length is not in hexadecimal')
  else if (rdata.length !== Number(length.text)) {
    words.refuse(length, `the length is ${length.text}, but ${rdata.length} octets follow`)
  } else if (!isRdata(rtype, rdata)) words.refuse(marker, `the octets are not valid ${formatRtype(rtype)} data`)
  else scratch.bytes(rdata)
}
