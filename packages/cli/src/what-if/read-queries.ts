import { ExitCode, printNote, progress, streamTextFile } from '@windrose/terminal'
import { formatCount } from '@windrose/text'
import { type CondensedLog, condenseQueryLog } from '@windrose/what-if'

/** Reads a query log of any size for a request. */
export function readQueries(file: string, code: ExitCode = ExitCode.unreachable): Promise<CondensedLog> {
  progress('reading the queries')
  return condenseQueryLog(streamTextFile(file, code))
}

/** The lines of a log that cannot be used, as the bodies of the API list them. */
export function badLinesOf({ bad, badLeftOut }: CondensedLog): {
  badLines: CondensedLog['bad']
  badLinesLeftOut: number
} {
  return { badLines: bad, badLinesLeftOut: badLeftOut }
}

/** Lists the lines that were left out of a result. Returns the exit code: `refused` if there are any. */
export function reportBadLines(file: string, { badLines, badLinesLeftOut }: ReturnType<typeof badLinesOf>): ExitCode {
  if (badLines.length === 0) return ExitCode.done
  for (const { line, reason } of badLines) printNote(`${file}:${line}: ${reason}`)
  const lines = formatCount(badLines.length + badLinesLeftOut, 'unreadable line')
  printNote(`the result is incomplete: correct or remove ${lines} of ${file}`)
  return ExitCode.refused
}

/** Prints a note if only a sample of the queries is used. */
export function noteSampled(file: string, { oneIn }: CondensedLog): void {
  if (oneIn > 1) printNote(`note: ${file} has too many different queries: using a sample of 1 in ${oneIn}`)
}
