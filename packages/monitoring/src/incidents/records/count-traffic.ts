import type { Incident } from '../incident.ts'
import type { PoolAnswers } from './pool-answers.ts'
import type { ServiceTraffic } from './record.ts'

/**
 * Adds the answers that have named the failed pools of an incident until `at`.
 * `countedTo` has, by service, the time up to which that is done.
 */
export function countTraffic(
  known: readonly ServiceTraffic[],
  { site, services }: Incident,
  {
    pools,
    countedTo,
    at,
  }: { readonly pools: PoolAnswers; readonly countedTo: Map<string, number>; readonly at: number },
): readonly ServiceTraffic[] {
  const byService = new Map(known.map((traffic) => [traffic.service, traffic]))
  return services.map(({ service, outages = [] }) => {
    const before = byService.get(service)
    let answers = before?.answers ?? 0
    let counted = countedTo.get(service) ?? 0
    for (const { began, seenAt, leftAt = seenAt, ended, isDown } of outages) {
      const from = Math.max(counted, ((began.earliest ?? began.latest!) + began.latest!) / 2)
      // After its verdict, a pool with endpoints up is answered only with these.
      const to = Math.min(at, isDown ? (ended?.earliest ?? at) : leftAt)
      if (to > from) answers += pools.between(`${service}/${site}`, from, to)
      counted = Math.max(counted, to)
    }
    countedTo.set(service, Math.max(counted, at - LATE_MS))
    return { ...before, service, answers }
  })
}

/** A pool that loses its last endpoint within this time was dead already. */
const LATE_MS = 60_000
