import { type Name, Rtype } from '@windrose/dns'
import {
  lookUpAddresses,
  type ResolverFailure,
  Resolvers,
  realDnsClient,
  resolverAddresses,
} from '@windrose/dns-client'
import { type Prefix, printAddress } from '@windrose/ip'
import type { AliasAddresses, Snapshot } from '@windrose/nameserver'
import { type Log, Value } from '@windrose/system'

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
  readonly #entries = new Map<string, Entry>()

  constructor(options: AliasResolverOptions) {
    super(options.saved ?? new Map())
    this.#options = options
  }

  /** Sets the names to resolve. Names that were there before keep their addresses. */
  setNames(names: readonly AliasName[]): void {
    const wanted = new Set(names.map(({ key }) => key))
    for (const [key, entry] of this.#entries) {
      if (wanted.has(key)) continue
      clearTimeout(entry.timer)
      this.#entries.delete(key)
    }
    for (const name of names) {
      if (this.#entries.has(name.key)) continue
      const addresses = this.current.get(name.key)
      const resolvedAt = this.#options.saved?.get(name.key)?.resolvedAt ?? 0
      const entry: Entry = { name, addresses, resolvedAt, failure: '', failures: 0, goneAt: undefined }
      this.#entries.set(name.key, entry)
      entry.first = this.#resolve(entry)
    }
  }

  get states(): readonly AliasState[] {
    return [...this.#entries.values()].map(({ name, addresses, resolvedAt, failure }) => ({
      key: name.key,
      name: name.text,
      addresses,
      resolvedAt,
      failure,
    }))
  }

  /** Resolves when the first attempt for each name has succeeded or failed. */
  async settled(): Promise<void> {
    await Promise.all([...this.#entries.values()].map(({ first }) => first))
  }

  stop(): void {
    this.setNames([])
  }

  async #resolve(entry: Entry): Promise<void> {
    const found = await this.#ask(entry.name)
    // The name may have been removed meanwhile.
    if (this.#entries.get(entry.name.key) !== entry) return
    const { addresses: before, failures } = entry
    const failure = this.#learn(entry, found)
    const hasAnswer = found.some(({ addresses = [] }) => addresses.length > 0)
    entry.failure = failure
    entry.failures = failure === '' ? 0 : failures + 1
    const refreshMs = hasAnswer ? Math.max(REFRESH_MIN_MS, entry.addresses!.ttl * 1000) : RETRY_MAX_MS
    const retryMs = failure === '' ? REFRESH_MAX_MS : Math.min(RETRY_MAX_MS, RETRY_MIN_MS * 2 ** Math.min(failures, 10))
    entry.timer = setTimeout(() => void this.#resolve(entry), Math.min(refreshMs, retryMs))
    const isFirst = before === undefined && failures === 0
    if (!isFirst && isSame(before, entry.addresses)) return
    if (hasAnswer) {
      const message = `alias addresses changed: ${entry.name.text}`
      this.#options.log.info({ event: 'alias_changed', name: entry.name.text }, message)
    }
    const known = [...this.#entries].flatMap(([key, { addresses }]) => (addresses ? [[key, addresses] as const] : []))
    this.set(new Map(known))
  }

  /** Stores the results in the entry. Returns the problem, or an empty string. */
  #learn(entry: Entry, [ipv4, ipv6]: readonly [LookUp, LookUp]): string {
    const { addresses: before } = entry
    const now = this.#options.now()
    const failed = [ipv4, ipv6].find(({ addresses }) => addresses === undefined)
    if ([ipv4, ipv6].some(({ addresses = [] }) => addresses.length > 0)) {
      entry.goneAt = undefined
      entry.resolvedAt = now
      entry.addresses = {
        // If the lookup for one address family failed, keep its old addresses.
        ipv4: ipv4.addresses ?? before?.ipv4 ?? [],
        ipv6: ipv6.addresses ?? before?.ipv6 ?? [],
        ttl: Math.min(ipv4.ttl, ipv6.ttl),
      }
      return failed === undefined ? '' : `${failed === ipv4 ? 'A' : 'AAAA'}: ${failed.failure}`
    }
    if (failed !== undefined) return failed.failure
    entry.goneAt ??= now
    if (before === undefined || now - entry.goneAt >= GONE_MS) entry.addresses = GONE
    return ipv4.failure
  }

  #ask(name: AliasName): Promise<readonly [LookUp, LookUp]> {
    const resolvers = new Resolvers(realDnsClient, resolverAddresses(realDnsClient, this.#options.servers), {
      timeoutMs: ANSWER_MS,
    })
    return Promise.all([lookUp(resolvers, name, Rtype.A), lookUp(resolvers, name, Rtype.AAAA)])
  }
}

/** By key. `resolvedAt` is in epoch milliseconds. */
export type SavedAliases = ReadonlyMap<string, AliasAddresses & { readonly resolvedAt: number }>

export interface AliasResolverOptions {
  /** `ADDRESS:PORT` of the resolvers to ask; if empty, those of the system. */
  readonly servers: readonly string[]
  /** The addresses from before a restart. They count until a resolver answers. */
  readonly saved?: SavedAliases | undefined
  readonly log: Log
  /** Epoch milliseconds. */
  readonly now: () => number
}

interface Entry {
  readonly name: AliasName
  addresses: AliasAddresses | undefined
  resolvedAt: number
  failure: string
  failures: number
  /** Time since when resolvers report no address. */
  goneAt: number | undefined
  timer?: NodeJS.Timeout
  /** The first attempt. */
  first?: Promise<void>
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
    const byText = new Map(addresses.map((address) => [printAddress(address), Uint8Array.from(address)]))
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
  const text = (one: AliasAddresses | undefined): string =>
    JSON.stringify([one?.ipv4.map(String), one?.ipv6.map(String)])
  return text(a) === text(b)
}

const FAILURES: Readonly<Record<string, string>> = {
  silent: 'the resolver does not answer',
  unreachable: 'the resolver cannot be reached',
  REFUSED: 'the resolver refused the query',
}
