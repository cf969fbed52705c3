import type { Problem } from '@windrose/text'
import type { Name } from '../name.ts'
import type { ToAscii } from '../rdata/words.ts'
import type { FileRr } from '../rr.ts'
import type { Writer } from '../writer.ts'

/** Gets the text of an included file: `path` as written, `from` the file that includes it. */
export type Include = (path: string, from: string) => { file: string; text: string } | { problem: string }

/** The state while a master file and its included files are read. */
export interface MasterFileState {
  readonly take: (record: FileRr) => void
  readonly problems: Problem[]
  readonly include: Include | undefined
  readonly toAscii: ToAscii | undefined
  /** $TTL, in seconds, or the minimum of an SOA without a TTL. As in BIND, it stays in force after the file that set it. */
  defaultTtl: number | undefined
  /** The TTL of the last record that had one. */
  lastTtl: number | undefined
  /** Whether a warning has reported that $TTL is missing. */
  isGuessReported: boolean
  readonly scratch: Writer
  readonly countGenerated: ((records: number) => void) | undefined
  /** Records that $GENERATE makes in the files so far, up to their ends. */
  generated: number
}

/** One file that is being read. */
export interface OpenFile {
  readonly file: string
  readonly text: string
  /** The chain of including files, this one last. */
  readonly chain: readonly string[]
  origin: Name
  /** The last owner; undefined before the first. */
  owner: Name | undefined
  /** Whether the last owner was invalid: records without an owner of their own are then checked but not kept. */
  isOwnerLost: boolean
  /** Whether `generated` has the records of this file. */
  isCounted?: boolean
  lines?: readonly string[]
}

/** A line and a column in a master file, as tokens and syntax errors have them. */
export interface FileSpot {
  readonly line: number
  readonly column: number
}

/** Reports an error at a position in the open file. */
export function addError(
  reading: MasterFileState,
  open: OpenFile,
  spot: FileSpot,
  text: { message: string; hint?: string },
): void {
  reading.problems.push(problemAt('error', open, spot, text))
}

/** Reports a warning at a position in the open file. */
export function addWarning(
  reading: MasterFileState,
  open: OpenFile,
  spot: FileSpot,
  text: { message: string; hint?: string; slip?: string },
): void {
  reading.problems.push({ ...problemAt('warning', open, spot, text), ...(text.slip && { slip: text.slip }) })
}

function problemAt(
  severity: Problem['severity'],
  open: OpenFile,
  spot: FileSpot,
  text: { message: string; hint?: string },
): Problem {
  open.lines ??= open.text.split(/\r?\n/)
  const sourceLine = open.lines[spot.line - 1] ?? ''
  const position = { file: open.file, line: spot.line, column: spot.column }
  const { message, hint } = text
  return { severity, position, message, ...(hint === undefined ? {} : { hint }), sourceLine }
}
