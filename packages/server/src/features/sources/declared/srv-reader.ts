import { type Name, readName } from '@windrose/dns'
import { lookUpSrv, ResolverFailure, Resolvers, realDnsClient, resolverAddresses } from '@windrose/dns-client'
import { printAddress } from '@windrose/ip'
import { SOURCE_LIMITS } from '../lists/source-list.ts'
import type { SourceReader } from './reading.ts'

/** Looks up an SRV name whenever its TTL ends. `servers` are `ADDRESS:PORT`; if empty, the resolvers of the machine. */
export function srvReader(name: string, servers: readonly string[]): SourceReader {
  const qname = readName(name) as Name
  let [askedAt, waitMs] = [0, 0]
  return async (timeMs) => {
    if (Math.abs(timeMs - askedAt) < waitMs) return undefined
    askedAt = timeMs
    waitMs = RETRY_MS
    try {
      const resolvers = new Resolvers(realDnsClient, resolverAddresses(realDnsClient, servers), {
        timeoutMs: TIMEOUT_MS,
      })
      const { targets, ttl } = await lookUpSrv(resolvers, qname, SOURCE_LIMITS.endpoints)
      if (targets.length > 0) waitMs = Math.min(REFRESH_MAX_MS, Math.max(REFRESH_MIN_MS, 1000 * ttl))
      const weights = new Map<string, number>()
      for (const { address, weight } of targets) {
        const text = printAddress(address)
        // In an SRV record, weight 0 is the smallest share, and the usual one where all are equal.
        weights.set(text, Math.min(65_535, (weights.get(text) ?? 0) + Math.max(1, weight)))
      }
      return { endpoints: [...weights].map(([address, weight]) => ({ address, weight })) }
    } catch (error) {
      if (!(error instanceof ResolverFailure)) throw error
      const rcode = /^[A-Z]/.test(error.code) ? ` (${error.code})` : ''
      return { problem: `SRV ${name}: ${error.message}${rcode}` }
    }
  }
}

const REFRESH_MIN_MS = 2000
const REFRESH_MAX_MS = 300_000
/** After a failure or an empty answer. */
const RETRY_MS = 5000
const TIMEOUT_MS = 2000
