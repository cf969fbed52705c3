import type { ClientsBody, SiteBody } from '@windrose/api'
import { titlesOf, WEIGHT_WORDS } from '@windrose/api'
import { printCount, printFraction, printList, printWholePercent } from '@windrose/text'

interface Predicted {
  readonly site: string
  readonly sites: readonly SiteBody[]
  readonly clients: ClientsBody
  /** Whether only the service of `clients` is drained at the site. */
  readonly isOneService?: boolean
  /** The share of the site's clients that the drain moves; default: 100. */
  readonly percent?: number
}

/** The site that a drain would fill above its limit, and by what part of it; undefined if all others have room. */
export function overfilled(loads: ClientsBody['loads']): { readonly site: string; readonly over: number } | undefined {
  return loads
    .flatMap(({ site, before, after, limit }) =>
      after !== null && after > (before ?? 0) && after > 1.005 * limit ? { site, over: after / limit - 1 } : [],
    )
    .sort((a, b) => b.over - a.over)[0]
}

/** Describes the effect of a drain on users, the worst first. */
export function drainHeadline({ site, sites, clients, isOneService, percent = 100 }: Predicted): {
  heading: string
  lead: string
} {
  const { service, weighted } = clients
  // A site without recent queries may still be the only one for some networks, so their numbers decide what is shown.
  const { moves, moved, after } = clients
  const part = (ofWeight: number, ofNetworks: number): string =>
    ofWeight > 0 || ofNetworks === 0
      ? `${printFraction(ofWeight)} ${WEIGHT_WORDS[weighted.by]}`
      : `${printFraction(ofNetworks)} ${WEIGHT_WORDS.networks}`
  const titleOf = titlesOf(sites)
  const title = titleOf(site)
  const drained = `${percent < 100 ? `${percent} % of ` : ''}${isOneService ? `${service} at ` : ''}${title}`
  const nameTargets = (all: ClientsBody['moves']): string =>
    printList([...new Set(all.map(({ to }) => (to === null ? 'nowhere' : titleOf(to))))])
  // The service on the map must not speak for the others at the site.
  const present = (clients.services ?? []).filter(
    (one) => shareOf(site, one.weighted.before) > 0 || one.weighted.moved > 0,
  )
  const isOneOfMany = present.some((one) => one.service !== service)
  if (!isOneOfMany && percent === 100 && keepsAllClients(site, clients)) return strandedHeadline(title, [service])
  const moving = present.filter((one) => one.weighted.moved > 0)
  const what = isOneOfMany
    ? `clients of ${printCount(moving.length, 'service')} to ${nameTargets(moving.flatMap((one) => one.weighted.moves))}`
    : `${part(weighted.moved, moved)} to ${nameTargets(weighted.moved > 0 ? weighted.moves : moves)}`
  const staying = present.flatMap((one) => (shareOf(site, one.weighted.after) > 0 ? one.service : []))
  const who = isOneOfMany
    ? `clients of ${printList(staying.length > 0 ? staying : [service])}`
    : part(shareOf(site, weighted.after), shareOf(site, after))
  const why = percent < 100 ? 'it keeps its other clients' : `${who} have no other healthy site and stay there`
  const stay = staying.length > 0 || hasClientsAfter(site, clients) ? `Do not shut ${title} down: ${why}.` : ''
  const full = overfilled(clients.loads)
  if (full !== undefined) {
    return {
      heading: `Draining ${drained} would put ${titleOf(full.site)} ${printWholePercent(full.over)} over its limit.`,
      lead: `A drain would send ${what}. ${stay}`.trim(),
    }
  }
  if (isOneOfMany ? moving.length === 0 : isStill(clients)) {
    return { heading: `Draining ${drained} moves no traffic.`, lead: stay || 'No clients go there now.' }
  }
  return {
    heading: `Draining ${drained} sends ${what}.`,
    lead: stay || 'New connections go elsewhere once cached answers expire. Connected clients stay.',
  }
}

/** Whether the site has clients, and a drain moves none of them. */
export function keepsAllClients(site: string, clients: ClientsBody): boolean {
  return hasClientsAfter(site, clients) && isStill(clients)
}

function hasClientsAfter(site: string, { after, weighted }: ClientsBody): boolean {
  return shareOf(site, after) > 0 || shareOf(site, weighted.after) > 0
}

function isStill({ moved, weighted }: ClientsBody): boolean {
  return moved === 0 && weighted.moved === 0
}

function shareOf(site: string, shares: ClientsBody['after']): number {
  return shares.find((one) => one.site === site)?.share ?? 0
}

/** Warns that a drained site keeps the traffic of some services. */
export function strandedHeadline(title: string, services: readonly string[]): { heading: string; lead: string } {
  return {
    heading: `Do not shut ${title} down: ${printList(services)} ${services.length === 1 ? 'has' : 'have'} no other healthy site.`,
    lead: 'A drained site keeps getting the traffic that has nowhere else to go.',
  }
}
