import { walkTogether } from '@windrose/geo'
import type { Prefix } from '@windrose/ip'
import type { ClientMap } from '@windrose/steering'
import { UNIT_LENGTH } from '../simulate/count-clients.ts'
import type { AreaMembers } from './area-members.ts'

/** The clients of an area that have the same class in each of several client maps. */
export interface ClientGroup {
  /** Number of /24s of IPv4 and of /48s of IPv6; a longer prefix counts as a fraction. */
  readonly units: { readonly ipv4: number; readonly ipv6: number }
  /** The first network of their longest range of addresses, as resolvers would send it; IPv4 if there is any. */
  readonly example: Prefix
  /** How many networks of that length the range has. */
  readonly networks: number
}

/** Groups the clients of an area by their classes, exactly, with the largest group first. The maps are of one snapshot. */
export function groupClients({ space, members }: AreaMembers, maps: readonly ClientMap[]): readonly ClientGroup[] {
  const groups = new Map<string, GrowingGroup>()
  const byDistrict: GrowingGroup[] = []
  const groupOf = (district: number): GrowingGroup => {
    const key = maps.map(({ classOf }) => classOf[district]).join()
    if (!groups.has(key)) groups.set(key, { units: { ipv4: 0, ipv6: 0 }, longest: { 4: undefined, 6: undefined } })
    return groups.get(key)!
  }
  const world = maps[0]?.world
  for (const family of [4, 6] as const) {
    walkTogether({ places: space, before: world, after: world }, family, (number, _, district, __, length, octets) => {
      if (!members.has(number)) return
      byDistrict[district] ??= groupOf(district)
      const group = byDistrict[district]
      group.units[family === 4 ? 'ipv4' : 'ipv6'] += 2 ** (UNIT_LENGTH[family] - length)
      const { longest } = group
      if (length < (longest[family]?.length ?? Number.POSITIVE_INFINITY)) {
        longest[family] = { address: octets.slice(0, family === 4 ? 4 : 16), length }
      }
    })
  }
  return [...groups.values()]
    .map(({ units, longest }) => {
      const range = (longest[4] ?? longest[6])!
      const example = networkOf(range)
      return { units, example, networks: 2 ** (example.length - range.length) }
    })
    .sort((a, b) => b.units.ipv4 - a.units.ipv4 || b.units.ipv6 - a.units.ipv6)
}

interface GrowingGroup {
  readonly units: { ipv4: number; ipv6: number }
  readonly longest: Record<4 | 6, Prefix | undefined>
}

/** Resolvers send no more bits of an address (RFC 7871 11.1). */
function networkOf({ address, length }: Prefix): Prefix {
  return { address, length: Math.max(length, address.length === 4 ? 24 : 56) }
}
