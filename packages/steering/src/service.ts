/**
 * A service as steering reads it: built once from the configuration, never edited.
 *
 * Steering knows no DNS: an endpoint's target is opaque octets that the name server turns into rdata.
 */

/** The two address families a question can be about: A asks for ipv4, AAAA for ipv6. */
export type Family = 'ipv4' | 'ipv6'

/** One address (or CNAME target) at a site. */
export interface Endpoint {
  /** Row in the health table. */
  readonly index: number
  /** Its id, `service/site/target`: the same on every server and over reloads. Ties are broken by its hash. */
  readonly id: string
  /** The family of its address, or `name` for a CNAME target, which serves both families. */
  readonly kind: Family | 'name'
  /** 4 or 16 octets of an address, or a name in wire format. */
  readonly target: Uint8Array
  /** The target as the configuration writes it, for traces. */
  readonly label: string
  /** Its weight, an integer of 0 or more; 0 is never served. */
  readonly weight: number
  /** A name that is answered with its addresses instead of a CNAME. */
  readonly isAlias?: boolean
  /** Of an alias: the families whose addresses are endpoints of their own and answer in its place, and their TTL in seconds. */
  readonly resolved?: Readonly<Record<Family, boolean>> & { readonly ttl: number }
  /** The alias that resolves to this address. */
  readonly addressOf?: Endpoint
  /** The source that has added it at run time; left out if it is in the configuration. */
  readonly source?: string
  /** Whether it is served only when nothing else is up (a record of weight 0 means that in Amazon Route 53). */
  readonly standby?: boolean
  /** Its group: one site, or sites that share a risk. At most one endpoint of a group is in an answer. Left out: no limit. */
  readonly group?: number
}

/** The endpoints of one service at one site. */
export interface Pool {
  /** Index into the configuration's sites; -1 for a nested service without a site. */
  readonly site: number
  readonly siteName: string
  /** Its endpoints; none where the pool is another service, or waits for sources. */
  readonly endpoints: readonly Endpoint[]
  /** Set if all endpoints of a family count as up while one of those in service is up. */
  readonly allWhileAnyUp?: true
  /** The fewest endpoints of a family that must be up and in service. With fewer, it loses all its clients to a pool that has enough. */
  readonly minHealthy?: number
  /** The service that this pool stands for, and its weight against endpoints and other services of the same tier. */
  readonly nested?: { readonly service: Service; readonly weight: number }
  /** The service of weight 0 that answers when all other pools are down (`on_all_down`). Clients behind a fence never get it. */
  readonly isLastResort?: true
}

/**
 * One step of a policy. Steps run in order over tiers of pools, starting with all pools in one tier.
 *
 * - `geo` splits each tier by the list of the client's area, most preferred first; pools that are not in the list come last, in
 *   one tier, or are left out if the area has a fence. An area may have its own steps, which then replace the following steps of
 *   the service.
 * - `failover` splits each tier by the listed order: `tiers` holds groups of pool indexes, most preferred first; pools in no
 *   group come last, in file order. `trickle` is the share of answers that come from the next tier that could serve, which shows
 *   that it works.
 * - `nearest` splits each tier into one tier a pool, in the order of the client's class. `neighbours` holds groups of two or
 *   more site indexes: the pools of a group form one tier, which ranks as the nearest of them.
 * - `latency` splits each tier by the round trip from the client's vantage: pools within the tolerance of the best form a tier,
 *   then those within the tolerance of the best remaining one, and so on; pools without data come last, by distance.
 *
 * The last step may set how answers are drawn from the endpoints of the tier that serves:
 *
 * - `weighted`: a draw by weight. Without such a step the draw is the same, but `answers` is Infinity by default.
 * - `consistent`: each client is given the answer that its bucket holds, filled by weight.
 * - `round_robin`: a draw with equal chances.
 * - `all`: every endpoint in each answer, the first by weight.
 */
export type Step =
  | { readonly kind: 'geo'; readonly table: number; readonly areas: readonly GeoArea[] }
  | { readonly kind: 'failover'; readonly tiers: readonly (readonly number[])[]; readonly trickle: number }
  | { readonly kind: 'nearest'; readonly neighbours?: readonly (readonly number[])[] }
  | { readonly kind: 'latency'; readonly tolerance: LatencyTolerance }
  | { readonly kind: DrawKind }

/** The steps that say how answers are drawn from the endpoints that serve. */
export type DrawKind = 'weighted' | 'consistent' | 'round_robin' | 'all'

/** What the clients of an area get. The first area of a step is the default: it has the clients that no other area contains. */
export interface GeoArea {
  /** As the configuration writes it: `country:DE`. */
  readonly label: string
  /** Groups of pool indexes, most preferred first. */
  readonly tiers: readonly (readonly number[])[]
  /** Whether its clients never get pools outside the list. */
  readonly fence: boolean
  /** Set for a fence whose sites are gone. Unlike `nodata`, it also holds the clients of `geo.networks`. */
  readonly isClosed?: true
  /** Steps that follow for its clients; left out: the following steps of the service. */
  readonly steps?: readonly Step[]
}

/** How much slower than the best pool another one may be and still count as good: the larger of both. */
export interface LatencyTolerance {
  readonly milliseconds: number
  readonly percent: number
}

/** What to serve when nothing is up, unknown or drained. */
export type OnAllDown = 'serve_all' | 'nodata' | 'servfail'

/** A set of pools with a policy, as steering reads it. */
export interface Service {
  readonly name: string
  /** Position in the configuration; the service's epoch cell has the same number. */
  readonly index: number
  /** Its pools, in the order of the file. */
  readonly pools: readonly Pool[]
  readonly steps: readonly Step[]
  /** Most endpoints in one answer; Infinity for all of them. */
  readonly answers: number
  /** The fewest endpoints in an answer: 1 to `answers`. If fewer serve, the answer is filled up from the next tiers. */
  readonly minAnswers: number
  /** What to answer if the chosen site lacks the family of the question: the next site that has it, or no address. */
  readonly missingFamily: 'next_site' | 'same_site'
  /** The fields that the file leaves open, and that follow from the endpoints. Steering reads only their present values. */
  readonly implied?: { readonly answers: boolean; readonly missingFamily: boolean }
  /**
   * The share of its weight that a pool must have up, 0 to 1, 0.5 by default. Below it, the pool loses clients to another that has enough.
   */
  readonly panic: number
  /** Set if a pool below `panic` loses all its clients, and not only those that it cannot carry. */
  readonly movesAllBelowPanic?: true
  readonly onAllDown: OnAllDown
  /** Bounds of the answer's TTL, in seconds. */
  readonly ttl: { readonly max: number; readonly min: number }
  /** How long programs keep an address beyond its TTL. Only drains read it. */
  readonly lingerMs?: number
  /** Whether clients go on to the next site when one is full. */
  readonly capacity?: boolean
  /** Index of the client map whose classes this service uses; -1 if no step depends on the client. */
  readonly clientMap: number
  /** Whether clients are placed by their resolver's address even if it sends a client subnet. */
  readonly byResolver?: true
}

/** The steps of a policy, and those of its areas. */
export function allSteps(steps: readonly Step[]): readonly Step[] {
  return steps.flatMap((step) =>
    step.kind === 'geo' ? [step, ...step.areas.flatMap((area) => allSteps(area.steps ?? []))] : [step],
  )
}
