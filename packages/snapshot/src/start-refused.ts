import type { Problem } from '@windrose/text'
import { formatPlainCount } from '@windrose/text'

/** Why the server cannot start, in one line. */
export class StartRefused extends Error {
  constructor(message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'StartRefused'
  }
}

/** The configuration has errors. Holds the first of them and the warnings, with their positions. */
export class ConfigurationRefused extends Error {
  readonly problems: readonly Problem[]

  constructor(problems: readonly Problem[], message: string = countErrors(problems)) {
    super(message)
    this.name = 'ConfigurationRefused'
    this.problems = problems
  }
}

/** Says how many errors a configuration has: `the configuration has 2 errors`. */
export function countErrors(problems: readonly Problem[]): string {
  const errors = problems.filter((problem) => problem.severity === 'error').length
  return `the configuration has ${formatPlainCount(errors, 'error')}`
}
