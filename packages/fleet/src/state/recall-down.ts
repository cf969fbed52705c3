import type { ProberMemory } from '@windrose/agent'
import { findFront, positionsIn, TargetState } from '@windrose/health'
import type { EndpointIndex, IndexedEndpoint } from '../table/endpoint-index.ts'
import type { Verdicts } from '../verdicts/verdicts.ts'

/**
 * Returns the saved memory of a prober, with the targets that must begin as "down". The memory of a prober names its "down" targets by ids,
 * and these change with the timing. Verdicts are saved by endpoint. So if such a target has vanished across a start, the targets that only
 * dead endpoints have begin as "down".
 *
 * Otherwise this server would abstain until its probes have failed again, and a single success would bring the endpoint back.
 */
export function recallDown(
  memory: ProberMemory | undefined,
  { list, targets, endpointsOf, usersOf }: EndpointIndex,
  verdicts: Pick<Verdicts, 'memoryOf'>,
): ProberMemory | undefined {
  if (memory?.down === undefined || memory.down.every((id) => positionsIn(list).has(id))) return memory
  const seenUp = new Set(memory.seenUp)
  const isDead = ({ id }: IndexedEndpoint): boolean => {
    const { verdict, passive } = verdicts.memoryOf(id)
    return verdict === TargetState.down && passive !== 'now'
  }
  const fronts = new Set(targets.map((target) => findFront(target)?.id))
  const dead = targets.filter(({ id, address }, i) => {
    const endpoints = (fronts.has(id) ? usersOf : endpointsOf)[i]!
    return seenUp.has(address) && endpoints.length > 0 && endpoints.every(isDead)
  })
  // An application that is listed beside its front would have to return by itself.
  const ids = new Set(dead.map(({ id }) => id))
  const own = dead.filter((target) => !ids.has(findFront(target)?.id ?? ''))
  return { ...memory, down: [...memory.down, ...own.map(({ id }) => id)] }
}

/**
 * Returns the saved memory of a prober without the "down" of targets whose endpoints were all up. The memory comes from another thread, and
 * can be a moment older than the verdicts. Call it only for a server without stores: in a fleet, others may have outvoted that "down".
 */
export function dropOutdatedDown(
  memory: ProberMemory | undefined,
  { list, endpointsOf }: Pick<EndpointIndex, 'list' | 'endpointsOf'>,
  verdicts: Pick<Verdicts, 'memoryOf'>,
): ProberMemory | undefined {
  const isOutdated = (target: string): boolean => {
    const endpoints = endpointsOf[positionsIn(list).get(target) ?? -1] ?? []
    return endpoints.length > 0 && endpoints.every(({ id }) => verdicts.memoryOf(id).verdict === TargetState.up)
  }
  return memory?.down === undefined ? memory : { ...memory, down: memory.down.filter((id) => !isOutdated(id)) }
}
