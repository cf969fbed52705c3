import type { Fleet } from '@windrose/fleet'
import type { Override } from '@windrose/overrides'
import { type EndpointHealth, healthOf, isWorking } from '@windrose/steering'
import { maxOf } from '@windrose/system'
import { readDrainedTarget } from './obstacles/drained-target.ts'

/**
 * For how many seconds after the TTL programs may still connect to the target of a drain (T12). It is the longest `linger` of the
 * `affected` services, without those for which the target is down. `askedMs` replaces the key of each service.
 */
export function findLinger(fleet: Fleet, drain: Override, affected: readonly string[], askedMs?: number): number {
  const { services, endpoints } = fleet.endpointIndex.configuration
  const names = new Set(affected)
  const lingering = services.filter(({ name, lingerMs }) => names.has(name) && (askedMs ?? lingerMs))
  if (drain.action !== 'drain' || lingering.length === 0) return 0
  const { rows, checked } = readDrainedTarget(fleet, drain.target)
  const servicesWith = (test: (cell: EndpointHealth) => boolean): ReadonlySet<number> =>
    new Set([...rows].flatMap((row) => (test(healthOf(checked, row)) ? endpoints[row]!.servedBy : [])))
  const alive = servicesWith(isWorking)
  const dead = servicesWith(({ state }) => state === 'down')
  // The target may have recovered by the start of a planned drain.
  const served = lingering.filter(({ index }) => alive.has(index) || !dead.has(index) || drain.startsAt !== undefined)
  return Math.ceil(maxOf([0, ...served.map(({ lingerMs = 0 }) => askedMs ?? lingerMs)]) / 1000)
}
