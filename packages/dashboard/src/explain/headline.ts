import type { DecisionBody, ExplanationBody } from '@windrose/api'
import { clock } from '@windrose/api'
import { printList } from '@windrose/text'
import { nameCountry } from '../map/countries.ts'

/** Summarizes an explanation: where the client goes, and for how long. `whoGets` begins the heading about the present. */
export function explanationHeadline(
  { names, response, place, past }: ExplanationBody,
  titleOf: (site: string) => string,
  whoGets = 'This client gets',
): { heading: string; lead: string } {
  const last = names.findLast(({ decision }) => decision !== undefined)
  const { decision, clientClass, service } = last ?? {}
  if (decision === undefined) {
    return { heading: `This name is not steered: ${response.rcode}.`, lead: 'All clients get the same answer.' }
  }
  const sites = sitesOf(decision)
  const [first = ''] = clientClass?.sites ?? []
  const leftOut = sites.includes(first)
    ? undefined
    : decision.leftOut.find(({ endpoint }) => siteOf(endpoint) === first)
  const reason = leftOut?.reason ?? ''
  const state = shownState(leftOut?.state)
  const why =
    reason === '' ? '' : state ? `, because ${titleOf(first)} is ${state}` : `. Nearest is ${titleOf(first)}: ${reason}`
  const where = place?.country === undefined ? '' : ` The client is located in ${nameCountry(place.country)}.`
  const what = `${printList(sites.map(titleOf)) || 'no address'}${why}.`
  if (past !== undefined) {
    const lead = `Service ${service}, TTL ${decision.ttl} s.${where}`
    return { heading: `At ${clock(past.at)} this client got ${what}`, lead }
  }
  return {
    heading: `${whoGets} ${what}`,
    lead: `Service ${service}, TTL ${decision.ttl} s.${where}`,
  }
}

/** The sites that a decision answers with. */
export function sitesOf({ variants }: Pick<DecisionBody, 'variants'>): readonly string[] {
  return [...new Set(variants.flatMap(({ endpoints }) => endpoints.map(siteOf)))]
}

/** `down` or `drained` if that is why no endpoint of a site is answered, otherwise empty. */
export function stateOf({ variants, leftOut }: DecisionBody, site: string): string {
  const atSite = leftOut.filter(({ endpoint }) => siteOf(endpoint) === site)
  const [state = '', ...others] = new Set(atSite.map((one) => shownState(one.state)))
  return others.length > 0 || sitesOf({ variants }).includes(site) ? '' : state
}

/** An endpoint that is forced down may work, so its site is not called down. */
function shownState(state: DecisionBody['leftOut'][number]['state']): string {
  return state === 'down' || state === 'drained' ? state : ''
}

function siteOf(endpoint: string): string {
  return endpoint.split('/')[1] ?? ''
}
