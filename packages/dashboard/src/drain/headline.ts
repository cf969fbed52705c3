import type { ClientsBody, SiteBody } from '@windrose/api'
import { listWords, partWords, titlesOf, WEIGHT_WORDS } from '@windrose/api'

interface Foreseen {
  readonly site: string
  readonly sites: readonly SiteBody[]
  readonly clients: ClientsBody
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
export function drainHeadline({ site, sites, clients }: Foreseen): { heading: string; lead: string } {
  const { service, weighted } = clients
  // A site without recent queries may still be the only one for some networks, so their numbers decide what is said.
  const { moves, moved, after } = clients
  const part = (ofWeight: number, ofNetworks: number): string =>
    ofWeight > 0 || ofNetworks === 0
      ? `${partWords(ofWeight)} ${WEIGHT_WORDS[weighted.by]}`
      : `${partWords(ofNetworks)} ${WEIGHT_WORDS.networks}`
  const titleOf = titlesOf(sites)
  const title = titleOf(site)
  const staying = (shares: ClientsBody['after']): number => shares.find((one) => one.site === site)?.share ?? 0
  const left = Math.max(staying(after), staying(weighted.after))
  const isStill = moved === 0 && weighted.moved === 0
  if (left > 0 && isStill) {
    return {
      heading: `Draining ${title} moves nobody: its clients of ${service} have no other healthy site.`,
      lead: 'A drained site is still answered while nothing else is up. Do not switch it off.',
    }
  }
  const shown = weighted.moved > 0 ? weighted.moves : moves
  const targets = listWords([...new Set(shown.map(({ to }) => (to === null ? 'nowhere' : titleOf(to))))])
  const what = `${part(weighted.moved, moved)} to ${targets}`
  const stay = `Do not switch ${title} off: ${part(staying(weighted.after), staying(after))} stay there, without another healthy site.`
  const full = overfilled(clients.loads)
  if (full !== undefined) {
    return {
      heading: `Not now: without ${title}, ${titleOf(full.site)} would be ${Math.round(full.over * 100)} % over its limit.`,
      lead: shown.some(({ to }) => to === full.site)
        ? `A drain would send ${what}.${left > 0 ? ` ${stay}` : ''}`
        : `Not the clients of ${service}, but those of other services go there.`,
    }
  }
  if (isStill) return { heading: `Draining ${title} moves nobody.`, lead: `No clients of ${service} go there now.` }
  return {
    heading: `Draining ${title} sends ${what}.`,
    lead: left > 0 ? stay : 'Nobody gets errors if the site works until cached answers have expired.',
  }
}
