import type { ClientsBody, PreviewBody, SiteBody } from '@windrose/api'
import { titlesOf, WEIGHT_WORDS } from '@windrose/api'
import { printFraction, printList, printWholePercent } from '@windrose/text'

interface Predicted {
  readonly site: string
  readonly sites: readonly SiteBody[]
  readonly clients: ClientsBody
  /** Whether only the service of `clients` is drained at the site. */
  readonly isOneService?: boolean
  /** What the drain affects, in all services. */
  readonly preview: Pick<PreviewBody, 'affected'>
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
export function drainHeadline({ site, sites, clients, isOneService, preview }: Predicted): {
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
  const drained = isOneService ? `${service} at ${title}` : title
  // The numbers are those of one service, but a drain of the site affects all.
  const isOneOfMany = preview.affected.services.length > 1
  if (keepsAllClients(site, clients)) return strandedHeadline(title, [service])
  const isStaying = hasClientsAfter(site, clients)
  const shown = weighted.moved > 0 ? weighted.moves : moves
  const targets = printList([...new Set(shown.map(({ to }) => (to === null ? 'nowhere' : titleOf(to))))])
  const what = `${part(weighted.moved, moved)}${isOneOfMany ? ` of ${service}` : ''} to ${targets}`
  const stay = `Do not shut ${title} down: ${part(shareOf(site, weighted.after), shareOf(site, after))} have no other healthy site and stay there.`
  const full = overfilled(clients.loads)
  if (full !== undefined) {
    return {
      heading: `Draining ${drained} would put ${titleOf(full.site)} ${printWholePercent(full.over)} over its limit.`,
      lead: shown.some(({ to }) => to === full.site)
        ? `A drain would send ${what}.${isStaying ? ` ${stay}` : ''}`
        : `The extra load comes from services other than ${service}.`,
    }
  }
  if (isStill(clients)) {
    const lead = `No clients of ${service} go there now.${isOneOfMany ? ' Other services may still move.' : ''}`
    return { heading: `Draining ${drained} moves no ${isOneOfMany ? `${service} ` : ''}traffic.`, lead }
  }
  return {
    heading: `Draining ${drained} sends ${what}.`,
    lead: isStaying ? stay : 'Users get no errors if the site keeps running until cached answers expire.',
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
