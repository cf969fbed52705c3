import { readDuration } from '@windrose/text'
import { CommandFailure, ExitCode } from '../exit-code.ts'

/** Reads the value of an option such as `--for`. Returns milliseconds. */
export function readDurationOption(option: string, text: string): number {
  const span = readDuration(text)
  if (span !== undefined) return span
  const expected = /^\d+$/.test(text) ? `add a unit, such as ${text}m` : 'expected a duration such as 30m, 2h or 1d'
  throw new CommandFailure(`${option} ${text}: ${expected}`, ExitCode.usage)
}
