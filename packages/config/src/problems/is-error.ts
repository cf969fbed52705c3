import type { Problem } from '@windrose/text'

export function isError({ severity }: Pick<Problem, 'severity'>): boolean {
  return severity === 'error'
}
