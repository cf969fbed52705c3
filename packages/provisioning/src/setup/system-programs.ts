import { execFile } from 'node:child_process'
import { CommandFailure, ExitCode } from '@windrose/terminal'
import type { Unit } from '../folder/machine-folder.ts'
import type { FileOwner } from './install-files.ts'

/* What `windrose setup` asks of the programs of the system. */

/** Looks up the ids of a user. Undefined if the machine has no such user. */
export async function findUser(name: string): Promise<FileOwner | undefined> {
  const { isDone, output } = await runSystemProgram('getent', 'passwd', name)
  const [, , uid, gid] = output.split(':').map(Number)
  return isDone ? { uid: uid!, gid: gid! } : undefined
}

/** A new machine installs its updates, and holds the locks of apt meanwhile. */
export const LOCK_SECONDS = 600
/** The option that makes apt wait for its locks. */
export const WAIT_FOR_APT: string = `-oDPkg::Lock::Timeout=${LOCK_SECONDS}`

/** Whether a systemd unit is running. */
export async function isActive(unit: Unit): Promise<boolean> {
  return (await runSystemProgram('systemctl', 'is-active', unit)).isDone
}

/** Runs `systemctl` with these arguments. Throws a CommandFailure. */
export async function systemctl(...words: readonly string[]): Promise<void> {
  const { isDone, output } = await runSystemProgram('systemctl', ...words)
  if (!isDone) throw programFailure(`"systemctl ${words.join(' ')}" failed`, output)
}

/** Returns when the unit reports that it is ready. Throws a CommandFailure with the end of its log. */
export async function startUnit(unit: Unit, how: 'start' | 'restart'): Promise<void> {
  const since = `@${Math.floor(Date.now() / 1000)}`
  const started = await runSystemProgram('systemctl', how, unit)
  if (started.isDone) return
  const log = await runSystemProgram(
    'journalctl',
    '--unit',
    unit,
    '--since',
    since,
    '--output',
    'cat',
    '--quiet',
    '--no-pager',
  )
  const lines = log.isDone && log.output !== '' ? log.output : started.output
  throw programFailure(
    `${unit} did not start, so this machine has its former files again. Correct the cause, and run this again`,
    lines,
  )
}

/** Returns a failure with the last lines of a program's output. */
export function programFailure(message: string, output: string): CommandFailure {
  const lines = [...new Set(output.split('\n'))].slice(-LINES_MAX).map((line) => `\n  ${line}`)
  return new CommandFailure(`${message}:${lines.join('')}`, ExitCode.unreachable)
}

/** Runs a program to its end. It resolves even if the program fails. */
export function runSystemProgram(
  program: string,
  ...args: readonly string[]
): Promise<{ isDone: boolean; output: string }> {
  const options = { env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }, maxBuffer: 2 ** 26 }
  return new Promise((resolve) => {
    execFile(program, args, options, (error, stdout, stderr) =>
      resolve({ isDone: error === null, output: `${stdout}${stderr}`.trim() || (error?.message ?? '') }),
    ).stdin?.end()
  })
}

const LINES_MAX = 15
