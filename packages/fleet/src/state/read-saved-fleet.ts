import type { ProberMemory } from '@windrose/agent'
import { SLOWDOWN_MAX } from '@windrose/agent'
import type { SavedMemory } from '@windrose/health'
import * as z from 'zod'
import { fieldsOf } from '../replication/entries/fields-of.ts'
import { goodFields } from '../replication/entries/foreign-data.ts'
import type { SavedReplication } from '../replication/replication.ts'
import { MOVE } from '../verdicts/records/move.ts'
import { REACTIONS } from '../verdicts/records/pool-record.ts'
import { OVERLOAD } from '../verdicts/unreliable/overloads.ts'
import type { RestoredVerdicts } from '../verdicts/verdicts.ts'

/** A SavedFleet as it was read. A malformed field is missing; those that are `unknown` are checked when used. */
export interface RestoredFleet extends RestoredVerdicts, SavedReplication {
  readonly prober?: ProberMemory | undefined
  readonly overrides?: unknown
  readonly challenges?: unknown
  readonly revoked?: unknown
  readonly resolved?: unknown
  readonly pushes?: unknown
  readonly shares?: unknown
  readonly roster?: unknown
}

const TEXTS = z.array(z.string()).catch([])
const UNCHECKED = z.unknown().optional()

/**
 * The schema of the saved verdicts of one view. The file has a checksum, and a view may have 65,000 endpoints: their numbers are neither
 * checked nor copied.
 */
const VIEW = z
  .unknown()
  .refine(
    (view): view is Record<string, SavedMemory> =>
      fieldsOf(view) === view && Object.values(fieldsOf(view)).every(Array.isArray),
  )

const EPISODE = z.object({
  memory: z.custom<SavedMemory>(Array.isArray),
  reaction: z.enum(REACTIONS),
  percent: z.number(),
  isEarly: z.literal(true).optional(),
})
const SCORE = z.object({
  points: z.number(),
  isUnreliable: z.boolean(),
  probes: z.number(),
  failures: z.number(),
  percent: z.number(),
  isQuick: z.literal(true).optional(),
  earlyPercent: z.number().optional(),
})

const SAVED_FLEET = z.object({
  verdicts: goodFields(VIEW),
  newcomers: goodFields(z.number()).optional(),
  pools: goodFields(VIEW).optional(),
  unreliable: z
    .object({
      pools: goodFields(EPISODE),
      excused: goodFields(z.number()),
      moves: goodFields(MOVE),
      overloads: goodFields(OVERLOAD).optional(),
    })
    .optional()
    .catch(undefined),
  absent: TEXTS.optional(),
  unreached: goodFields(z.array(z.string())).optional(),
  keeping: TEXTS.optional(),
  prober: z
    .object({
      seenUp: TEXTS,
      control: TEXTS,
      list: z.string().catch(''),
      words: z.string().catch(''),
      down: TEXTS.optional(),
      scores: goodFields(SCORE).optional(),
      paused: TEXTS.optional(),
      limits: goodFields(
        z.object({
          sign: z.enum(['requests', 'connections']),
          slowdown: z.int().min(1).max(SLOWDOWN_MAX),
          hits: z.int().min(1),
        }),
      ).optional(),
      hosts: goodFields(TEXTS).optional(),
      stopgaps: TEXTS.optional(),
    })
    .optional()
    .catch(undefined),
  exchange: z
    .object({
      start: z.number().catch(Number.NaN),
      incarnation: z.int().catch(0),
      entries: goodFields(z.string()),
    })
    .optional()
    .catch(undefined),
  overrides: UNCHECKED,
  challenges: UNCHECKED,
  revoked: UNCHECKED,
  resolved: UNCHECKED,
  pushes: UNCHECKED,
  shares: UNCHECKED,
  roster: UNCHECKED,
  zones: UNCHECKED,
  currentAt: z.number().optional().catch(undefined),
  watchedAt: z.number().optional().catch(undefined),
  unheard: UNCHECKED,
})

/** Reads the content of the state file. A malformed field is dropped, and the others count. */
export function readSavedFleet(content: unknown): RestoredFleet {
  return SAVED_FLEET.parse(fieldsOf(content))
}
