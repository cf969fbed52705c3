import type { ListingBody } from '@windrose/api'
import { findOrderingWeights, type Grant, teamOfService } from '@windrose/config'
import { ApiError, authorOf, formatTime, refuseExcess, type Touched } from '@windrose/core'
import { findOutsideNetworks, indexServices } from '@windrose/snapshot'
import type { Endpoint, Pool } from '@windrose/steering'
import { isOwnList } from '../list-owners.ts'
import { listKey, SOURCE_LIMITS, type SourceList } from '../lists/source-list.ts'
import type { GivenEndpoint } from '../read-endpoints.ts'
import type { SourceListing, WithSources } from '../source-writer.ts'

interface PoolListing extends Omit<SourceListing, 'lists'> {
  readonly service: string
  readonly endpoints: readonly GivenEndpoint[]
}

/** Replaces the list of a source in one pool. The caller wants the address `unwanted` gone, even if this source does not have it. */
export async function replacePool(
  server: WithSources,
  caller: Grant | undefined,
  { service, endpoints, ...listing }: PoolListing,
  unwanted?: string,
): Promise<ListingBody> {
  const { site, source } = listing
  const key = listKey({ service, site, source })
  const before = addressesInList(server, key)
  const listed = endpoints.map(({ address }) => address)
  const { configuration } = server.served.current.compiled
  // A token must not remove what it could not have added.
  refuseExcess(configuration, caller, {
    ...touchedByList(server, caller, { service, site, source }, listed),
    addresses: [...listed, ...before],
  })
  const body = await replaceLists(server, caller, { ...listing, lists: new Map([[service, endpoints]]) })
  const list = server.sources.registry.get(key)
  const kept = addressesInList(server, key)
  const gone = unwanted === undefined ? before.filter((address) => !kept.includes(address)) : [unwanted]
  const holders = holdersOf(server, { service, site }, gone)
  return {
    ...body,
    ...(unwanted === undefined ? {} : { kept: holders.map(({ id }) => id) }),
    ...(list?.expiresAt === undefined ? {} : { expiresAt: formatTime(list.expiresAt) }),
    warnings: [...body.warnings, ...holders.map((holder) => `${holder.id} stays: ${ownerOf(holder)} has it`)],
  }
}

/** What a list with these addresses touches. A team can always empty its own list, also if it no longer has the service. */
export function touchedByList(
  { sources }: WithSources,
  caller: Grant | undefined,
  { service, site, source }: Pick<SourceList, 'service' | 'site' | 'source'>,
  listed: readonly string[],
): Touched {
  const touched = { service, site, source, listed, addresses: listed }
  if (caller?.team === undefined || listed.length > 0) return touched
  return isOwnList(sources.registry.get(listKey(touched)), authorOf(caller, undefined))
    ? { ...touched, team: caller.team }
    : touched
}

/** Whether a caller is an operator of the platform, who can remove the lists of teams. Its sources, with the role `register`, cannot. */
export function isOperator(caller: Grant | undefined): boolean {
  return caller?.team === undefined && caller?.role !== 'register'
}

/** Whether no administrator stands for the addresses of a caller: neither in person, nor by the networks of its token. */
export function isUnapproved(caller: Grant | undefined): boolean {
  return caller?.networks === undefined && (caller?.role !== 'administer' || caller.team !== undefined)
}

/** Passes a listing to the sources. Throws an ApiError if it is refused as a whole. */
export async function replaceLists(
  server: WithSources,
  caller: Grant | undefined,
  listing: SourceListing,
): Promise<ListingBody> {
  const effect = await server.sources.replace({
    ...listing,
    author: authorOf(caller, listing.author),
    isUnapproved: isUnapproved(caller),
  })
  if ('problem' in effect) throw new ApiError(STATUSES[effect.kind], effect.problem)
  const { added, removed, held, refused } = effect
  return {
    added,
    removed,
    held: held.map(({ endpoint, until }) => ({ endpoint, until: formatTime(until) })),
    refused,
    warnings: [
      ...server.fleet.problems.all.flatMap(({ kind, message }) => (kind === 'sources_not_saved' ? message : [])),
      ...[...listing.lists.keys()]
        .flatMap((service) => [
          ...warnOfIgnored(server, { ...listing, service }),
          ...warnOfOutside(server, { ...listing, service }),
          ...warnOfWeights(server, service),
        ])
        .slice(0, SOURCE_LIMITS.endpoints),
    ],
  }
}

