import type { FoundBody } from '@windrose/api'
import { type Server, VERDICT_WORDS } from '@windrose/core'
import { formatName, ROOT, Rtype, readName } from '@windrose/dns'
import { steeredNames, zoneNames } from '@windrose/snapshot'
import { cellVerdict, healthOf } from '@windrose/steering'
import { TimeSlice } from '@windrose/system'
import { Found, lookupName, type ZoneSet } from '@windrose/zone'

const FOUND_SHOWN = 10

/** Finds the sites, services, names and endpoints that contain a text, which is in lower case. */
export async function search({ host, served, fleet }: Server, text: string, signal: AbortSignal): Promise<FoundBody> {
  const slice = new TimeSlice(host.clock, signal)
  const { configuration, zones } = served.current.compiled
  const { sites, services, endpoints } = configuration
  const { health } = fleet.endpointIndex.table
  const fits = ({ name }: { readonly name: string }): boolean => name.toLowerCase().includes(text)
  const exact = lookUp(zones, text)
  /** The name that was typed comes first, however many others contain it. */
  const findNames = async (
    all: Iterable<ZoneName>,
    isOfKind: (candidate: ZoneName) => boolean,
  ): Promise<ZoneName[]> => {
    const others = await take(
      slice,
      all,
      (candidate) => isOfKind(candidate) && fits(candidate) && candidate.name.toLowerCase() !== exact?.name,
    )
    return [...(exact !== undefined && isOfKind(exact) ? [exact] : []), ...others]
  }
  // Built-in names, such as whoami and ACME challenges, belong to no configured service.
  const hasService = ({ service }: ZoneName): boolean => services[service] !== undefined
  const names = await findNames(steeredNames(zones), hasService)
  const otherNames = await findNames(zoneNames(zones), (candidate) => !hasService(candidate))
  const foundSites = await take(slice, sites, ({ name, title = '' }) => fits({ name: `${name} ${title}` }))
  const foundServices = await take(slice, services, fits)
  const foundEndpoints = await take(slice, endpoints, ({ endpoint }) => fits({ name: endpoint.label }))
  const first = <T>(all: readonly T[]): readonly T[] => all.slice(0, FOUND_SHOWN)
  return {
    sites: first(foundSites).map(({ name }) => name),
    services: first(foundServices).map(({ name }) => name),
    names: first(names).map(({ name, service }) => ({ name, service: services[service]!.name })),
    otherNames: first(otherNames).map(({ name }) => name),
    endpoints: first(foundEndpoints).map(({ endpoint }) => ({
      id: endpoint.id,
      verdict: VERDICT_WORDS[cellVerdict(healthOf(health, endpoint.index))]!,
      isDown: healthOf(health, endpoint.index).state === 'down',
      ...(healthOf(health, endpoint.index).state === 'passive' && { isPassive: true }),
    })),
    hasMore: [foundSites, foundServices, names, otherNames, foundEndpoints].some(({ length }) => length > FOUND_SHOWN),
  }
}

interface ZoneName {
  readonly name: string
  /** An index; -1 if the name is not steered. */
  readonly service: number
}

/** Looks the text up as the name server does, because no zone lists the names that a wildcard answers. */
function lookUp(zones: ZoneSet, text: string): ZoneName | undefined {
  const name = readName(text, ROOT)
  if ('problem' in name) return undefined
  const { kind, service } = lookupName(zones, name, Rtype.A)
  return kind === Found.outside || kind === Found.nxdomain ? undefined : { name: formatName(name), service }
}

/** The first matches, one more than are shown. There may be a million candidates, so other work can run in between. */
async function take<T>(slice: TimeSlice, all: Iterable<T>, fits: (element: T) => boolean): Promise<readonly T[]> {
  const found: T[] = []
  for (const element of all) {
    if (fits(element)) found.push(element)
    if (found.length > FOUND_SHOWN) break
    if (slice.isOver) await slice.next()
  }
  return found
}
