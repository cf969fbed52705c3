import { endDestinations } from './destinations.ts'
import type { HurtService, Incident } from './incident.ts'

/** Makes one incident of two at the same site. It has the id and the beginning of the earlier, and the present state of the later. */
export function joinIncidents(earlier: Incident, later: Incident): Incident {
  const services = new Map(earlier.services.map((hurt) => [hurt.service, carryOver(hurt, earlier, later)]))
  for (const hurt of later.services) {
    const { outages = [], unserved = [], destinations = [] } = services.get(hurt.service) ?? {}
    services.set(hurt.service, {
      ...hurt,
      outages: [...outages, ...(hurt.outages ?? [])],
      unserved: [...unserved, ...(hurt.unserved ?? [])],
      destinations: [...endDestinations(destinations, later.downAt), ...(hurt.destinations ?? [])],
    })
  }
  return {
    ...earlier,
    services: [...services.values()],
    full: [...earlier.full.filter(({ until = later.downAt }) => until < later.downAt), ...later.full],
    upAt: later.upAt,
    isRemoved: later.isRemoved && services.values().every(({ endedAs }) => endedAs === 'removed'),
  }
}

/** An open incident and an ended one note the end of a service in different fields. */
function carryOver(hurt: HurtService, earlier: Incident, later: Incident): HurtService {
  const { now: _, overAs, endedAs = overAs, ...rest } = hurt
  if (later.upAt !== undefined) return { ...rest, ...(endedAs && { endedAs }) }
  return earlier.upAt === undefined ? hurt : { ...rest, now: 'over', ...(endedAs && { overAs: endedAs }) }
}
