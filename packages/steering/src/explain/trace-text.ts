import { formatFirst } from '@windrose/text'
import type { Endpoint } from '../service.ts'

/** Lists texts in one line; of a long list only the first few. */
export function listTexts(texts: readonly string[]): string {
  return formatFirst(texts, LISTED)
}

/** Lists the labels of endpoints in one line. */
export function listLabels(endpoints: readonly Endpoint[]): string {
  return listTexts(endpoints.map((endpoint) => endpoint.label))
}

/** Most items that a line lists: as many as a person reads at a glance. It also bounds the cost of a large pool. */
const LISTED = 8
