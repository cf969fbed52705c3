import { teamsIn } from '@windrose/config'
import { type EndpointRecord, type Fleet, findKeptOut } from '@windrose/fleet'
import { FAMILIES } from '@windrose/guarantees'
import { checkTimeMs } from '@windrose/health'
import { compileTarget, type Override } from '@windrose/overrides'
import {
  type Endpoint,
  type EndpointHealth,
  healthOf,
  isWorking,
  poolFailure,
  presentPoolState,
} from '@windrose/steering'
import { BEAT_MS, livedTimeOf, maxOf } from '@windrose/system'
import { formatOverrideTarget, isGlob, isPoolReference } from '@windrose/text'
import { type DrainedTarget, endpointsIn, poolsIn, recordInTarget } from '../overrides/obstacles/drained-target.ts'

/** What is wrong in a target before its deploy. */
export function readHealthBeforeDeploy(drain: Override, target: DrainedTarget): NonNullable<Override['deploy']> {
  const endpoints = endpointsIn(target, target.rows)
  const leftOut = endpoints.flatMap((endpoint) => (recordInTarget(target, endpoint).isLeftOut ? endpoint.id : []))
  const failing = [...poolsIn(target)]
    .map(([pool, members]) => [pool, target.reliability.percentOf(members, target.checked)] as const)
    .filter(([, percent]) => percent > 0)
  return {
    sick: [...listIdle(drain, target), ...leftOut].slice(0, REMEMBERED_MAX),
    ...(failing.length > 0 && { failing: Object.fromEntries(failing.slice(0, REMEMBERED_MAX)) }),
  }
}

/** The most names in a list of what was wrong before a deploy. The lists travel with the drain. What does not fit is not excused. */
const REMEMBERED_MAX = 100

/**
 * The drain of the first attempt to deploy a target. A second attempt must also repair what the first has broken, so it is judged by that
 * one.
 */
export function firstAttempt({ overrides }: Fleet, latest: Override): Override {
  const name = formatOverrideTarget(latest.target)
  return overrides.inForce.find(({ deploy, target }) => deploy && formatOverrideTarget(target) === name) ?? latest
}

/**
 * Finds what does not work in the target of a deploy. `sick` must be up or passive before a deploy ends its drain. That is the pool or
 * endpoint that it names, and whatever is new or worked before it began. So a machine that has been dead for a week is `excused`, as long
 * as something else in the target is up (T10).
 */
export function readDeployHealth(
  fleet: Fleet,
  latest: Override,
  target: DrainedTarget,
): { readonly sick: readonly string[]; readonly excused: readonly string[] } {
  const { clock } = fleet
  const name = formatOverrideTarget(latest.target)
  const drain = firstAttempt(fleet, latest)
  // A machine that restarts may leave its source, and register again later.
  if (drain.target.kind === 'endpoint' && !isGlob(name) && target.rows.size === 0)
    return { sick: [`${name} (no longer listed)`], excused: [] }
  const beganAt = livedTimeOf(drain.createdAt, { now: clock.now(), timeMs: clock.timeMs() })
  const all = endpointsIn(target, target.rows)
  const idsWith = (test: (cell: EndpointHealth, record: EndpointRecord) => boolean): string[] =>
    all.flatMap((endpoint) =>
      test(healthOf(target.checked, endpoint.index), recordInTarget(target, endpoint)) ? endpoint.id : [],
    )
  const notUp = idsWith((cell) => !isWorking(cell))
  const idle = listIdle(drain, target)
  const sick = new Set([
    ...idle.filter((idleName) => idleName === name || !drain.deploy?.sick.includes(idleName)),
    ...idsWith((cell, { id, memory }) => !isWorking(cell) && (id === name || memory.fellAt >= beganAt)),
  ])
  if (sick.size === 0 && notUp.length === all.length) return { sick: idle.length > 0 ? idle : notUp, excused: [] }
  const dead = new Set([...idle, ...idsWith((cell, { pool }) => cell.state === 'down' && !idle.includes(pool.name))])
  const returning = new Set(listReturning(fleet, latest, target).map(({ id }) => id))
  const unreliable = idsWith(isWorking).filter((id) => drain.deploy?.sick.includes(id) && !returning.has(id))
  const excused = [
    ...[...dead].flatMap((id) => (sick.has(id) ? [] : `${id} does not work, as before the deploy`)),
    ...unreliable.map((id) => `${id} was failing before the deploy, so its probes do not count`),
  ]
  return { sick: [...sick], excused }
}

