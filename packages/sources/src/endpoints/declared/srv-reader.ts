import { type Name, readName } from '@windrose/dns'
import {
  type DnsClient,
  type LookupResult,
  lookUpSrv,
  ResolverFailure,
  Resolvers,
  resolverAddresses,
  type SrvLookup,
} from '@windrose/dns-client'
import { formatAddress } from '@windrose/ip'
import { SOURCE_LIMITS } from '../lists/source-list.ts'
import type { GivenEndpoint } from '../read-endpoints.ts'
import type { SourceReading } from './list-publisher.ts'

/** When a name is looked up again: after its TTL, or after a failure or an empty answer. */
export const SRV_WAITS = { refreshMs: [2000, 300_000], retryMs: [5000, 5000], retriesFromStart: true } as const

/** Looks up the endpoints of an SRV name. `servers` are `ADDRESS:PORT`; if empty, the resolvers of the machine. */
export async function readSrv(
  dns: DnsClient,
  name: string,
  servers: readonly string[],
): Promise<LookupResult<SourceReading>> {
  try {
    const resolvers = new Resolvers(dns, resolverAddresses(dns, servers), { timeoutMs: TIMEOUT_MS })
    const { targets, ttl, doubt, unresolved } = await lookUpSrv(
      resolvers,
      readName(name) as Name,
      SOURCE_LIMITS.endpoints,
    )
    // A failed lookup must not promote the standby targets.
    const first = Math.min(targets[0]?.priority ?? 0, unresolved[0]?.priority ?? Number.POSITIVE_INFINITY)
    const endpoints = endpointsOf(targets, first)
    if (doubt !== undefined) return { known: { problem: `SRV ${name}: ${doubt}`, part: endpoints }, ttl }
    return {
      known: {
        endpoints,
        lagMs: Math.min(SRV_WAITS.refreshMs[1], targets.length > 0 ? 1000 * ttl : 0),
        targets: targets.map(({ key, address }) => ({ key, address: formatAddress(address) })),
        unresolved: unresolved[0] && {
          keys: new Set(unresolved.map(({ key }) => key)),
          isStandby: unresolved[0].priority > first,
          problem: `${formatFailure(name, unresolved[0].failure)}; the targets that resolve still count`,
        },
      },
      ttl: targets.length > 0 ? ttl : undefined,
      isIncomplete: unresolved.length > 0,
    }
  } catch (error) {
    if (!(error instanceof ResolverFailure)) throw error
    return { known: { problem: formatFailure(name, error) } }
  }
}

function formatFailure(name: string, { message, code }: ResolverFailure): string {
  return `SRV ${name}: ${message}${/^[A-Z]/.test(code) ? ` (${code})` : ''}`
}

/** An address counts with its lowest priority. All but the first priority are on standby, as far as the list has room. */
function endpointsOf(targets: SrvLookup['targets'], first: number): readonly GivenEndpoint[] {
  const found = new Map<string, { readonly priority: number; readonly weight: number }>()
  for (const { address, priority, weight } of targets) {
    const text = formatAddress(address)
    const known = found.get(text) ?? { priority, weight: 0 }
    // In an SRV record, weight 0 is the smallest share, and the usual one where all are equal.
    if (known.priority === priority)
      found.set(text, { priority, weight: Math.min(65_535, known.weight + Math.max(1, weight)) })
  }
  return [...found]
    .sort(([a, aTarget], [b, bTarget]) => aTarget.priority - bTarget.priority || (a < b ? -1 : 1))
    .map(
      ([address, { priority, weight }]): GivenEndpoint => ({
        address,
        weight,
        ...(priority > first && { standby: true }),
      }),
    )
    .filter(({ standby }, i) => !standby || i < SOURCE_LIMITS.endpoints)
}

const TIMEOUT_MS = 2000
