import type { PoolEndpoints } from './pool-grades.ts'
import type { ScoringContext } from './scoring-context.ts'

/**
 * Whether an unreliable pool keeps its clients because of manual failback (C8). Only a move shows what a standby can carry, and nothing
 * takes a manual failover back. So a person decides, unless a check that finds the fault has a written `when_unreliable: avoid`.
 * `takers` are the pools that would get the clients.
 */
export function isSpared(members: PoolEndpoints, takers: readonly PoolEndpoints[], context: ScoringContext): boolean {
  const { records, grades, early, spares } = context
  if (!members.some(spares) || !isManualMove(members, takers, context)) return false
  const answered = grades.serving(members).filter((endpoint) => !records.of(endpoint).isLeftOut)
  return !grades.hasBecomeUnreliable(answered, (endpoint) => early(endpoint, 'failing over'))
}

/** A service that is a tier of another one may move clients among its own pools. */
function isManualMove([first]: PoolEndpoints, takers: readonly PoolEndpoints[], { index }: ScoringContext): boolean {
  const { endpoints, joinRules } = index.configuration
  const { manualFailback, service, servedBy } = endpoints[first!.index]!
  const leavesService = takers.some(([other]) => endpoints[other!.index]!.service !== service)
  return manualFailback === true || (leavesService && servedBy.some((outer) => joinRules?.[outer]?.manualFailback))
}
