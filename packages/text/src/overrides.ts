import { formatEndpointId, formatPoolId } from './ids.ts'

/** What an override applies to. Every name but that of a team may be a pattern in which `*` stands for any characters. */
export type OverrideTarget =
  | { readonly kind: 'site'; readonly site: string }
  /** The pools of a team at a site. */
  | { readonly kind: 'team'; readonly team: string; readonly site: string }
  | { readonly kind: 'service'; readonly service: string }
  | { readonly kind: 'pool'; readonly service: string; readonly site: string }
  | { readonly kind: 'endpoint'; readonly service: string; readonly site: string; readonly endpoint: string }

/** Prints a target in the form that readOverrideTarget reads: `site:fra`, `service:web`, `web/fra`, `web/fra/192.0.2.10`. */
export function printOverrideTarget(target: OverrideTarget): string {
  switch (target.kind) {
    case 'site':
      return `site:${target.site}`
    case 'team':
      return `team:${target.team}/${target.site}`
    case 'service':
      return `service:${target.service}`
    case 'pool':
      return formatPoolId(target)
    case 'endpoint':
      return formatEndpointId(target)
  }
}
