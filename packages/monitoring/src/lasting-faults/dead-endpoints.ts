import type { Fleet } from '@windrose/fleet'
import { isUnready, TargetState } from '@windrose/health'
import { healthOf, isDrained, isForcedDown, presentResult, Verdict } from '@windrose/steering'
import { type EndpointFault, faultAt } from './endpoint-fault.ts'

/** Finds the endpoints that have worked, and are down. One that has never worked has no verdict. */
export function findDeadEndpoints({ endpointIndex, verdicts, votes }: Fleet): readonly EndpointFault[] {
  const { endpoints, table, configuration } = endpointIndex
  const found: EndpointFault[] = []
  for (let row = 0; row < endpoints.length; row++) {
    const cell = healthOf(table.health, row)
    const isDown = presentResult(cell) === Verdict.down
    const isForced = cell.isForced
    if (!isDown && !isForced) continue
    const { id, rule, counting } = endpoints[row]!
    const { verdict, passive } = verdicts.memoryOf(id)
    if (verdict !== TargetState.down || passive === 'now') continue
    // A source can also report an endpoint as not ready that has never served.
    if (isUnready(rule) && !counting.some((position) => votes.global[position] === TargetState.down)) continue
    const isTakenOut = isDrained(cell) || isForcedDown(cell) || configuration.endpoints[row]!.endpoint.weight === 0
    found.push(faultAt(endpointIndex, row, isTakenOut))
  }
  return found
}
