/** The exit codes of all commands. */
export const ExitCode = {
  done: 0,
  /** A negative result, or invalid input. */
  refused: 1,
  usage: 2,
  /** Something external that the command needs is not available: a running server, a port, a download. */
  unreachable: 3,
} as const
/** One of the values of `ExitCode`. */
export type ExitCode = (typeof ExitCode)[keyof typeof ExitCode]

/** Ends a command with a message for people and an exit code. */
export class CommandFailure extends Error {
  readonly code: ExitCode

  constructor(message: string, code: ExitCode = ExitCode.refused) {
    super(message)
    this.name = 'CommandFailure'
    this.code = code
  }
}

/** For `catch`: returns an expected failure, and throws anything else. */
export function asFailure(error: unknown): CommandFailure {
  if (error instanceof CommandFailure) return error
  throw error
}
