import type { SiteBody } from '@windrose/api'
import { shownCounts } from '@windrose/messages'

/** The number of sites above which each is shown on a single line. */
export const MANY_SITES = 8

/**
 * Sites with a problem come first: something down, drained, nearly full. If there are many others, those with most traffic come
 * first.
 */
export function orderSites(
  sites: readonly SiteBody[],
  shares: ReadonlyMap<string, number> | undefined,
): readonly SiteBody[] {
  const urgency = ({ endpoints, load }: SiteBody): number => {
    const { down, drained, total } = shownCounts(endpoints)
    if (down > 0 || (total > 0 && drained === total)) return 2 + down / total
    const used = load?.value == null ? 0 : load.value / load.limit
    return used > 0.85 ? 1 + Math.min(used, 1.9) / 2 : 0
  }
  const importance = ({ name }: SiteBody): number => (sites.length > MANY_SITES ? (shares?.get(name) ?? 0) : 0)
  return [...sites].sort((a, b) => urgency(b) - urgency(a) || importance(b) - importance(a))
}
