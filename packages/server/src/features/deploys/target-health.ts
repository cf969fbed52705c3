import { teamsIn } from '@windrose/config'
import type { Fleet } from '@windrose/fleet'
import { FAMILIES } from '@windrose/guarantees'
import { BEAT_MS, checkTimeMs, compileTarget, isGlob, type Override, printOverrideTarget } from '@windrose/health'
import { type Endpoint, isAliveCell, poolFailure, presentState } from '@windrose/steering'
import { maxOf } from '@windrose/system'
import type { DrainedTarget } from './drained-target.ts'

/**
 * What must be up or passive before a deploy ends its drain. That is the pool or endpoint that it names, and whatever is new or worked before it
 * began. So a machine that has been dead for a week does not fail every deploy of its pool.
 */
export function listSick(
  { verdicts, clock, overrides }: Fleet,
  latest: Override,
  target: DrainedTarget,
): readonly string[] {
  const name = printOverrideTarget(latest.target)
  // A second attempt must also repair what the first has broken.
  const drain = overrides.inForce.find((one) => one.deploy && printOverrideTarget(one.target) === name) ?? latest
  const beganAt = clock.now() - (clock.timeMs() - drain.createdAt)
  const ids = [...target.rows].flatMap((row) =>
    isAliveCell(target.checked.cells[row]!) ? [] : target.index.endpoints[row]!.id,
  )
  const endpoints = ids.filter((id) => id === name || verdicts.memoryOf(id).fellAt >= beganAt)
  // A machine that restarts may leave its source, and register again later.
  const isGone = drain.target.kind === 'endpoint' && !isGlob(name) && target.rows.size === 0
  const idle = listIdle(drain, target).filter((one) => one === name || !drain.deploy?.sick.includes(one))
  return isGone ? [`${name} (no longer listed)`] : [...new Set([...idle, ...endpoints])]
}

/** What does not work, and may have no fall that tells since when: whole pools, and new endpoints of sources. */
export function listIdle(drain: Override, target: DrainedTarget): readonly string[] {
  const { index, rows, nearby, checked } = target
  const endpointsIn = (some: Iterable<number>): Endpoint[] =>
    [...some].map((row) => index.configuration.endpoints[row]!.endpoint)
  const isUp = (one: Endpoint): boolean => isAliveCell(checked.cells[one.index]!)
  // If no vantage has IPv6, no IPv6 endpoint will ever be up.
  const kinds = new Set(endpointsIn(nearby).flatMap((one) => (isUp(one) ? one.kind : [])))
  const listed = endpointsIn(rows).filter((one) => !isUp(one) && one.source !== undefined && kinds.has(one.kind))
  return [...listSickPools(drain, target), ...listed.map(({ id }) => id)]
}

/** The whole pools in the target that could not take their clients back, as `service/site`. A source may have emptied them. */
function listSickPools({ target }: Override, { index: { configuration }, checked }: DrainedTarget): readonly string[] {
  if (target.kind === 'endpoint') return []
  const matches = compileTarget(target, teamsIn(configuration))
  // `web/fra` is a pool of `web` that another service uses.
  const services = configuration.services.filter(({ name }) => !name.includes('/'))
  return services.flatMap((service) =>
    service.pools.flatMap((pool, position) => {
      if (pool.nested !== undefined || !matches({ service: service.name, site: pool.siteName, endpoint: '' })) return []
      const states = FAMILIES.map((family) => presentState({ service, family, view: 0, health: checked }, position))
      // A pool whose weights are all 0 has no state.
      const hasUp = pool.endpoints.some(({ index }) => isAliveCell(checked.cells[index]!))
      return hasUp && poolFailure(pool, states) === undefined ? [] : `${service.name}/${pool.siteName}`
    }),
  )
}

/** After a deploy, "up" means nothing until the checks have had this much time to notice a failure. */
export function checkSeconds({ index: { endpoints, targets }, rows }: DrainedTarget): number {
  const checks = new Set([...rows].flatMap((row) => endpoints[row]!.counting.map((i) => targets[i]!.check)))
  const longestMs = maxOf([0, ...[...checks].map((check) => checkTimeMs(check)[1] + BEAT_MS)])
  return Math.min(Math.ceil(longestMs / 1000), CHECK_SECONDS_MAX)
}

/** An hourly check of a certificate must not hold up a deploy for hours. */
const CHECK_SECONDS_MAX = 120
