import type { Problem } from '@windrose/text'

/** Whether a problem is an error, and no warning. */
export function isErrorProblem({ severity }: Pick<Problem, 'severity'>): boolean {
  return severity === 'error'
}
