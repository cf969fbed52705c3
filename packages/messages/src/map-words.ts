import type { ExplainedDecisionBody } from '@windrose/api'
import { formatList } from '@windrose/text'
/** Splits a text, such as the attribution of a database, into its HTTPS links and the words between them. */
export function splitLinks(text: string): readonly { readonly text: string; readonly isLink: boolean }[] {
  return text.split(/(https:\/\/[\w./-]*[\w/])/).map((part, index) => ({ text: part, isLink: index % 2 === 1 }))
}

type ClientClass = NonNullable<ExplainedDecisionBody['clientClass']>

/** Formats a route along cables: `10,012 km via Tokyo and Los Angeles`. */
export function formatRoute({ km, via }: NonNullable<ClientClass['routes']>[number]): string {
  const hubs = formatList(via, via.length)
  return `${km.toLocaleString('en-US')} km${hubs === '' ? '' : ` via ${hubs}`}`
}

/** Formats an entry of the learnt map: `AS4134 in CN: fnc is 78 ms faster than sin, by 212 networks`. */
export function formatLearntEntry({
  group,
  site,
  nearest,
  fasterMs,
  votes,
}: NonNullable<ClientClass['learnt']>): string {
  return `${group.replace(/^(AS\d+)\//, '$1 in ')}: ${site} is ${fasterMs} ms faster than ${nearest}, by ${votes} networks`
}
