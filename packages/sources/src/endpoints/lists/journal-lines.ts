import { fieldsOf, guardOf, TIME, type TypeGuard } from '@windrose/fleet'
import { upgradeSourceList } from '@windrose/migrations'
import * as z from 'zod'
import { blindView, type HealthView } from './health-view.ts'
import { OVERDUE_MS, overdueAt, stepLease } from './leases.ts'
import { type Grace, type HeldEndpoint, initialState, isGrace, type ListState } from './list-state.ts'
import { readTermsByTimeOfDay } from './list-terms.ts'
import { startVersion } from './receive-list.ts'
import { isSourceList, LISTED_ENDPOINT, type SourceList } from './source-list.ts'
import type { SourceRegistry } from './source-registry.ts'

/*
 * The lines of `sources.jsonl`. Most are a list, with its state on this server in the field `own`. The others have `savedAt`,
 * the last time at which the server was known to run, and may have its tombstone watermarks in the field `horizon`. Times are in
 * epoch milliseconds.
 */

/** A `ListState` on disk. */
interface SavedState {
  readonly seenAt: number
  readonly endsAt?: number | undefined
  /** The addresses that still count, if those are not all. */
  readonly listed?: readonly string[] | undefined
  readonly held?: readonly SavedHeld[] | undefined
}

/** An endpoint in reserve is `lapsed`, and a last resort also has `isNeeded`. */
interface SavedHeld extends Omit<HeldEndpoint, 'hold'> {
  readonly why: Grace | 'lapsed'
  readonly isNeeded?: true | undefined
}

/** The line of one list. `offsetMs` is that of the SteadyClock. */
export function formatJournalLine(state: ListState, offsetMs: number): string {
  const { list, seenAt, listed, lease, held } = shift(state, offsetMs)
  const isComplete = listed.length === initialState(list, 0).listed.length
  const own: SavedState = {
    seenAt,
    endsAt: 'endsAt' in lease ? lease.endsAt : undefined,
    listed: isComplete ? undefined : listed.map(({ address }) => address),
    held: held.length > 0 ? held.map(serializeHeld) : undefined,
  }
  return `${JSON.stringify({ ...list, own })}\n`
}

function serializeHeld({ hold, ...endpoint }: HeldEndpoint): SavedHeld {
  return { ...endpoint, why: isGrace(hold) ? hold : 'lapsed', isNeeded: hold === 'lastResort' || undefined }
}

function readHeld({ why, isNeeded, ...endpoint }: SavedHeld): HeldEndpoint {
  return { ...endpoint, hold: why !== 'lapsed' ? why : isNeeded ? 'lastResort' : 'reserve' }
}

function readState(list: SourceList, { seenAt, endsAt, listed: addresses, held = [] }: SavedState): ListState {
  const { listed, lease } = initialState(list, seenAt)
  return {
    list,
    seenAt,
    lease: endsAt === undefined ? lease : { phase: 'running', endsAt },
    listed: addresses === undefined ? listed : listed.filter(({ address }) => addresses.includes(address)),
    held: held.map(readHeld),
  }
}

/** The line that says until when this server ran. */
export function formatSavedAt({ clock, watermarks, heardAt }: SourceRegistry, withWatermarks: boolean): string {
  return `${JSON.stringify({ savedAt: clock.wallMs(), silentMs: clock.now() - heardAt, horizon: withWatermarks ? watermarks.saved : undefined })}\n`
}

/** Reads the text of a journal into a registry. Returns the number of damaged lines, which are skipped. */
export function readJournal(text: string, registry: SourceRegistry): number {
  const { clock } = registry
  const lines = text.split('\n').map(parseLine)
  const now = clock.now()
  const wallMs = clock.wallMs()
  const { savedAt, silentMs = 0 } =
    (lines.findLast((line) => 'savedAt' in line && isSavedAt(line)) as SavedAt | undefined) ?? {}
  const downMs = wallMs - (savedAt ?? wallMs)
  registry.heardAt = now - Math.abs(downMs) - silentMs
  const health = blindView(now)
  let damaged = 0
  const states = lines.flatMap(({ own, ...list }, i): ListState[] => {
    if (!isSourceList(list)) {
      // A crash may cut the last line short, before its change was confirmed. The first line is written with the file.
      if (!('savedAt' in list) && (i === 0 || i < lines.length - 1)) damaged++
      return []
    }
    if (savedAt === undefined || !isSavedState(own)) return [guessState(list, wallMs, health)]
    // If the clock is now behind, no time has passed. If it is ahead, the extension keeps the leases.
    const state = shift(readState(list, own), Math.min(0, downMs) - clock.offsetMs)
    const extended = stepLease(state, { kind: 'extend', silentMs: Math.abs(downMs) }, health)
    // A clock that is far ahead must not use up the day for which a lease may be overdue either.
    return [overdueAt(extended) + OVERDUE_MS / 2 < now ? { ...extended, seenAt: now } : extended]
  })
  registry.restore(states)
  // A process that takes over reads the file again, and the old one may have dropped lists in between.
  const marks = registry.watermarks.restore(lines.find(({ horizon }) => horizon !== undefined)?.['horizon'])
  if (registry.watermarks.isBehind(marks)) registry.catchUp(marks, lines)
  return damaged
}

/** The state of a list whose own state is missing or damaged, or in a journal without `savedAt`. */
function guessState(list: SourceList, wallMs: number, health: HealthView): ListState {
  const state = startVersion(undefined, list, { ...readTermsByTimeOfDay(list, wallMs), graceMs: 0 }, health)
  return { ...state, seenAt: health.now - Math.max(0, wallMs - list.at) }
}

function shift(state: ListState, ms: number): ListState {
  const { seenAt, lease, held } = state
  return {
    ...state,
    seenAt: seenAt + ms,
    lease: 'endsAt' in lease ? { ...lease, endsAt: lease.endsAt + ms } : lease,
    held: held.map((endpoint) => ({
      ...endpoint,
      until: endpoint.until + ms,
      failedAt: endpoint.failedAt && endpoint.failedAt + ms,
    })),
  }
}

function parseLine(line: string): Readonly<Record<string, unknown>> {
  try {
    return fieldsOf(upgradeSourceList(JSON.parse(line)))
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

const isSavedState: TypeGuard<SavedState> = guardOf(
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
