/**
 * What all verbs of the command share: output that shows foreign text as text, progress, questions, and exit codes.
 *
 * Read `surroundings.ts` first, then `output.ts`.
 */

export { asFailure, CommandFailure, ExitCode } from './exit-code.ts'
export {
  foreignLines,
  formatAgeBetween,
  formatColumns,
  formatNumberTable,
  ownStyles,
  paint,
  print,
  printJson,
  printNote,
  visible,
  withForeignTexts,
} from './output.ts'
export { allowProgress, endProgress, progress } from './progress/progress.ts'
export { askSecret, confirm } from './questions.ts'
export { readTextFile, streamTextFile } from './read-text-file.ts'
export { reportProblems } from './report-problems.ts'
export { Interrupted, interruptible, pause, type Surroundings, surroundings, withSurroundings } from './surroundings.ts'
export { userName } from './user-name.ts'
