import type { StatusBody } from '@windrose/api'
import { countWords, listWords } from '@windrose/api'

/** Says whether all live servers give the same answers. */
export function fleetHeadline({ servers, agents, stores }: Pick<StatusBody, 'servers' | 'agents' | 'stores'>): {
  heading: string
  lead: string
} {
  const namesOf = (alike: boolean | null): string[] =>
    servers.flatMap(({ vantage, name, answersAlike }) => (answersAlike === alike ? `${vantage}/${name}` : []))
  const [different, silent] = [namesOf(false), namesOf(null)]
  const lead =
    stores.length === 0
      ? 'It checks the endpoints by itself, and shares nothing.'
      : [
          ...(different.length > 0 && silent.length > 0 ? [describeSilent(silent)] : []),
          `They share ${countOf(stores, ({ up }) => up, 'store')} with ${countOf(agents, ({ state }) => state !== 'silent', 'agent')}.`,
        ].join(' ')
  if (different.length > 0) {
    const [own, ...others] = servers
    const isConfigured = others.some(
      ({ answersAlike, revision }) => answersAlike === false && revision !== own!.revision,
    )
    const verb = isConfigured ? (different.length === 1 ? 'has' : 'have') : different.length === 1 ? 'sees' : 'see'
    const what = isConfigured ? 'another configuration' : 'other endpoints up'
    return { heading: `${listWords(different)} ${verb} ${what} than this server.`, lead }
  }
  if (silent.length > 0) {
    return { heading: `Not known: ${describeSilent(silent)}`, lead }
  }
  if (servers.length === 1) return { heading: 'This server knows no other server.', lead }
  return { heading: `All ${servers.length} servers give the same answers.`, lead }
}

function describeSilent(names: readonly string[]): string {
  return `${listWords(names)} ${names.length === 1 ? 'is' : 'are'} silent.`
}

/** `2 stores`, or `1 of 2 stores` if one does not work. */
function countOf<T>(all: readonly T[], works: (one: T) => boolean, what: string): string {
  const working = all.filter(works).length
  return `${working < all.length ? `${working} of ` : ''}${countWords(all.length, what)}`
}
