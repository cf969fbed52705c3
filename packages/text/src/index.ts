/**
 * Formats durations, shares, numbers and lists for people, in English, reads the cells of tables and the ids of endpoints and overrides,
 * and finds characters that do not belong in a file. No I/O, so it also runs in the browser.
 *
 * Read `lists.ts` first. Each file has the formatters of one subject, with examples of what they return.
 */

export { type DecimalMark, isFillerLine, readCellNumber } from './cells.ts'
export {
  DURATION_PATTERN,
  formatAge,
  formatDuration,
  formatRoughDuration,
  formatSpan,
  readDuration,
} from './durations.ts'
export { compileGlob, isGlob, matchGlob } from './glob.ts'
export type { EndpointId, PoolId } from './ids.ts'
export {
  formatEndpointId,
  formatPoolId,
  isPoolReference,
  listedId,
  parseEndpointId,
  parseEndpointLabel,
  parsePoolId,
  parseServiceReference,
  poolOfId,
  serviceOfId,
} from './ids.ts'
export { formatFirst, formatList, formatMore } from './lists.ts'
export { formatCount, formatLargeNumber, formatNumber, formatPlainCount } from './numbers.ts'
export type { OverrideTarget } from './overrides.ts'
export {
  formatOverrideTarget,
  HOLD_AUTHOR,
  isFullDrain,
  isHold,
  listCoveringTargets,
  parseOverrideTarget,
  percentInForce,
  percentOf,
} from './overrides.ts'
export { printableText } from './printable-text.ts'
export type { Position, Problem } from './problem.ts'
export {
  formatAlignedPercent,
  formatFraction,
  formatPercent,
  formatPrecisePercent,
  formatWholePercent,
  readPercent,
} from './shares.ts'
export { suggestName } from './suggest-name.ts'
export { findUndecoded, findUnreadable, formatUnreadable, lineComments, type Unreadable } from './unreadable.ts'
