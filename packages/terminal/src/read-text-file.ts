import { describeFileError, readText, streamText } from '@windrose/system'
import { CommandFailure, type ExitCode } from './exit-code.ts'
import { surroundings } from './surroundings.ts'

/** Reads a file that the user named. */
export function readTextFile(file: string): string {
  try {
    return readText(file)
  } catch (error) {
    throw new CommandFailure(`cannot read ${file}: ${describeFileError(error)}`)
  }
}

/** Reads a file that the user named in pieces, so it may have any size. `code` is the exit code if it cannot be read. */
export async function* streamTextFile(file: string, code: ExitCode): AsyncGenerator<string> {
  try {
    yield* streamText(file, surroundings())
  } catch (error) {
    throw new CommandFailure(
      `cannot read ${file} (${(error as NodeJS.ErrnoException).code ?? describeFileError(error)})`,
      code,
    )
  }
}
