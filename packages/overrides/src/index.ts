/**
 * What operators force on endpoints: drains, and up or down. Plain functions and values, without I/O.
 *
 * Read `override.ts` first. `match.ts` finds the override that applies to an endpoint, and `target.ts` reads a target as it is typed.
 */

export { drainAfterFall, formatHeldPool, isDrainAfterFall, withTarget } from './drain-after-fall.ts'
export type { AlertEnd, Challenge, Revocation } from './instructions.ts'
export { compileTarget, differInShare, findUnmatched, matchesOverride, matchOverrides, rankOverrides } from './match.ts'
export type { FiringAlert, Override, TeamOf } from './override.ts'
export { announcedOutages } from './override.ts'
export { isOfPlatform, overrideOwner } from './owner.ts'
export type { OverridableNames } from './target.ts'
export { readOverrideTarget } from './target.ts'
