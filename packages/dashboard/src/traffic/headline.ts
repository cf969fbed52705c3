import type { TrafficBody } from '@windrose/api'
import { trafficWords } from '@windrose/api'
import { printPercent } from '@windrose/text'

/** The heading and the lead of the view. `titleOf` names a site. */
export function trafficHeadline(
  traffic: TrafficBody,
  titleOf: (site: string) => string,
): { readonly heading: string; readonly lead: string } {
  const heading = `${trafficWords(traffic)}.`
  if (traffic.queries === 0) return { heading, lead: 'Queries appear here within seconds, from every server.' }
  const sites = traffic.series.sites
    .map(({ site, answers }) => ({ site, sum: answers.reduce<number>((sum, rate) => sum + (rate ?? 0), 0) }))
    .sort((a, b) => b.sum - a.sum)
  const failed = traffic.rcodes.find(({ key }) => key === 'SERVFAIL')?.queries ?? 0
  const sentences = [
    sites[0] === undefined
      ? 'No answer was steered to a site.'
      : `${titleOf(sites[0].site)} got the most steered answers.`,
    failed === 0
      ? 'No query failed with SERVFAIL.'
      : `${printPercent(failed / traffic.queries)} of queries failed with SERVFAIL.`,
  ]
  return { heading, lead: sentences.join(' ') }
}
