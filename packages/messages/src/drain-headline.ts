import type { ClientsBody, DetourBody, PreviewBody } from '@windrose/api'
import { formatCount, formatFraction, formatList, formatWholePercent } from '@windrose/text'
import { titlesOf } from './status-words.ts'
import { WEIGHT_WORDS } from './traffic-words.ts'

/** All that is known of a drain at one site. The command and the dashboard print their sentences from it. */
export interface DrainOutlook {
  readonly site: string
  /** For their titles. */
  readonly sites: Parameters<typeof titlesOf>[0]
  readonly preview: Pick<PreviewBody, 'stranded' | 'detours'>
  /** Undefined until the server has counted who moves. */
  readonly clients: ClientsBody | undefined
  /** The one service that is drained there; default: all. */
  readonly service?: string | undefined
  /** The team whose services are drained there. `clients` then has only one of them, and is not used. */
  readonly team?: string | undefined
  /** The share of the site's clients that the drain moves; default: 100. */
  readonly percent?: number
  /** Default: as `clients` has it. */
  readonly isInForce?: boolean
  /** The servers that have not confirmed the drain in force. */
  readonly missing?: readonly string[]
}

/** The heading and the first sentences about a drain. */
export interface DrainHeadline {
  readonly heading: string
  readonly lead: string
  /** Whether the drain harms clients, at once or together with a booking. */
  readonly isRisky: boolean
}

/** Describes the effect of a drain on users, the worst first. */
export function drainHeadline(outlook: DrainOutlook): DrainHeadline {
  const { preview, clients, team, percent = 100 } = outlook
  const detours = percent < 100 ? [] : preview.detours
  const now = detours.filter(({ from }) => from === undefined)
  const harms = KINDS.flatMap((kind) => describeDetours(outlook, now, kind))
  const full = team === undefined && clients !== undefined ? findOverfilled(clients.loads) : undefined
  const [heading, ...lead] = [...describeMissing(outlook), ...harms, ...describeMoves(outlook, full, now.length > 0)]
  return { heading: heading!, lead: lead.join(' '), isRisky: detours.length > 0 || full !== undefined }
}

/** What is drained, such as `api at Frankfurt`. */
export function drainedName({
  site,
  sites,
  service,
  team,
}: Pick<DrainOutlook, 'site' | 'sites' | 'service' | 'team'>): string {
  const title = titlesOf(sites)(site)
  return service !== undefined ? `${service} at ${title}` : team === undefined ? title : `${title} for team ${team}`
}

interface Overfilled {
  readonly site: string
  /** The part of its limit by which it is over it. */
  readonly over: number
}

/** The site that a drain would fill most above its limit; undefined if all others have room. */
export function findOverfilled(loads: ClientsBody['loads']): Overfilled | undefined {
  return loads
    .flatMap(({ site, before, after, limit }) =>
      after !== null && after > (before ?? 0) && after > 1.005 * limit ? { site, over: after / limit - 1 } : [],
    )
    .sort((a, b) => b.over - a.over)[0]
}

function describeMissing({ site, sites, missing = [] }: DrainOutlook): string[] {
  if (missing.length === 0) return []
  return [
    `Do not shut ${titlesOf(sites)(site)} down: ${formatList(missing)} ${missing.length === 1 ? 'has' : 'have'} not confirmed the drain.`,
  ]
}

const KINDS: readonly DetourBody['kind'][] = ['stays', 'down', 'drained', 'no_address']

function describeDetours(
  { site, sites, preview }: DrainOutlook,
  all: readonly DetourBody[],
  kind: DetourBody['kind'],
): string[] {
  const detours = all.filter((detour) => detour.kind === kind)
  if (detours.length === 0) return []
  const titleOf = titlesOf(sites)
  const names = [...new Set(detours.map(({ service }) => service))]
  const services = formatList(names)
  const others = [...new Set(detours.flatMap((detour) => detour.sites))].map(titleOf)
  if (kind === 'stays') {
    const why = names.every((name) => preview.stranded.includes(name))
      ? `${services} ${names.length === 1 ? 'has' : 'have'} no other healthy site`
      : `clients of ${services} stay there`
    return [
      `Do not shut ${titleOf(site)} down: ${why}.`,
      'A drained site keeps getting the traffic that has nowhere else to go.',
    ]
  }
  if (kind === 'no_address') {
    const families = [...new Set(detours.map(({ family }) => (family === 'ipv4' ? 'IPv4' : 'IPv6')))].sort()
    return [`Some clients of ${services} lose their ${formatList(families)} address.`]
  }
  const goes = `Clients of ${services} go to ${formatList(others)}, which ${others.length === 1 ? 'is' : 'are'} ${kind}.`
  return kind === 'drained' ? [goes, `Keep ${formatList(others)} running, or end one of the drains.`] : [goes]
}

function describeMoves(outlook: DrainOutlook, full: Overfilled | undefined, hasDetours: boolean): string[] {
  const { site, sites, clients, team, percent = 100, isInForce = clients?.isInForce } = outlook
  const titleOf = titlesOf(sites)
  const name = drainedName(outlook)
  const keeps = percent < 100 ? [`Do not shut ${titleOf(site)} down: it keeps its other clients.`] : []
  const where = outlook.missing?.length ? ' on this server' : ''
  const state = isInForce
    ? `${name} is drained${percent < 100 ? ` for ${percent} %` : ''}${where}.`
    : `Preview: drain ${name}.`
  if (team !== undefined) return [state, 'The services of other owners keep their clients.', ...keeps]
  if (clients === undefined) return [state, ...keeps]
  const moved = describeMoved(clients, titleOf)
  if (isInForce)
    return [state, moved === undefined ? 'The drain moves no traffic.' : `The drain sends ${moved}.`, ...keeps]
  const draining = `Draining ${percent < 100 ? `${percent} % of ` : ''}${name}`
  if (full !== undefined) {
    const over = `${draining} would put ${titleOf(full.site)} ${formatWholePercent(full.over)} over its limit.`
    return [over, ...(moved === undefined ? [] : [`A drain would send ${moved}.`]), ...keeps]
  }
  const heading = moved === undefined ? `${draining} moves no traffic.` : `${draining} sends ${moved}.`
  if (hasDetours || percent < 100) return [heading, ...keeps]
  return [heading, moved === undefined ? 'No clients go there now.' : MOVING]
}

const MOVING = 'New connections go elsewhere once cached answers expire. Connected clients stay.'

/** Who moves where; undefined if nobody does. A site without recent queries may still have networks, so these count too. */
function describeMoved(clients: ClientsBody, titleOf: (site: string) => string): string | undefined {
  const targetsOf = (some: readonly Pick<ClientsBody, 'moves' | 'weighted'>[]): string => {
    const moves = some.flatMap(({ moves, weighted }) => (weighted.moved > 0 ? weighted.moves : moves))
    return formatList([...new Set(moves.map(({ to }) => (to === null ? 'nowhere' : titleOf(to))))])
  }
  const { service, weighted, moved } = clients
  const moving = (clients.services ?? []).filter((moved) => moved.weighted.moved > 0 || moved.moves.length > 0)
  // The service on the map must not speak for the others at the site.
  if (moving.some((moved) => moved.service !== service))
    return `clients of ${formatCount(moving.length, 'service')} to ${targetsOf(moving)}`
  if (weighted.moved === 0 && moved === 0) return undefined
  const [share, by] = weighted.moved > 0 ? [weighted.moved, weighted.by] : [moved, 'networks' as const]
  return `${formatFraction(share)} ${WEIGHT_WORDS[by]} to ${targetsOf([clients])}`
}
