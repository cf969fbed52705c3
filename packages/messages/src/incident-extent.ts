import type { IncidentBody, SiteBody, StatusBody } from '@windrose/api'
import { formatList } from '@windrose/text'

/** The services that an incident concerns at one time. Every text about a failed site takes its claim from here. */
export interface IncidentExtent {
  /** Services that have no endpoint up at the site. */
  readonly down: readonly string[]
  /** Services that have endpoints up there, but too few. The site may still serve them, such as behind a fence. */
  readonly partial: readonly string[]
  /** A service in `partial` that is also here has enough endpoints up, but they are unreliable. */
  readonly unreliable?: ReadonlySet<string>
  /** Services that pass their checks there now, but have failed repeatedly. They are in neither of the first two lists. */
  readonly flapping?: readonly string[]
}

/** The services of an ongoing incident that have not recovered. */
export function presentExtent({ services }: Pick<IncidentBody, 'services'>): IncidentExtent {
  const left = services.filter(({ now }) => now !== 'over')
  const extent = { down: [] as string[], partial: [] as string[] }
  const flapping: string[] = []
  // If all have recovered and the incident goes on, their health is unknown.
  for (const { service, now, partialUntil, isFlapping } of left.length > 0 ? left : services) {
    if (isFlapping) flapping.push(service)
    else extent[now === 'partial' || partialUntil === null ? 'partial' : 'down'].push(service)
  }
  return { ...extent, ...findUnreliable(services), ...(flapping.length > 0 && { flapping }) }
}

function findUnreliable(services: IncidentBody['services']): Pick<IncidentExtent, 'unreliable'> {
  const unreliable = new Set(services.flatMap(({ service, isUnreliable }) => (isUnreliable ? service : [])))
  return unreliable.size === 0 ? {} : { unreliable }
}

/** The services that failed at one time. */
export interface IncidentStage extends IncidentExtent {
  readonly at: string
}

/** The start of an incident, and each time that it got worse, oldest first. The reason of the incident is that of the first. */
export function stagesOf({ services, downAt }: IncidentBody): readonly [IncidentStage, ...IncidentStage[]] {
  const stages = new Map([[downAt, { at: downAt, down: [] as string[], partial: [] as string[] }]])
  const add = (at: string, state: 'down' | 'partial', service: string): void => {
    if (!stages.has(at)) stages.set(at, { at, down: [], partial: [] })
    stages.get(at)![state].push(service)
  }
  for (const { service, joinedAt = downAt, partialUntil } of services) {
    add(joinedAt, partialUntil === undefined ? 'down' : 'partial', service)
    if (partialUntil != null) add(partialUntil, 'down', service)
  }
  const unreliable = findUnreliable(services)
  const [first, ...later] = [...stages.values()].map((stage) => ({ ...stage, ...unreliable }))
  return [first!, ...later.sort((a, b) => a.at.localeCompare(b.at))]
}

const VERBS = {
  is: {
    down: 'is down',
    partial: 'has too few healthy endpoints',
    unreliable: 'is unreliable',
    flapping: 'is flapping',
  },
  are: {
    down: 'are down',
    partial: 'have too few healthy endpoints',
    unreliable: 'are unreliable',
    flapping: 'are flapping',
  },
  went: {
    down: 'went down',
    partial: 'had too few healthy endpoints',
    unreliable: 'became unreliable',
    flapping: 'flapped',
  },
} as const

/** Formats what follows the name of a site: `is down for web, and has too few healthy endpoints for api`. */
export function formatExtent(
  { down, partial, unreliable = new Set(), flapping = [] }: IncidentExtent,
  verb: keyof typeof VERBS = 'is',
  list: (services: readonly string[]) => string = formatList,
): string {
  const extent = {
    down,
    partial: partial.filter((service) => !unreliable.has(service)),
    unreliable: partial.filter((service) => unreliable.has(service)),
    flapping,
  }
  return (['down', 'partial', 'unreliable', 'flapping'] as const)
    .flatMap((state) => (extent[state].length === 0 ? [] : `${VERBS[verb][state]} for ${list(extent[state])}`))
    .join(', and ')
}

/** Formats a stage as `went down for web`, or as `went down` if the site is lost and all of it failed at once. */
export function formatStage(stage: IncidentStage, incident: IncidentBody, status: SiteFacts): string {
  const isWhole = isSiteLostIn(incident, status) && stage.down.length === incident.services.length
  return isWhole ? VERBS.went.down : formatExtent(stage, 'went')
}

/** The part of a status that tells whether a site is lost. */
export type SiteFacts = Pick<StatusBody, 'sites' | 'causes' | 'team'>

/** Whether a site has endpoints, and all fail now. */
export function isSiteDown({ endpoints }: Pick<SiteBody, 'endpoints'>): boolean {
  return endpoints.unknown !== endpoints.total && endpoints.failing === endpoints.total
}

/** Whether the incident is ongoing, and its site is down for all services. */
export function isSiteLostIn({ site, upAt }: IncidentBody, { sites, causes, team }: SiteFacts): boolean {
  if (upAt !== null) return false
  if (causes.some(({ subject }) => subject === site)) return true
  // The status of a team counts only its own endpoints.
  return team === undefined && sites.some((candidate) => candidate.name === site && isSiteDown(candidate))
}

/** Lost sites first, then those that are down for most services. Equal ones keep their order. */
export function worstIncidentsFirst(incidents: readonly IncidentBody[], status: SiteFacts): readonly IncidentBody[] {
  return incidents
    .map((incident) => ({ incident, lost: Number(isSiteLostIn(incident, status)), ...presentExtent(incident) }))
    .sort((a, b) => b.lost - a.lost || b.down.length - a.down.length || b.partial.length - a.partial.length)
    .map(({ incident }) => incident)
}
