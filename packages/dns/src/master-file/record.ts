import { suggestName } from '@windrose/text'
import { type Name, ROOT } from '../name.ts'
import { findNameSlips, slipKeyOf } from '../name-slips.ts'
import { readFileName } from '../name-text.ts'
import { readPeriod } from '../period.ts'
import { Rclass, rclassOf } from '../rclass.ts'
import { readRdata } from '../rdata/read-rdata.ts'
import { type Word, type WordProblem, Words } from '../rdata/words.ts'
import { isMetaRtype, RTYPE_MNEMONICS, Rtype, rtypeOf } from '../rtype.ts'
import { boundTtl } from './directives.ts'
import type { MasterFileEntry } from './entries.ts'
import { addError, addWarning, type MasterFileState, type OpenFile } from './master-file-state.ts'

/** Reads one record: [owner] [TTL] [class] type rdata, with TTL and class in either order. It is kept if it has no errors. */
export function readMasterRecord(reading: MasterFileState, open: OpenFile, entry: MasterFileEntry): void {
  const { words } = entry
  // dig prints the signature of a transfer among its records.
  if (words[1]?.text === '0' && words[2]?.text === 'ANY' && words[3]?.text === 'TSIG') return
  const slips: WordProblem[] = []
  const owner = entry.isIndented ? lastOwner(reading, open, entry) : readOwner(reading, open, words[0]!, slips)
  const head = readHead(reading, open, entry)
  if (head === undefined) return
  const rest = new Words(words, head.rdataAt, open.origin, reading.toAscii)
  const rdata = readRdata(rest, head.rtype, reading.scratch)
  if (rest.problem !== undefined) {
    addError(reading, open, rest.problem.word, rest.problem)
    return
  }
  for (const slip of [...slips, ...rest.warnings])
    addWarning(reading, open, slip.word, {
      ...slip,
      slip: slipKeyOf({ owner: owner ?? ROOT, rtype: head.rtype, rdata }),
    })
  const isGuess = head.ttl === undefined && reading.defaultTtl === undefined
  const ttl = settleTtl(reading, head, rdata)
  if (ttl === undefined) {
    addError(reading, open, words[head.rdataAt - 1]!, {
      message: 'the record has no TTL, and none is known yet',
      hint: 'put $TTL 300 at the top of the file',
    })
    return
  }
  if (isGuess && !reading.isGuessReported) {
    reading.isGuessReported = true
    addWarning(reading, open, words[head.rdataAt - 1]!, {
      message: `the record has no TTL and the file no $TTL: it gets ${ttl}, as in BIND; other servers may differ`,
      hint: 'put $TTL at the top of the file',
    })
  }
  if (owner === undefined) return
  const { line, column } = words[0]!
  const position = { file: open.file, line, column }
  reading.take({ owner, rtype: head.rtype, rclass: Rclass.IN, ttl, rdata, position })
}

interface Head {
  readonly rtype: number
  readonly ttl: number | undefined
  /** The index of the first word of the rdata. */
  readonly rdataAt: number
}

function readOwner(reading: MasterFileState, open: OpenFile, word: Word, slips: WordProblem[]): Name | undefined {
  const text = reading.toAscii?.(word.text) ?? word.text
  const read = readFileName(text, open.origin)
  open.isOwnerLost = 'problem' in read
  open.owner = undefined
  if ('problem' in read) {
    addError(reading, open, word, { message: `invalid name "${word.text}": ${read.problem}` })
    return undefined
  }
  for (const slip of findNameSlips(text, read, open.origin)) slips.push({ ...slip, word })
  open.owner = read
  return read
}

function lastOwner(reading: MasterFileState, open: OpenFile, entry: MasterFileEntry): Name | undefined {
  if (open.owner === undefined && !open.isOwnerLost) {
    addError(reading, open, entry.words[0]!, {
      message: 'the line begins with a blank, which stands for the last owner, but there is none yet',
    })
    open.isOwnerLost = true
  }
  return open.owner
}

/** Reads TTL, class and type; undefined after an error. */
function readHead(reading: MasterFileState, open: OpenFile, entry: MasterFileEntry): Head | undefined {
  const { words } = entry
  let ttl: number | undefined
  let rclass: number | undefined
  let at = entry.isIndented ? 0 : 1
  for (; at < words.length; at++) {
    const { text, quoted } = words[at]!
    // Windows DNS notes when a client last registered the record.
    if (!quoted && /^\[AGE:\d+\]$/i.test(text)) continue
    const seconds = quoted || ttl !== undefined ? undefined : readPeriod(text)
    if (seconds !== undefined) ttl = boundTtl(reading, open, words[at]!, seconds)
    else if (!quoted && rclass === undefined && text === 'IN') rclass = Rclass.IN
    else if (!quoted && rclass === undefined && isClassWord(text)) rclass = rclassOf(text)
    else break
    if (rclass !== undefined && rclass !== Rclass.IN) {
      addError(reading, open, words[at]!, { message: `class ${text}: only class IN is served` })
      return undefined
    }
  }
  const word = words[at]
  if (word === undefined) {
    const last = words[words.length - 1]!
    addError(reading, open, last, { message: `the record ends after "${last.text}": expected a type` })
    return undefined
  }
  const rtype = word.quoted ? undefined : rtypeOf(word.text)
  if (rtype === undefined) addError(reading, open, word, unknownType(entry, at))
  else if (isMetaRtype(rtype))
    addError(reading, open, word, { message: `${word.text} exists in messages only, not in zones` })
  else return { rtype, ttl, rdataAt: at + 1 }
  return undefined
}

/** Whether a word names a class. NONE and ANY do not count: zones cannot have these classes, and ANY is also a type. */
function isClassWord(text: string): boolean {
  return /^(?:IN|CH|HS|CLASS[0-9]+)$/i.test(text) && rclassOf(text) !== undefined
}

function unknownType(entry: MasterFileEntry, at: number): { message: string; hint?: string } {
  const word = entry.words[at]!
  const message = `unknown type "${word.text}"`
  // In a word of two letters, one changed letter turns any type into another one.
  const types = RTYPE_MNEMONICS.filter(({ length }) => length > 2 || word.text.length > 2)
  const meant = suggestName(word.text, types)
  if (meant !== undefined) return { message, hint: `did you mean ${meant}?` }
  if (word.text.startsWith('$')) return { message, hint: 'a directive begins in the first column' }
  if (entry.isIndented && at === 0) {
    return { message, hint: 'the line begins with a blank, so it has no owner of its own' }
  }
  if (!entry.isIndented && at === 1 && rtypeOf(entry.words[0]!.text) !== undefined) {
    return {
      message,
      hint: `"${entry.words[0]!.text}" is read as the owner; begin the line with a blank for the last owner`,
    }
  }
  return { message }
}

/**
 * The TTL of a record without one: $TTL (RFC 2308 section 4), otherwise the last TTL (RFC 1035). As in BIND, the minimum of a first
 * SOA without a TTL becomes $TTL.
 */
function settleTtl(reading: MasterFileState, head: Head, rdata: Uint8Array): number | undefined {
  if (head.ttl !== undefined) {
    reading.lastTtl = head.ttl
    return head.ttl
  }
  const known = reading.defaultTtl ?? reading.lastTtl
  if (known !== undefined || head.rtype !== Rtype.SOA) return known
  reading.defaultTtl = rdata.subarray(rdata.length - 4).reduce((sum, octet) => sum * 256 + octet, 0)
  return reading.defaultTtl
}
