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
