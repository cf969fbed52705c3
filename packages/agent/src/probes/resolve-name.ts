import { type Name, ROOT, Rtype, readName } from '@windrose/dns'
import {
  lookUpAddresses,
  type ResolverFailure,
  Resolvers,
  realDnsClient,
  resolverAddresses,
} from '@windrose/dns-client'
import { formatAddress } from '@windrose/ip'
import type { ProbeAttempt } from './attempt.ts'

/** Finds one address of a host name. Stops when the attempt ends. Never rejects. */
export type ResolveName = (
  name: string,
  attempt: Pick<ProbeAttempt, 'onEnd' | 'timeoutMs' | 'isResolving'>,
) => Promise<ResolvedName>

/** `failure` is a problem with the name, `ownTrouble` a problem with the agent's resolver. Both are messages for people. */
type ResolvedName = { readonly address: string } | { readonly failure: string } | { readonly ownTrouble: string }

/**
 * Asks the resolvers for IPv4 addresses, then for IPv6 if there are none. `servers` are `ADDRESS:PORT`; without any, the machine's
 * resolvers are asked.
 */
export function createNameResolver(servers: readonly string[] = []): ResolveName {
  return async (text, attempt) => {
    const name = readName(text, ROOT)
    if ('problem' in name) return { failure: `invalid name "${text}": ${name.problem}` }
    const ended = new AbortController()
    // Leaves time to ask another resolver if the first one is silent.
    const timeoutMs = Math.ceil(attempt.timeoutMs / 4)
    const resolvers = new Resolvers(realDnsClient, resolverAddresses(realDnsClient, servers), {
      timeoutMs,
      signal: ended.signal,
    })
    let isWell: Promise<boolean> | undefined
    /** Whether the resolver answers for the root, which it always knows. Then it waits for the servers of the name. */
    const askRoot = (): Promise<boolean> => {
      isWell ??= resolvers
        .ask(ROOT, Rtype.SOA)
        .then(
          () => true,
          ({ code }: ResolverFailure) => code !== 'silent' && code !== 'unreachable',
        )
        .then((is) => {
          attempt.isResolving &&= !is
          return is
        })
      return isWell
    }
    const doubt = setTimeout(askRoot, timeoutMs)
    attempt.onEnd(() => ended.abort())
    const found = await findAddress(name, resolvers)
    clearTimeout(doubt)
    if (typeof found === 'string') return { address: found }
    if (ended.signal.aborted) return { failure: `${text} has no address (no answer)` }
    if (found.has('unreachable') || (found.has('silent') && !(await askRoot()))) {
      return { ownTrouble: 'the prober\u2019s resolver does not answer' }
    }
    const reasons = [...found].map((code) => (code === 'silent' ? 'no answer' : code))
    return { failure: `${text} has no address (${reasons.join(', ')})` }
  }
}

/** Returns the first address, or why there is none. */
async function findAddress(name: Name, resolvers: Resolvers): Promise<string | ReadonlySet<string>> {
  const codes = new Set<string>()
  for (const qtype of [Rtype.A, Rtype.AAAA]) {
    try {
      const { addresses, exists } = await lookUpAddresses(resolvers, name, qtype)
      if (addresses[0] !== undefined) return formatAddress(addresses[0])
      codes.add(exists ? 'NODATA' : 'NXDOMAIN')
    } catch (error) {
      codes.add((error as ResolverFailure).code)
      // No time is left for the second query.
      if (codes.has('silent') || codes.has('unreachable')) break
    }
  }
  return codes
}
