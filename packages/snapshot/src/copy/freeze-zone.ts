import { type Name, nameKey, Rclass, type Rr, Rtype } from '@windrose/dns'
import { VALID_SECONDS } from '@windrose/nameserver'
import type { Service } from '@windrose/steering'
import { findName, isChallenge, linkZones, nodeRrsetCount, rebuildZone, type Zone, zoneRecords } from '@windrose/zone'
import { addressesKey, challengeKey, usualEndpoints } from './run-time-records.ts'

/** The zone with its `frozenRecords` in place of steering. */
export function freezeZone(zone: Zone, frozen: readonly Rr[]): Zone {
  function* records(): Generator<Rr, undefined> {
    for (const record of zoneRecords(zone))
      yield zone.isSigned && record.rtype === Rtype.SOA ? withExpire(record) : record
    yield* frozen
    return undefined
  }
  return rebuildZone({ ...zone, steered: [], children: [] }, records())
}

/** A secondary that is cut off must stop answering before its signatures end. They may be a day old when it last asked. */
const SIGNED_EXPIRE_MAX = VALID_SECONDS - 2 * 86_400

/** The rdata of an SOA ends with expire and minimum (RFC 1035 section 3.3.13). */
function withExpire(soa: Rr): Rr {
  const rdata = Buffer.from(soa.rdata)
  const at = rdata.length - 8
  rdata.writeUInt32BE(Math.min(rdata.readUInt32BE(at), SIGNED_EXPIRE_MAX), at)
  return { ...soa, rdata }
}

/** Gives the rdata under a key of the RunTimeRecords. */
type RunTimeLookup = (key: string) => readonly Uint8Array[]

/**
 * Ordinary records that replace steering, for other name servers. A steered name gets all addresses of its service, whatever their
 * health, except those that are used only when nothing else is up. If the service has only names, the name gets a CNAME record to
 * the one with the highest weight, where a CNAME is allowed. `whoami` gets no records.
 */
export function frozenRecords(
  zone: Zone,
  services: readonly Service[],
  runTime: RunTimeLookup = () => [],
): readonly Rr[] {
  const alone = linkZones([zone])
  return zone.steered.flatMap((name) => {
    const { owner } = name
    if (isChallenge(name)) {
      const values = runTime(challengeKey(nameKey(owner)))
      return values.map((rdata) => ({ owner, rtype: Rtype.TXT, rclass: Rclass.IN, ttl: 0, rdata }))
    }
    const service = services[name.service]
    // In a signed zone, every steered name has an NSEC record.
    const mayBeCname = nodeRrsetCount(zone.image, findName(alone, owner)!.node) === (zone.isSigned ? 1 : 0)
    return service === undefined ? [] : recordsOf(owner, service, mayBeCname, runTime)
  })
}

function recordsOf(owner: Name, service: Service, mayBeCname: boolean, runTime: RunTimeLookup): readonly Rr[] {
  const endpoints = usualEndpoints(service)
  const record = { owner, rclass: Rclass.IN, ttl: service.ttl.max }
  const written = endpoints.filter(({ kind }) => kind !== 'name').map(({ target }) => target)
  const [heaviest] = endpoints.toSorted((a, b) => b.weight - a.weight)
  if (written.length === 0 && heaviest !== undefined && mayBeCname) {
    return [{ ...record, rtype: Rtype.CNAME, rdata: heaviest.target }]
  }
  const addresses = new Map([...written, ...runTime(addressesKey(service))].map((rdata) => [`${rdata}`, rdata]))
  return addresses
    .values()
    .map((rdata) => ({
      ...record,
      rtype: rdata.length === 4 ? Rtype.A : Rtype.AAAA,
      rdata,
    }))
    .toArray()
}
