import { type EndpointId, formatEndpointId, formatPoolId, parseEndpointId } from './ids.ts'

/** What an override applies to. Every name but that of a team may be a pattern in which `*` stands for any characters. */
export type OverrideTarget =
  | { readonly kind: 'site'; readonly site: string }
  /** The pools of a team at a site. */
  | { readonly kind: 'team'; readonly team: string; readonly site: string }
  | { readonly kind: 'service'; readonly service: string }
  | { readonly kind: 'pool'; readonly service: string; readonly site: string }
  | { readonly kind: 'endpoint'; readonly service: string; readonly site: string; readonly endpoint: string }

/** A target as the API has it, and as an operator may type it: `site:fra`, `service:web`, `web/fra`, `web/fra/192.0.2.10`. */
export function formatOverrideTarget(target: OverrideTarget): string {
  if (target.kind === 'site') return `site:${target.site}`
  if (target.kind === 'team') return `team:${target.team}/${target.site}`
  if (target.kind === 'service') return `service:${target.service}`
  return target.kind === 'pool' ? formatPoolId(target) : formatEndpointId(target)
}

/**
 * The reverse of `formatOverrideTarget`. A name alone is a service. It checks nothing: what an operator types needs the names of the
 * configuration, and `readOverrideTarget`.
 */
export function parseOverrideTarget(text: string): OverrideTarget & Partial<EndpointId> {
  const { service, site, endpoint } = parseEndpointId(text)
  if (endpoint !== '') return { kind: 'endpoint', service, site, endpoint }
  if (site !== '' && service.startsWith('team:')) return { kind: 'team', team: service.slice('team:'.length), site }
  if (site !== '') return { kind: 'pool', service, site }
  if (service.startsWith('site:')) return { kind: 'site', site: service.slice('site:'.length) }
  return { kind: 'service', service: service.replace(/^service:/, '') }
}

/** What an override does. A partial drain has `percent` on a server, and `share` in the API. */
interface OverrideAction {
  readonly action: string
  readonly percent?: number | undefined
  readonly share?: number | undefined
}

/** Whether an override is a drain of all clients. A hold is one. */
export function isFullDrain(override: OverrideAction | undefined): boolean {
  return override?.action === 'drain' && (override.percent ?? override.share) === undefined
}

/** The author of the drains that servers make for `failback: manual`. */
export const HOLD_AUTHOR = 'windrose'

/**
 * Whether an override is a hold: the drain of a failed pool that awaits manual failback. After a merge of pools, it is shown as the
 * drains of some endpoints.
 */
export function isHold(override: OverrideAction & { readonly author: string; readonly kind: string }): boolean {
  return isFullDrain(override) && override.author === HOLD_AUTHOR && ['pool', 'endpoint'].includes(override.kind)
}

/** The percentage of the clients that a drain moves. */
export function percentOf({ percent, share = 1 }: OverrideAction): number {
  return percent ?? Math.round(100 * share)
}

/** The percentage that is drained where all these overrides apply: that of the largest drain. Undefined if none is a drain. */
export function percentInForce(overrides: readonly OverrideAction[]): number | undefined {
  return Math.max(0, ...overrides.filter(({ action }) => action === 'drain').map(percentOf)) || undefined
}

/** The targets that name all of a site, of a team's pools at a site, or of one pool of a team or the platform. Patterns name nothing. */
export function listCoveringTargets(site: string, service?: string, team?: string): readonly string[] {
  return [`site:${site}`, ...(service ? [`${service}/${site}`] : []), ...(team ? [`team:${team}/${site}`] : [])]
}
