/**
 * Prints durations, shares, numbers and lists for people, in English, reads the cells of tables and the ids of
 * endpoints and overrides, and finds characters that do not belong in a file. No I/O, so it also runs in the browser.
 *
 * Read `lists.ts` first. Each file has the printers of one subject, with examples of what they print.
 */

export { type DecimalMark, isFillerLine, readCellNumber } from './cells.ts'
export { DURATION_PATTERN, printAge, printDuration, printRoughDuration, printSpan, readDuration } from './durations.ts'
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
export { printFirst, printList, printMore } from './lists.ts'
export { printCount, printLargeNumber, printNumber, printPlainCount } from './numbers.ts'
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
  printAlignedPercent,
  printFraction,
  printPercent,
  printPrecisePercent,
  printWholePercent,
  readPercent,
} from './shares.ts'
export { suggestName } from './suggest-name.ts'
export { findUndecoded, findUnreadable, lineComments, printUnreadable, type Unreadable } from './unreadable.ts'
