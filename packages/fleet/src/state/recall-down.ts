import type { Prober, ProberMemory } from '@windrose/agent'
import { findFront, isUpState, positionsIn, type TargetIds, TargetState } from '@windrose/health'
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
 * The memory of a prober, for the state file. It comes from another thread, and can be seconds older than the states that made the
 * verdicts. After a crash, the "down" of a target that has recovered since would be a new failure.
 */
export function presentMemory(prober: Pick<Prober, 'memory' | 'states'>, list: TargetIds): ProberMemory | undefined {
  const memory = prober.memory()
  if (memory?.down === undefined) return memory
  const states = prober.states(list)
  const hasRecovered = (id: string): boolean => isUpState(states[positionsIn(list).get(id) ?? -1] ?? TargetState.none)
  return { ...memory, down: memory.down.filter((id) => !hasRecovered(id)) }
}
