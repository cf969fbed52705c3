import type { IncidentBody } from '@windrose/api'
import { formatFirst, formatRoughDuration, formatWholePercent } from '@windrose/text'
import { movedShare } from './incident-course.ts'
import { formatExtent, presentExtent } from './incident-extent.ts'
import { WEIGHT_WORDS } from './traffic-words.ts'

/**
 * Formats an incident as `site fra is down for web, api: timeout; 25 % of the recent queries of web go to iad, sin`, or says how it ended.
 * Sites have their names unless `titleOf` gives them others.
 */
export function formatIncident(incident: IncidentBody, titleOf: (site: string) => string = (site) => site): string {
  const { reason, firstFailureAt, upAt } = incident
  const site = `${titleOf(incident.site)}${incident.isContradicted ? ' (contradicted by the majority)' : ''}`
  if (upAt !== null) {
    return `site ${site} ${formatIncidentEnd(incident)}, after ${formatRoughDuration(Date.parse(upAt) - Date.parse(firstFailureAt))}`
  }
  const moves = ongoingServices(incident).flatMap((hurt) => {
    const move = moveOf(hurt)
    if (move === undefined) return []
    const { answered, refused } = Object.groupBy(move.moved, ({ to }) => (to === null ? 'refused' : 'answered'))
    const part = (some: typeof move.moved): string =>
      `${formatWholePercent(movedShare(some))} of the ${WEIGHT_WORDS[move.by]} of ${hurt.service}`
    const sent = answered && `${part(answered)} go to ${answered.map(({ to }) => titleOf(to!)).join(', ')}`
    return [sent, refused && `${part(refused)} get no answer`].filter((text) => text !== undefined)
  })
  return `site ${site} ${formatExtent(presentExtent(incident), 'is', listNames)}: ${[reason, ...moves.slice(0, MOVES)].join('; ')}`
}

/** The services of an incident, without those that have recovered before the others. */
export function ongoingServices({ services }: Pick<IncidentBody, 'services'>): IncidentBody['services'] {
  return services.filter(({ now }) => now !== 'over')
}

/** How an incident ended for each service: `is up again for web, and has no endpoints left for api`. */
export function formatIncidentEnd({ services, isEndUnknown }: IncidentBody): string {
  if (isEndUnknown) return 'was still down at the end of the record'
  const parts = Object.entries(ENDS).flatMap(([end, words]) => {
    const some = services.filter(({ endedAs = 'up' }) => endedAs === end)
    return some.length === 0 ? [] : `${words} ${listNames(some.map(({ service }) => service))}`
  })
  return parts.join(', and ')
}

const ENDS = {
  up: 'is up again for',
  forced: 'was forced up for',
  emptied: 'has no endpoints left for',
  removed: 'was removed from the configuration of',
} as const

function listNames(services: readonly string[]): string {
  return formatFirst(services, NAMED)
}

const NAMED = 5
const MOVES = 3

/** The clients that one service of an incident sends elsewhere. */
interface IncidentMove extends NonNullable<IncidentBody['services'][number]['weighted']> {
  readonly service: string
  readonly share: number
}

/** Undefined until it is computed. */
function moveOf({ service, weighted }: IncidentBody['services'][number]): IncidentMove | undefined {
  return weighted && { ...weighted, service, share: movedShare(weighted.moved) }
}

/**
 * The move of the service that loses most queries, so that a small service does not speak for all. Without queries, the largest
 * share. A service that has lost several sites moves the clients of all. Undefined until one is computed.
 */
export function largestMove(...incidents: readonly Pick<IncidentBody, 'services'>[]): IncidentMove | undefined {
  const moves = new Map<string, IncidentMove>()
  for (const move of incidents.flatMap(ongoingServices).flatMap((service) => moveOf(service) ?? [])) {
    const key = `${move.by} ${move.service}`
    const moved = [...(moves.get(key)?.moved ?? []), ...move.moved]
    moves.set(key, { ...move, moved, share: Math.min(1, movedShare(moved)) })
  }
  const queriesOf = ({ by, units, share }: IncidentMove): number => (by === 'queries' ? units * share : 0)
  return [...moves.values()].sort((a, b) => queriesOf(b) - queriesOf(a) || b.share - a.share)[0]
}
