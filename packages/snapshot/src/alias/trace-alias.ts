import { concatNames, type Name, nameKey, type Rr, Rtype } from '@windrose/dns'
import type { AliasAddresses } from '@windrose/nameserver'
import type { Service } from '@windrose/steering'
import { Found, type Lookup, lookupName, rrsetRecords, type ZoneSet } from '@windrose/zone'

/** Where the name of an alias leads through our zones. */
export type AliasEnd =
  /** A name that resolvers are asked for. `ttl` is the shortest of the CNAMEs before it, in seconds. */
  | { readonly kind: 'outside'; readonly name: Name; readonly ttl: number }
  /** Records of a zone; none at a dead end. */
  | { readonly kind: 'static'; readonly addresses: AliasAddresses }
  /** A steered name, whose addresses depend on the client. */
  | { readonly kind: 'steered'; readonly service: number }

/** Follows a name through the CNAMEs and DNAMEs of our zones. */
export function traceAlias(zones: ZoneSet, target: Name): AliasEnd {
  let name: Name | undefined = target
  let ttl = Number.POSITIVE_INFINITY
  for (let links = 0; name !== undefined && links < CHAIN_MAX; links++) {
    const found = lookupName(zones, name, Rtype.A)
    if (found.kind === Found.outside || found.kind === Found.referral) return { kind: 'outside', name, ttl }
    if (found.kind === Found.steered) return { kind: 'steered', service: found.service }
    if (found.kind !== Found.cname && found.kind !== Found.dname) {
      const ipv4 = recordsOf(found)
      const ipv6 = recordsOf(lookupName(zones, name, Rtype.AAAA))
      ttl = Math.min(ttl, ipv4[0]?.ttl ?? ttl, ipv6[0]?.ttl ?? ttl)
      const addresses = { ipv4: ipv4.map(({ rdata }) => rdata), ipv6: ipv6.map(({ rdata }) => rdata), ttl }
      return { kind: 'static', addresses }
    }
    const [link] = rrsetRecords(found.image, found.rrset) as [Rr]
    ttl = Math.min(ttl, link.ttl)
    // The slice ends in the position of the root octet, which concatNames replaces.
    const below = name.slice(0, name.length - found.encloserLength + 1)
    name = found.kind === Found.cname ? link.rdata : concatNames(below, link.rdata)
  }
  return { kind: 'static', addresses: { ipv4: [], ipv6: [], ttl } }
}

/** All names outside our zones at which an alias can end, also through the CNAMEs that services answer with. */
export function outsideNames(zones: ZoneSet, services: readonly Service[], target: Name): readonly Name[] {
  const outside: Name[] = []
  const names = new Map([[nameKey(target), target]])
  for (const name of names.values()) {
    const end = traceAlias(zones, name)
    if (end.kind === 'outside') outside.push(end.name)
    if (end.kind !== 'steered') continue
    for (const cname of cnamesOf(services[end.service])) names.set(nameKey(cname), cname)
  }
  return outside
}

/** As many names as the name server follows for a question. */
const CHAIN_MAX = 16

/** Built-in services are undefined. */
function cnamesOf(service: Service | undefined): readonly Name[] {
  return (service?.pools ?? []).flatMap(({ endpoints, nested }) => [
    ...endpoints.filter(({ kind, isAlias }) => kind === 'name' && isAlias !== true).map(({ target }) => target),
    ...cnamesOf(nested?.service),
  ])
}

function recordsOf({ image, kind, rrset }: Lookup): readonly Rr[] {
  return kind === Found.rrset ? rrsetRecords(image, rrset) : []
}
