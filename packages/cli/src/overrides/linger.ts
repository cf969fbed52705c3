import { CommandFailure, ExitCode } from '@windrose/terminal'
import { readDurationOption } from '../times.ts'

const LINGER_MAX_MS = 3_600_000

/** The field of a request for `--linger`. */
export function readLinger({ linger }: { readonly linger?: string }): { readonly linger?: string } {
  if (linger === undefined) return {}
  if (readDurationOption('--linger', linger, 's') > LINGER_MAX_MS)
    throw new CommandFailure(`--linger ${linger}: expected at most 1h`, ExitCode.usage)
  return { linger }
}

/** Continues a note about the wait for cached answers. */
export function formatLinger(seconds: number): string {
  return seconds === 0 ? '' : `, and ${seconds} s more for programs that keep an address longer (--linger changes that)`
}
