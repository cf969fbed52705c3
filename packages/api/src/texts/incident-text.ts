import { printFirst, printRoughDuration, printWholePercent } from '@windrose/text'
import type { IncidentBody } from '../routes/incidents.ts'
import { WEIGHT_WORDS } from './traffic-words.ts'

/**
 * `site fra is down for web, api: timeout; 25 % of the recent queries of web go to iad, sin`, or how that ended. Sites have their
 * names unless `titleOf` gives them others.
 */
export function incidentText(incident: IncidentBody, titleOf: (site: string) => string = (site) => site): string {
  const { services, reason, firstFailureAt, upAt } = incident
  const site = titleOf(incident.site)
  if (upAt !== null) {
    return `site ${site} ${incidentEnd(incident)}, after ${printRoughDuration(Date.parse(upAt) - Date.parse(firstFailureAt))}`
  }
  const moves = services.flatMap((one) => {
    const move = moveOf(one)
    if (move === undefined || move.moved.length === 0) return []
    const sites = move.moved.flatMap(({ to }) => to ?? []).map(titleOf)
    const go = sites.length > 0 ? `go to ${sites.join(', ')}` : 'get no answer'
    return [`${printWholePercent(move.share)} of the ${WEIGHT_WORDS[move.by]} of ${one.service} ${go}`]
  })
  return `site ${site} is down for ${namesOf(services)}: ${[reason, ...moves].join('; ')}`
}

/** How an incident ended for each service: `is up again for web, and has no endpoints left for api`. */
export function incidentEnd({ services, isRemoved }: IncidentBody): string {
  const parts = Object.entries(ENDS).flatMap(([end, words]) => {
    // Earlier releases record only `isRemoved`.
    const some = services.filter(({ endedAs = isRemoved ? 'removed' : 'up' }) => endedAs === end)
    return some.length === 0 ? [] : `${words} ${namesOf(some)}`
  })
  return parts.join(', and ')
}

const ENDS = {
  up: 'is up again for',
  forced: 'was forced up for',
  emptied: 'has no endpoints left for',
  removed: 'was removed from the configuration of',
} as const

function namesOf(services: IncidentBody['services']): string {
  return printFirst(
    services.map(({ service }) => service),
    NAMED,
  )
}

const NAMED = 5

/** The clients that one service of an incident sends elsewhere. */
interface IncidentMove extends NonNullable<IncidentBody['services'][number]['weighted']> {
  readonly share: number
}

/**
 * Undefined until it is computed. Incidents that release b7b9a8c8 recorded lack `weighted`; the fallback to networks can go when
 * upgrades from that release end.
 */
export function moveOf({ moved, weighted }: IncidentBody['services'][number]): IncidentMove | undefined {
  const known = weighted ?? (moved === null ? undefined : { by: 'networks' as const, units: 0, moved })
  return known && { ...known, share: known.moved.reduce((sum, { share }) => sum + share, 0) }
}

/**
 * The move of the service that loses most queries, so that a small service does not speak for all. Without queries, the largest
 * share. Undefined until one is computed.
 */
export function largestMove(...incidents: readonly Pick<IncidentBody, 'services'>[]): IncidentMove | undefined {
  const moves = incidents.flatMap(({ services }) => services.flatMap((service) => moveOf(service) ?? []))
  const queriesOf = ({ by, units, share }: IncidentMove): number => (by === 'queries' ? units * share : 0)
  return moves.sort((a, b) => queriesOf(b) - queriesOf(a) || b.share - a.share)[0]
}
