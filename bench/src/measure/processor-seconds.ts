import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

const COMMAND = fileURLToPath(new URL('../../../packages/cli/bin/windrose.js', import.meta.url))

interface RunOptions {
  readonly cwd?: string
  /** The `windrose` of another version. */
  readonly command?: string
}

/** Runs windrose under the `time` of bash, which adds up user and system time of all threads. Throws unless it prints `expected`. */
export function processorSeconds(
  args: readonly string[],
  expected: RegExp,
  { cwd, command = COMMAND }: RunOptions = {},
): number {
  const timed = ['-c', 'TIMEFORMAT="%U %S"; time "$@"', 'bash', process.execPath, command, ...args]
  const env = { ...process.env, LC_ALL: 'C' }
  const { stdout, stderr } = spawnSync('bash', timed, { cwd, encoding: 'utf8', maxBuffer: 1 << 28, env })
  if (!expected.test(stdout)) throw new Error(`windrose ${args.join(' ')} said: ${stdout}${stderr}`)
  const [user, system] = stderr.trim().split(/\s/).slice(-2)
  return Number(user) + Number(system)
}
