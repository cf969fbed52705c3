import { type CauseBody, isKind, KINDS, type SiteBody, type StatusBody } from '@windrose/api'
import type { Configuration } from '@windrose/config'
import { chooseServices, countEndpointsBySite, type Server, type ServiceChoice, toOverrideBody } from '@windrose/core'
import { describeLosses } from '@windrose/fleet'
import { compileTarget, type Override } from '@windrose/overrides'
import { parseEndpointId } from '@windrose/text'
import type { Incident } from '../incidents/incident.ts'
import { toIncidentBodyWithCourse } from '../incidents/incident-course.ts'
import { limitIncident } from '../incidents/limit-incident.ts'
import { listGaps } from './fleet.ts'
import type { StatusSummary } from './summary.ts'

/** What a team has. */
interface Share {
  readonly team: string
  /** The DNS names that it was granted. */
  readonly names: readonly string[]
  readonly isOwn: ServiceChoice
  readonly endpoints: Configuration['endpoints']
  /** The sites where it has endpoints. */
  readonly sites: ReadonlySet<string>
}

/**
 * Limits a status to the services of a team, and to what concerns them. The facts about servers, agents and stores stay, but their
 * problems and failed reloads are the platform's. `open` are the ongoing incidents. Throws an ApiError for an unknown team.
 */
export function limitToTeam(
  server: Server,
  whole: StatusSummary,
  open: readonly Incident[],
  team: string,
): StatusSummary {
  const { fleet, served } = server
  const { configuration } = served.current.compiled
  const isOwn = chooseServices(configuration, team)
  const owned = configuration.services.map(({ name }) => isOwn(name))
  const endpoints = configuration.endpoints.filter(({ service }) => owned[service])
  const counts = countEndpointsBySite(configuration, fleet.endpointIndex.table.health, endpoints)
  const sites = whole.sites.map((site, i): SiteBody => ({ ...site, endpoints: counts[i]! }))
  const used = new Set(sites.flatMap(({ name, endpoints: { total } }) => (total > 0 ? name : [])))
  const { names } = configuration.teams!.find(({ name }) => name === team)!
  const share = { team, names, isOwn, endpoints, sites: used }
  const problems = whole.problems.filter((problem) => concerns(share, problem))
  const incidents = open
    .flatMap((incident) => limitIncident(isOwn, incident) ?? [])
    .filter(({ upAt }) => upAt === undefined)
  const { lastError: _, ...config } = whole.config
  const { lastError: __, ...geo } = whole.geo
  return {
    ...whole,
    team,
    causes: whole.causes.flatMap((cause) =>
      used.has(cause.subject) ? limitCause(cause, whole, problems, incidents) : [],
    ),
    problems,
    notes: whole.notes.filter((note) => concerns(share, note)),
    incidents: incidents.map(toIncidentBodyWithCourse),
    sites,
    losses: listLosses(server, share),
    overrides: fleet.overrides.inForce.filter((override) => covers(override, share)).map(toOverrideBody),
    planned: fleet.overrides.planned.filter((override) => covers(override, share)).map(toOverrideBody),
    unconfirmed: whole.unconfirmed.filter(({ id }) => {
      const override = fleet.overrides.set.made.get(id)
      return override !== undefined && covers(override, share)
    }),
    services: whole.services.filter(({ name }) => isOwn(name)),
    config: { ...config, restartNeeded: [] },
    geo,
  }
}

/** A team sees what is its own, and what the platform must repair before the team's services work. */
function concerns({ team, names, isOwn, sites }: Share, { kind, about = {} }: Remark): boolean {
  if (about.team === team || about.services?.some(isOwn)) return true
  if (!isKind(kind) || !KINDS[kind].isShownToTeams) return false
  if (about.site !== undefined) return sites.has(about.site)
  return about.zones?.some((zone) => names.some((name) => `.${bare(name)}`.endsWith(`.${bare(zone)}`))) ?? true
}

/** A problem or a note. */
type Remark = Pick<StatusBody['problems'][number], 'kind' | 'about'>

function bare(name: string): string {
  return name.toLowerCase().replace(/\.$/, '')
}

/** A cause refers to its problems by position, so it needs those of the shorter list. */
function limitCause(
  cause: CauseBody,
  whole: StatusSummary,
  problems: StatusBody['problems'],
  incidents: readonly Incident[],
): CauseBody {
  const positions = cause.problems.map((i) => problems.indexOf(whole.problems[i]!)).filter((i) => i >= 0)
  return {
    ...cause,
    level: positions.some((i) => problems[i]!.level === 'error') ? 'error' : 'warn',
    problems: positions,
    incident: incidents.some(({ id }) => id === cause.incident) ? cause.incident : null,
  }
}

/** A gap without names, such as the last name server, is one for every team. */
function listLosses(server: Server, { isOwn }: Share): StatusBody['losses'] {
  const limit = <Gap extends { readonly names?: readonly string[] }>(gaps: readonly Gap[]): Gap[] =>
    gaps
      .map((gap) => (gap.names === undefined ? gap : { ...gap, names: gap.names.filter(isOwn) }))
      .filter(({ names }) => names?.length !== 0)
  const gaps = listGaps(server).map(({ site, missing, doubts }) => ({
    site,
    missing: limit(missing),
    doubts: limit(doubts),
  }))
  return describeLosses(gaps).map(({ site, ...loss }) => ({ of: site, ...loss }))
}

function covers({ target }: Override, { team, isOwn, endpoints }: Share): boolean {
  if (target.kind === 'team') return target.team === team
  // Only a site and a pattern need a look at each endpoint, and alerts may have drained thousands of single ones.
  if (target.kind !== 'site' && !target.service.includes('*')) return isOwn(target.service)
  const matches = compileTarget(target, () => team)
  return endpoints.some(({ endpoint }) => matches(parseEndpointId(endpoint.id)))
}
