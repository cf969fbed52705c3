import type { PopulationBody } from '@windrose/api'
import { formatAlignedPercent } from '@windrose/text'

/** Formats the share of one site; null stands for no answer. */
export function shareAt(shares: PopulationBody['before'], site: string | null): string {
  return formatAlignedPercent(shares.find((one) => one.site === site)?.share ?? 0)
}

/** Formats queries a second. */
export function formatRate(rate: number): string {
  return `${rate.toLocaleString('en-US', { maximumFractionDigits: rate < 10 ? 1 : 0 })}/s`
}

/** The label for clients that get no address. */
export const NOBODY = 'no answer'

/** The name of a site, or the label for no answer. */
export function formatSite(site: string | null): string {
  return site ?? NOBODY
}
