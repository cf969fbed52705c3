import { copyRecord, type FileRr, findUnreadableInMaster, type Name, readName, scanMasterFile } from '@windrose/dns'
import type { Problem } from '@windrose/text'
import { type Remarks, respellExport } from './respell-export.ts'

/** A record of an export, with the warnings of its lines. */
export interface ExportedRecord extends FileRr {
  readonly remarks: Remarks
  readonly warnings: readonly Problem[]
}

/**
 * Reads the zone file that a DNS provider has exported. Duplicates are kept, and TTLs are as written. With an error the records are
 * incomplete. `zone` is a valid name in lower case, without a final dot.
 */
export function readExport(
  file: string,
  original: string,
  zone: string,
): { readonly records: readonly ExportedRecord[]; readonly errors: readonly Problem[] } {
  const refuse = (line: number, message: string, hint: string): ReturnType<typeof readExport> => ({
    records: [],
    errors: [{ severity: 'error', position: { file, line, column: 1 }, message, hint }],
  })
  const escapeAt = original.indexOf('\x1b')
  if (escapeAt >= 0) {
    const line = original.slice(0, escapeAt).split('\n').length
    return refuse(line, 'the line has colour codes of a terminal', 'save the export itself, not a copy of the screen')
  }
  // Rewriting a record could hide such a character from the reader.
  const unreadable = findUnreadableInMaster(original)
  if (unreadable !== undefined) return refuse(unreadable.line, unreadable.message, unreadable.hint)
  const { text, remarks } = respellExport(original.replace(/^\ufeff/, ''), zone)
  const read: FileRr[] = []
  const source = { file, text, origin: readName(`${zone}.`) as Name }
  let generated = 0
  scanMasterFile({ ...source, countGenerated: (count) => (generated += count) }, () => undefined)
  if (generated > GENERATED_MAX) {
    const [line] = remarks.entries().find(([, { written }]) => /^\$GENERATE/i.test(written))!
    const hint = 'add these lines to the new zone file yourself, where they may make 1048576'
    return refuse(line, `$GENERATE makes more than ${GENERATED_MAX} records`, hint)
  }
  const problems = scanMasterFile(source, (record) => read.push(copyRecord(record)))
  const errors = problems.filter(({ severity }) => severity === 'error')
  const firstLines = new Map<number, number>()
  for (const [first, { lastLine }] of remarks)
    for (let line = first; line <= lastLine; line++) firstLines.set(line, first)
  const warnings = Map.groupBy(problems, ({ position }) => firstLines.get(position.line))
  const records = read.map((record) => {
    const line = firstLines.get(record.position.line)!
    return { ...record, remarks: remarks.get(line)!, warnings: warnings.get(line) ?? [] }
  })
  return { records, errors }
}

/** The most records that $GENERATE may make. Each is written out, and so takes a line of the new zone file. */
const GENERATED_MAX = 100_000
