/** The latest results for one address of a name server. */
export interface AddressResults {
  readonly address: string
  /** Whether its query was answered, by vantage. */
  readonly results: ReadonlyMap<string, boolean>
  /** The vantages whose servers listen on it. Empty for a secondary, and behind NAT or a wildcard address. */
  readonly homes: readonly string[]
}

interface Watched {
  /** The vantages that have had an answer since this server started. */
  readonly reachedBy: Set<string>
  /** Undefined until the results have agreed for REACHABILITY_SETTLE_MS. */
  isReachable?: boolean
  /** How many vantages got no answer when the vote last went against it. */
  witnesses?: number
  /** What the results say now, and since when. */
  trend?: { readonly isReachable: boolean | undefined; readonly since: number }
}

/**
 * For how long results must agree before they count. A restart of a name server or of a vantage is over by then, so it neither begins nor
 * ends a problem.
 */
export const REACHABILITY_SETTLE_MS = 30_000

/** Decides which addresses of name servers most vantages reach. Without evidence, an address keeps its state. */
export class Reachability {
  #watched: ReadonlyMap<string, Watched> = new Map()

  /** Whether most vantages reach an address; undefined if it is not known. */
  of(address: string): boolean | undefined {
    return this.#watched.get(address)?.isReachable
  }

  /** Whether an address is unreachable on the word of one vantage. A bad path from there looks the same. */
  hasOneWitness(address: string): boolean {
    return this.of(address) === false && this.#watched.get(address)?.witnesses === 1
  }

  /** Takes the results of all addresses, and forgets others. `now` is in milliseconds of LivedClock. */
  update(all: readonly AddressResults[], now: number): void {
    this.#watched = new Map(all.map(({ address }) => [address, this.#watched.get(address) ?? { reachedBy: new Set() }]))
    const withIpv4 = new Set<string>()
    const withIpv6 = new Set<string>()
    for (const { address, results } of all) {
      const { reachedBy } = this.#watched.get(address)!
      for (const [vantage, hasPassed] of results) if (hasPassed) reachedBy.add(vantage)
      for (const vantage of reachedBy) (isIpv6(address) ? withIpv6 : withIpv4).add(vantage)
    }
    for (const polled of all) {
      const watched = this.#watched.get(polled.address)!
      // A vantage must prove that it has IPv6. It is assumed to have IPv4, unless only IPv6 has worked.
      const hasFamily = (vantage: string): boolean =>
        isIpv6(polled.address) ? withIpv6.has(vantage) : withIpv4.has(vantage) || !withIpv6.has(vantage)
      const isReachable = vote(polled, watched, hasFamily)
      const failing = [...polled.results].filter(([vantage, hasPassed]) => !hasPassed && hasFamily(vantage))
      if (isReachable === false && failing.length > 0) watched.witnesses = failing.length
      if (watched.trend === undefined || watched.trend.isReachable !== isReachable)
        watched.trend = { isReachable, since: now }
      if (isReachable !== undefined && now - watched.trend.since >= REACHABILITY_SETTLE_MS)
        watched.isReachable = isReachable
    }
  }
}

function vote(
  { results, homes }: AddressResults,
  { reachedBy, isReachable: wasReachable = true }: Watched,
  hasFamily: (vantage: string) => boolean,
): boolean | undefined {
  // A server reaches itself even if its firewall blocks everybody else.
  const isAway = (vantage: string): boolean => !homes.includes(vantage)
  const all = [...results.keys()]
  const voters = (all.some(isAway) ? all.filter(isAway) : all).filter(hasFamily)
  if (voters.length === 0) return undefined
  const failing = voters.filter((vantage) => !results.get(vantage))
  // Its own answer is no sign of a repair when the other vantages go silent.
  if (failing.length === 0 && !voters.some(isAway) && reachedBy.values().some(isAway)) return wasReachable
  if (failing.length === 1) {
    const hasLostIt = reachedBy.has(failing[0]!)
    // Behind NAT, a server may never reach its own address. That is no news when the other vantages go silent.
    if (voters.length === 1 && !hasLostIt && reachedBy.values().some(isAway)) return undefined
    // The one that still gets answers may be the name server itself.
    if (voters.length === 2 && hasLostIt && homes.length === 0) return false
  }
  return failing.length <= voters.length / 2
}

/** Whether an address in text form is IPv6. */
export function isIpv6(address: string): boolean {
  return address.includes(':')
}
