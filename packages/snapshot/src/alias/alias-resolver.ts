import { type Name, Rtype } from '@windrose/dns'
import {
  type DnsClient,
  type LookupResult,
  lookUpAddresses,
  NameFollower,
  type ResolverFailure,
  Resolvers,
  resolverAddresses,
} from '@windrose/dns-client'
import { formatAddress, type Prefix } from '@windrose/ip'
import type { AliasAddresses, Snapshot } from '@windrose/nameserver'
import { type Clock, type Log, Value } from '@windrose/system'

/** A name outside our zones that an alias points to. */
export interface AliasName {
  /** The key in a snapshot's `aliases`. */
  readonly key: string
  /** Without the final dot. */
  readonly text: string
  readonly name: Name
  /** If undefined, the name is resolved for the location of this server. */
  readonly subnet?: Prefix
}

/** The state of one alias. */
export interface AliasState {
  readonly key: string
  readonly name: string
  /** Undefined until the first answer. */
  readonly addresses: AliasAddresses | undefined
  /** Time of the last answer in epoch milliseconds; 0 if there was none. */
  readonly resolvedAt: number
  /** Why the last attempt failed; empty if it succeeded. */
  readonly failure: string
}

/**
 * Keeps the addresses of aliases current. A name is resolved again when the shorter TTL of its A and AAAA records ends. If the
 * resolver fails, the last addresses are kept. If the name no longer exists, they are kept for half a minute, then removed.
 */
export class AliasResolver extends Value<Snapshot['aliases']> {
  readonly #options: AliasResolverOptions
  readonly #follower: NameFollower<Entry>

  constructor(options: AliasResolverOptions) {
    super(options.saved ?? new Map())
    this.#options = options
    this.#follower = new NameFollower({
      clock: options.clock,
      refreshMs: [REFRESH_MIN_MS, REFRESH_MAX_MS],
      retryMs: [RETRY_MIN_MS, RETRY_MAX_MS],
      lookUp: (last) => this.#lookUp(last),
      onResult: (entry, before) => this.#publish(entry, before),
    })
  }

  /** Sets the names to resolve. Names that were there before keep their addresses. */
  setNames(names: readonly AliasName[]): void {
    const entries = names.map((name): [string, Entry] => {
      const resolvedAt = this.#options.saved?.get(name.key)?.resolvedAt ?? 0
      return [name.key, { name, addresses: this.current.get(name.key), resolvedAt, failure: '' }]
    })
    this.#follower.follow(new Map(entries))
  }

  get states(): readonly AliasState[] {
    return this.#follower.all.map(({ name, addresses, resolvedAt, failure }) => ({
      key: name.key,
      name: name.text,
      addresses,
      resolvedAt,
      failure,
    }))
  }

  /** Resolves when the first attempt for each name has succeeded or failed. */
  settled(): Promise<void> {
    return this.#follower.settled()
  }

  async #lookUp(last: Entry): Promise<LookupResult<Entry>> {
    const { dns, servers, clock } = this.#options
    const { name, addresses: before } = last
    const resolvers = new Resolvers(dns, resolverAddresses(dns, servers), { timeoutMs: ANSWER_MS })
    const [ipv4, ipv6] = await Promise.all([lookUp(resolvers, name, Rtype.A), lookUp(resolvers, name, Rtype.AAAA)])
    const now = clock.wallMs()
    const failed = [ipv4, ipv6].find(({ addresses }) => addresses === undefined)
    if ([ipv4, ipv6].some(({ addresses = [] }) => addresses.length > 0)) {
      const ttl = Math.min(ipv4.ttl, ipv6.ttl)
      // If the lookup for one address family failed, keep its old addresses.
      const addresses = { ipv4: ipv4.addresses ?? before?.ipv4 ?? [], ipv6: ipv6.addresses ?? before?.ipv6 ?? [], ttl }
      const failure = failed === undefined ? '' : `${failed === ipv4 ? 'A' : 'AAAA'}: ${failed.failure}`
      return { known: { name, addresses, resolvedAt: now, failure }, ttl, isIncomplete: failed !== undefined }
    }
    if (failed !== undefined) return { known: { ...last, failure: failed.failure } }
    const { goneAt = clock.monotonicMs() } = last
    const addresses = before === undefined || clock.monotonicMs() - goneAt >= GONE_MS ? GONE : before
    return { known: { ...last, addresses, goneAt, failure: ipv4.failure } }
  }

  #publish(entry: Entry, before: Entry): void {
    const isFirst = before.addresses === undefined && before.failure === ''
    if (!isFirst && isSame(before.addresses, entry.addresses)) return
    if (entry.addresses !== undefined && entry.addresses !== GONE) {
      const message = `alias addresses changed: ${entry.name.text}`
      this.#options.log.info({ event: 'alias_changed', name: entry.name.text }, message)
    }
    this.set(new Map(this.#follower.all.flatMap(({ name, addresses }) => (addresses ? [[name.key, addresses]] : []))))
  }
}

