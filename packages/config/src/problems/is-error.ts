import type { Problem } from '@windrose/dns'

export function isError({ severity }: Pick<Problem, 'severity'>): boolean {
  return severity === 'error'
}
