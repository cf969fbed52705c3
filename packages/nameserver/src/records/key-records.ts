import { equalNames, formatName, type Name, nameKey, Rclass, type Rr, Rtype, readName } from '@windrose/dns'
import { readAddress } from '@windrose/ip'
import { parseServiceReference } from '@windrose/text'
import { APEX, Found, type Lookup, lookupName, nodeName, nodeRrsetCount } from '@windrose/zone'
import { isSameKey, type TsigKey } from '../protection/tsig.ts'
import type { SiteKey } from '../settings.ts'
import { type Snapshot, updatedRrsetKey } from '../snapshot.ts'
import { templateOf } from './template-of.ts'

/* The A and AAAA records that the key of a site has set with DNS UPDATE, as the key itself sees them. */

/** What a key may do in a zone; undefined if it sets no endpoints there. */
export function findSiteKey({ settings }: Snapshot, apex: Name, key: TsigKey): SiteKey | undefined {
  return settings.siteKeys?.find((siteKey) => equalNames(siteKey.apex, apex) && isSameKey(siteKey.key, key))
}

/** A name as sources write it: in lower case, and without the final dot. */
export function hostNameOf(owner: Name): string {
  return formatName(owner).toLowerCase().slice(0, -1)
}

/** The name as that of a host, if its template is one of the key's. The zone may still have no room for it. */
export function grantedHost({ templates }: Pick<SiteKey, 'templates'>, owner: Name): string | undefined {
  if (templates === undefined) return undefined
  const host = hostNameOf(owner)
  return templateOf(templates, host)?.isGranted ? host : undefined
}

/**
 * The service or host whose list has the key's records of a name; undefined if the name is not the key's to change. `found` is the
 * look-up of its A records. A host need not be compiled yet.
 */
export function listOfName(snapshot: Snapshot, rule: SiteKey, owner: Name, found: Lookup): string | undefined {
  const { kind, image, node, wildcard } = found
  const { service, site = rule.site } = parseServiceReference(snapshot.services[found.service]?.name ?? '')
  if (!wildcard && service !== '' && site === rule.site && rule.names?.includes(nameKey(owner)) !== false)
    return service
  const host = grantedHost(rule, owner)
  if (host === undefined) return undefined
  const isFree = wildcard || kind === Found.nxdomain || (kind === Found.nodata && nodeRrsetCount(image, node) === 0)
  // If the zone has taken the name since, a tool must still find its records to delete them.
  const has = (rtype: number): boolean =>
    snapshot.updated?.has(updatedRrsetKey({ ...rule, service: host }, rtype)) === true
  return service === host || isFree || has(Rtype.A) || has(Rtype.AAAA) ? host : undefined
}

/** The records for addresses that spaces separate. */
export function parseAddressRecords(owner: Name, rtype: number, ttl: number, addresses: string): readonly Rr[] {
  return addresses.split(' ').map((address) => ({ owner, rtype, rclass: Rclass.IN, ttl, rdata: readAddress(address)! }))
}

/**
 * All records of a key in its zone, one RRset at a time, under the names that it wrote. Names that it can no longer change are left
 * out: a tool would try to delete them, and its whole message would be refused.
 */
export function* keyRecords(snapshot: Snapshot, rule: SiteKey): Generator<readonly Rr[], undefined> {
  for (const rtype of [Rtype.A, Rtype.AAAA]) {
    const suffix = updatedRrsetKey({ ...rule, service: '' }, rtype)
    for (const [key, { ttl, addresses, byName }] of snapshot.updated ?? []) {
      if (!key.endsWith(suffix)) continue
      const service = key.slice(0, -suffix.length)
      for (const [name, written] of byName ?? [[service, addresses]]) {
        const owner = readName(`${name}.`)
        if (!('problem' in owner) && leadsTo(snapshot, rule, owner, service))
          yield parseAddressRecords(owner, rtype, ttl, written)
      }
    }
  }
  return undefined
}

function leadsTo(snapshot: Snapshot, rule: SiteKey, owner: Name, service: string): boolean {
  const found = lookupName(snapshot.zones, owner, Rtype.A)
  const isInZone = found.kind !== Found.outside && equalNames(nodeName(found.image, APEX), rule.apex)
  return isInZone && listOfName(snapshot, rule, owner, found) === service
}
