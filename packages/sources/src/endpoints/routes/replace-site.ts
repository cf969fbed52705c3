import type { ListingBody, ParsedInput } from '@windrose/api'
import type { Grant } from '@windrose/config'
import { ApiError, authorOf, findExcess, formatOwner, refuseExcess } from '@windrose/core'
import { formatAddress, readAddress } from '@windrose/ip'
import { findSecretLeak } from '@windrose/snapshot'
import { approveAddresses } from '../approve-addresses.ts'
import { isOwnList, listsAtSite } from '../list-owners.ts'
import { hasEndpoints } from '../lists/list-state.ts'
import { latestReport, type SiteSource } from '../lists/site-report.ts'
import { listKey, SOURCE_LIMITS } from '../lists/source-list.ts'
import { findUnconnectable, type GivenEndpoint } from '../read-endpoints.ts'
import { formatSource } from '../source-failures.ts'
import type { WithSources } from '../source-writer.ts'
import { serviceOfHost } from '../template-hosts.ts'
import {
  addressesInList,
  givenEndpoints,
  isOperator,
  isUnapproved,
  replaceLists,
  touchedByList,
} from './replace-lists.ts'

type SiteRequest = ParsedInput<'PUT /api/v1/sites/{site}/sources/{source}'>
type Entry = SiteRequest['lists'][number]

/** Replaces all lists of a source at a site. A refused entry keeps the last list of its service, and does not stop the others. */
export async function replaceSite(
  server: WithSources,
  caller: Grant | undefined,
  { site, source, author, lists: sent, staleAfter: staleAfterMs, force: isForced }: SiteRequest,
): Promise<ListingBody> {
  const from = { site, source, author: authorOf(caller, author) }
  admitSource(server, caller, from)
  const { configuration } = server.served.current.compiled
  const entries = sent.filter((entry) => !awaitsFirstAddress(server, from, entry))
  const problems = new Map<Entry, string>()
  const byService = groupByService(server, entries, problems)
  const refuse = (service: string, problem: string): void => {
    for (const entry of byService.get(service) ?? []) if (!problems.has(entry)) problems.set(entry, problem)
  }
  const lists = new Map<string, readonly GivenEndpoint[]>()
  const leftOut = new Map<string, RefusedAddresses>()
  const configured = server.served.configured.configuration
  const isApproved = approveAddresses(configured, server.sources.registry, {
    ...from,
    isUnapproved: isUnapproved(caller),
  })
  for (const [service, own] of byService) {
    const excessOf = (listed: readonly string[]): string | undefined =>
      findExcess(configuration, caller, touchedByList(server, caller, { service, site, source }, listed))
    const leakOf = (text: string): string | undefined => {
      const octets = readAddress(text)
      const address = octets && formatAddress(octets)
      if (address === undefined || isApproved(service, address)) return undefined
      return findSecretLeak(configured, { service, source, address, isUnapproved: true })
    }
    const { endpoints, refused } = sortOutAddresses(
      (address) => excessOf([address]) ?? findUnconnectable(address) ?? leakOf(address),
      own,
    )
    const excess = excessOf(endpoints.map(({ address }) => address))
    if (excess === undefined) {
      lists.set(service, endpoints)
      if (refused.length > 0) leftOut.set(service, refused)
    } else refuse(service, excess)
  }
  const services = new Map([...byService].flatMap(([service, own]) => own.map((entry) => [entry, service])))
  const refused = new Map(problems.entries().map(([entry, problem]) => [services.get(entry) ?? entry.host!, problem]))
  const isAddressless = (own: readonly Entry[]): boolean =>
    own.some(({ lacksAddress }) => lacksAddress) && own.every(({ endpoints }) => endpoints.length === 0)
  const body = await replaceLists(server, caller, {
    site,
    source,
    author,
    lists,
    isWhole: true,
    refused,
    leftOut,
    addressless: new Set([...byService].flatMap(([service, own]) => (isAddressless(own) ? service : []))),
    isAllowed: () => findBeyondToken(server, caller, from) === undefined,
    staleAfterMs,
    isForced,
  })
  for (const { service, problem } of body.refused) {
    refuse(service!, problem)
    leftOut.delete(service!)
  }
  const refusedAddresses = [...leftOut.values()].flat()
  const warnings = new Set(refusedAddresses.map(({ address, problem }) => `${address} is refused: ${problem}`))
  return {
    ...body,
    refused: [...problems].map(([entry, problem]) => ({ ...nameOf(entry), problem })),
    ...(refusedAddresses.length > 0 && { refusedAddresses }),
    warnings: [...body.warnings, ...[...warnings].slice(0, SOURCE_LIMITS.endpoints)],
  }
}

function nameOf({ service, host }: Entry): Pick<Entry, 'service' | 'host'> {
  return service === undefined ? { host: host! } : { service }
}

