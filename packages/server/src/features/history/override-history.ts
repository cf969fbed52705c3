import { ALERT_ENDS, type FleetSet, isAlertDrain } from '@windrose/fleet'
import { type Clearing, type GrowingSet, isCleared, isExpired, mergeSets, type Override } from '@windrose/health'
import type { HistoryFiles, HistoryLine, TimeRange } from './history-files.ts'
import { Quota } from './quota.ts'

type OverrideLine = HistoryLine & { readonly kind: 'override'; readonly override: Override }
type ClearingLine = HistoryLine & { readonly kind: 'clearing'; readonly clearing: Clearing }

/** The overrides of the last week, and their ends. */
export class OverrideHistory {
  readonly #files: HistoryFiles
  readonly #overrides: Pick<FleetSet<Override>, 'set'>
  /** A caller whose alerts flap must leave room for the events of others. */
  readonly #daily = new Quota(DAY_MS)
  /** The ids of drains that had no room. Their ends need none. */
  readonly #unrecorded = new Set<string>()
  #known: GrowingSet<Override>

  constructor(files: HistoryFiles, overrides: Pick<FleetSet<Override>, 'set'>) {
    this.#files = files
    this.#overrides = overrides
    this.#known = overrides.set
  }

  /** Records what has changed since the last call. `week` ends now. */
  poll(week: TimeRange): void {
    const [before, { set }] = [this.#known, this.#overrides]
    if (set === before) return
    this.#known = set
    for (const [id, override] of set.made) if (!before.made.has(id)) this.#addOverride(override, week)
    for (const [id, clearing] of set.cleared) if (!before.cleared.has(id)) this.#addClearing(clearing, week)
    for (const [id, drain] of before.made) {
      if (set.made.has(id)) continue
      // After many versions in a row, servers forget the first together with its end.
      const isOpen = isAlertDrain(drain) && !before.cleared.has(id) && !isExpired(drain, week.to)
      if (isOpen) this.#addClearing({ id, by: drain.author + ALERT_ENDS.replaced, at: week.to }, week)
      this.#unrecorded.delete(id)
    }
  }

  /** With those that servers have already forgotten. */
  async read(week: TimeRange): Promise<GrowingSet<Override>> {
    const [made, cleared] = [new Map<string, Override>(), new Map<string, Clearing>()]
    for await (const { override } of this.#files.read<OverrideLine>('override', week)) made.set(override.id, override)
    for await (const { clearing } of this.#files.read<ClearingLine>('clearing', week))
      cleared.set(clearing.id, clearing)
    const known = mergeSets({ made, cleared }, this.#overrides.set)
    // This server was away while these were cleared, and has only learnt their ids.
    const folded = [...made.keys()].filter((id) => !known.cleared.has(id) && isCleared(known, id))
    return mergeSets(known, { made, cleared: new Map(folded.map((id) => [id, { id, by: '', at: 0 }])) })
  }

  /** Whether drains that were made on the day of this time, or the day before, may be missing. */
  async hasGapAt(at: number): Promise<boolean> {
    const { done } = await this.#files.read('gap', { from: at - (at % DAY_MS) - DAY_MS, to: at }).next()
    return done !== true
  }

  #addOverride({ alerts: _, ...override }: Override, { from, to }: TimeRange): void {
    if (override.createdAt < from) return
    if (isAlertDrain(override) && !this.#daily.take('drains', override.author, 1, ALERT_DRAINS_MAX, to)) {
      this.#unrecorded.add(override.id)
      if (this.#daily.take('gaps', '', 1, 1, to)) this.#files.add({ kind: 'gap', at: Math.min(override.createdAt, to) })
      return
    }
    // Entries from the future, because the clock of another server is ahead, must not push out all others.
    this.#files.add({ kind: 'override', at: Math.min(override.createdAt, to), override } satisfies OverrideLine)
  }

  #addClearing(clearing: Clearing, { from, to }: TimeRange): void {
    if (clearing.at < from || this.#unrecorded.has(clearing.id)) return
    this.#files.add({ kind: 'clearing', at: Math.min(clearing.at, to), clearing } satisfies ClearingLine)
  }
}

const DAY_MS = 86_400_000
/** In a day. With their ends they take about an eighth of its file. */
const ALERT_DRAINS_MAX = 1000
