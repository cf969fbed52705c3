import {
  equalNames,
  type FileRr,
  type MasterFileSource,
  type Name,
  type Problem,
  printRr,
  Rtype,
  scanMasterFile,
} from '@windrose/dns'
import { includeFrom } from '../files/bounded-include.ts'
import type { FileReader, MasterFile } from '../files/file-reader.ts'
import { asciiName } from '../values/ascii-host.ts'

/**
 * Warns of each record that a zone file does not have if it is read literally, as release b7b9a8c8 did. Since then, names in
 * Unicode get their xn-- form, characters that look like a space separate words, and a lone CR ends a line.
 *
 * It reads the file several times and keeps all records, so call it only for a file that has such text.
 * The warning can go when upgrades from that release are no longer supported.
 */
export function findChangedRecords(reader: Pick<FileReader, 'readMaster'>, file: MasterFile, apex: Name): Problem[] {
  const sourceOf = (textOf: (file: MasterFile) => string): MasterFileSource => {
    const include = includeFrom(reader, textOf)
    return { file: file.file, text: textOf(file), origin: apex, include }
  }
  const before = new Map<string, number>()
  const count = ({ owner, rtype, ttl, rdata }: FileRr, change: number): number => {
    const key = `${rtype} ${ttl} ${Buffer.concat([owner, rdata]).toString('latin1')}`
    const records = (before.get(key) ?? 0) + change
    before.set(key, records)
    return records
  }
  const literal = sourceOf((one) => one.literalText() ?? one.text())
  const present = { ...sourceOf((one) => one.text()), toAscii: asciiName }
  // The limits of $GENERATE were checked for the present reading only.
  const former = countGenerated(literal) > countGenerated(present) ? { ...literal, countGenerated: () => {} } : literal
  let hadSoa = false
  const problems = scanMasterFile(former, (record) => {
    hadSoa ||= record.rtype === Rtype.SOA && equalNames(record.owner, apex)
    count(record, 1)
  })
  // A file that was refused has no former meaning.
  if (!hadSoa || problems.some(({ severity }) => severity === 'error')) return []
  const warnings: Problem[] = []
  scanMasterFile(present, (record) => {
    if (count(record, -1) < 0 && warnings.length < WARNINGS_MAX) warnings.push(warningOf(record))
  })
  return warnings
}

/** One $TTL behind a lone CR changes every record after it. */
const WARNINGS_MAX = 100

function countGenerated(source: MasterFileSource): number {
  let sum = 0
  const add = (records: number): void => {
    sum += records
  }
  scanMasterFile({ ...source, countGenerated: add }, () => {})
  return sum
}

function warningOf(record: FileRr): Problem {
  const text = printRr(record).replaceAll('\t', ' ')
  const hint = text.includes('xn--')
    ? 'a name in Unicode gets its xn-- form: write that form, or keep the former name with escapes such as \\195\\188'
    : 'a no-break space now counts as a space, a zero-width space is dropped, and a lone CR ends a line: remove it, or put the text in quotes'
  const message = `this record has changed its meaning since version 0.1.0: it is now ${text}`
  return { severity: 'warning', position: record.position, message, hint }
}
