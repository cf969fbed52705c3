import { formatName, isWithin, type Name, nameInRdata, parentName, type Rr, Rtype } from '@windrose/dns'
import { lookUpAddresses, type Resolvers } from '@windrose/dns-client'
import { formatAddress } from '@windrose/ip'

/** The addresses of a host, IPv4 first. Rejects with a ResolverFailure. */
export async function resolveHost(host: Name, resolvers: Resolvers): Promise<readonly string[]> {
  const found = await Promise.all([Rtype.A, Rtype.AAAA].map((qtype) => lookUpAddresses(resolvers, host, qtype)))
  return found.flatMap(({ addresses }) => addresses.map((address) => formatAddress(address)))
}

/** The addresses in the A and AAAA records among some. */
export function addressesIn(records: readonly Rr[]): readonly string[] {
  return records.flatMap(({ rtype, rdata }) =>
    rtype === Rtype.A || rtype === Rtype.AAAA ? [formatAddress(rdata)] : [],
  )
}

/** The hosts in the NS records of an owner. */
export function hostsIn(records: readonly Rr[], owner: Name): readonly Name[] {
  return records.flatMap((record) => {
    const isOwn = record.rtype === Rtype.NS && isWithin(record.owner, owner) && record.owner.length === owner.length
    return isOwn ? [nameInRdata(Rtype.NS, record.rdata)!] : []
  })
}

/** Finds the names of the parent zone's servers. The parent is the closest zone above `apex`. */
export async function findParent(apex: Name, resolvers: Resolvers): Promise<readonly Name[]> {
  const above = parentName(apex)
  const { answers, authorities } = await resolvers.ask(above, Rtype.SOA)
  const soa = [...answers, ...authorities].find(({ rtype, owner }) => rtype === Rtype.SOA && isWithin(above, owner))
  if (soa === undefined) throw new Error(`no zone found above ${formatName(apex)}`)
  const { answers: records } = await resolvers.ask(soa.owner, Rtype.NS)
  return hostsIn(records, soa.owner)
}
