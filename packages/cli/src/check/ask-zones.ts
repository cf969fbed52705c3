import { type Name, readName } from '@windrose/dns'
import { type AskZones, sideBySide } from '@windrose/provisioning'
import { checkServed, surroundingsOf } from './check-live.ts'

/** Resolvers may be configured to ask for a zone that is not delegated. This is the TTL that `init` writes. */
const UNDELEGATED_TTL = 3600

/** Tells `fleet sync` which name servers the zones and their parents name. */
export function askZonesWith(options: { readonly resolver?: string }): AskZones {
  const asked = surroundingsOf(options)
  return (apexes) =>
    sideBySide(apexes, async (text) => {
      const apex = text.replace(/\.$/, '')
      try {
        const { servers, delegated = [], ttl, findings } = await checkServed(readName(`${apex}.`) as Name, asked)
        if (ttl === undefined && servers.length > 0) throw new Error(findings[0]?.message)
        const inParent = delegated.flatMap(({ host, address }) => [host.toLowerCase(), address])
        return {
          apex,
          inParent,
          anywhere: servers.flatMap((server) => server.toLowerCase().split(' ')),
          ttl: ttl ?? UNDELEGATED_TTL,
        }
      } catch (error) {
        return { apex, inParent: [], anywhere: [], ttl: 0, problem: (error as Error).message }
      }
    })
}