/** A host that has not served yet loses nothing with its address. Such an entry is left out, so it is not refused either. */
function awaitsFirstAddress(server: WithSources, { site, source }: SiteSource, entry: Entry): boolean {
  if (!entry.lacksAddress || entry.endpoints.length > 0) return false
  const found = entry.service === undefined ? serviceOfHost(server, entry.host!) : { service: entry.service }
  if ('problem' in found) return true
  const state = server.sources.registry.stateOf(listKey({ service: found.service, site, source }))
  return state === undefined || state.list.isStarting || !(hasEndpoints(state) || state.list.lacksAddress)
}

type RefusedAddresses = NonNullable<ListingBody['refusedAddresses']>

/**
 * Leaves out the addresses of a service that would be refused: some clouds report a private address beside the public one. If that
 * would leave none, or the list is too long, it stays whole, so that it is refused and the last one is kept.
 */
function sortOutAddresses(
  problemOf: (address: string) => string | undefined,
  entries: readonly Entry[],
): { readonly endpoints: readonly GivenEndpoint[]; readonly refused: RefusedAddresses } {
  const whole = { endpoints: entries.flatMap((entry) => givenEndpoints(entry.endpoints)), refused: [] }
  if (whole.endpoints.length <= 1 || whole.endpoints.length > SOURCE_LIMITS.endpoints) return whole
  const refused = entries.flatMap((entry) =>
    givenEndpoints(entry.endpoints).flatMap(({ address }) => {
      const problem = problemOf(address)
      return problem === undefined ? [] : { ...nameOf(entry), address, problem }
    }),
  )
  const addresses = new Set(refused.map(({ address }) => address))
  const endpoints = whole.endpoints.filter(({ address }) => !addresses.has(address))
  return endpoints.length === 0 ? whole : { endpoints, refused }
}

/** Removes all endpoints of a source at a site, at once. Sources of other owners with the same name stay. */
export async function retireSiteSource(
  server: WithSources,
  caller: Grant | undefined,
  asked: Pick<SiteRequest, 'site' | 'source' | 'author'>,
): Promise<ListingBody> {
  const named = { ...asked, author: authorOf(caller, asked.author) }
  const ofTeam = isOperator(caller) ? findSoleTeamSource(server, named) : undefined
  const from = ofTeam ?? named
  admitSource(server, caller, from)
  const { own, foreign } = listsAtSite(server.sources.registry, from)
  const isConfigured = server.served.current.compiled.configuration.sites.some(({ name }) => name === asked.site)
  // The lists of a site that has left the configuration can only be emptied by name.
  const isWhole = isConfigured || !server.sources.registry.lists.some(({ site }) => site === asked.site)
  const isAllowed = (): boolean => findBeyondToken(server, caller, from) === undefined
  const lists = new Map(own.map(({ service }) => [service, []]))
  const body = await replaceLists(server, caller, {
    ...asked,
    lists,
    isForced: true,
    isAllowed,
    ...(ofTeam === undefined ? { isWhole } : { isOfAnyOwner: true }),
  })
  const kept = foreign
    .slice(0, SOURCE_LIMITS.endpoints)
    .map((list) => `${formatSource(listKey(list))} stays: it belongs to ${formatOwner(list)}`)
  return { ...body, warnings: [...body.warnings, ...kept] }
}

/**
 * The source of a team, if the name can mean no other. A source of the platform that has been retired still has its report, so a
 * repeated request does not go on to the team's.
 */
function findSoleTeamSource({ sources: { registry } }: WithSources, named: SiteSource): SiteSource | undefined {
  const { own, foreign } = listsAtSite(registry, named)
  if (own.length > 0 || latestReport(registry, named) !== undefined) return undefined
  return foreign.every((list) => isOwnList(foreign[0], list.author)) ? foreign[0] : undefined
}

/** The request may empty each list that its owner's source has at the site, so the token must be allowed to. */
function admitSource(server: WithSources, caller: Grant | undefined, from: SiteSource): void {
  refuseExcess(server.served.current.compiled.configuration, caller, { site: from.site, source: from.source })
  const excess = findBeyondToken(server, caller, from)
  if (excess !== undefined) throw new ApiError(403, excess)
}

function findBeyondToken(server: WithSources, caller: Grant | undefined, from: SiteSource): string | undefined {
  const { configuration } = server.served.current.compiled
  return listsAtSite(server.sources.registry, from)
    .own.map((list) => ({
      ...touchedByList(server, caller, list, []),
      addresses: addressesInList(server, listKey(list)),
    }))
    .map((touched) => findExcess(configuration, caller, touched))
    .find((excess) => excess !== undefined)
}

/** Several host names may lead to one service. Those that lead to none are added to `problems`. */
function groupByService(
  server: WithSources,
  entries: readonly Entry[],
  problems: Map<Entry, string>,
): ReadonlyMap<string, readonly Entry[]> {
  const byService = new Map<string, Entry[]>()
  for (const entry of entries) {
    const found = entry.service === undefined ? serviceOfHost(server, entry.host!) : { service: entry.service }
    if ('problem' in found) problems.set(entry, found.problem)
    else if (byService.has(found.service)) byService.get(found.service)!.push(entry)
    else byService.set(found.service, [entry])
  }
  return byService
}
