import { walkTogether } from '@windrose/geo'
import type { Prefix } from '@windrose/ip'
import type { ClientMap } from '@windrose/steering'
import { UNIT_LENGTH } from '../simulate/count-clients.ts'
import type { AreaMembers } from './area-members.ts'

/** How many networks of a group are tried. A drain of 1 % is all but sure to take one of so many. */
export const TRIED_NETWORKS = 1024

/** The clients of an area that have the same class in each of several client maps. */
export interface AreaClientGroup {
  /** Number of /24s of IPv4 and of /48s of IPv6; a longer prefix counts as a fraction. */
  readonly units: { readonly ipv4: number; readonly ipv6: number }
  /** The first network of their longest range of addresses, as resolvers would send it; of the preferred family if there is any. */
  readonly example: Prefix
  /** The longest range, and enough others to try `TRIED_NETWORKS` networks, if the group has so many. */
  readonly ranges: readonly Prefix[]
}

/**
 * Groups the clients of an area by their classes, exactly, with the largest group first. The maps are of one snapshot. Examples are of
 * the `preferred` IP version.
 */
export function groupClients(
  { space, members }: AreaMembers,
  maps: readonly ClientMap[],
  preferred: 4 | 6 = 4,
): readonly AreaClientGroup[] {
  const groups = new Map<string, GrowingGroup>()
  const byDistrict: GrowingGroup[] = []
  const groupOf = (district: number): GrowingGroup => {
    const key = maps.map(({ classOf }) => classOf[district]).join()
    return groups.getOrInsert(key, {
      units: { ipv4: 0, ipv6: 0 },
      longest: { 4: undefined, 6: undefined },
      first: [],
      networks: 0,
    })
  }
  const world = maps[0]?.world
  const other = preferred === 4 ? 6 : 4
  for (const family of [preferred, other] as const) {
    walkTogether({ places: space, before: world, after: world }, family, (number, _, district, __, length, octets) => {
      if (!members.has(number)) return
      byDistrict[district] ??= groupOf(district)
      const group = byDistrict[district]
      group.units[family === 4 ? 'ipv4' : 'ipv6'] += 2 ** (UNIT_LENGTH[family] - length)
      const { longest } = group
      if (group.networks < TRIED_NETWORKS) {
        const range = { address: octets.slice(0, family === 4 ? 4 : 16), length }
        group.first.push(range)
        group.networks += countNetworks(range)
      }
      if (length < (longest[family]?.length ?? Number.POSITIVE_INFINITY)) {
        longest[family] = { address: octets.slice(0, family === 4 ? 4 : 16), length }
      }
    })
  }
  return groups
    .values()
    .map(({ units, longest, first }) => {
      const range = (longest[preferred] ?? longest[other])!
      return { units, example: networkOf(range), ranges: [range, ...first] }
    })
    .toArray()
    .sort((a, b) => b.units.ipv4 - a.units.ipv4 || b.units.ipv6 - a.units.ipv6)
}

interface GrowingGroup {
  readonly units: { ipv4: number; ipv6: number }
  readonly longest: Record<4 | 6, Prefix | undefined>
  readonly first: Prefix[]
  /** The number of networks in `first`. */
  networks: number
}

/** The first network of a prefix, as resolvers send it: they send no more bits of an address (RFC 7871 11.1). */
function networkOf({ address, length }: Prefix): Prefix {
  return { address, length: Math.max(length, address.length === 4 ? 24 : 56) }
}

function countNetworks(range: Prefix): number {
  return 2 ** (networkOf(range).length - range.length)
}

/** The first `TRIED_NETWORKS` networks of each range, as resolvers would send them. */
export function* listNetworks({ ranges }: AreaClientGroup): Generator<Prefix> {
  for (const range of ranges) {
    const { length } = networkOf(range)
    const last = (length >> 3) - 1
    for (let i = 0; i < Math.min(countNetworks(range), TRIED_NETWORKS); i++) {
      const address = range.address.slice()
      address[last]! |= i & 255
      address[last - 1]! |= i >> 8
      yield { address, length }
    }
  }
}
