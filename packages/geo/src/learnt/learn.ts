import { hash } from 'node:crypto'
import { type Address, formatAddress, maskAddress } from '@windrose/ip'
import { Distances } from '../distance/distances.ts'
import type { Coordinates } from '../distance/great-circle.ts'
import { MS_PER_KM, median, orderByRoundTrip, sumCorrections } from '../distance/round-trips.ts'
import { sortByDistance } from '../distance/site-distances.ts'
import { groupRows, type LearntRow, VOTES_MIN } from './learnt-map.ts'
import type { PlacedClient } from './place-client.ts'

interface Network {
  readonly groups: readonly string[]
  /** The distance to each site. */
  readonly km: Float64Array
  readonly samples: number[][]
}

/** What was learnt from the samples: the rows of the map, and how well it does. */
export interface LearningResult {
  readonly rows: readonly LearntRow[]
  readonly networks: number
  /** A cross-validation: how a map learnt from four fifths of the networks does for the other fifth. */
  readonly trial: {
    readonly networks: number
    /** How many of them the map sends elsewhere, among those that have measured both sites. */
    readonly moved: number
    /** The mean gain over all networks that were kept back; below 0 if the map is worse than distance. */
    readonly gainMs: number
  }
}

/**
 * Learns from round trips where distance is wrong. A /24 (IPv6: /48) has one vote for each site, however many samples it sends: the
 * median of them, less the guess by distance. The correction of a group is the median of its votes. So a minority of liars changes
 * little.
 */
export class Learner {
  readonly #sites: readonly string[]
  readonly #distances: Distances
  readonly #place: (network: Address) => PlacedClient | undefined
  /** The networks that have sent samples. The value is undefined if no database places the network. */
  readonly #networks = new Map<string, Network | undefined>()

  constructor(
    sites: readonly (Coordinates & { readonly name: string })[],
    isAlongCables: boolean,
    place: (network: Address) => PlacedClient | undefined,
  ) {
    this.#sites = sites.map(({ name }) => name)
    this.#distances = new Distances(sites, isAlongCables)
    this.#place = place
  }

  /** Adds a sample, and keeps only the network of its address. Returns why the sample is not used, if it is not. */
  add(client: Address, site: string, ms: number): 'unknown site' | 'unplaced' | 'too many networks' | undefined {
    const position = this.#sites.indexOf(site)
    if (position < 0) return 'unknown site'
    const address = maskAddress(client, client.length === 4 ? 24 : 48)
    const key = formatAddress(address)
    if (!this.#networks.has(key)) {
      if (this.#networks.size >= NETWORKS_MAX) return 'too many networks'
      const placed = this.#place(address)
      this.#networks.set(key, placed && { groups: placed.groups, km: this.#distances.km(placed.at), samples: [] })
    }
    const samples = this.#networks.get(key)?.samples
    if (samples === undefined) return 'unplaced'
    samples[position] ??= []
    // Logs are in the order of time, so the newest stay.
    if (samples[position].push(ms) > SAMPLES_MAX) samples[position].shift()
    return undefined
  }

  learn(): LearningResult {
    const all = [...this.#networks].flatMap(([key, network]) =>
      network === undefined ? [] : [{ ...network, isKeptBack: isKeptBack(key) }],
    )
    const groups = groupRows(this.#rowsOf(all.filter((network) => !network.isKeptBack)), this.#sites)
    const positions = [...this.#sites.keys()]
    const tried = all.filter((network) => network.isKeptBack)
    const gains = tried.flatMap(({ groups: names, km, samples }) => {
      const learnt = names.flatMap((name) => groups.get(name) ?? [])
      const order = sortByDistance([...positions], km)
      const before = samples[order[0]!]
      orderByRoundTrip(order, km, positions, sumCorrections(learnt))
      const after = samples[order[0]!]
      if (before === after || before === undefined || after === undefined) return []
      return [Math.max(-GAIN_MAX_MS, Math.min(GAIN_MAX_MS, median(before) - median(after)))]
    })
    const gainMs = gains.reduce((sum, gain) => sum + gain, 0) / Math.max(1, tried.length)
    return {
      rows: this.#rowsOf(all),
      networks: all.length,
      trial: { networks: tried.length, moved: gains.length, gainMs },
    }
  }

  #rowsOf(networks: readonly Network[]): readonly LearntRow[] {
    const votes = new Map<string, Votes[]>()
    for (const { groups, km, samples } of networks) {
      const above = samples.map((times, site) => median(times) - km[site]! * MS_PER_KM)
      for (const group of groups) if (votes.get(group)?.push(above) === undefined) votes.set(group, [above])
    }
    return [...votes.keys()].sort().flatMap((group) => {
      const rows = this.#bySite(withoutLastMiles(votes.get(group)!, this.#bySite(votes.get(group)!))).flatMap(
        (each, site) =>
          each.length < VOTES_MIN
            ? []
            : [{ group, site: this.#sites[site]!, ms: Math.round(10 * median(each)) / 10, votes: each.length }],
      )
      return rows.length > 1 ? rows : []
    })
  }

  #bySite(networks: readonly Votes[]): readonly (readonly number[])[] {
    return this.#sites.map((_, site) => networks.flatMap((votes) => votes[site] ?? []))
  }
}

/** The votes of one network by site, with holes for sites that it has not measured. */
type Votes = readonly number[]

/**
 * Removes the delay of each network's last mile from its votes. A slow last mile delays all sites of a network alike, and is often larger
 * than the differences between them. So each network with several sites is moved to the level of its group: one step of Tukey's median
 * polish.
 */
function withoutLastMiles(networks: readonly Votes[], bySite: readonly (readonly number[])[]): readonly Votes[] {
  const usual = bySite.map(median)
  return networks.map((votes) => {
    const above = votes.flatMap((ms, site) => ms - usual[site]!)
    const lastMile = above.length > 1 ? median(above) : 0
    return votes.map((ms) => ms - lastMile)
  })
}

/** Whether a network is kept back for validation. It is always the same fifth, whatever the order of the samples. */
function isKeptBack(network: string): boolean {
  return hash('sha256', network, 'buffer').readUInt32BE() % 5 === 0
}

/** The most networks that a `Learner` keeps. */
export const NETWORKS_MAX = 1_000_000
const SAMPLES_MAX = 31
/** The most that one network counts in the validation. No detour saves more, so a liar weighs no more than one honest network. */
const GAIN_MAX_MS = 200
