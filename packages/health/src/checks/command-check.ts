import type { CheckCommon } from './every-check.ts'

/** A program on the agent's machine whose exit code reports the state of the target, like a Nagios plugin. */
export interface CommandCheck extends CheckCommon {
  readonly type: 'command'
  /** Passed to the program as WINDROSE_PORT, which is not set if this is undefined. */
  readonly port?: number
  /** The program and its arguments. They do not pass through a shell. */
  readonly argv: readonly [program: string, ...args: string[]]
  /** Names of the agent's environment variables that are passed to the program. */
  readonly env: readonly string[]
}
