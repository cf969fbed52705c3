import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

const COMMAND = fileURLToPath(new URL('../../../packages/cli/bin/windrose.js', import.meta.url))

interface RunOptions {
  readonly cwd?: string
  /** The `windrose` of another version. */
  readonly command?: string
  readonly env?: NodeJS.ProcessEnv
}

/** A command that has ended. */
export interface TimedRun {
  /** User and system time of all threads. */
  readonly seconds: number
  readonly status: number | null
  readonly stdout: string
  readonly stderr: string
}

/** Runs windrose under the `time` of bash. */
export function timeCommand(args: readonly string[], { cwd, command = COMMAND, env }: RunOptions = {}): TimedRun {
  const timed = ['-c', 'TIMEFORMAT="%U %S"; time "$@"', 'bash', process.execPath, command, ...args]
  const options = { cwd, encoding: 'utf8', maxBuffer: 1 << 28, env: { ...process.env, ...env, LC_ALL: 'C' } } as const
  const { status, stdout, stderr } = spawnSync('bash', timed, options)
  const [user, system] = stderr.trim().split(/\s/).slice(-2)
  return { seconds: Number(user) + Number(system), status, stdout, stderr }
}

/** The processor time of a command. Throws unless it prints `expected`. */
export function processorSeconds(args: readonly string[], expected: RegExp, options: RunOptions = {}): number {
  const { seconds, stdout, stderr } = timeCommand(args, options)
  if (!expected.test(stdout)) throw new Error(`windrose ${args.join(' ')} said: ${stdout}${stderr}`)
  return seconds
}