/**
 * The endpoints whose probes tell whether the target works. A machine that was out of the answers already gets no clients back, so it counts
 * only if its pool has no other one in the target.
 */
export function listReturning(fleet: Fleet, drain: Override, target: DrainedTarget): readonly Endpoint[] {
  const ofMachines = fleet.overrides.inForce.filter(
    (override) => override.target.kind === 'endpoint' && override.deploy === undefined,
  )
  const isKeptOut = findKeptOut(ofMachines, fleet.clock.timeMs(), teamsIn(target.index.configuration))
  const wasOut = new Set(firstAttempt(fleet, drain).deploy?.sick)
  return [...poolsIn(target).values()].flatMap((members) => {
    const answered = members.filter(({ id, weight }) => weight > 0 && !wasOut.has(id) && !isKeptOut(id))
    return answered.length > 0 ? answered : members
  })
}

/** What does not work, and may have no fall that tells since when: whole pools, and new endpoints of sources. */
function listIdle(drain: Override, target: DrainedTarget): readonly string[] {
  const { rows, nearby, checked } = target
  const isUp = (endpoint: Endpoint): boolean => isWorking(healthOf(checked, endpoint.index))
  // If no vantage has IPv6, no IPv6 endpoint will ever be up.
  const kinds = new Set(endpointsIn(target, nearby).flatMap((endpoint) => (isUp(endpoint) ? endpoint.kind : [])))
  const listed = endpointsIn(target, rows).filter(
    (endpoint) => !isUp(endpoint) && endpoint.source !== undefined && kinds.has(endpoint.kind),
  )
  return [...listSickPools(drain, target), ...listed.map(({ id }) => id)]
}

/** The whole pools in the target that could not take their clients back, as `service/site`. A source may have emptied them. */
function listSickPools({ target }: Override, { index: { configuration }, checked }: DrainedTarget): readonly string[] {
  if (target.kind === 'endpoint') return []
  const matches = compileTarget(target, teamsIn(configuration))
  const services = configuration.services.filter(({ name }) => !isPoolReference(name))
  return services.flatMap((service) =>
    service.pools.flatMap((pool, position) => {
      if (pool.nested !== undefined || !matches({ service: service.name, site: pool.siteName, endpoint: '' })) return []
      const states = FAMILIES.map((family) => presentPoolState({ service, family, view: 0, health: checked }, position))
      // A pool whose weights are all 0 has no state.
      const hasUp = pool.endpoints.some(({ index }) => isWorking(healthOf(checked, index)))
      return hasUp && poolFailure(pool, states) === undefined ? [] : `${service.name}/${pool.siteName}`
    }),
  )
}

/** The seconds that the checks of a target need to notice a failure. After a deploy, "up" means nothing until then. */
export function checkSeconds({ index: { endpoints, targets }, rows }: DrainedTarget): number {
  const checks = new Set([...rows].flatMap((row) => endpoints[row]!.counting.map((i) => targets[i]!.check)))
  const longestMs = maxOf([0, ...[...checks].map((check) => checkTimeMs(check)[1] + BEAT_MS)])
  return Math.min(Math.ceil(longestMs / 1000), CHECK_SECONDS_MAX)
}

/** The limit of `checkSeconds`. An hourly check of a certificate must not hold up a deploy for hours. */
export const CHECK_SECONDS_MAX = 120