const STATUSES = { invalid: 400, foreign: 403, secret: 403, no_pool: 404, limit: 429 } as const

/** Endpoints of a request, where a plain address stands for weight 1. */
export function givenEndpoints(sent: readonly (string | GivenEndpoint)[]): readonly GivenEndpoint[] {
  return sent.map((endpoint) => (typeof endpoint === 'string' ? { address: endpoint } : endpoint))
}

/** The addresses that a list has on this server, be it only as a last resort. */
export function addressesInList({ sources }: WithSources, key: string): readonly string[] {
  const { listed = [], held = [] } = sources.registry.stateOf(key) ?? {}
  return [...listed, ...held].map(({ address }) => address)
}

/** An address is in a service only once, so a listed one may be ignored. */
function warnOfIgnored(server: WithSources, list: Pick<SourceList, 'service' | 'site' | 'source'>): readonly string[] {
  const listed = server.sources.registry.stateOf(listKey(list))?.listed ?? []
  const weights = new Map(listed.map(({ address, weight = 1 }) => [address, weight]))
  return poolsOf(server, list.service).flatMap(({ siteName, endpoints }) =>
    endpoints.flatMap((holder) => {
      const weight = weights.get(holder.label)
      if (weight === undefined) return []
      const id = `${list.service}/${list.site}/${holder.label}`
      if (siteName !== list.site) return `${id} is ignored: ${ownerOf(holder)} has it at ${siteName}`
      const isOverruled = holder.source !== list.source && holder.weight !== weight
      return isOverruled ? `${id} keeps the weight ${holder.weight}: ${ownerOf(holder)} has it` : []
    }),
  )
}

/** Why an endpoint that was just listed does not have this weight; undefined if it does. */
export function explainWeight(
  { served }: WithSources,
  { service: name, site }: Pick<SourceList, 'service' | 'site'>,
  { address, weight }: { readonly address: string; readonly weight: number },
): string | undefined {
  const service = indexServices(served.current.compiled.configuration.services).get(name)
  // The host of a template gets its service a moment later.
  if (service === undefined) return undefined
  for (const { siteName, endpoints } of service.pools) {
    const holder = endpoints.find(({ label }) => label === address)
    if (holder === undefined) continue
    if (siteName !== site) return `${ownerOf(holder)} has this address at ${siteName}; remove it there first`
    if (holder.weight === weight) return undefined
    return `${ownerOf(holder)} has this endpoint with the weight ${holder.weight}; change the weight there`
  }
  const team = teamOfService(served.current.compiled.configuration, name)
  return team && findOutsideNetworks(team, address)
}

function warnOfOutside(
  { served, sources }: WithSources,
  list: Pick<SourceList, 'service' | 'site' | 'source'>,
): readonly string[] {
  const team = teamOfService(served.current.compiled.configuration, list.service)
  if (team === undefined) return []
  return (sources.registry.stateOf(listKey(list))?.listed ?? []).flatMap(({ address }) => {
    const problem = findOutsideNetworks(team, address)
    return problem === undefined ? [] : `${list.service}/${list.site}/${address} is ignored: ${problem}`
  })
}

function warnOfWeights({ served }: WithSources, name: string): readonly string[] {
  const service = indexServices(served.current.compiled.configuration.services).get(name)
  const found = service && findOrderingWeights(service)
  return found === undefined ? [] : [`${name}: ${found.message}; ${found.hint}`]
}

/** A removed address stays if somebody else has it too. */
function holdersOf(
  server: WithSources,
  { service, site }: Pick<SourceList, 'service' | 'site'>,
  gone: readonly string[],
): readonly Endpoint[] {
  const removed = new Set(gone)
  return poolsOf(server, service)
    .flatMap(({ siteName, endpoints }) => (siteName === site ? endpoints : []))
    .filter(({ label }) => removed.has(label))
}

function poolsOf({ served }: WithSources, service: string): readonly Pool[] {
  return indexServices(served.current.compiled.configuration.services).get(service)?.pools ?? []
}

function ownerOf({ source }: Endpoint): string {
  return source === undefined ? 'the configuration' : `source ${source}`
}
