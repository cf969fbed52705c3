import { formatName, nameLength } from '@windrose/dns'
import { ACME_SERVICE } from '@windrose/nameserver'
import {
  findName,
  nodeCount,
  nodeOwner,
  nodeRrsetCount,
  nodeService,
  openZones,
  type ZoneImage,
  type ZoneSet,
} from '@windrose/zone'

/** The steered names of all zones, in the order of the zones. `service` is an index. */
export function* steeredNames(zones: ZoneSet): Generator<{ readonly name: string; readonly service: number }> {
  for (const image of openZones(zones)) {
    for (let node = 0; node < nodeCount(image); node++) {
      const service = nodeService(image, node)
      if (service >= 0) yield { name: nameAt(image, node), service }
    }
  }
}

/** Like `steeredNames`, with the names that only have records. Their `service` is -1. */
export function* zoneNames(zones: ZoneSet): ReturnType<typeof steeredNames> {
  for (const image of openZones(zones)) {
    for (let node = 0; node < nodeCount(image); node++) {
      const service = nodeService(image, node)
      if (service >= 0 || nodeRrsetCount(image, node) > 0) yield { name: nameAt(image, node), service }
    }
  }
}

/** The first names of each service, up to a limit, and how many more there are. There may be a hundred thousand. */
export function namesByService(
  zones: ZoneSet,
  services: number,
  max: number,
): readonly { readonly names: readonly string[]; readonly namesLeftOut: number }[] {
  const found = Array.from({ length: services }, () => ({ names: [] as string[], namesLeftOut: 0 }))
  for (const image of openZones(zones)) {
    for (let node = 0; node < nodeCount(image); node++) {
      const own = found[nodeService(image, node)]
      if (own === undefined) continue
      if (own.names.length < max) own.names.push(nameAt(image, node))
      else own.namesLeftOut++
    }
  }
  return found
}

/** For each name of some `services` that was also steered `before`: its service then and now. All are indexes. */
export function findMovedNames(
  before: ZoneSet,
  zones: ZoneSet,
  services: ReadonlySet<number>,
): readonly { readonly from: number; readonly to: number }[] {
  const moves = []
  for (const image of services.size === 0 ? [] : openZones(zones)) {
    for (let node = 0; node < nodeCount(image); node++) {
      const to = nodeService(image, node)
      if (!services.has(to)) continue
      const start = nodeOwner(image, node)
      const former = findName(before, image.octets.subarray(start, start + nameLength(image.octets, start)))
      const from = former === undefined || former.node < 0 ? -1 : nodeService(former.image, former.node)
      if (from >= 0) moves.push({ from, to })
    }
  }
  return moves
}

function nameAt(image: ZoneImage, node: number): string {
  return formatName(image.octets, nodeOwner(image, node))
}

/** The index of each name's service, by the name in lower case. The names of challenges have none. */
export function servicesByName(zones: ZoneSet): ReadonlyMap<string, number> {
  const steered = [...steeredNames(zones)].filter(({ service }) => service !== ACME_SERVICE)
  return new Map(steered.map(({ name, service }) => [name.toLowerCase(), service]))
}
