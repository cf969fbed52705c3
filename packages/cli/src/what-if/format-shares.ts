import type { PopulationBody } from '@windrose/api'
import { formatAlignedPercent } from '@windrose/text'

/** Formats the share of one site; null stands for no answer. */
export function formatShareAt(shares: PopulationBody['before'], site: string | null): string {
  return formatAlignedPercent(shares.find((siteShare) => siteShare.site === site)?.share ?? 0)
}

/** Formats queries a second. */
export function formatRate(rate: number): string {
  return `${rate.toLocaleString('en-US', { maximumFractionDigits: rate < 10 ? 1 : 0 })}/s`
}

/** The label for clients that get no address. */
export const NO_ANSWER_LABEL = 'no answer'

/** The name of a site, or the label for no answer. */
export function formatSiteLabel(site: string | null): string {
  return site ?? NO_ANSWER_LABEL
}
