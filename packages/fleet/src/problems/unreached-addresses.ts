import { isHealthy } from '@windrose/guarantees'
import { hasFamily, isUpState, TargetState } from '@windrose/health'
import { groupBy, LastResult } from '@windrose/system'
import { printFirst } from '@windrose/text'
import type { Fleet } from '../fleet.ts'
import type { IndexedEndpoint } from '../verdicts/endpoint-index.ts'
import type { FoundNote } from './problems.ts'

export interface UnreachedAddresses {
  /** One for each service. */
  readonly notes: readonly FoundNote[]
  /** There may be more when all vantages have reported their first probes. */
  readonly awaitsVantages: boolean
}

/** Finds the healthy endpoints that most vantages have never reached. Without `vantages` in the check, these do not vote (C9). */
export function findUnreachedAddresses(fleet: Fleet): UnreachedAddresses {
  const { endpointIndex, beats, votes } = fleet
  return FOUND.of(fleet, [endpointIndex, beats, ...votes.vantages.values()], () => {
    const { targets, endpointsOf, configuration, table } = endpointIndex
    const voters = fleet.voters()
    const places = [...votes.vantages.values()]
    const found = new Map<IndexedEndpoint, readonly string[]>()
    let awaitsVantages = false
    for (let i = 0; i < targets.length; i++) {
      if (!isUpState(votes.global[i]!)) continue
      const reached = places.reduce((sum, states) => sum + Number(states[i] !== TargetState.none), 0)
      if (2 * reached >= places.length || targets[i]!.check.vantages !== undefined) continue
      const [failing, possible] = [new Set<string>(), new Set<string>()]
      for (const { key, vantage, states } of voters) {
        if (votes.vantages.get(vantage)?.[i] !== TargetState.none || !hasFamily(states, targets, i)) continue
        const detail = fleet.details(key)(i)
        if (detail?.hasFailed) failing.add(vantage)
        if (detail === undefined || detail.hasFailed) possible.add(vantage)
      }
      if (failing.size <= reached) awaitsVantages ||= possible.size > reached
      else for (const endpoint of endpointsOf[i]!) found.set(endpoint, [...failing].sort())
    }
    const healthy = [...found.keys()]
      .filter(({ index }) => isHealthy(table.health.cells[index]!))
      .sort((a, b) => a.index - b.index)
    const byService = groupBy(
      healthy,
      ({ index }) => configuration.services[configuration.endpoints[index]!.service]!.name,
    )
    const notes = [...byService].map(([service, endpoints]) => {
      const names = endpoints.map((one) => `${one.id} (not from ${printFirst(found.get(one)!, NAMED)})`)
      const message = `service ${service} answers with addresses that most vantages have never reached: ${printFirst(names, NAMED)}; open the firewall, or set "vantages" in the check`
      return { subject: service, about: { services: [service] }, message }
    })
    return { notes, awaitsVantages }
  })
}

const FOUND = new LastResult<UnreachedAddresses>()
const NAMED = 3
