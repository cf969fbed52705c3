import type { ClientsBody, SiteBody } from '@windrose/api'

/** With more sites than this, each is shown on a single line. */
export const MANY_SITES = 8

/**
 * Sites with a problem come first: something down, drained, nearly full. If there are many others, those with most clients come
 * first.
 */
export function orderSites(sites: readonly SiteBody[], clients: ClientsBody | undefined): readonly SiteBody[] {
  const shares = new Map(clients?.weighted.after.map(({ site, share }) => [site, share]))
  const urgency = ({ endpoints: { down, drained, total }, load }: SiteBody): number => {
    if (down > 0 || (total > 0 && drained === total)) return 2 + down / total
    const used = load?.value == null ? 0 : load.value / load.limit
    return used > 0.85 ? 1 + Math.min(used, 1.9) / 2 : 0
  }
  const importance = ({ name }: SiteBody): number => (sites.length > MANY_SITES ? (shares.get(name) ?? 0) : 0)
  return [...sites].sort((a, b) => urgency(b) - urgency(a) || importance(b) - importance(a))
}
