import { type Name, Rclass, type Rr, Rtype } from '@windrose/dns'
import type { Endpoint, Service } from '@windrose/steering'
import { findName, linkZones, nodeRrsetCount, rebuildZone, type Zone, zoneRecords } from '@windrose/zone'

/** The zone with its `frozenRecords` in place of steering. */
export function freezeZone(zone: Zone, frozen: readonly Rr[]): Zone {
  function* records(): Generator<Rr, undefined> {
    yield* zoneRecords(zone)
    yield* frozen
    return undefined
  }
  return rebuildZone({ ...zone, steered: [], children: [] }, records())
}

/**
 * Ordinary records that replace steering, for other name servers. A steered name gets all addresses of its service, whatever their
 * health, except those that are used only when nothing else is up. If the service has only names, the name gets a CNAME record to
 * the one with the highest weight, where a CNAME is allowed. `whoami` gets no records.
 */
export function frozenRecords(zone: Zone, services: readonly Service[]): readonly Rr[] {
  const alone = linkZones([zone])
  return zone.steered.flatMap(({ owner, service: index }) => {
    const service = services[index]
    // In a signed zone, every steered name has an NSEC record.
    const mayBeCname = nodeRrsetCount(zone.image, findName(alone, owner)!.node) === (zone.isSigned ? 1 : 0)
    return service === undefined ? [] : recordsOf(owner, service, mayBeCname)
  })
}

function recordsOf(owner: Name, service: Service, mayBeCname: boolean): readonly Rr[] {
  const endpoints = endpointsOf(service)
  const record = { owner, rclass: Rclass.IN, ttl: service.ttl.max }
  const addresses = new Map(
    endpoints
      .filter(({ kind }) => kind !== 'name')
      .map(({ kind, target }) => [
        `${target}`,
        { ...record, rtype: kind === 'ipv4' ? Rtype.A : Rtype.AAAA, rdata: target },
      ]),
  )
  if (addresses.size > 0) return [...addresses.values()]
  const [heaviest] = endpoints.toSorted((a, b) => b.weight - a.weight)
  return heaviest === undefined || !mayBeCname ? [] : [{ ...record, rtype: Rtype.CNAME, rdata: heaviest.target }]
}

function endpointsOf({ pools }: Service): readonly Endpoint[] {
  return pools.flatMap(({ endpoints, nested, isLastResort }) => {
    if (isLastResort) return []
    if (nested !== undefined) return nested.weight === 0 ? [] : endpointsOf(nested.service)
    return endpoints.filter(({ weight, standby }) => weight > 0 && standby !== true)
  })
}
