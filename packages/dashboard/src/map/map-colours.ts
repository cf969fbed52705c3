import type { ClientsBody, StatusBody } from '@windrose/api'
import { isSiteDown, presentExtent } from '@windrose/messages'
import { formatList } from '@windrose/text'
import { movedCountries } from './countries.ts'

type Moment = 'before' | 'after'

/** The sites that clients of the map's service get, although they are down for it. */
export function findDeadSites(
  { sites, incidents }: Pick<StatusBody, 'sites' | 'incidents'>,
  clients: ClientsBody | undefined,
): readonly string[] {
  if (clients === undefined) return []
  const down = new Set([
    ...sites.filter(isSiteDown).map(({ name }) => name),
    ...incidents.filter((incident) => presentExtent(incident).down.includes(clients.service)).map(({ site }) => site),
  ])
  return sitesAt(clients, 'after').filter((site) => down.has(site))
}

/** Says what the colours on the map mean. It is empty if the map has none. */
export function describeColours(clients: ClientsBody | undefined, moment: Moment, dead: readonly string[]): string {
  if (clients === undefined) return 'Loading the map …'
  const sentences = [
    dead.length > 0 && `Hatched: clients get ${formatList(dead)}, where ${clients.service} is down.`,
    sitesAt(clients, moment).length > dead.length &&
      (movedCountries(clients).length > 0
        ? 'Strong colours: rerouted clients. Pale: unchanged.'
        : 'Each country or region has the colour of the site that serves it.'),
  ]
  return sentences.filter(Boolean).join(' ')
}

/** Says why the whole map is grey; undefined if it has a colour. */
export function explainGrey(clients: ClientsBody, moment: Moment): string | undefined {
  if (sitesAt(clients, moment).length > 0) return undefined
  const family = clients.type === 'A' ? 'IPv4' : 'IPv6'
  if (clients.before.length === 0) return `The map is grey because the geo database has no ${family} networks.`
  return `The map is grey because no client gets an ${family} address of ${clients.service}.`
}

function sitesAt(clients: ClientsBody, moment: Moment): readonly string[] {
  return clients[moment].flatMap(({ site }) => site ?? [])
}
