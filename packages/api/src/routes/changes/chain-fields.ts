import * as z from 'zod'
import type { BodyOf } from '../../route.ts'

/* The fields of the routes that can break a chain of trust: plans, rollouts and reloads. */

/** What a change would do to the chain of trust of one zone. */
export type PlannedChainBody = BodyOf<typeof PlannedChainBody>
export const PlannedChainBody = () =>
  z
    .object({
      zone: z.string(),
      change: z
        .enum(['unsigned', 'removed', 'keys', 'ds'])
        .describe('keys: a key goes, or gets an earlier end; ds: the parent is served here, and loses a DS record'),
      outcome: z
        .enum(['breaks', 'unknown', 'harmless'])
        .describe(
          'breaks: a DS record matches the zone now, and none does afterwards; unknown: the parent was not asked, or did not answer',
        ),
      message: z.string(),
    })
    .describe('A change that can break the chain of trust of a signed zone.')

/** The field with which a caller accepts that a change breaks a chain of trust. */
export const allowBrokenChain = z
  .boolean()
  .optional()
  .describe("go on even if a signed zone stops matching its parent's DS record")
