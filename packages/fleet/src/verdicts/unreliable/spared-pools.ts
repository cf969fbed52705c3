import type { Look } from './look.ts'
import type { Members } from './pool-grades.ts'

/**
 * Whether an unreliable pool keeps its clients because of manual failback (C8). Only a move shows what a standby can carry, and nothing
 * takes a manual failover back. So a person decides, unless a check that finds the fault has a written `when_unreliable: avoid`.
 * `takers` are the pools that would get the clients.
 */
export function isSpared(members: Members, takers: readonly Members[], look: Look): boolean {
  const { records, grades, early, spares } = look
  if (!members.some(spares) || !isManualMove(members, takers, look)) return false
  const answered = grades.serving(members).filter((one) => !records.of(one).isLeftOut)
  return !grades.hasBecomeUnreliable(answered, (one) => early(one, 'failing over'))
}

/** A service that is a tier of another one may move clients among its own pools. */
function isManualMove([first]: Members, takers: readonly Members[], { index }: Look): boolean {
  const { endpoints, joinRules } = index.configuration
  const { manualFailback, service, servedBy } = endpoints[first!.index]!
  const leavesService = takers.some(([other]) => endpoints[other!.index]!.service !== service)
  return manualFailback === true || (leavesService && servedBy.some((outer) => joinRules?.[outer]?.manualFailback))
}
