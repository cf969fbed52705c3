import type { EndpointBody, OverrideBody, RolloutBody, SiteBody, StatusBody } from '@windrose/api'
import { formatList, formatNumber, formatWholePercent, parsePoolId } from '@windrose/text'
import { isSiteDown } from './incident-extent.ts'

/** The action of an override with its share: `down`, `drain`, `25 % drain`, `drill`. */
export function formatAction({ action, share, drill }: Pick<OverrideBody, 'action' | 'share' | 'drill'>): string {
  if (drill === true) return 'drill'
  return share === undefined ? action : `${formatWholePercent(share)} ${action}`
}

/** The target of an override without its kind: `fra` for `site:fra`. */
export function targetName(target: string): string {
  return target.replace(/^(site|service):/, '')
}

/** Formats a drain as `drained`, or as `drained for 25 % of its clients`. */
export function formatDrained({ share }: Pick<OverrideBody, 'share'>): string {
  return share === undefined ? 'drained' : `drained for ${formatWholePercent(share)} of its clients`
}

/** Returns a site's title for sentences. A site that is no longer configured has its name. */
export function titlesOf(sites: readonly Pick<SiteBody, 'name' | 'title'>[]): (site: string) => string {
  const titles = new Map(sites.map(({ name, title }) => [name, title]))
  return (site) => titles.get(site) ?? site
}

/** The verdict that people read. JSON and metrics call an endpoint flapping even while it is down. JSON calls a passive one down. */
export function shownVerdict({
  verdict,
  checks,
  isPassive,
}: Pick<EndpointBody, 'verdict' | 'checks' | 'isPassive'>): EndpointBody['verdict'] | 'passive' {
  if (isPassive) return 'passive'
  return verdict === 'flapping' && checks === 'down' ? 'down' : verdict
}

/** The endpoints that are as they should be: up or passive. */
export function countAlive({ up, passive = 0 }: Pick<SiteBody['endpoints'], 'up' | 'passive'>): number {
  return up + passive
}

/** Formats `, 2 passive`, to follow a number of endpoints that are up. Empty if none is passive. */
export function formatPassiveCount({ passive = 0 }: Pick<SiteBody['endpoints'], 'passive'>): string {
  return passive === 0 ? '' : `, ${formatNumber(passive)} passive`
}

/** The endpoints of a site or service, counted by `shownVerdict`. */
export function shownCounts({
  flappingDown = 0,
  ...counts
}: SiteBody['endpoints']): Omit<SiteBody['endpoints'], 'flappingDown'> {
  return { ...counts, down: counts.down + flappingDown, flapping: counts.flapping - flappingDown }
}

/** How a rollout has ended, or that it is running. */
export function rolloutOutcome({ kind, phase, aborted, first }: RolloutBody): string {
  if (phase === 'first') return `running on ${first}`
  if (phase === 'rest') return 'running on all servers'
  if (phase === 'done') return kind === 'apply' ? 'applied' : 'rolled back'
  const why = aborted?.why ?? 'no reason is known'
  if (phase === 'lost') return `another apply won: ${why}`
  return `aborted and undone, because ${aborted?.by ?? 'a server'} reports: ${why}`
}

/** Formats things that may be lost: `a`, `a or b`, `a, b or c`. With more than eight, the rest are counted. */
export function formatLosses(lost: readonly string[]): string {
  return formatList(lost, 8, 'or')
}

/** Whether users are affected, or about to be. A prediction counts only further harm, so nothing then says "survives". */
export function hasErrors({ problems }: Pick<StatusBody, 'problems'>): boolean {
  return problems.some(({ level }) => level === 'error')
}

/** The losses that can still happen: a site that is lost cannot be lost again. */
export function nextLosses({ losses, sites, causes }: StatusBody): StatusBody['losses'] {
  const lost = new Set([...causes.map(({ subject }) => subject), ...sites.filter(isSiteDown).map(({ name }) => name)])
  return losses.filter(({ of }) => !lost.has(of))
}

/** The end of an alarm's message while its clients no longer fail, but have not been well for long enough. */
export const UNCONFIRMED = ', and their recovery is not confirmed yet'

/** The last message of a problem, for the event of its end. */
export function formatResolved(message: string): string {
  return message.replace(UNCONFIRMED, '')
}

type Notes = StatusBody['notes']

/** The notes on failing or unreliable addresses in the answers. While there is any, nothing says "all healthy" (A8). */
export function failingNotes({ notes }: Pick<StatusBody, 'notes'>): Notes {
  return notes.filter(({ kind }) =>
    ['failing_addresses', 'unreliable', 'path_broken', 'path_unreliable'].includes(kind),
  )
}

/** The notes that people see. An error about the same service says more. */
export function shownNotes({ notes, problems }: Pick<StatusBody, 'notes' | 'problems'>): Notes {
  const erring = new Set(
    problems.flatMap(({ level, subject, service = subject }) => (level === 'error' ? service : [])),
  )
  const shown = notes.filter(({ service }) => service === undefined || !erring.has(service))
  // Only the first few are printed, and one kind must not hide the others.
  return [...new Set([...shown.filter(({ kind }, i) => kind !== shown[i - 1]?.kind), ...shown])]
}

/**
 * Whether a problem only repeats an incident. A sick site has a warning for each pool that clients have left, but people read its incident,
 * which names them all.
 */
export function repeatsIncident(
  { kind, level, subject }: StatusBody['problems'][number],
  incidents: StatusBody['incidents'],
): boolean {
  if (kind !== 'pool_unreliable' || level !== 'warn') return false
  return incidents.some(({ site }) => site === parsePoolId(subject).site)
}
