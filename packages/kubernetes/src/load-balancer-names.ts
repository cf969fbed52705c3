import { isDeepStrictEqual } from 'node:util'
import { Rtype, readName } from '@windrose/dns'
import { lookUpAddresses, Resolvers, realDnsClient, resolverAddresses } from '@windrose/dns-client'
import { printAddress } from '@windrose/ip'
import type { Log } from '@windrose/system'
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
      addresses: found.flatMap(({ addresses }) => addresses.map((octets) => printAddress(octets))),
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

interface Followed {
  known: ResolvedName
  timer?: NodeJS.Timeout
}

/** Follows the addresses of load balancers that have only a host name. A failed or empty lookup keeps the last addresses. */
export class LoadBalancerNames {
  readonly #parts: Parts
  readonly #names = new Map<string, Followed>()
  readonly #due = new Set<string>()
  #running = 0

  constructor(parts: Parts) {
    this.#parts = parts
  }

  /** The number of names whose last lookup gave no address. */
  get failing(): number {
    return [...this.#names.values()].filter(({ known }) => known.problem !== undefined).length
  }

  /** Runs `read`, and from then on follows exactly the names that it has asked for. */
  follow<T>(read: (resolved: (name: string) => ResolvedName) => T): T {
    const unused = new Set(this.#names.keys())
    const result = read((name) => {
      unused.delete(name)
      if (!this.#names.has(name)) {
        this.#names.set(name, { known: {} })
        this.#due.add(name)
      }
      return this.#names.get(name)!.known
    })
    for (const name of unused) {
      clearTimeout(this.#names.get(name)!.timer)
      this.#names.delete(name)
      this.#due.delete(name)
    }
    this.#startDue()
    return result
  }

  #startDue(): void {
    for (const name of this.#due) {
      if (this.#running >= RUNNING_MAX || this.#parts.signal.aborted) return
      this.#due.delete(name)
      this.#running++
      void this.#lookUp(name, this.#names.get(name)!).finally(() => {
        this.#running--
        this.#startDue()
      })
    }
  }

  async #lookUp(name: string, followed: Followed): Promise<void> {
    const { resolve, times, log, signal, onChange } = this.#parts
    const before = followed.known
    let waitMs = times.resolveMinMs
    try {
      const { addresses, ttl } = await resolve(name, signal)
      if (addresses.length === 0) followed.known = { addresses: before.addresses ?? [], problem: 'it has no address' }
      else {
        followed.known = { addresses: addresses.toSorted() }
        waitMs = Math.min(Math.max(ttl * 1000, waitMs), times.resolveMaxMs)
      }
    } catch (error) {
      followed.known = { addresses: before.addresses, problem: (error as Error).message }
    }
    if (signal.aborted || this.#names.get(name) !== followed) return
    const { problem: reason } = followed.known
    if (reason !== undefined && before.problem === undefined) {
      log.warn({ event: 'load_balancer_unresolved', name, reason }, `cannot resolve load balancer ${name}: ${reason}`)
    }
    followed.timer = setTimeout(() => {
      this.#due.add(name)
      this.#startDue()
    }, waitMs).unref()
    if (!isDeepStrictEqual(before, followed.known)) onChange()
  }
}

const RUNNING_MAX = 32