/** The saved addresses of aliases, by their keys. `resolvedAt` is in epoch milliseconds. */
export type SavedAliases = ReadonlyMap<string, AliasAddresses & { readonly resolvedAt: number }>

/** The options of `AliasResolver`. */
export interface AliasResolverOptions {
  /** `ADDRESS:PORT` of the resolvers to ask; if empty, those of the system. */
  readonly servers: readonly string[]
  /** The addresses from before a restart. They count until a resolver answers. */
  readonly saved?: SavedAliases | undefined
  readonly log: Log
  readonly clock: Clock
  readonly dns: DnsClient
}

interface Entry extends Pick<AliasState, 'addresses' | 'resolvedAt' | 'failure'> {
  readonly name: AliasName
  /** Monotonic milliseconds since when resolvers report no address. */
  readonly goneAt?: number
}

/** The result for one address family. `addresses` is empty if there are none, and undefined if the resolver failed. */
interface LookUp {
  readonly addresses: readonly Uint8Array[] | undefined
  /** Seconds; Infinity without addresses. */
  readonly ttl: number
  readonly failure: string
}

const ANSWER_MS = 2000
/** If asked sooner, a resolver would answer from its cache, and the new snapshot would be the same. */
const REFRESH_MIN_MS = 5000
const REFRESH_MAX_MS = 3_600_000
const RETRY_MIN_MS = 1000
const RETRY_MAX_MS = 60_000
/** A zone may lack names briefly while it is being replaced. */
const GONE_MS = 30_000
const GONE: AliasAddresses = { ipv4: [], ipv6: [], ttl: 30 }

/** The most addresses of one family that are taken from an answer: each is probed by every server and agent. */
const ADDRESSES_MAX = 256

async function lookUp(
  resolvers: Resolvers,
  { name, subnet }: AliasName,
  qtype: typeof Rtype.A | typeof Rtype.AAAA,
): Promise<LookUp> {
  try {
    const { addresses, ttl, exists } = await lookUpAddresses(resolvers, name, qtype, subnet)
    // Resolvers rotate the records, which is no change.
    const byText = new Map(addresses.map((address) => [formatAddress(address), Uint8Array.from(address)]))
    const texts = [...byText.keys()].sort().slice(0, ADDRESSES_MAX)
    const failure = texts.length > 0 ? '' : exists ? 'the name has no address' : 'the name does not exist'
    return { addresses: texts.map((text) => byText.get(text)!), ttl: Math.max(1, ttl), failure }
  } catch (error) {
    const { code } = error as ResolverFailure
    const failure = FAILURES[code] ?? `the resolver answered ${code}`
    return { addresses: undefined, ttl: Number.POSITIVE_INFINITY, failure }
  }
}

/** The remaining TTL differs in each answer, so only the addresses are compared. */
function isSame(a: AliasAddresses | undefined, b: AliasAddresses | undefined): boolean {
  const text = (addresses: AliasAddresses | undefined): string =>
    JSON.stringify([addresses?.ipv4.map(String), addresses?.ipv6.map(String)])
  return text(a) === text(b)
}

const FAILURES: Readonly<Record<string, string>> = {
  silent: 'the resolver does not answer',
  unreachable: 'the resolver cannot be reached',
  REFUSED: 'the resolver refused the query',
}
