import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { accessSync, constants, statSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { CommandFailure, endProgress, Interrupted, surroundings } from '@windrose/terminal'

/** A command that has begun. */
export interface RunningCommand {
  /** Rejects with a CommandFailure if the command fails, or with the reason of the signal. */
  readonly ended: Promise<void>
}

/** Throws a CommandFailure if there is no such program. It searches as execvp does. */
export function refuseMissing(file: string): void {
  const folders = (process.env['PATH'] ?? '/usr/bin:/bin').split(delimiter)
  const codes = (file.includes('/') ? [file] : folders.map((folder) => join(folder, file))).map(findDenial)
  if (!codes.includes(undefined)) throw cannotRun(file, codes.includes('EACCES') ? 'EACCES' : codes[0])
}

function findDenial(path: string): string | undefined {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile() ? undefined : 'EACCES'
  } catch (error) {
    return (error as NodeJS.ErrnoException).code
  }
}

function cannotRun(file: string, code: string | undefined): CommandFailure {
  return new CommandFailure(`cannot run ${file} (${code}): check its path and that it is executable`)
}

/** Starts a command without a shell. With `isJson`, its output goes to standard error. Throws a CommandFailure if it cannot start. */
export async function startDeployCommand(
  [file = '', ...args]: readonly string[],
  isJson: boolean,
  signal: AbortSignal,
): Promise<RunningCommand> {
  signal.throwIfAborted()
  endProgress()
  const child = spawn(file, args, { stdio: [0, isJson ? 2 : 1, 2] })
  await once(child, 'spawn').catch(({ code }: NodeJS.ErrnoException) => {
    throw cannotRun(file, code)
  })
  const forward = (): void => {
    const name = signal.reason instanceof Interrupted ? signal.reason.signal : 'SIGINT'
    // A terminal sends Ctrl-C to the command too, and many programs skip their clean-up at the second one.
    if (name !== 'SIGINT' || surroundings().stdin.isTTY !== true) child.kill(name)
  }
  signal.addEventListener('abort', forward)
  const ended = once(child, 'exit').then(([code, endedBy]) => {
    signal.throwIfAborted()
    if (code !== 0) throw new CommandFailure(`${file} failed with ${endedBy ?? `exit code ${code}`}`)
  })
  return { ended }
}
