import { readText } from '@windrose/system'
import { CommandFailure, ExitCode } from '@windrose/terminal'
import { type Credential, readServerToken } from './read-server-token.ts'
import { errorCodeOf, TOKEN_ADVICE } from './request-failures.ts'

/** Reads the file of `--token-file`. Throws a CommandFailure. */
export function readGivenToken(file: string): string {
  try {
    return readText(file).trim()
  } catch (error) {
    const why = errorCodeOf(error as Error)
    const advice =
      why === 'ENOENT'
        ? 'check the path; a server whose disk was full writes its token when there is room'
        : 'run this as the user that the server runs as, or name a copy with --token-file'
    throw new CommandFailure(`cannot read the token ${file} (${why}): ${advice}`, ExitCode.unreachable)
  }
}

/** Reads the token that the program at `api` names as its own. Throws a CommandFailure that says how to get another. */
export function requireServerToken(file: string, api: string): Credential {
  let problem: string
  try {
    const found = readServerToken(file, api)
    if (found !== undefined) return found
    problem = `${file} is not the token of a server that runs on this machine at that address, as with a tunnel, a container or a full disk. If you have a token`
  } catch (error) {
    problem = `you cannot read its own, ${file} (${errorCodeOf(error as Error)}). Run this as root or as the user that the server runs as. If you have another token`
  }
  throw new CommandFailure(`${new URL(api).host} needs a token, and ${problem}, ${TOKEN_ADVICE}`, ExitCode.unreachable)
}
