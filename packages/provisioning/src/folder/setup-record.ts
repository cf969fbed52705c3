import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describeFileError, replaceFileSync } from '@windrose/system'
import { CommandFailure } from '@windrose/terminal'

/** The folder of `windrose setup` in /etc/windrose. It has the record, and copies of the files that `--replace` has replaced. */
export const SETUP_FOLDER = '.setup'

/** What `windrose setup` remembers on a machine. */
export interface SetupRecord {
  /** The SHA-256 hash that each file had in the folder, by its path below /etc. A file with another one has been edited. */
  readonly digests: Readonly<Record<string, string>>
  /** The units that have not yet started with their installed files. */
  readonly toRestart: readonly string[]
}

/** Reads what `windrose setup` has recorded. Undefined on a machine where the command has not run. Throws a CommandFailure. */
export function readSetupRecord(etc: string): SetupRecord | undefined {
  const file = recordFileIn(etc)
  if (!existsSync(file)) return undefined
  try {
    const { digests, toRestart } = JSON.parse(readFileSync(file, 'utf8'))
    return { digests: Object.fromEntries(Object.entries<string>(digests)), toRestart: [...toRestart] }
  } catch (error) {
    throw new CommandFailure(`cannot read ${file} (${describeFileError(error)}): delete it, and run this again`)
  }
}

/** Replaces the setup record of this machine. */
export function writeSetupRecord(etc: string, record: SetupRecord): void {
  mkdirSync(dirname(recordFileIn(etc)), { recursive: true, mode: 0o700 })
  replaceFileSync(recordFileIn(etc), `${JSON.stringify(record, null, 2)}\n`, { mode: 0o600 })
}

/** Returns the path of the setup record below this /etc. */
export function recordFileIn(etc: string): string {
  return join(etc, 'windrose', SETUP_FOLDER, 'installed.json')
}

/** A line of the record until the first `setup` of a machine has enabled its units. */
export const UNFINISHED = '"digests": {}'
