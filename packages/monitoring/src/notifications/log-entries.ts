import { fieldsOf, guardOf } from '@windrose/fleet'
import * as z from 'zod'
import { ONLY_KEY } from './groups.ts'

/** The notification log, by receiver and group. Stores and the state file have it under the name `told`. */
export type LogEntries = Readonly<Record<string, LogEntry>>

/** What a receiver was last told about one group. Lists of problems have spaces between their items, and no `@GROUP` for this group. */
export type LogEntry = Readonly<z.infer<typeof ENTRY>>

/** One notification that is not resolved. PagerDuty and Alertmanager have an alert for it. */
export type OpenUpdate = Readonly<z.infer<typeof UPDATE>>

const UPDATE = z.object({
  update: z.int().min(0),
  /** The problems that were its news, and have not ended. */
  harms: z.string(),
  /** The beginning of its text, for a server that does not see these problems. */
  text: z.string().optional(),
  /** Whether it has said that clients have no address. Alertmanager must get it with the same labels again. */
  noAddress: z.boolean().optional(),
  /** When it was sent, in epoch milliseconds. */
  at: z.number().optional(),
})

const ENTRY = z.object({
  status: z.enum(['down', 'up']),
  /** Epoch milliseconds. Of two entries, the later one counts. */
  at: z.number(),
  /** The id of the incident in all its notifications, and when that began. The end of an attempt has only a status and a time. */
  id: z.string().max(512).optional(),
  since: z.number().optional(),
  /** The problems of all `alerts`, and those of them that flap. */
  harms: z.string().optional(),
  flapping: z.string().optional(),
  update: z.int().min(0).optional(),
  /** The updates of a `site_down` that were tickets. Alertmanager must get each with the same labels again. */
  tickets: z.array(z.int()).optional(),
  alerts: z.array(UPDATE).optional(),
  /** Only in an attempt, as in its update. */
  noAddress: z.boolean().optional(),
  /** This server has sent it, and still has the disk with the verdicts of that time. It does not count in the entries of others. */
  isOwn: z.boolean().optional(),
})

const isLogEntry = guardOf<LogEntry>(ENTRY)

/** Reads what another process wrote, and drops malformed entries. */
export function readLogEntries(body: unknown): LogEntries {
  return Object.fromEntries(
    Object.entries(fieldsOf(body)).filter((entry): entry is [string, LogEntry] => isLogEntry(entry[1])),
  )
}

/** The open updates of an entry, the oldest first. Without a list, the first and the newest ones count as open, each for all problems. */
export function updatesOf({ alerts, update = 0, harms = ONLY_KEY }: LogEntry): readonly OpenUpdate[] {
  const length = Math.min(update + 1, UPDATES_MAX)
  return alerts ?? Array.from({ length }, (_, i) => ({ update: i === 0 ? 0 : update + 1 - length + i, harms }))
}

/** The most updates of a group that are open at once. */
export const UPDATES_MAX = 10

/** Parses a list of problems in the entry of a group, and returns their ids. */
export function readIds(list: string | undefined, group: string): readonly string[] {
  return list ? list.split(' ').map((item) => (item.includes('@') ? item : `${item}@${group}`)) : []
}

/** The reverse of `readIds`. */
export function writeIds(ids: Iterable<string>, group: string): string {
  return [...new Set(ids)].map((id) => (id.endsWith(`@${group}`) ? id.slice(0, id.indexOf('@')) : id)).join(' ')
}
