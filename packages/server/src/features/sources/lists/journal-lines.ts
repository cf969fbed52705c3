import { fieldsOf, guardOf, TIME, type TypeGuard } from '@windrose/fleet'
import * as z from 'zod'
import { holdDropped } from './grace.ts'
import { viewHealth } from './health-view.ts'
import { extendLease, OVERDUE_MS, overdueAt, startLease } from './leases.ts'
import { type HeldEndpoint, initialState, type ListState } from './list-state.ts'
import { isSourceList, LISTED_ENDPOINT, type SourceList } from './source-list.ts'
import type { SourceRegistry } from './source-registry.ts'

/*
 * The lines of `sources.jsonl`. Most are a list, with its state on this server in the field `own`. The others have `savedAt`,
 * the last time at which the server was known to run, and may have its watermarks. Times are those of the day. Release 0.2.0 skips
 * the second kind, and needs nothing but the list.
 */

interface Own {
  readonly seenAt: number
  readonly endsAt?: number | undefined
  /** Only if fewer than all count. */
  readonly listed?: readonly string[] | undefined
  readonly held?: readonly HeldEndpoint[] | undefined
}

export function printState(state: ListState, offsetMs: number): string {
  const { list, seenAt, listed, endsAt, held } = shift(state, offsetMs)
  const isComplete = listed.length === initialState(list, 0).listed.length
  const own: Own = {
    seenAt,
    endsAt,
    listed: isComplete ? undefined : listed.map(({ address }) => address),
    held: held.length > 0 ? held : undefined,
  }
  return `${JSON.stringify({ ...list, own })}\n`
}

export function printSavedAt({ clock, watermarks, heardAt }: SourceRegistry, withWatermarks: boolean): string {
  return `${JSON.stringify({ savedAt: clock.wallMs(), silentMs: clock.now() - heardAt, horizon: withWatermarks ? watermarks.saved : undefined })}\n`
}

/** Reads the text of a journal into a registry. Lines that are damaged are skipped. */
export function readJournal(text: string, registry: SourceRegistry): void {
  const { clock } = registry
  const lines = text.split('\n').map(parseLine)
  const [now, wallMs] = [clock.now(), clock.wallMs()]
  const { savedAt, silentMs = 0 } =
    (lines.findLast((line) => 'savedAt' in line && isSavedAt(line)) as SavedAt | undefined) ?? {}
  const downMs = wallMs - (savedAt ?? wallMs)
  registry.heardAt = now - Math.abs(downMs) - silentMs
  const states = lines.flatMap(({ own, ...list }): ListState[] => {
    if (!isSourceList(list)) return []
    if (savedAt === undefined || !isOwn(own)) return [stateByWall(list, now, wallMs)]
    const { seenAt, endsAt, listed: addresses, held = [] } = own
    const plain = initialState(list, seenAt)
    const listed =
      addresses === undefined ? plain.listed : plain.listed.filter(({ address }) => addresses.includes(address))
    // If the clock is now behind, no time has passed. If it is ahead, the extension keeps the leases.
    const state = shift({ ...plain, listed, endsAt, held }, Math.min(0, downMs) - clock.offsetMs)
    const extended = extendLease(state, Math.abs(downMs), now)
    // By that clock, the day for which a lease may be overdue could be over too.
    return [overdueAt(extended) + OVERDUE_MS / 2 < now ? { ...extended, seenAt: now } : extended]
  })
  registry.restore(states)
  // A process that takes over reads the file again, and the old one may have dropped lists in between.
  const marks = registry.watermarks.restore(lines.find(({ horizon }) => horizon !== undefined)?.['horizon'])
  if (registry.watermarks.isBehind(marks)) registry.catchUp(marks, lines)
}

/** For a line that release 0.2.0 has written. */
function stateByWall(list: SourceList, now: number, wallMs: number): ListState {
  const state = startLease(initialState(list, now), true, wallMs)
  const isOver = (list.expiresAt ?? Number.POSITIVE_INFINITY) <= wallMs
  const held = isOver
    ? []
    : holdDropped(
        undefined,
        state,
        { graceMs: 0, wallMs },
        viewHealth(undefined, () => false, now),
      )
  return { ...state, held, seenAt: now - Math.max(0, wallMs - list.at) }
}

function shift(state: ListState, ms: number): ListState {
  const { seenAt, endsAt, held } = state
  const later = (time: number | undefined): number | undefined => time && time + ms
  return {
    ...state,
    seenAt: seenAt + ms,
    endsAt: later(endsAt),
    held: held.map((one) => ({ ...one, until: one.until + ms, failedAt: later(one.failedAt) })),
  }
}

function parseLine(line: string): Readonly<Record<string, unknown>> {
  try {
    return fieldsOf(JSON.parse(line))
  } catch {
    return {}
  }
}

interface SavedAt {
  readonly savedAt: number
  /** For how long some server had not been heard by then. */
  readonly silentMs?: number
}

const isSavedAt: TypeGuard<SavedAt> = guardOf(z.object({ savedAt: TIME, silentMs: TIME.optional() }))

const isOwn: TypeGuard<Own> = guardOf(
  z.object({
    seenAt: TIME,
    endsAt: TIME.optional(),
    listed: z.array(z.string()).optional(),
    held: z
      .array(
        z.intersection(
          LISTED_ENDPOINT,
          z.object({
            why: z.enum(['sudden', 'replaced', 'lapsed']),
            until: TIME,
            isNeeded: z.literal(true).optional(),
            failedAt: TIME.optional(),
          }),
        ),
      )
      .optional(),
  }),
)
