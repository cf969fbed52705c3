import { isUpState, positionsIn } from '@windrose/health'
import { healthOf, isHealthy } from '@windrose/steering'
import { Memo } from '@windrose/system'
import { formatFirst } from '@windrose/text'
import type { IndexedEndpoint } from '../table/endpoint-index.ts'
import type { FleetView } from '../verdicts/fleet-view.ts'
import { isMostlyUnreached } from '../votes/unreached-targets.ts'
import type { FoundNote } from './problems.ts'

/** The notes about healthy endpoints that most outside vantages have never reached. */
export interface UnreachedAddresses {
  /** One for each service. */
  readonly notes: readonly FoundNote[]
  /** Whether some vantages have not reported their first probes yet, so that more may be found. */
  readonly awaitsVantages: boolean
}

/** Finds the healthy endpoints that most outside vantages have never reached. Without `vantages` in the check, these do not vote (C9). */
export function findUnreachedAddresses(fleet: FleetView): UnreachedAddresses {
  const { endpointIndex, votes } = fleet
  const { unreached } = votes
  return FOUND.of(fleet, [endpointIndex, unreached.targets], () => {
    const { list, endpointsOf, configuration, table } = endpointIndex
    const found = new Map<IndexedEndpoint, readonly string[]>()
    let awaitsVantages = false
    for (const [id, reach] of unreached.targets) {
      const position = positionsIn(list).get(id)
      if (position === undefined || !isUpState(votes.global[position]!)) continue
      if (isMostlyUnreached(reach)) for (const endpoint of endpointsOf[position]!) found.set(endpoint, reach.failing)
      else awaitsVantages ||= reach.failing.length + reach.awaited > reach.reached.length
    }
    const healthy = found
      .keys()
      .filter(({ index }) => isHealthy(healthOf(table.health, index)))
      .toArray()
      .sort((a, b) => a.index - b.index)
    const byService = Map.groupBy(
      healthy,
      ({ index }) => configuration.services[configuration.endpoints[index]!.service]!.name,
    )
    const notes = [...byService].map(([service, endpoints]) => {
      const names = endpoints.map((endpoint) => `${endpoint.id} (not from ${formatFirst(found.get(endpoint)!, NAMED)})`)
      const verb = endpoints.every(({ id }) => unreached.endpoints.has(id)) ? 'avoids' : 'answers with'
      const message = `service ${service} ${verb} addresses that most outside vantages have never reached: ${formatFirst(names, NAMED)}; open the firewall, or set "vantages" in the check`
      return { subject: service, about: { services: [service] }, message }
    })
    return { notes, awaitsVantages }
  })
}

const FOUND = new Memo<UnreachedAddresses>()
const NAMED = 3
