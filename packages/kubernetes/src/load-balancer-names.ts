import { isDeepStrictEqual } from 'node:util'
import { Rtype, readName } from '@windrose/dns'
import {
  type LookupResult,
  lookUpAddresses,
  NameFollower,
  Resolvers,
  realDnsClient,
  resolverAddresses,
} from '@windrose/dns-client'
import { formatAddress } from '@windrose/ip'
import { type Log, realClock } from '@windrose/system'
import type { ResolvedName } from './plan-lists.ts'
import type { ControllerTimes } from './times.ts'

/** Looks up the addresses of both families, and their TTL in seconds. Rejects if no resolver answers. */
export type NameLookup = (name: string, signal: AbortSignal) => Promise<{ addresses: string[]; ttl: number }>

/** Asks these resolvers, `ADDRESS` or `ADDRESS:PORT`; without any, those of the machine. */
export function resolveWith(servers: readonly string[]): NameLookup {
  return async (text, signal) => {
    const name = readName(text.replace(/\.?$/, '.'))
    if ('problem' in name) throw new Error(name.problem)
    const resolvers = new Resolvers(realDnsClient, resolverAddresses(realDnsClient, servers), {
      timeoutMs: 2000,
      signal,
    })
    const found = await Promise.all([Rtype.A, Rtype.AAAA].map((type) => lookUpAddresses(resolvers, name, type)))
    return {
      addresses: found.flatMap(({ addresses }) => addresses.map((octets) => formatAddress(octets))),
      ttl: Math.min(...found.map(({ ttl }) => ttl)),
    }
  }
}

interface Parts {
  readonly resolve: NameLookup
  readonly times: ControllerTimes
  readonly log: Log
  readonly signal: AbortSignal
  readonly onChange: () => void
}

/** Follows the addresses of load balancers that have only a host name. A failed or empty lookup keeps the last addresses. */
export class LoadBalancerNames {
  readonly #parts: Parts
  readonly #follower: NameFollower<ResolvedName>

  constructor(parts: Parts) {
    const { times, signal } = parts
    this.#parts = parts
    this.#follower = new NameFollower({
      clock: realClock,
      refreshMs: [times.resolveMinMs, times.resolveMaxMs],
      retryMs: [times.resolveMinMs, times.resolveMinMs],
      atOnce: RUNNING_MAX,
      lookUp: (last, name) => this.#lookUp(name, last),
      onResult: (known, before, name) => this.#report(name, known, before),
    })
    signal.addEventListener('abort', () => this.#follower.follow(new Map()))
  }

  /** The number of names whose last lookup gave no address. */
  get failing(): number {
    return this.#follower.all.filter(({ problem }) => problem !== undefined).length
  }

  /** Runs `read`, and from then on follows exactly the names that it has asked for. */
  follow<T>(read: (resolved: (name: string) => ResolvedName) => T): T {
    const names = new Map<string, ResolvedName>()
    const result = read((name) => {
      const known = this.#follower.get(name) ?? {}
      names.set(name, known)
      return known
    })
    if (!this.#parts.signal.aborted) this.#follower.follow(names)
    return result
  }

  async #lookUp(name: string, last: ResolvedName): Promise<LookupResult<ResolvedName>> {
    const { resolve, signal } = this.#parts
    try {
      const { addresses, ttl } = await resolve(name, signal)
      if (addresses.length > 0) return { known: { addresses: addresses.toSorted() }, ttl }
      return { known: { addresses: last.addresses ?? [], problem: 'it has no address' } }
    } catch (error) {
      return { known: { addresses: last.addresses, problem: (error as Error).message } }
    }
  }

  #report(name: string, known: ResolvedName, before: ResolvedName): void {
    const { log, onChange } = this.#parts
    const { problem: reason } = known
    if (reason !== undefined && before.problem === undefined) {
      log.warn({ event: 'load_balancer_unresolved', name, reason }, `cannot resolve load balancer ${name}: ${reason}`)
    }
    if (!isDeepStrictEqual(before, known)) onChange()
  }
}

const RUNNING_MAX = 32
