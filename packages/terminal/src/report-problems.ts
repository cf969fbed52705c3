import { formatProblems } from '@windrose/system'
import type { Problem } from '@windrose/text'
import { ownStyles, printNote } from './output.ts'
import { surroundings } from './surroundings.ts'

/** Shows the problems of a configuration or zone file, in colour on a terminal. */
export function reportProblems(problems: readonly Problem[]): void {
  if (problems.length > 0)
    printNote(ownStyles(formatProblems(problems, { color: surroundings().stderr.isTTY === true })))
}
