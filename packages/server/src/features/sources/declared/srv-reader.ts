import { type Name, readName } from '@windrose/dns'
import {
  type DnsClient,
  type LookupResult,
  lookUpSrv,
  ResolverFailure,
  Resolvers,
  resolverAddresses,
} from '@windrose/dns-client'
import { printAddress } from '@windrose/ip'
import { SOURCE_LIMITS } from '../lists/source-list.ts'
import type { SourceReading } from './publisher.ts'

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
    const { targets, ttl, doubt } = await lookUpSrv(resolvers, readName(name) as Name, SOURCE_LIMITS.endpoints)
    const weights = new Map<string, number>()
    for (const { address, weight } of targets) {
      const text = printAddress(address)
      // In an SRV record, weight 0 is the smallest share, and the usual one where all are equal.
      weights.set(text, Math.min(65_535, (weights.get(text) ?? 0) + Math.max(1, weight)))
    }
    const endpoints = [...weights].map(([address, weight]) => ({ address, weight }))
    if (doubt !== undefined) return { known: { problem: `SRV ${name}: ${doubt}`, part: endpoints }, ttl }
    return {
      known: { endpoints, lagMs: Math.min(SRV_WAITS.refreshMs[1], targets.length > 0 ? 1000 * ttl : 0) },
      ttl: targets.length > 0 ? ttl : undefined,
    }
  } catch (error) {
    if (!(error instanceof ResolverFailure)) throw error
    const rcode = /^[A-Z]/.test(error.code) ? ` (${error.code})` : ''
    return { known: { problem: `SRV ${name}: ${error.message}${rcode}` } }
  }
}

const TIMEOUT_MS = 2000
