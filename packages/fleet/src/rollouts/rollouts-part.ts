import * as z from 'zod'
import { fieldsOf } from '../entries/fields-of.ts'
import { type RolloutLedger, readLedger } from './ledger.ts'

/** What a server tells the others about rollouts. */
export interface RolloutsPart {
  /** It has taken revisions earlier, but no longer does. */
  readonly isOff?: boolean | undefined
  readonly ledger: RolloutLedger
  /** The hash of the revision that it serves; null for its own files. */
  readonly serving: string | null
  /** Why it does not serve what it should. */
  readonly problem?: string | undefined
}

const PART = z.object({
  isOff: z.boolean().optional().catch(undefined),
  serving: z.string().max(64).nullable().catch(null),
  problem: z.string().max(4000).optional().catch(undefined),
})

/** Reads the part of another server. */
export function readRolloutsPart(body: unknown): RolloutsPart {
  const fields = fieldsOf(body)
  return { ...PART.parse(fields), ledger: readLedger(fields['ledger']) }
}
