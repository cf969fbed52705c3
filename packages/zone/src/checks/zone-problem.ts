import { type FileRr, formatRtype } from '@windrose/dns'
import type { Position, Problem } from '@windrose/text'

/** A problem and what to do about it, for the people who edit the file. */
export interface ZoneFinding {
  readonly message: string
  readonly hint: string
}

/** A problem that makes the zone unusable. */
export function zoneError(position: Position, finding: ZoneFinding): Problem {
  return { severity: 'error', position, ...finding }
}

/** A problem that does not prevent serving the zone. */
export function zoneWarning(position: Position, finding: ZoneFinding): Problem {
  return { severity: 'warning', position, ...finding }
}

/** Formats a position in another file or elsewhere in this one: `zones/example.org.zone:12`. */
export function formatPosition(position: Position): string {
  return `${position.file}:${position.line}`
}

/** The types of the records, each once: `A, MX, TXT`. */
export function formatTypes(records: readonly FileRr[]): string {
  return [...new Set(records.map((record) => record.rtype))].map(formatRtype).join(', ')
}

/** Sorts problems by file and line. */
export function sortProblems(problems: readonly Problem[]): Problem[] {
  return problems.toSorted((a, b) => comparePositions(a.position, b.position))
}

function comparePositions(a: Position, b: Position): number {
  if (a.file !== b.file) return a.file < b.file ? -1 : 1
  return a.line - b.line || a.column - b.column
}
