import type { ClientsBody, DetourBody, PreviewBody } from '@windrose/api'
import { formatCount, formatFraction, formatList, formatWholePercent } from '@windrose/text'
import { describeDetours, joinDetours } from './detours.ts'
import { titlesOf } from './status-words.ts'
import { WEIGHT_WORDS } from './traffic-words.ts'

/** All that is known of a drain at one site. The command and the dashboard print their sentences from it. */
export interface DrainOutlook {
  readonly site: string
  /** For their titles. */
  readonly sites: Parameters<typeof titlesOf>[0]
  /** Undefined while it is missing. */
  readonly preview: Pick<PreviewBody, 'detours'> | undefined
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
  const { preview, clients, team } = outlook
  const detours = preview?.detours ?? []
  const now = detours.filter(({ from }) => from === undefined)
  const harms = KINDS.flatMap((kind) =>
    describeHarm(outlook, joinDetours(now.filter((detour) => detour.kind === kind))),
  )
  const full = team === undefined && clients !== undefined ? findOverfilled(clients.loads) : undefined
  const [heading, ...lead] = [...describeMissing(outlook), ...harms, ...describeMoves(outlook, full, preview && now)]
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

const KINDS: readonly DetourBody['kind'][] = ['stays', 'down', 'drained', 'no_address', 'unknown']

/** The sentences about detours of one kind. */
function describeHarm({ site, sites }: DrainOutlook, detours: readonly DetourBody[]): string[] {
  const titleOf = titlesOf(sites)
  const texts = describeDetours(detours, titleOf)
  const kind = detours[0]?.kind
  if (kind === 'stays')
    return [
      `Do not shut ${titleOf(site)} down: ${texts.join(', and ')}.`,
      'A drained site keeps getting the traffic that has nowhere else to go.',
    ]
  const sentences = texts.map((text) => `${text[0]!.toUpperCase()}${text.slice(1)}.`)
  const others = formatList([...new Set(detours.flatMap((detour) => detour.sites))].map(titleOf))
  return kind === 'drained' ? [...sentences, `Keep ${others} running, or end one of the drains.`] : sentences
}

function describeMoves(
  outlook: DrainOutlook,
  full: Overfilled | undefined,
  now: readonly DetourBody[] | undefined,
): string[] {
  const { site, sites, clients, team, percent = 100, isInForce = clients?.isInForce } = outlook
  const titleOf = titlesOf(sites)
  const name = drainedName(outlook)
  const isKept = percent < 100 && !now?.some(({ kind }) => kind === 'stays')
  const keeps = isKept ? [`Do not shut ${titleOf(site)} down: it keeps its other clients.`] : []
  const where = outlook.missing?.length ? ' on this server' : ''
  const state = isInForce
    ? `${name} is drained${percent < 100 ? ` for ${percent} %` : ''}${where}.`
    : `Preview: drain ${name}.`
  if (team !== undefined) return [state, 'The services of other owners keep their clients.', ...keeps]
  if (clients === undefined) return [state, ...keeps]
  const { moved, isReturn } = describeMoved(clients, site, titleOf)
  if (isInForce)
    return [state, moved === undefined ? 'The drain moves no traffic.' : `The drain sends ${moved}.`, ...keeps]
  const draining = isReturn
    ? `Lowering the drain of ${name} to ${percent} %`
    : `Draining ${percent < 100 ? `${percent} % of ` : ''}${name}`
  if (full !== undefined) {
    const over = `${draining} would put ${titleOf(full.site)} ${formatWholePercent(full.over)} over its limit.`
    return [over, ...(moved === undefined ? [] : [`It would send ${moved}.`]), ...keeps]
  }
  const heading = moved === undefined ? `${draining} moves no traffic.` : `${draining} sends ${moved}.`
  // A drain that moves nobody may stand beside a larger one.
  if (moved === undefined) return [heading]
  return [heading, ...(now?.length === 0 && percent === 100 ? [MOVING] : keeps)]
}

const MOVING = 'New connections go elsewhere once cached answers expire. Connected clients stay.'

/** Who moves where; undefined if nobody does. A site without recent queries may still have networks, so these count too. */
function describeMoved(
  clients: ClientsBody,
  site: string,
  titleOf: (site: string) => string,
): { readonly moved: string | undefined; readonly isReturn: boolean } {
  const { service, weighted } = clients
  const moving = (clients.services ?? [clients]).filter((moved) => moved.weighted.moved > 0 || moved.moves.length > 0)
  // The service on the map must not speak for the others at the site.
  const isAlone = moving.every((moved) => moved.service === service)
  const moves = (isAlone ? [clients] : moving).flatMap((some) => (some.weighted.moved > 0 ? some.weighted : some).moves)
  if (moves.length === 0) return { moved: undefined, isReturn: false }
  const targets = [...new Set(moves.map(({ to }) => to))]
  const isReturn = targets.length === 1 && targets[0] === site
  const [share, by] = weighted.moved > 0 ? [weighted.moved, weighted.by] : [clients.moved, 'networks' as const]
  const who = isAlone
    ? `${formatFraction(share)} ${WEIGHT_WORDS[by]}`
    : `clients of ${formatCount(moving.length, 'service')}`
  const places = formatList(targets.map((to) => (to === null ? 'nowhere' : titleOf(to))))
  return { moved: `${who} ${isReturn ? 'back ' : ''}to ${places}`, isReturn }
}
