import { fieldsOf, guardOf } from '@windrose/fleet'
import * as z from 'zod'

/** The last notice that was sent, by receiver and topic. Stores and the state file have it under the name `told`. */
export type SentNotices = Readonly<Record<string, SentNotice>>

/** The last notice that a receiver has got about one topic. */
export interface SentNotice {
  readonly status: 'down' | 'up'
  /** Epoch milliseconds. Of two entries, the later one counts. */
  readonly at: number
  /** The id of the incident in all its notices. The end of an attempt has only a status and a time. */
  readonly id?: string
  /** How many services had failed. */
  readonly services?: number
  /** The keys of all harm that it told and of what flaps, with spaces between them. */
  readonly harms?: string
  readonly flapping?: string
  readonly update?: number
  /** The updates that were sent as tickets because of `failovers`. Alertmanager must get each with the same labels again. */
  readonly tickets?: readonly number[]
  /** At PagerDuty and Alertmanager: the updates that are open, or that this end has resolved. */
  readonly alerts?: readonly OpenAlert[]
  /** For a receiver with `page_after`: the last pages of the incident. */
  readonly pages?: readonly SharedPage[]
  /** This server has sent it, and still has the disk with the verdicts of that time. It does not count in the entries of others. */
  readonly isOwn?: boolean
}

/** The alert of one update. */
export interface OpenAlert {
  readonly update: number
  /** The keys of the harms that it stands for, with spaces between them. */
  readonly harms: string
  /** The beginning of its first text, for a server that does not see these harms. */
  readonly text?: string
}

/** A page that stands for more than its own news. Both lists have spaces between their keys. */
export interface SharedPage {
  readonly update: number
  /** Epoch milliseconds. */
  readonly at: number
  /** The harms that were its own news. */
  readonly own: string
  /** See `waits/claims.ts`. */
  readonly claims: string
}

const ID_LENGTH_MAX = 512

const isSentNotice = guardOf<SentNotice>(
  z.object({
    status: z.enum(['down', 'up']),
    at: z.number(),
    id: z
      .string()
      .refine((id) => id.length <= ID_LENGTH_MAX)
      .optional(),
    services: z.number().optional(),
    harms: z.string().optional(),
    flapping: z.string().optional(),
    update: z.int().min(0).optional(),
    tickets: z.array(z.int()).optional(),
    alerts: z.array(z.object({ update: z.int().min(0), harms: z.string(), text: z.string().optional() })).optional(),
    pages: z
      .array(z.object({ update: z.int().min(0), at: z.number(), own: z.string(), claims: z.string() }))
      .optional(),
    isOwn: z.boolean().optional(),
  }),
)

/** Reads what another process wrote, and drops malformed entries. */
export function readSentNotices(body: unknown): SentNotices {
  const entries = Object.entries(fieldsOf(body))
  return Object.fromEntries(entries.flatMap(([key, notice]) => (isSentNotice(notice) ? [[key, notice]] : [])))
}
