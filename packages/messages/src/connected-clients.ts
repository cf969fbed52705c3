import type { StatusBody } from '@windrose/api'
import { formatList } from '@windrose/text'

/**
 * The warning about sites, by their titles, that DNS has moved away from and that respond with errors (A4). Probes are never
 * relayed, so windrose cannot know whether a site has the remedy.
 */
export function formatConnectedClients(titles: readonly string[]): string {
  const [verb, proxy] = titles.length === 1 ? ['responds', 'its proxy relays'] : ['respond', 'their proxies relay']
  return `${formatList(titles)} still ${verb} with errors, so connected clients stay there unless ${proxy} them: see docs/connected-clients.md.`
}

/** The warning of `formatConnectedClients` for a whole status; undefined if it has no such site. */
export function connectedClientsIn({ sites }: Pick<StatusBody, 'sites'>): string | undefined {
  const titles = sites.flatMap(({ title, respondsWithErrors }) => (respondsWithErrors ? title : []))
  return titles.length === 0 ? undefined : formatConnectedClients(titles)
}
