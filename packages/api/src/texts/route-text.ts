import { printList } from '@windrose/text'
import type { ExplainedDecisionBody } from '../routes/explanation.ts'

type ClientClass = NonNullable<ExplainedDecisionBody['clientClass']>

/** `10,012 km via Tokyo and Los Angeles` */
export function routeText({ km, via }: NonNullable<ClientClass['routes']>[number]): string {
  const hubs = printList(via, via.length)
  return `${km.toLocaleString('en-US')} km${hubs === '' ? '' : ` via ${hubs}`}`
}

/** `AS4134 in CN: fnc is 78 ms faster than sin, by 212 networks` */
export function learntText({ group, site, nearest, fasterMs, votes }: NonNullable<ClientClass['learnt']>): string {
  return `${group.replace(/^(AS\d+)\//, '$1 in ')}: ${site} is ${fasterMs} ms faster than ${nearest}, by ${votes} networks`
}
