import { equalNames, type Name, Rcode, Rtype } from '@windrose/dns'
import type { Resolvers } from '@windrose/dns-client'
import { hostsIn } from './find-parent.ts'

/**
 * Whether the resolvers find a zone through its parent. Never rejects. A resolver may also have been told where a private zone is.
 * But DS records belong to the parent (RFC 4035 section 3.1.4.1): it then says that the name does not exist, or the zone itself
 * denies them.
 */
export async function isFoundAtParent(apex: Name, resolvers: Resolvers): Promise<boolean> {
  try {
    if (hostsIn((await resolvers.ask(apex, Rtype.NS)).answers, apex).length === 0) return false
    const { rcode, authorities } = await resolvers.ask(apex, Rtype.DS)
    const isDeniedByZone = authorities.some(({ rtype, owner }) => rtype === Rtype.SOA && equalNames(owner, apex))
    return rcode === Rcode.NOERROR && !isDeniedByZone
  } catch {
    return false
  }
}
