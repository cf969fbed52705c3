import { type CondensedLog, condenseQueryLog } from '@windrose/what-if'
import { ExitCode } from '../exit-code.ts'
import { say } from '../output.ts'
import { streamTextFile } from '../read-text-file.ts'

/** Reads a query log of any size for a request. */
export function readQueries(file: string, code: ExitCode = ExitCode.unreachable): Promise<CondensedLog> {
  return condenseQueryLog(streamTextFile(file, code))
}

/** The lines of a log that cannot be used, as the bodies of the API list them. */
export function badLinesOf({ bad, badLeftOut }: CondensedLog): {
  badLines: CondensedLog['bad']
  badLinesLeftOut: number
} {
  return { badLines: bad, badLinesLeftOut: badLeftOut }
}

export function saySampled(file: string, { oneIn }: CondensedLog): void {
  if (oneIn > 1) say(`note: ${file} has very many different queries: one in ${oneIn} stands for the others`)
}
