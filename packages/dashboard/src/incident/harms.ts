import type { StatusBody } from '@windrose/api'

type Problem = StatusBody['problems'][number]

/** A problem that gives the users of a service errors now. */
export interface UserHarm extends Pick<Problem, 'kind' | 'subject'> {
  readonly service: string
}

/** Errors of these kinds reach users. The worst comes first. */
const OF_ZONES = ['name_servers_unreachable', 'zone_unresolvable']
const OF_SERVICES = [
  'service_unhealthy',
  'service_unresolved',
  'answers_failing',
  'requests_failing',
  'pool_unreliable',
]
const HARMS = [...OF_ZONES, ...OF_SERVICES]

/** Higher is worse: 0 for a warning, 1 for an error, and more for an error that reaches users. A share ranks only within its kind. */
export function severityOf({ kind, level, failedShare = 0 }: Pick<Problem, 'kind' | 'level' | 'failedShare'>): number {
  if (level === 'warn') return 0
  return HARMS.includes(kind) ? 1 + HARMS.length - HARMS.indexOf(kind) + failedShare / 2 : 1
}

/** The harms to services, the worst first. */
export function listHarms(problems: readonly Problem[]): readonly UserHarm[] {
  return problems
    .filter(({ kind, level }) => level !== 'warn' && OF_SERVICES.includes(kind))
    .sort((a, b) => severityOf(b) - severityOf(a))
    .map(({ kind, subject, service = subject }) => ({ kind, subject, service }))
}
